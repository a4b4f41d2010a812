package org.rumbench.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;
import org.rumbench.engine.EngineFactory;
import org.rumbench.simulation.scenario.Scenario;
import org.rumbench.simulation.scenario.ScenarioKind;
import org.rumbench.simulation.scenario.ScenarioRun;

/// The designs on the tests' class path, by name, and the run that the tests share.
final class Designs {
  private Designs() {}

  /// Real designs, sorted by name.
  static List<EngineFactory> real() {
    return all().stream().filter(factory -> !factory.isTestEngine()).toList();
  }

  /// The design of a name.
  static EngineFactory named(String name) {
    return all().stream().filter(factory -> factory.name().equals(name)).findFirst().orElseThrow();
  }

  private static List<EngineFactory> all() {
    List<EngineFactory> found = new ArrayList<>();
    ServiceLoader.load(EngineFactory.class).forEach(found::add);
    found.sort(Comparator.comparing(EngineFactory::name));
    return found;
  }

  /// A fixed scenario with a design.
  static ScenarioRun.Result run(ScenarioKind kind, EngineFactory factory, long seed, int records, int operations) {
    Scenario scenario = kind.draw(seed, List.of(factory), records, operations);
    return ScenarioRun.run(scenario, kind.faults(scenario), factory);
  }

  /// An outage with 300 records of 1,000 bytes and 2,000 operations.
  static ScenarioRun.Result run(EngineFactory factory, long seed) {
    return run(ScenarioKind.OUTAGE, factory, seed, 300, 2_000);
  }

  /// The same with 100 records and 600 operations.
  static ScenarioRun.Result runSmall(EngineFactory factory, long seed) {
    return run(ScenarioKind.OUTAGE, factory, seed, 100, 600);
  }
}
