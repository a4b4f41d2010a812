package org.rumbench.study.slow;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.RequestPath;
import org.rumbench.harness.targets.OperationPaths;
import org.rumbench.study.Probe;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationObserver;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.PhaseResult;

/// Traces operations and keeps the tail of each selected phase.
final class SlowRequestProbe implements Probe, OperationObserver {
  /// Outside the selected phases, 256 of every 4,096 operations are traced and discarded. Otherwise the JIT compiler
  /// would drop the tracing branches, then recompile the request path just as latency is being measured.
  private static final int WARM_OPERATIONS = 256;
  private static final int WARM_PERIOD = 4_096;

  private final OperationPaths paths;
  private final Predicate<String> isSelected;
  private final GcWindows gc;
  private final boolean hasBackgroundEvents;
  private final boolean hasDevice;
  private final long[] partNanos = new long[LatencyCause.COUNT];
  private final Map<String, Double> observations = new LinkedHashMap<>();
  private TailHistogram histogram = new TailHistogram();
  private @Nullable String selectedPhase;
  private int tracedPerPeriod = WARM_OPERATIONS;
  private long started;

  SlowRequestProbe(
      OperationPaths paths, Predicate<String> isSelected, GcWindows gc, boolean hasBackgroundEvents,
      boolean hasDevice) {
    this.paths = paths;
    this.isSelected = isSelected;
    this.gc = gc;
    this.hasBackgroundEvents = hasBackgroundEvents;
    this.hasDevice = hasDevice;
  }

  @Override
  public void beforePhase(String phase) {
    if (isSelected.test(phase)) {
      selectedPhase = phase;
      tracedPerPeriod = WARM_PERIOD;
      histogram = new TailHistogram();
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
    if (path == null || !operation.isSuccess(outcome)) {
      return;
    }
    long begin = operation.intendedNanos();
    long end = operation.endedNanos();
    gc.poll(end);
    long weight = histogram.count(end - begin, paths.tracer().background().wasRunningAt(begin));
    if (weight > 0) {
      path.extend(LatencyCause.UNATTRIBUTED, end, null);
      path.split(begin, end, partNanos);
      gc.attribute(path, begin, partNanos);
      histogram.addSample(end - begin, weight, partNanos);
    }
  }

  @Override
  public void afterPhase(PhaseResult result) {
    if (selectedPhase != null) {
      PhaseTail tail = histogram.tail();
      tail.meanNanos().keySet().removeIf(cause -> cause.needsDevice() && !hasDevice);
      observations.putAll(SlowRequestStudy.observations(selectedPhase, tail, hasBackgroundEvents));
      selectedPhase = null;
      tracedPerPeriod = WARM_OPERATIONS;
    }
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }
}
