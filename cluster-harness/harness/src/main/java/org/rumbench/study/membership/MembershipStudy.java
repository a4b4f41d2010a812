package org.rumbench.study.membership;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.store.PlannedChange;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.result.AcceptedOrigin;
import org.rumbench.result.AcceptedRow;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.Event;
import org.rumbench.result.EventKind;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerRow;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.Phase;
import org.rumbench.result.StoredRun;
import org.rumbench.simulation.SimCluster;
import org.rumbench.storage.IoPurpose;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// What the membership changes of a cell cost in total.
public final class MembershipStudy implements Study {
  static final String NAME = "membership";
  static final double MIB = 1 << 20;

  static final MetricSpec CHANGES = metric("changes", "Changes", "", Direction.NONE, MetricKind.COUNT);
  static final MetricSpec TIME = metric("change-time", "Mean time per change", "s", Direction.LOWER, MetricKind.TIMED);
  static final MetricSpec STREAMED = bytes("streamed", "Streamed over the network");
  static final MetricSpec MOVED = bytes("moved", "Keys and values moved");
  static final MetricSpec READ = bytes("read", "Read from files for transfers");
  static final MetricSpec READ_REQUESTS =
      metric("read-requests", "File read requests for transfers", "", Direction.LOWER, MetricKind.COUNT);
  static final MetricSpec PASSES = metric("passes", "Passes over a node's records", "", Direction.NONE, MetricKind.COUNT);
  static final MetricSpec NEW_NODE_WRITE =
      metric("new-node-write", "Write amplification of new nodes", "", Direction.LOWER, MetricKind.COUNT);
  static final MetricSpec CLEANUP = bytes("cleanup", "Rewritten during cleanups");
  static final MetricSpec LEFTOVER = bytes("leftover", "Left on former owners at the end");
  static final MetricSpec READ_STABLE = p99("read-p99-stable", "Read p99 outside changes");
  static final MetricSpec READ_MOVING = p99("read-p99-moving", "Read p99 during changes");
  static final MetricSpec WRITE_STABLE = p99("write-p99-stable", "Update p99 outside changes");
  static final MetricSpec WRITE_MOVING = p99("write-p99-moving", "Update p99 during changes");
  static final MetricSpec FAILED =
      metric("failed-operations", "Failed operations", "", Direction.LOWER, MetricKind.TIMED).ofWorstRepeat();
  static final MetricSpec LATE =
      metric("late-changes", "Changes that outlasted the load", "", Direction.LOWER, MetricKind.TIMED).ofWorstRepeat();
  static final MetricSpec DIVERGED_KEYS =
      metric("diverged-keys", "Keys with diverged replicas", "", Direction.ZERO, MetricKind.COUNT).ofWorstRepeat();
  static final MetricSpec COMPARED_KEYS = metric("compared-keys", "Keys compared", "", Direction.NONE, MetricKind.COUNT);
  static final List<MetricSpec> METRICS = List.of(CHANGES, TIME, READ_STABLE, READ_MOVING, WRITE_STABLE, WRITE_MOVING,
      STREAMED, MOVED, READ, READ_REQUESTS, PASSES, NEW_NODE_WRITE, CLEANUP, LEFTOVER, FAILED, LATE, DIVERGED_KEYS,
      COMPARED_KEYS);

  private static MetricSpec metric(String key, String title, String unit, Direction direction, MetricKind kind) {
    return MetricSpec.of(NAME + "." + key, title, unit, direction, kind);
  }

  private static MetricSpec bytes(String key, String title) {
    return metric(key, title, "MiB", Direction.LOWER, MetricKind.COUNT);
  }

  private static MetricSpec p99(String key, String title) {
    return metric(key, title, "ms", Direction.LOWER, MetricKind.LATENCY);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return METRICS;
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    PlannedChanges.of(settings, phases);
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    return PlannedChanges.mayChange(context.settings()) ? Optional.of(new MembershipProbe(context)) : Optional.empty();
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    if (!observations.containsKey(COMPARED_KEYS.key())) {
      return List.of();
    }
    ChangeLog log = new ChangeLog(observations);
    List<ChangeLog.Change> moves =
        log.changes().stream().filter(change -> change.kind() != PlannedChange.Kind.LOSE_DISK).toList();
    List<LedgerSection> engines = cell.ledger().stream()
        .filter(each -> each.layer() == Layer.ENGINE && each.window().equals(Amplification.SETTLED)).toList();
    List<LedgerSection> added = engines.stream().filter(each -> moves.stream()
        .anyMatch(move -> move.kind().addsNode() && SimCluster.owner(move.nodeId()).equals(each.scope()))).toList();
    Map<MetricSpec, Double> derived = Map.of(
        CHANGES, (double) moves.size(),
        TIME, moves.stream().mapToDouble(move -> move.endSeconds() - move.beginSeconds()).sum() / moves.size(),
        STREAMED, log.streamedMiB().sequencedValues().getLast(),
        MOVED, engines.stream().flatMap(each -> Stream.ofNullable(each.acceptedByOrigin()))
            .mapToLong(rows -> AcceptedRow.of(AcceptedOrigin.TRANSFER, rows).payloadBytes()).sum() / MIB,
        READ, ofTransfers(cell, engines, LedgerRow::readTransferredBytes) / MIB,
        READ_REQUESTS, ofTransfers(cell, engines, LedgerRow::readCalls),
        NEW_NODE_WRITE, (double) rows(added).mapToLong(LedgerRow::writtenIssuedBytes).sum()
            / added.stream().mapToLong(LedgerSection::acceptedBytes).sum(),
        FAILED, (double) cell.phases().stream().filter(Phase::isMeasured).mapToLong(Phase::notOkOperations).sum(),
        LATE, (double) cell.events().stream().filter(event -> isLate(cell, event)).count());
    return METRICS.stream().map(metric -> new MetricValue(
        metric, derived.getOrDefault(metric, observations.getOrDefault(metric.key(), Double.NaN)))).toList();
  }

  /// An external engine does not count what a transfer reads.
  private static double ofTransfers(Cell cell, List<LedgerSection> engines, ToLongFunction<LedgerRow> count) {
    return cell.hasMark(MarkKind.OWN_COUNTERS)
        ? Double.NaN
        : rows(engines).filter(row -> row.purpose().equals(IoPurpose.TRANSFER.name())).mapToLong(count).sum();
  }

  private static Stream<LedgerRow> rows(List<LedgerSection> sections) {
    return sections.stream().flatMap(section -> section.rows().stream());
  }

  private static boolean isLate(Cell cell, Event event) {
    return event.kind() == EventKind.MEMBERSHIP && cell.phase(event.phase())
        .filter(phase -> event.endSeconds() > phase.beginSeconds() + phase.durationSeconds()).isPresent();
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    return new MembershipView(run, summaries).section();
  }
}
