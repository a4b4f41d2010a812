package org.rumbench.study.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.Phase;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// The price of a read policy, and how far replicas do their background work together, in the last measured phase.
public final class ReplicationStudy implements Study {
  static final String NAME = "replication";
  static final MetricSpec EXTRA_READS = metric("extra-reads", "Extra replica reads per get", "", Direction.LOWER);
  static final MetricSpec BUSY = metric("busy", "Time in background work, per node", "%", Direction.NONE);
  static final MetricSpec OVERLAP = metric("overlap", "Overlap of background work between nodes", "%", Direction.LOWER);

  private static final Key<Boolean> ON = Key.bool(NAME + ".report", false,
      "report extra replica reads and the overlap of background work; always on with another read policy or jitter")
      .onlyOn(kind -> !kind.isBare() && !kind.isExternal()).with(Key.Trait.SWITCH);
  private static final String NOTE = "Extra reads are those beyond the quorum. Overlap: while one node flushes, "
      + "compacts, merges or collects, the share of that time in which a given other node does too. For independent "
      + "nodes it equals their time in background work.";

  private static MetricSpec metric(String key, String title, String unit, Direction direction) {
    return MetricSpec.of(NAME + "." + key, title, unit, direction, MetricKind.TIMED);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(EXTRA_READS, BUSY, OVERLAP);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(ON);
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    Configuration settings = context.settings();
    boolean isWanted = ON.in(settings) || StoreKeys.JITTER.isOn(settings)
        || !StoreKeys.READ_POLICY.in(settings).equals(StoreKeys.READ_POLICY.defaultText());
    return isWanted && !settings.target().isBare() && !settings.target().isExternal()
        ? Optional.of(new ReplicationProbe(context))
        : Optional.empty();
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    List<Phase> measured = cell.phases().stream().filter(Phase::isMeasured).toList();
    Double nodes = observations.get(ReplicationProbe.NODES);
    if (nodes == null || measured.isEmpty()) {
      return List.of();
    }
    Phase phase = measured.getLast();
    BackgroundOverlap overlap = BackgroundOverlap.of(
        cell.events(), nodes.intValue(), phase.beginSeconds(), phase.beginSeconds() + phase.durationSeconds());
    double extraReads = observations.getOrDefault(ReplicationProbe.EXTRA_READS, Double.NaN);
    // Sums of events have no times.
    double percent = cell.eventSums() == null ? 100 : Double.NaN;
    return List.of(
        new MetricValue(EXTRA_READS, extraReads / observations.getOrDefault(ReplicationProbe.READS, Double.NaN)),
        new MetricValue(BUSY, percent * overlap.busyShare()),
        new MetricValue(OVERLAP, percent * overlap.overlapShare()));
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    String device = DeviceSettings.recordedName(run.record().provenance().configuration());
    List<ReplicaOverlapView> devices = ReplicaOverlapView.of(device.equals("none") ? "these nodes" : device, summaries);
    boolean hasSeveralDesigns = summaries.stream().map(CellSummary::design).distinct().count() > 1;
    if (devices.size() > 1 || (devices.size() == 1 && hasSeveralDesigns)) {
      return new StudyView(NAME, "Replication",
          devices.stream().map(ReplicaOverlapView::sentence).collect(Collectors.joining(" ")), true,
          List.of(ReplicaOverlapView.grid(devices), new StudyView.Details("Every value", table(summaries, "")),
              new StudyView.Note(NOTE)));
    }
    List<QuorumTail> tails = QuorumTail.of(summaries);
    List<StudyView.Block> blocks = new ArrayList<>(tails.stream().map(QuorumTail::chart).toList());
    blocks.add(table(summaries, tails.isEmpty() ? "" : tails.getFirst().oneNode().pointName()));
    blocks.add(new StudyView.Note(NOTE));
    String finding = tails.stream().map(QuorumTail::sentence).collect(Collectors.joining(" "));
    return new StudyView(NAME, "Replication", finding, !tails.isEmpty(), blocks);
  }

  private static StudyView.MetricTable table(List<CellSummary> summaries, String referencePoint) {
    return new StudyView.MetricTable("Read tail, extra reads and background work", summaries, List.of(
        Metric.READ_P99, Metric.REPLICA_READ_P99, Metric.stored(EXTRA_READS), Metric.stored(BUSY),
        Metric.stored(OVERLAP)), referencePoint);
  }
}
