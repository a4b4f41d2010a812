package org.rumbench.study.membership;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.rumbench.cluster.replica.ReplicaComparison;
import org.rumbench.harness.plan.store.PlannedChange;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.harness.targets.Replicas;
import org.rumbench.result.Cell;
import org.rumbench.result.Event;
import org.rumbench.result.EventKind;
import org.rumbench.result.HistogramLog;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.TimelineRow;
import org.rumbench.simulation.SimCluster;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.DrivenSecond;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseResult;

/// Runs a cell's membership events, and inspects the replicas once the cluster has settled.
public final class MembershipProbe implements Probe {
  private static final long SECOND_NANOS = 1_000_000_000;

  private final StudyContext context;
  private final List<PlannedChange> planned;
  private final ChangeQueue queue;
  private final Map<String, Double> observations = new TreeMap<>();
  private final Map<String, Histogram> latencies = new TreeMap<>();
  private final List<Event> events = new ArrayList<>();
  private int recorded;
  private long leftoverBytes;

  MembershipProbe(StudyContext context) {
    this.context = context;
    this.planned = PlannedChanges.of(context.settings(), context.cell().phases());
    this.queue = new ChangeQueue(context);
    observations.put(ChangeLog.INITIAL_NODES, context.settings().doubleOf("cluster.nodes"));
  }

  /// Requests an event whose time counts from now.
  public void submit(PlannedChange change) {
    queue.submit(change);
  }

  /// Whether an event is waiting or running.
  public boolean isChanging() {
    return !queue.isIdle();
  }

  @Override
  public boolean needsFixedDuration(String phase) {
    return planned.stream().anyMatch(change -> change.phase().equals(phase));
  }

  @Override
  public void onPhaseStart(String phase) {
    planned.stream().filter(change -> change.phase().equals(phase)).forEach(queue::submit);
  }

  @Override
  public void afterPhase(PhaseResult result) {
    queue.await();
    String phase = result.phase().name();
    List<ChangeQueue.Finished> finished = queue.finished();
    for (; recorded < finished.size(); recorded++) {
      ChangeQueue.Finished each = finished.get(recorded);
      boolean isLoss = each.change().kind() == PlannedChange.Kind.LOSE_DISK;
      long endNanos = isLoss && recorded + 1 < finished.size() ? finished.get(recorded + 1).beginNanos() : each.endNanos();
      events.add(new Event(isLoss ? EventKind.FAULT : EventKind.MEMBERSHIP, phase, SimCluster.owner(each.nodeId()),
          seconds(each.beginNanos()), seconds(endNanos), 0, 0));
      new ChangeLog.Change(each.change().kind(), each.nodeId(), seconds(each.beginNanos()), seconds(each.endNanos()),
          each.running()).store(recorded, observations);
    }
    if (result.phase() instanceof DrivenPhase.Run) {
      addLatencies(result, OperationGroup.READS, MembershipStudy.READ_STABLE, MembershipStudy.READ_MOVING);
      addLatencies(result, OperationGroup.WRITES, MembershipStudy.WRITE_STABLE, MembershipStudy.WRITE_MOVING);
    }
  }

  private void addLatencies(PhaseResult result, OperationGroup group, MetricSpec stable, MetricSpec moving) {
    group.operations().stream().map(OperationType::valueOf).filter(result.counts()::containsKey).findFirst()
        .ifPresent(type -> {
          add(stable, result.responses(type, 0, second -> eventsIn(second).findAny().isEmpty()));
          add(moving, result.responses(type, 0, second -> eventsIn(second).anyMatch(EventKind.MEMBERSHIP::equals)));
        });
  }

  private Stream<EventKind> eventsIn(DrivenSecond second) {
    if (queue.wasCleaningUp(second.startNanos(), second.startNanos() + second.lengthNanos())) {
      return Stream.of(EventKind.MEMBERSHIP);
    }
    // An event on the border of a second belongs to the later one, whatever the timers' jitter.
    double end = seconds(second.startNanos() + second.lengthNanos()) - 0.001;
    return events.stream()
        .filter(event -> event.beginSeconds() < end && event.endSeconds() >= seconds(second.startNanos()))
        .map(Event::kind);
  }

  private void add(MetricSpec metric, List<Histogram> seconds) {
    Histogram sum = latencies.computeIfAbsent(metric.key(), _ -> new Histogram(HistogramLog.SIGNIFICANT_DIGITS));
    seconds.forEach(sum::add);
    if (LatencySummary.supports(sum.getTotalCount(), 0.99)) {
      observations.put(metric.key(), sum.getValueAtPercentile(99) / 1e6);
    }
  }

  /// A join or leave excuses nothing. A dead node does, until a second after its data have new owners.
  @Override
  public OptionalLong unexplainedFailures(PhaseResult result) {
    BitSet excused = new BitSet();
    List<ChangeQueue.Finished> finished = queue.finished();
    long startNanos = result.totals().startNanos();
    for (int i = 0; i < finished.size(); i++) {
      ChangeQueue.Finished each = finished.get(i);
      boolean isAfterLoss = i > 0 && finished.get(i - 1).change().kind() == PlannedChange.Kind.LOSE_DISK;
      if ((isAfterLoss || each.change().kind() == PlannedChange.Kind.REPLACE)
          && each.change().phase().equals(result.phase().name())) {
        excused.set((int) ((finished.get(isAfterLoss ? i - 1 : i).beginNanos() - startNanos) / SECOND_NANOS),
            (int) ((each.endNanos() - startNanos) / SECOND_NANOS) + 2);
      }
    }
    return excused.isEmpty() ? OptionalLong.empty() : OptionalLong.of(result.failedBetween(0, Long.MAX_VALUE)
        - excused.stream().mapToLong(second -> result.failedBetween(second, second + 1L)).sum());
  }

  @Override
  public boolean canSettleAfterInterrupt() {
    return false;
  }

  @Override
  public void afterSettle(List<NodeSample> nodes) {
    observations.put(MembershipStudy.CLEANUP.key(), queue.finishCleanups() / MembershipStudy.MIB);
    observations.put(MembershipStudy.PASSES.key(), (double) queue.passes());
    Replicas replicas = context.target().replicas();
    ReplicaComparison.Result found = replicas.compare();
    leftoverBytes = replicas.leftoverBytes();
    observations.put(MembershipStudy.COMPARED_KEYS.key(), (double) found.keys());
    observations.put(MembershipStudy.DIVERGED_KEYS.key(), (double) found.differing().size());
    observations.put(MembershipStudy.LEFTOVER.key(), leftoverBytes / MembershipStudy.MIB);
  }

  @Override
  public long leftoverBytes() {
    return leftoverBytes;
  }

  @Override
  public Map<String, Double> observations() {
    Map<String, Double> all = new TreeMap<>(observations);
    queue.streamedByNanos().forEach((nanos, bytes) ->
        all.merge(ChangeLog.STREAMED + (long) Math.ceil(seconds(nanos)), (double) bytes, Double::sum));
    return all;
  }

  @Override
  public Cell amend(Cell cell, List<TimelineRow> timeline) {
    return cell.withFaults(cell.faults(), Stream.concat(events.stream(), cell.events().stream())
        .sorted(Comparator.comparingDouble(Event::beginSeconds).thenComparingDouble(Event::endSeconds)).toList());
  }

  private double seconds(long nanos) {
    return (nanos - context.startNanos()) / 1e9;
  }
}
