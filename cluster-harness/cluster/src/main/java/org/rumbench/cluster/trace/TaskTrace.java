package org.rumbench.cluster.trace;

import org.jspecify.annotations.Nullable;

/// The trace of one read, write or scan at an engine. Pooled; moves with its task between the loop and a lane.
public final class TaskTrace {
  /// Records nothing.
  public static final TaskTrace NONE = new TaskTrace(null);

  private final @Nullable TraceEndpoint node;
  private final RequestPath path = new RequestPath();
  private @Nullable ThreadTimeline thread;
  private boolean isOnLane;

  TaskTrace(@Nullable TraceEndpoint node) {
    this.node = node;
  }

  void begin(long nanos) {
    path.begin(nanos);
    isOnLane = false;
    thread = node == null ? null : node.loop;
  }

  /// A lane has taken the task; without this call it runs on the node's loop.
  public void onTaken(int laneIndex) {
    if (node != null) {
      isOnLane = true;
      thread = node.lane(laneIndex);
    }
  }

  /// The engine call begins.
  public void enterEngine() {
    if (thread != null) {
      path.extend(isOnLane ? LatencyCause.LANE_QUEUE : LatencyCause.UNATTRIBUTED, thread.enterEngine(), thread);
    }
  }

  /// The engine call has returned or thrown.
  public void leaveEngine() {
    if (thread != null) {
      path.extend(LatencyCause.ENGINE_CPU, thread.leaveEngine(), thread);
    }
    // On the loop, the reply's wait for the end of the turn covers the device waits.
    if (isOnLane && node != null && node.tracer.timestamps != null) {
      node.tracer.timestamps.accept(nanos -> path.extend(LatencyCause.ENGINE_CPU, nanos, thread));
    }
  }

  /// The task is back on the node's loop.
  public void onReturned() {
    if (node != null && isOnLane) {
      path.extend(LatencyCause.NETWORK, node.tracer.nanos(), node.loop);
    }
  }

  /// A wait for an fsync or a stalled engine ends.
  public void onWaited(LatencyCause cause) {
    if (node != null) {
      path.extend(cause, node.tracer.nanos(), cause == LatencyCause.FSYNC ? node.device : null);
    }
  }

  /// Ends the trace of a task whose reply goes to a coordinator.
  public void deliver(int coordinatorId, long requestId) {
    if (node != null) {
      node.deliver(coordinatorId, requestId, path);
      node.recycle(this);
    }
  }

  /// Ends the trace of a task on a bare engine.
  public void appendTo(RequestPath target) {
    if (node != null) {
      target.append(path);
      node.recycle(this);
    }
  }
}
