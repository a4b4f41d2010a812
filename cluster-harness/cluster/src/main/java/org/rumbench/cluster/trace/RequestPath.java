package org.rumbench.cluster.trace;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The critical path of one request: consecutive segments, each with a cause. Reusable; one owner at a time.
///
/// A segment can name the thread that it waited for. [#split] then charges the time that this thread spent in engine
/// calls to what those calls did, so that a request queued behind a slow read is not blamed on the network.
public final class RequestPath {
  private static final int MAX_SEGMENTS = 512;

  private static final class Segment {
    long endNanos;
    LatencyCause cause = LatencyCause.UNATTRIBUTED;
    @Nullable ThreadTimeline thread;
    /// For a message: the loop that holds it until the end of its turn.
    @Nullable ThreadTimeline sender;
  }

  private final List<Segment> segments = new ArrayList<>();
  private final long[] busyNanos = new long[LatencyCause.COUNT];
  private int size;
  private long beginNanos;
  private long endNanos;

  /// An empty path.
  public RequestPath() {}

  /// Clears the path and sets its start.
  public void begin(long nanos) {
    size = 0;
    beginNanos = nanos;
    endNanos = nanos;
  }

  long beginNanos() {
    return beginNanos;
  }

  /// Extends the path up to `nanos`, unless it already reaches that far.
  public void extend(LatencyCause cause, long nanos, @Nullable ThreadTimeline thread) {
    extend(cause, nanos, thread, null);
  }

  void extend(LatencyCause cause, long nanos, @Nullable ThreadTimeline thread, @Nullable ThreadTimeline sender) {
    if (nanos <= endNanos) {
      return;
    }
    boolean isFull = size == MAX_SEGMENTS;
    if (!isFull && size++ == segments.size()) {
      segments.add(new Segment());
    }
    Segment segment = segments.get(size - 1);
    segment.endNanos = nanos;
    segment.cause = isFull ? LatencyCause.UNATTRIBUTED : cause;
    segment.thread = isFull ? null : thread;
    segment.sender = isFull ? null : sender;
    endNanos = nanos;
  }

  /// Extends the path by as much write stall as a timeline shows between the path's end and `nanos`.
  void extendByStalls(ThreadTimeline stalls, long nanos) {
    stalls.measure(endNanos, nanos, busyNanos);
    extend(LatencyCause.WRITE_STALL, endNanos + busyNanos[LatencyCause.WRITE_STALL.ordinal()], null);
  }

  /// Appends the part of `other` that lies after the end of this path; a gap is unattributed.
  void append(RequestPath other) {
    extend(LatencyCause.UNATTRIBUTED, other.beginNanos, null);
    for (int i = 0; i < other.size; i++) {
      Segment segment = other.segments.get(i);
      extend(segment.cause, segment.endNanos, segment.thread, segment.sender);
    }
  }

  /// Sets `partNanos`, by cause, to the time of this path within an interval. The parts add up to the overlap.
  public void split(long fromNanos, long toNanos, long[] partNanos) {
    Arrays.fill(partNanos, 0);
    long start = beginNanos;
    for (int i = 0; i < size && start < toNanos; i++) {
      Segment segment = segments.get(i);
      long departure = segment.sender == null ? start : segment.sender.departureNanos(start, segment.endNanos);
      add(segment.cause, segment.sender, Math.max(fromNanos, start), Math.min(toNanos, departure), partNanos);
      add(segment.cause, segment.thread, Math.max(fromNanos, departure), Math.min(toNanos, segment.endNanos),
          partNanos);
      start = segment.endNanos;
    }
  }

  private void add(LatencyCause cause, @Nullable ThreadTimeline thread, long from, long to, long[] partNanos) {
    if (to <= from) {
      return;
    }
    boolean isOwnCall = cause == LatencyCause.ENGINE_CPU;
    long idleNanos = to - from;
    if (thread != null) {
      thread.measure(from, to, busyNanos);
      if (cause == LatencyCause.FSYNC) {
        busyNanos[LatencyCause.BEHIND_LOG.ordinal()] = 0; // Writing the log is the fsync's own work.
      }
      for (int busy = 0; busy < busyNanos.length; busy++) {
        boolean isQueued = !isOwnCall && busy == LatencyCause.ENGINE_CPU.ordinal();
        partNanos[isQueued ? LatencyCause.LANE_QUEUE.ordinal() : busy] += busyNanos[busy];
        idleNanos -= busyNanos[busy];
      }
    }
    partNanos[(isOwnCall ? LatencyCause.UNATTRIBUTED : cause).ordinal()] += idleNanos;
  }
}
