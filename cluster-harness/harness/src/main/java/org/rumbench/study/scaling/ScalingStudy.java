package org.rumbench.study.scaling;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.StudyPlan.Need;
import org.rumbench.harness.plan.store.PlannedChange;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.harness.plan.store.PlannedFault;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;
import org.rumbench.study.membership.MembershipProbe;
import org.rumbench.study.membership.MembershipView;

/// How closely a cluster under a [ScalingPolicy] follows its load. The membership study reports what the changes cost.
public final class ScalingStudy implements Study {
  private static final String NAME = "scaling";

  static final String SECONDS = "seconds";
  static final Key<Double> NODE_RATE =
      Key.decimal("scaling.nodeRate", "0", "offered op/s that one node is provisioned for; 0: no automatic scaling");
  private static final Key<Double> HIGH =
      Key.decimal("scaling.high", "0.8", "utilization above which a node is added").onlyIf(NODE_RATE);
  private static final Key<Double> LOW = Key.decimal("scaling.low", "0.7",
      "a node is removed if the utilization without it would be below this").onlyIf(NODE_RATE);
  private static final Key<Long> HOLD =
      Key.positive("scaling.holdSeconds", 2, "how long a threshold must be crossed").onlyIf(NODE_RATE);
  private static final Key<Long> COOLDOWN =
      Key.count("scaling.cooldownSeconds", 3, "least time from the end of a change to the next").onlyIf(NODE_RATE);
  private static final Key<Long> MIN = Key.count("scaling.minNodes", 0, "fewest nodes; 0: cluster.nodes").onlyIf(NODE_RATE);
  private static final Key<Long> MAX = Key.positive("scaling.maxNodes", 8, "most nodes").onlyIf(NODE_RATE);
  static final MetricSpec PEAK_RATE = metric("peak-rate", "Peak offered rate", "op/s", Direction.NONE);
  static final MetricSpec INITIAL_NODES = metric("initial-nodes", "Nodes at the start", "", Direction.NONE);
  static final MetricSpec PEAK_NODES = metric("peak-nodes", "Nodes at the peak", "", Direction.NONE);
  static final MetricSpec FINAL_NODES = metric("final-nodes", "Nodes at the end", "", Direction.NONE);
  static final MetricSpec NODE_SECONDS = metric("node-seconds", "Node-seconds", "", Direction.LOWER);
  static final MetricSpec SHORTFALL = metric("shortfall-time", "Load above the provisioned rate", "s", Direction.LOWER);
  private static final MetricSpec SAVED =
      metric("saved", "Node-seconds saved against the peak size", "%", Direction.NONE);

  private static MetricSpec metric(String key, String title, String unit, Direction direction) {
    return MetricSpec.of(NAME + "." + key, title, unit, direction,
        direction == Direction.NONE ? MetricKind.COUNT : MetricKind.TIMED);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(PEAK_RATE, INITIAL_NODES, PEAK_NODES, FINAL_NODES, NODE_SECONDS, SAVED, SHORTFALL);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(NODE_RATE, HIGH, LOW, HOLD, COOLDOWN, MIN, MAX);
  }

  private static ScalingPolicy policy(Configuration settings) {
    return new ScalingPolicy(NODE_RATE.in(settings), HIGH.in(settings), LOW.in(settings), HOLD.in(settings),
        COOLDOWN.in(settings), settings.intOf(MIN.isOn(settings) ? MIN.name() : "cluster.nodes"),
        Math.clamp(MAX.in(settings), 1, Integer.MAX_VALUE));
  }

  @Override
  public Optional<StudyPlan> plan(Configuration settings) {
    return Optional.of(new StudyPlan(NODE_RATE, Set.of(Need.MEMBERSHIP_CHANGES, Need.GENERATED_WORKLOAD),
        Map.of("membership", "follows the offered rate"), null));
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    if (NODE_RATE.in(settings) == 0) {
      return;
    }
    int nodes = settings.intOf("cluster.nodes");
    NODE_RATE.require(!PlannedChanges.isDeclared(settings), settings, "the policy chooses the members; set membership=none");
    NODE_RATE.require(phases.stream().anyMatch(phase -> !phase.isClosed(settings)), settings, "it needs a phase with an offered rate");
    NODE_RATE.require(MIN.in(settings) <= nodes && nodes <= MAX.in(settings), settings,
        "cluster.nodes is " + nodes + ", but must lie between scaling.minNodes and scaling.maxNodes");
    ScalingPolicy policy = policy(settings);
    NODE_RATE.require(policy.low() < policy.high(), settings, "scaling.low must be below scaling.high, or the size would oscillate");
    for (PlannedFault fault : PlannedFaults.of(settings, phases).faults()) {
      NODE_RATE.require(fault.kind() != PlannedFault.Kind.CUT && fault.node() < policy.minNodes(), settings, "the fault " + fault
          + " depends on nodes that may come or go; use no cut, and only nodes below " + policy.minNodes());
    }
    PlannedChanges rehearsal = new PlannedChanges(settings);
    try {
      for (int size = nodes; size < policy.maxNodes(); size++) {
        rehearsal.apply(new PlannedChange(PlannedChange.Kind.JOIN, PlannedChange.NEXT, 0, ""));
      }
      for (int id = policy.maxNodes() - 1; id >= policy.minNodes(); id--) {
        rehearsal.apply(new PlannedChange(PlannedChange.Kind.LEAVE, id, 0, ""));
      }
    } catch (IllegalArgumentException e) {
      throw new UserException("scaling.minNodes to scaling.maxNodes is too wide: " + e.getMessage());
    }
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    Configuration settings = context.settings();
    return context.probes().find(MembershipProbe.class).filter(_ -> NODE_RATE.in(settings) > 0)
        .map(membership -> new ScalingProbe(settings, policy(settings), membership));
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    ToDoubleFunction<MetricSpec> value = metric -> observations.getOrDefault(metric.key(), Double.NaN);
    double fixed = value.applyAsDouble(PEAK_NODES) * observations.getOrDefault(SECONDS, 0.0);
    return metrics().stream().map(metric -> new MetricValue(metric,
        metric.equals(SAVED) ? 100 * (1 - value.applyAsDouble(NODE_SECONDS) / fixed) : value.applyAsDouble(metric)))
        .toList();
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    MembershipView view = new MembershipView(run, summaries);
    String finding = summaries.stream().allMatch(summary -> summary.measured().isEmpty()) ? ""
        : "The cluster started with " + view.range(INITIAL_NODES) + " nodes, peaked at " + view.range(PEAK_NODES)
            + " and ended with " + view.range(FINAL_NODES) + ", which saved " + view.range(SAVED)
            + " of the node-seconds of its peak size. " + view.finding();
    return new StudyView(NAME, "Automatic scaling", finding, true, List.of(
        view.nodes(), view.latency(), view.throughput(), view.streamed(),
        StudyView.MetricTable.of("Nodes and load", summaries, metrics()),
        new StudyView.Note("scaling.nodeRate is a setting, not a measured capacity. Embedded nodes share one machine, "
            + "and simulated times are modelled: the run shows the policy and the cost of moving data, not the "
            + "throughput that a further server adds.")));
  }
}
