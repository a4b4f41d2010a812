package org.rumbench.study.repair;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ObjDoubleConsumer;
import java.util.function.ToLongFunction;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.cluster.antientropy.RepairMetrics;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.StudyPlan.Need;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.AcceptedOrigin;
import org.rumbench.result.AcceptedRow;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.StoredRun;
import org.rumbench.storage.IoPurpose;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.RequestDistribution;
import org.rumbench.workload.WorkloadSpec;

/// The cost of anti-entropy: of the outages of [#MISSED_PERCENTS], or of a cell's periodic rounds.
public final class RepairStudy implements Study {
  static final String NAME = "repair";
  static final double MB = 1e6;
  static final Key<String> MISSED_PERCENTS = Key.text(NAME + ".missedPercents", "-",
      "percentages of the keys that the last node misses in turn, separated by ','; '-': no such outages");
  static final Key<Long> WINDOW = Key.positive(NAME + ".windowMillis", 1_000,
      "shortest time over which latency is measured once that node is back").onlyIf(MISSED_PERCENTS);

  static final MetricSpec READ = bytes("read", "Read");
  static final MetricSpec READ_REQUESTS =
      MetricSpec.of(NAME + ".read-requests", "Read requests", "", Direction.LOWER, MetricKind.COUNT);
  static final MetricSpec SENT = bytes("sent", "Sent");
  static final MetricSpec WRITTEN = bytes("written", "Written");
  static final MetricSpec ACCEPTED = bytes("written-payload", "Keys and values written");
  static final MetricSpec TREES = bytes("sent-trees", "Trees sent");
  static final MetricSpec LISTINGS = bytes("sent-listings", "Listings sent");
  static final MetricSpec RECORD_BYTES = bytes("sent-records", "Record bytes sent");
  static final MetricSpec RECORDS = count("records", "Records delivered", Direction.NONE);
  static final MetricSpec PASSES = count("passes", "Passes", Direction.NONE);
  static final MetricSpec ROUNDS = count("rounds", "Complete rounds", Direction.NONE);
  static final MetricSpec INCOMPLETE = count("incomplete-rounds", "Incomplete rounds", Direction.ZERO);
  static final MetricSpec DIVERGED =
      count("diverged-keys", "Keys that differ at the end", Direction.ZERO).ofWorstRepeat();
  static final MetricSpec DURATION =
      MetricSpec.of(NAME + ".duration", "Duration", "ms", Direction.LOWER, MetricKind.TIMED);
  static final MetricSpec P99 =
      MetricSpec.of(NAME + ".read-p99", "Read p99", "ms", Direction.LOWER, MetricKind.LATENCY);

  private static MetricSpec bytes(String key, String title) {
    return MetricSpec.of(NAME + "." + key, title, "MB", Direction.LOWER, MetricKind.COUNT);
  }

  private static MetricSpec count(String key, String title, Direction direction) {
    return MetricSpec.of(NAME + "." + key, title, "", direction, MetricKind.COUNT);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(READ, READ_REQUESTS, SENT, WRITTEN, ACCEPTED, DURATION, P99, TREES, LISTINGS, RECORD_BYTES, RECORDS,
        PASSES, ROUNDS, INCOMPLETE, DIVERGED);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(MISSED_PERCENTS, WINDOW);
  }

