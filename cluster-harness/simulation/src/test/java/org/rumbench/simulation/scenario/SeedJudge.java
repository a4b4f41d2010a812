package org.rumbench.simulation.scenario;

import java.util.List;
import java.util.ServiceLoader;
import java.util.function.LongFunction;
import org.rumbench.analysis.history.Violation;
import org.rumbench.engine.EngineFactory;

/// Runs the scenario that a seed draws and returns the promises it broke. Found by name, so that a cluster with a
/// planted bug can be judged beside the real one.
public class SeedJudge implements LongFunction<List<Violation>> {
  private final List<EngineFactory> designs = ServiceLoader.load(EngineFactory.class, SeedJudge.class.getClassLoader())
      .stream()
      .map(ServiceLoader.Provider::get)
      .filter(design -> !design.isTestEngine())
      .sorted(java.util.Comparator.comparing(EngineFactory::name))
      .toList();

  @Override
  public List<Violation> apply(long seed) {
    Scenario scenario = draw(seed);
    return run(scenario, ScenarioDraw.faults(scenario)).violations();
  }

  ScenarioRun.Result run(Scenario scenario, FaultSchedule faults) {
    EngineFactory design =
        designs.stream().filter(each -> each.name().equals(scenario.design())).findFirst().orElseThrow();
    return ScenarioRun.run(scenario, faults, design);
  }

  /// Lasting faults are left to the judges of membership changes. The default tuning keeps the timing with which
  /// each planted bug was found.
  Scenario draw(long seed) {
    Scenario drawn = kind() == ScenarioKind.ANY ? ScenarioDraw.scenario(seed, designs) : kind().draw(seed, designs);
    return drawn.withTuning(ReplicaTuning.NONE);
  }

  ScenarioKind kind() {
    return ScenarioKind.ANY;
  }
}
