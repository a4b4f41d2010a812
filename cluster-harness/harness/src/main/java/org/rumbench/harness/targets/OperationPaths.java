package org.rumbench.harness.targets;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.RequestPath;
import org.rumbench.cluster.trace.ThreadTimeline;
import org.rumbench.cluster.trace.Tracer;
import org.rumbench.workload.DriverLoop;
import org.rumbench.workload.Operation;

/// The paths of the driver's operations in flight: a probe begins them and the target extends them. Used on the driver's
/// loop.
public final class OperationPaths {
  private final Tracer tracer;
  private final @Nullable ThreadTimeline driverLoop;
  private final List<RequestPath> bySlot = new ArrayList<>();
  private final BitSet tracedSlots = new BitSet();

  /// `driverLoop` is null unless the driver's thread calls the engine itself.
  OperationPaths(Tracer tracer, @Nullable ThreadTimeline driverLoop) {
    this.tracer = tracer;
    this.driverLoop = driverLoop;
  }

  /// A tracer on the machine's clocks.
  static Tracer systemTracer(DriverLoop loop) {
    return new Tracer(loop::nanos, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
  }

  /// The tracer of the target.
  public Tracer tracer() {
    return tracer;
  }

  /// Begins the path of an operation that has just started, if the tracer is enabled.
  public void begin(Operation operation) {
    while (bySlot.size() <= operation.slot()) {
      bySlot.add(new RequestPath());
    }
    tracedSlots.set(operation.slot(), tracer.isEnabled());
    RequestPath path = of(operation);
    if (path != null) {
      path.begin(operation.intendedNanos());
      path.extend(LatencyCause.DRIVER_QUEUE, operation.startedNanos(), driverLoop);
    }
  }

  /// The operation's path; null if it is not traced.
  public @Nullable RequestPath of(Operation operation) {
    return tracedSlots.get(operation.slot()) ? bySlot.get(operation.slot()) : null;
  }
}