  @Override
  public Optional<StudyPlan> plan(Configuration settings) {
    String[] percents = MISSED_PERCENTS.in(settings).split("\\s*,\\s*", -1);
    // A warm-up and two outages for each percentage, each with about a second beside its window.
    double seconds = (1 + 2 * percents.length) * (1 + WINDOW.in(settings) / 1e3);
    return Optional.of(new StudyPlan(MISSED_PERCENTS, Set.of(Need.FAULT_INJECTION, Need.REPAIR, Need.GENERATED_WORKLOAD),
        Map.of("faults", "the last node is killed and misses " + String.join(", ", percents)
            + " % of the keys, each without and with hints"),
        new StudyPlan.OwnPhase(
            "reads only, except for the updates that the killed node misses", "the last catch-up ends", seconds)));
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    if (!MISSED_PERCENTS.isOn(settings)) {
      return;
    }
    List<Trial> _ = Trial.all(settings);
    MISSED_PERCENTS.needs(phases.size() == 1 && !phases.getFirst().isClosed(settings), "a single phase, at a fixed rate");
    MISSED_PERCENTS.needs(!settings.booleanOf("floor") || settings.target().hasVirtualTime(), "floor=false");
    MISSED_PERCENTS.needs(!PlannedFaults.isDeclared(settings), "faults=none");
    MISSED_PERCENTS.needs(!PlannedChanges.mayChange(settings), "a cluster without membership changes or scaling");
    MISSED_PERCENTS.needs(!StoreKeys.repairsPeriodically(settings), StoreKeys.REPAIR_INTERVAL + "=0 and " + StoreKeys.PURGE_INTERVAL + "=0");
    MISSED_PERCENTS.needs(settings.text("cluster.readRepair").equals("off"), "cluster.readRepair=off");
    MISSED_PERCENTS.needs(settings.text("cluster.quorum").equals("strict"), "cluster.quorum=strict");
    MISSED_PERCENTS.needs(!StoreKeys.hasHomes(settings), "clients that fail over: not cluster.coordinator=home");
    MISSED_PERCENTS.needs(settings.longOf("cluster.hintMiB") > 0, "cluster.hintMiB above 0");
    MISSED_PERCENTS.needs(Math.max(settings.intOf("cluster.readQuorum"), settings.intOf("cluster.writeQuorum"))
        < settings.intOf("cluster.replicas"), "quorums below cluster.replicas");
    WorkloadSpec workload = WorkloadSettings.workload(settings);
    MISSED_PERCENTS.needs(workload.mix().shareOf(OperationType.UPDATE) == 1
        && workload.requests().distribution() == RequestDistribution.SEQUENTIAL,
        "a workload of updates only with workload.distribution=sequential, so that no key is missed twice");
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    if (MISSED_PERCENTS.isOn(context.settings())) {
      return Optional.of(new TrialProbe(context));
    }
    boolean isPeriodic =
        StoreKeys.repairsPeriodically(context.settings()) && !context.settings().target().isBare();
    return isPeriodic ? Optional.of(new PeriodicProbe()) : Optional.empty();
  }

  /// Reports what the nodes counted for anti-entropy; `total` adds a counter up over all of them.
  static void observeRepairs(ToLongFunction<ToLongFunction<NodeSample>> total, ObjDoubleConsumer<MetricSpec> out) {
    out.accept(READ, total.applyAsLong(node -> node.ledger().row(IoPurpose.REPAIR).requestedBytes()) / MB);
    out.accept(READ_REQUESTS,
        (double) total.applyAsLong(node -> node.ledger().row(IoPurpose.REPAIR).readCalls()));
    out.accept(SENT, total.applyAsLong(node -> node.repair().bytesSent()) / MB);
    out.accept(ACCEPTED,
        total.applyAsLong(node -> AcceptedRow.of(AcceptedOrigin.ANTI_ENTROPY, node.accepted()).payloadBytes()) / MB);
    out.accept(TREES, total.applyAsLong(node -> node.repair().treeBytesSent()) / MB);
    out.accept(LISTINGS, total.applyAsLong(node -> node.repair().listingBytesSent()) / MB);
    out.accept(RECORD_BYTES, total.applyAsLong(node -> node.repair().recordBytesSent()) / MB);
    out.accept(RECORDS, (double) total.applyAsLong(node -> node.repair().recordsSent()));
    out.accept(PASSES, (double) total.applyAsLong(node -> node.repair().passes()));
  }

  /// Totals from the empty store to the settled one.
  private static final class PeriodicProbe implements Probe {
    private final Map<String, Double> observations = new TreeMap<>();

    @Override
    public void afterSettle(List<NodeSample> nodes) {
      observeRepairs(
          counter -> nodes.stream().mapToLong(counter).sum(), (metric, value) -> observations.put(metric.key(), value));
      RepairMetrics total = nodes.stream().map(NodeSample::repair).reduce(RepairMetrics.NONE, RepairMetrics::plus);
      observations.put(ROUNDS.key(), (double) total.completeRounds());
      observations.put(INCOMPLETE.key(), (double) total.incompleteRounds());
    }

    @Override
    public Map<String, Double> observations() {
      return observations;
    }
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    List<Trial> trials = Trial.in(observations.keySet().stream());
    // An external engine does not count what a repair reads.
    return Study.observed(metrics().stream()
        .filter(metric -> !List.of(READ, READ_REQUESTS).contains(metric) || !cell.hasMark(MarkKind.OWN_COUNTERS))
        .flatMap(metric -> Trial.expand(metric, trials)).toList(), observations);
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    return RepairView.of(summaries, metrics());
  }
}
