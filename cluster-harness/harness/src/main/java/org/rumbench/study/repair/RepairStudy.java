package org.rumbench.study.repair;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ObjDoubleConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.StudyView;
import org.rumbench.cluster.antientropy.RepairMetrics;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.ExperimentPlan;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PlannedChanges;
import org.rumbench.harness.plan.PlannedFaults;
import org.rumbench.harness.plan.PurgeSettings;
import org.rumbench.harness.plan.RepairSettings;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.Settings;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.AcceptedOrigin;
import org.rumbench.result.AcceptedRow;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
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

/// The cost of anti-entropy: of the outages of [RepairSettings#MISSED_PERCENTS], or of a cell's periodic rounds.
public final class RepairStudy implements Study {
  static final String NAME = "repair";
  static final double MB = 1e6;

  static final MetricSpec READ = bytes("read", "Read");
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
    return List.of(READ, SENT, WRITTEN, ACCEPTED, DURATION, P99, TREES, LISTINGS, RECORD_BYTES, RECORDS, PASSES,
        ROUNDS, INCOMPLETE, DIVERGED);
  }

  @Override
  public List<Setting> settings() {
    return Stream.concat(RepairSettings.ALL.stream(), PurgeSettings.ALL.stream()).toList();
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    PurgeSettings.check(settings);
    if (!RepairSettings.hasOutages(settings)) {
      return;
    }
    List<Trial> _ = Trial.all(settings);
    require(settings.text("target").matches("embedded|simulated"), "target=embedded or target=simulated");
    require(phases.size() == 1 && !phases.getFirst().isClosed(settings), "a single phase, at a fixed rate");
    require(!settings.booleanOf("floor") || settings.text("target").equals("simulated"), "floor=false");
    require(!PlannedFaults.isDeclared(settings), "faults=none");
    require(!PlannedChanges.mayChange(settings), "a cluster without membership changes or scaling");
    require(!RepairSettings.isPeriodic(settings), RepairSettings.INTERVAL + "=0 and " + PurgeSettings.INTERVAL + "=0");
    require(settings.text("cluster.readRepair").equals("off"), "cluster.readRepair=off");
    require(settings.text("cluster.quorum").equals("strict"), "cluster.quorum=strict");
    require(!Settings.hasHomes(settings), "clients that fail over: not cluster.coordinator=home");
    require(settings.longOf("cluster.hintMiB") > 0, "cluster.hintMiB above 0");
    require(Math.max(settings.intOf("cluster.readQuorum"), settings.intOf("cluster.writeQuorum"))
        < settings.intOf("cluster.replicas"), "quorums below cluster.replicas");
    WorkloadSpec workload = ExperimentPlan.workload(settings);
    require(workload.mix().shareOf(OperationType.UPDATE) == 1
        && workload.requests().distribution() == RequestDistribution.SEQUENTIAL,
        "a workload of updates only with workload.distribution=sequential, so that no key is missed twice");
  }

  private static void require(boolean holds, String what) {
    if (!holds) {
      throw new UserException(RepairSettings.MISSED_PERCENTS + " needs " + what);
    }
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    if (RepairSettings.hasOutages(context.settings())) {
      return Optional.of(new TrialProbe(context));
    }
    boolean isPeriodic =
        RepairSettings.isPeriodic(context.settings()) && !context.settings().text("target").equals("engine");
    return isPeriodic ? Optional.of(new PeriodicProbe()) : Optional.empty();
  }

  /// Reports what the nodes counted for anti-entropy; `total` adds a counter up over all of them.
  static void observeRepairs(ToLongFunction<ToLongFunction<NodeSample>> total, ObjDoubleConsumer<MetricSpec> out) {
    out.accept(READ, total.applyAsLong(node -> node.ledger().row(IoPurpose.REPAIR).requestedBytes()) / MB);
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
    return metrics().stream().flatMap(metric -> Trial.expand(metric, trials))
        .map(metric -> new MetricValue(metric, observations.getOrDefault(metric.key(), Double.NaN))).toList();
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    return RepairView.of(summaries, metrics());
  }
}
