package org.rumbench.study.outage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.replica.ReplicaComparison;
import org.rumbench.harness.plan.store.PlannedFault;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Agreement;
import org.rumbench.result.Cell;
import org.rumbench.result.Event;
import org.rumbench.result.FaultOutcome;
import org.rumbench.result.TimelineRow;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.PhaseResult;

/// Injects a cell's declared faults, and compares the replicas once the cluster has settled.
public final class OutageProbe implements Probe {
  private final StudyContext context;
  private final PlannedFaults faults;
  private final OutageRecords records;
  private final List<Listener> listeners = new ArrayList<>();
  private List<FaultRun.Course> courses = List.of();
  private @Nullable FaultRun running;
  private @Nullable Agreement agreement;
  private long phaseStartMillis;

  /// Callbacks just after a fault takes effect and just before it ends, on the thread that injects it.
  public record Listener(PlannedFault fault, Runnable onStart, Runnable onEnd) {}

  OutageProbe(StudyContext context, PlannedFaults faults) {
    this.context = context;
    this.faults = faults;
    this.records = new OutageRecords(context.output(), context.cellId(), context.startNanos());
  }

  /// A probe that injects nothing, for a study that cuts links itself and calls [#recordCut].
  public OutageProbe(StudyContext context) {
    this(context, new PlannedFaults(List.of()));
  }

  /// Records that `subject` was disconnected from `beganNanos` to the end of the phase that has just ended.
  public void recordCut(PhaseResult result, String text, String subject, long beganNanos) throws IOException {
    long endNanos = Math.max(beganNanos, result.totals().endNanos());
    PlannedFault timing = new PlannedFault(PlannedFault.Kind.CUT, 0, (beganNanos - result.totals().startNanos()) / 1e9,
        (endNanos - beganNanos) / 1e9, null, 0, PlannedFault.Way.BOTH, 0);
    FaultRun.Course course = new FaultRun.Course(timing, text, subject);
    course.beganNanos = beganNanos;
    course.mendedNanos = endNanos;
    records.add(result, List.of(course), phaseStartMillis);
  }

  /// The cell's faults.
  public List<PlannedFault> faults() {
    return faults.faults();
  }

  /// Registers a listener, before the phase of its fault starts.
  public void listen(Listener listener) {
    listeners.add(listener);
  }

  @Override
  public boolean needsFixedDuration(String phase) {
    return !faults.of(phase).isEmpty();
  }

  @Override
  public void beforePhase(String phase) {
    phaseStartMillis = context.time().stampMillis();
    boolean keepsHints = context.settings().longOf("cluster.hintMiB") > 0;
    List<PlannedFault> planned = faults.of(phase);
    running = planned.isEmpty() ? null : new FaultRun(context.target().faults(), context.time(), planned, keepsHints);
  }

  @Override
  public void onPhaseStart(String phase) {
    if (running != null) {
      running.begin(listeners.stream().filter(each -> faults.of(phase).contains(each.fault())).toList());
    }
  }

  @Override
  public void afterPhase(PhaseResult result) throws IOException {
    courses = running == null ? List.of() : running.end(result.totals().endNanos(), context.isStopped().getAsBoolean());
    records.add(result, courses, phaseStartMillis);
  }

  @Override
  public OptionalLong unexplainedFailures(PhaseResult result) {
    return courses.isEmpty() ? OptionalLong.empty() : OptionalLong.of(FaultRun.failedElsewhen(result, courses));
  }

  /// A node may still be down, so that its hints would never be replayed.
  @Override
  public boolean canSettleAfterInterrupt() {
    return false;
  }

  @Override
  public void afterSettle(List<NodeSample> nodes) {
    ReplicaComparison.Result found = context.target().replicas().compare();
    agreement = new Agreement(found.keys(), found.differing().size(),
        found.differing().stream().limit(Agreement.MOST_EXAMPLES).toList(),
        nodes.stream().mapToLong(NodeSample::droppedHints).sum());
  }

  @Override
  public Cell amend(Cell cell, List<TimelineRow> timeline) {
    FaultOutcome outcome = records.outcome(timeline, agreement);
    return outcome == null ? cell : cell.withFaults(outcome,
        Stream.concat(outcome.outages().stream().flatMap(outage -> outage.events().stream()), cell.events().stream())
            .sorted(Comparator.comparingDouble(Event::beginSeconds).thenComparingDouble(Event::endSeconds)).toList());
  }
}
