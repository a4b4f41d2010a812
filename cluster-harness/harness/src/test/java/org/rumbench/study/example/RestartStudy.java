package org.rumbench.study.example;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.simulation.scenario.FaultTarget;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// An example study that plans itself: it kills a node in the last phase, and starts it again.
public final class RestartStudy implements Study {
  private static final Key<Long> DOWN =
      Key.count("restart.downMillis", 0, "how long a node is down; 0: it is not killed").atMost(1_000);
  private static final Key<Long> NODE = Key.count("restart.node", 0, "the node that is killed").onlyIf(DOWN);
  private static final MetricSpec RESTARTS =
      MetricSpec.of("restart.count", "Restarts", "", Direction.NONE, MetricKind.COUNT);

  @Override
  public String name() {
    return "restart";
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(RESTARTS);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(DOWN, NODE);
  }

  @Override
  public Optional<StudyPlan> plan(Configuration settings) {
    return Optional.of(new StudyPlan(DOWN, Set.of(StudyPlan.Need.FAULT_INJECTION),
        Map.of("restart", "node " + NODE.in(settings) + " is down for " + DOWN.in(settings) + " ms"), null));
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    NODE.require(NODE.in(settings) < settings.longOf("cluster.nodes"), settings, "must be below cluster.nodes");
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    if (!DOWN.isOn(context.settings())) {
      return Optional.empty();
    }
    Map<String, Double> observations = new ConcurrentHashMap<>();
    return Optional.of(new Probe() {
      @Override
      public void onPhaseStart(String phase) {
        if (phase.equals(context.cell().phases().getLast().name())) {
          FaultTarget faults = context.target().faults();
          int node = NODE.in(context.settings()).intValue();
          faults.schedule(0, "kill", () -> faults.kill(node));
          faults.schedule(DOWN.in(context.settings()) * 1_000_000, "start", () -> {
            faults.start(node);
            observations.put(RESTARTS.key(), 1.0);
          });
        }
      }

      @Override
      public Map<String, Double> observations() {
        return observations;
      }
    });
  }
}
