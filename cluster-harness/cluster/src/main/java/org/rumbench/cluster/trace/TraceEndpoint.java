package org.rumbench.cluster.trace;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.flight.FlightTable;
import org.rumbench.runtime.Environment;
import org.rumbench.storage.Storage;

/// The tracing state of the client, or of a node until it stops. Used on its owner's loop unless stated otherwise.
public final class TraceEndpoint {
  /// A node on real threads may have dozens of lanes. A read takes a later one only if the first are busy.
  private static final int BUSY_LANES = 4;

  final Tracer tracer;
  final int id;
  /// Null for the client, whose loop calls no engine.
  final @Nullable ThreadTimeline loop;
  /// What the node's modelled device serves; null without one.
  @Nullable ThreadTimeline device;
  private final List<ThreadTimeline> lanes = new CopyOnWriteArrayList<>();
  private final ArrayDeque<TaskTrace> freeTasks = new ArrayDeque<>();
  /// By slot of the owner's flight table; peers look traces up here to deliver their paths.
  private volatile RemoteTrace[] requests = new RemoteTrace[0];
  /// When writes were parked; null until the first stall.
  private volatile @Nullable ThreadTimeline stalls;
  /// The thread that runs writes: lane 0 if there are lanes.
  private volatile @Nullable ThreadTimeline writer;
  private int backgroundJobs;
  private boolean isClosed;

  TraceEndpoint(Tracer tracer, int id, @Nullable ThreadTimeline loop) {
    this.tracer = tracer;
    this.id = id;
    this.loop = loop;
    this.writer = loop;
  }

  /// The heap that the timelines of a node take at most: those of its lanes, its loop, its device and its stalls.
  public static long timelineBytes(long lanes, boolean isSimulated) {
    long busyLanes = isSimulated ? lanes : Math.min(lanes, BUSY_LANES);
    return (busyLanes + 3) * ThreadTimeline.heapBytes(ThreadTimeline.CAPACITY)
        + (lanes - busyLanes) * ThreadTimeline.heapBytes(ThreadTimeline.SMALL_CAPACITY);
  }

  /// Whether new requests are traced.
  public boolean isEnabled() {
    return tracer.isEnabled();
  }

  /// Starts the trace of a request in the owner's flight table.
  public RemoteTrace beginRequest(long requestId, long beginNanos) {
    int slot = FlightTable.slotOf(requestId);
    RemoteTrace[] known = requests;
    if (slot >= known.length) {
      RemoteTrace[] grown = new RemoteTrace[2 * slot + 1];
      Arrays.setAll(grown, i -> i < known.length ? known[i] : new RemoteTrace(this));
      requests = grown;
    }
    RemoteTrace trace = requests[slot];
    trace.begin(requestId, beginNanos);
    return trace;
  }

  /// Starts the trace of an engine task; [TaskTrace#NONE] while tracing is disabled.
  public TaskTrace beginTask() {
    if (!isEnabled()) {
      return TaskTrace.NONE;
    }
    TaskTrace trace = freeTasks.isEmpty() ? new TaskTrace(this) : freeTasks.removeLast();
    trace.begin(tracer.nanos());
    return trace;
  }

  /// Returns the timeline to which the node's modelled device must report.
  public ThreadTimeline addDevice() {
    device = tracer.newTimeline();
    return device;
  }

  void recycle(TaskTrace trace) {
    freeTasks.addLast(trace);
  }

  /// Any thread.
  ThreadTimeline lane(int index) {
    return index < lanes.size() ? lanes.get(index) : addLanes(index);
  }

  private synchronized ThreadTimeline addLanes(int index) {
    while (lanes.size() <= index) {
      boolean isSpare = lanes.size() >= BUSY_LANES && tracer.timestamps == null;
      lanes.add(isSpare ? new ThreadTimeline(tracer, ThreadTimeline.SMALL_CAPACITY) : tracer.newTimeline());
      writer = lanes.getFirst();
    }
    return lanes.get(index);
  }

  /// Reports whether the replica has writes that wait for a stalled engine.
  public void setStalled(boolean isStalled) {
    ThreadTimeline timeline = stalls;
    if (timeline == null) {
      timeline = tracer.newTimeline();
      stalls = timeline;
    }
    timeline.setStalled(isStalled);
  }

  /// Extends the path of a write that was held until now for this node, by what kept this node behind. Any thread.
  void explainLag(RequestPath path) {
    long now = tracer.nanos();
    ThreadTimeline stalled = stalls;
    if (stalled != null) {
      path.extendByStalls(stalled, now);
    }
    path.extend(LatencyCause.BACKPRESSURE, now, writer);
  }

  /// Hands the path of a reply to the endpoint that waits for it, before the reply is sent.
  void deliver(int requesterId, long requestId, RequestPath path) {
    TraceEndpoint requester = tracer.endpoint(requesterId);
    int slot = FlightTable.slotOf(requestId);
    if (requester != null && slot < requester.requests.length) {
      requester.requests[slot].accept(requestId, id, path);
    }
  }

  /// The engine's storage, with its calls timed.
  public Storage timed(Storage storage) {
    return new TimedStorage(storage, tracer, id);
  }

  /// The engine's environment, with the background work of traced calls timed.
  public Environment timed(Environment environment) {
    return new Environment(
        environment.clock(), new TimedScheduler(environment.scheduler(), tracer), environment.entropy());
  }

  /// A background job of the engine began (1) or ended (-1). Any thread.
  public synchronized void onBackgroundJobs(int change, long nanos) {
    if (!isClosed && backgroundJobs + change >= 0) {
      backgroundJobs += change;
      tracer.background().add(change, nanos);
    }
  }

  /// The node has stopped, and so have its background jobs. Any thread; idempotent.
  public synchronized void close() {
    onBackgroundJobs(-backgroundJobs, tracer.nanos());
    if (!isClosed) {
      tracer.calls.abandon(id);
    }
    isClosed = true;
  }
}
