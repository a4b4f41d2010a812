package org.rumbench.study.slow;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.trace.CallOverlaps;
import org.rumbench.cluster.trace.RequestPath;
import org.rumbench.harness.targets.OperationPaths;
import org.rumbench.result.Cell;
import org.rumbench.result.PhaseStalls;
import org.rumbench.result.TimelineRow;
import org.rumbench.study.Probe;
import org.rumbench.study.TurnVerdict;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationObserver;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseResult;

/// Traces operations and keeps the tail and the stalls of each selected phase.
final class SlowRequestProbe implements Probe, OperationObserver {
  /// Outside the selected phases, 256 of every 4,096 operations are traced and discarded. Otherwise the JIT compiler
  /// would drop the tracing branches, then recompile the request path just as latency is being measured.
  private static final int WARM_OPERATIONS = 256;
  private static final int WARM_PERIOD = 4_096;

  private final OperationPaths paths;
  private final Predicate<String> isSelected;
  private final GcWindows gc;
  private final RequestCauses causes;
  private final boolean hasBackgroundEvents;
  private final boolean hasDevice;
  private final Map<String, Double> observations = new LinkedHashMap<>();
  private final Map<String, PhaseStalls> stallsByPhase = new HashMap<>();
  private TailHistogram histogram = new TailHistogram();
  private TailHistogram writes = new TailHistogram();
  private TailHistogram reads = new TailHistogram();
  private StallRecorder stalls;
  private @Nullable String selectedPhase;
  private int tracedPerPeriod = WARM_OPERATIONS;
  private long started;
  private boolean hasTakenTurns;

  SlowRequestProbe(
      OperationPaths paths, Predicate<String> isSelected, GcWindows gc, CallOverlaps calls,
      boolean hasBackgroundEvents, boolean hasDevice) {
    this.paths = paths;
    this.isSelected = isSelected;
    this.gc = gc;
    this.causes = new RequestCauses(gc, calls);
    this.stalls = new StallRecorder(causes);
    this.hasBackgroundEvents = hasBackgroundEvents;
    this.hasDevice = hasDevice;
  }

  @Override
  public void beforePhase(String phase) {
    if (isSelected.test(phase)) {
      selectedPhase = phase;
      tracedPerPeriod = WARM_PERIOD;
      histogram = new TailHistogram();
      writes = new TailHistogram();
      reads = new TailHistogram();
      stalls = new StallRecorder(causes);
      gc.poll(paths.tracer().nanos());
    }
  }

  @Override
  public void onStarted(Operation operation) {
    boolean isTraced = started++ % WARM_PERIOD < tracedPerPeriod;
    if (isTraced != paths.tracer().isEnabled()) {
      paths.tracer().setEnabled(isTraced);
    }
    gc.poll(operation.startedNanos());
    paths.begin(operation);
  }

  @Override
  public void onEnded(Operation operation, OperationOutcome outcome) {
    RequestPath path = paths.of(operation);
    if (path == null) {
      return;
    }
    long begin = operation.intendedNanos();
    long end = operation.endedNanos();
    gc.poll(end);
    stalls.onEnded(path, begin, end);
    if (!operation.isSuccess(outcome)) {
      return;
    }
    long weight = histogram.count(end - begin, paths.tracer().background().wasRunningAt(begin));
    boolean isWrite = operation.type() != OperationType.READ && operation.type() != OperationType.SCAN;
    TailHistogram ofKind = isWrite ? writes : reads;
    long kindWeight = ofKind.count(end - begin, false);
    if (weight > 0 || kindWeight > 0) {
      long[] partNanos = causes.split(path, begin, end);
      histogram.addSample(end - begin, weight, partNanos);
      ofKind.addSample(end - begin, kindWeight, partNanos);
    }
  }

  @Override
  public void afterTurn(TurnVerdict verdict) {
    if (selectedPhase != null) {
      histogram.endTurn(verdict);
      writes.endTurn(verdict);
      reads.endTurn(verdict);
      stalls.endTurn(verdict);
      hasTakenTurns = true;
    }
  }

  @Override
  public void afterPhase(PhaseResult result) {
    if (selectedPhase != null) {
      observations.putAll(SlowRequestStudy.observations(selectedPhase, tailOf(histogram), hasBackgroundEvents));
      observations.putAll(SlowRequestStudy.observations(selectedPhase + ".writes", tailOf(writes), false));
      observations.putAll(SlowRequestStudy.observations(selectedPhase + SlowReads.SUFFIX, tailOf(reads), false));
      if (hasTakenTurns) {
        observations.put(selectedPhase + SlowRequestStudy.OMITS_DROPPED_ROUNDS, 1.0);
      }
      stallsByPhase.put(selectedPhase, stalls.finish(result.totals().startNanos()));
      selectedPhase = null;
      tracedPerPeriod = WARM_OPERATIONS;
    }
  }

  private PhaseTail tailOf(TailHistogram counted) {
    PhaseTail tail = counted.tail();
    tail.meanNanos().keySet().removeIf(cause -> cause.needsDevice() && !hasDevice);
    return tail;
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }

  @Override
  public Cell amend(Cell cell, List<TimelineRow> timeline) {
    return cell.withPhases(
        cell.phases().stream().map(phase -> phase.withStalls(stallsByPhase.get(phase.name()))).toList());
  }
}
