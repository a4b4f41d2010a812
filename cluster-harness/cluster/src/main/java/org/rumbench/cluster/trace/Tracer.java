package org.rumbench.cluster.trace;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Traces the requests of one client through a cluster or a bare engine in this process. Starts disabled. Any thread.
///
/// Requests are matched by id, so no second client may send requests while it is enabled.
public final class Tracer {
  /// The id of the client's endpoint; nodes have their own ids.
  public static final int CLIENT = -1;
  /// The timeline on which this thread last entered an engine.
  private static final ThreadLocal<@Nullable ThreadTimeline> CURRENT = new ThreadLocal<>();

  final @Nullable Consumer<LongConsumer> timestamps;
  final FileCallLog calls;
  private final LongSupplier clock;
  private final LongSupplier threadCpuNanos;
  private final BackgroundHistory background = new BackgroundHistory();
  private final TraceEndpoint client;
  private volatile @Nullable TraceEndpoint[] nodes = new TraceEndpoint[0];
  private volatile boolean isEnabled;

  /// `clock` is common to all nodes. `threadCpuNanos` reads the calling thread's CPU time; in a simulation, the clock.
  public Tracer(LongSupplier clock, LongSupplier threadCpuNanos) {
    this(clock, threadCpuNanos, null);
  }

  /// For a simulation whose clock lacks a task's device waits while the task's code runs. `timestamps` tells an
  /// observer the true time of the present point in the task, once that is known.
  public Tracer(LongSupplier clock, LongSupplier threadCpuNanos, @Nullable Consumer<LongConsumer> timestamps) {
    this.timestamps = timestamps;
    this.calls = new FileCallLog(clock);
    this.clock = clock;
    this.threadCpuNanos = threadCpuNanos;
    this.client = new TraceEndpoint(this, CLIENT, null);
  }

  /// Turns tracing on or off for requests that start from now on.
  public void setEnabled(boolean enabled) {
    isEnabled = enabled;
  }

  /// Whether new requests are traced.
  public boolean isEnabled() {
    return isEnabled;
  }

  /// The time on the common clock.
  public long nanos() {
    return clock.getAsLong();
  }

  /// A timeline for one event loop or lane.
  public ThreadTimeline newTimeline() {
    return new ThreadTimeline(this, ThreadTimeline.CAPACITY);
  }

  /// Registers a node that starts or restarts on `loop`.
  public synchronized TraceEndpoint addNode(int id, ThreadTimeline loop) {
    TraceEndpoint former = endpoint(id);
    if (former != null) {
      former.close();
    }
    TraceEndpoint added = new TraceEndpoint(this, id, loop);
    @Nullable TraceEndpoint[] copy = Arrays.copyOf(nodes, Math.max(nodes.length, id + 1));
    copy[id] = added;
    nodes = copy;
    return added;
  }

  /// The client's endpoint.
  public TraceEndpoint client() {
    return client;
  }

  /// When engines ran background work.
  public BackgroundHistory background() {
    return background;
  }

  @Nullable TraceEndpoint endpoint(int id) {
    @Nullable TraceEndpoint[] known = nodes;
    return id == CLIENT ? client : id < known.length ? known[id] : null;
  }

  @Nullable ThreadTimeline loopOf(int id) {
    TraceEndpoint endpoint = endpoint(id);
    return endpoint == null ? null : endpoint.loop;
  }

  long threadCpuNanos() {
    return threadCpuNanos.getAsLong();
  }

  void setCurrent(ThreadTimeline timeline) {
    CURRENT.set(timeline);
  }

  /// Charges this thread's time to `cause` until [#resume], if it is computing in a traced engine call.
  @Nullable ThreadTimeline suspend(LatencyCause cause) {
    ThreadTimeline timeline = computingCaller();
    if (timeline != null) {
      timeline.switchTo(cause);
    }
    return timeline;
  }

  /// This thread's timeline if it is computing in a traced engine call. So I/O within a write stall stays part of the
  /// stall.
  @Nullable ThreadTimeline computingCaller() {
    ThreadTimeline timeline = isEnabled ? CURRENT.get() : null;
    return timeline != null && timeline.isComputing() ? timeline : null;
  }

  /// This thread's timeline if it is in a storage call of a traced engine call.
  public @Nullable ThreadTimeline storageCaller() {
    ThreadTimeline timeline = isEnabled ? CURRENT.get() : null;
    return timeline != null && timeline.isInStorageCall() ? timeline : null;
  }

  static void resume(@Nullable ThreadTimeline suspended) {
    if (suspended != null) {
      suspended.switchTo(LatencyCause.ENGINE_CPU);
    }
  }
}
