package org.rumbench.cluster.detector;

import java.util.function.IntConsumer;

/// Finds out which of the nodes that its owner is connected to have gone silent: a node that hangs keeps its
/// connections.
///
/// Nodes give a sign of life at least every [#HEARTBEAT_NANOS]; any frame counts as one. A node that has given none for
/// [#SILENCE_NANOS] is silent until its next one. The owner's own pauses do not count against other nodes, because what
/// they sent meanwhile has not been read yet. One owner; [#heard] reads no clock.
public final class FailureDetector {
  /// How often nodes give a sign of life, and how often [#tick] is called.
  public static final long HEARTBEAT_NANOS = 250_000_000;
  /// How long a node may go without a sign of life.
  public static final long SILENCE_NANOS = 1_000_000_000;

  private final boolean[] hasSpoken;
  private final boolean[] isWatched;
  private final boolean[] isSilent;
  private final long[] heardNanos;
  /// One more than the highest id that was ever watched.
  private int usedIds;
  private long tickNanos;

  /// A detector for nodes with ids below `idBound`, none of them watched yet; `now` is the owner's monotonic time.
  public FailureDetector(int idBound, long now) {
    hasSpoken = new boolean[idBound];
    isWatched = new boolean[idBound];
    isSilent = new boolean[idBound];
    heardNanos = new long[idBound];
    tickNanos = now;
  }

  /// Starts to watch a node, which is now connected.
  public void watch(int nodeId) {
    usedIds = Math.max(usedIds, nodeId + 1);
    isWatched[nodeId] = true;
    hasSpoken[nodeId] = true;
    isSilent[nodeId] = false;
  }

  /// Stops watching a node, whose connection is gone.
  public void forget(int nodeId) {
    isWatched[nodeId] = false;
    isSilent[nodeId] = false;
  }

  /// A node gave a sign of life. Returns whether it had been silent.
  public boolean heard(int nodeId) {
    hasSpoken[nodeId] = true;
    if (isSilent[nodeId]) {
      isSilent[nodeId] = false;
      return true;
    }
    return false;
  }

  /// Whether a frame has arrived from a node since the last [#tick].
  boolean hasSpoken(int nodeId) {
    return hasSpoken[nodeId];
  }

  /// Whether a watched node is silent.
  public boolean isSilent(int nodeId) {
    return isSilent[nodeId];
  }

  /// Checks all nodes; calls `onSilent` for each that has gone silent since the last check.
  public void tick(long now, IntConsumer onSilent) {
    long lateNanos = now - tickNanos - HEARTBEAT_NANOS;
    long excusedNanos = lateNanos > HEARTBEAT_NANOS ? lateNanos : 0;
    tickNanos = now;
    for (int nodeId = 0; nodeId < usedIds; nodeId++) {
      heardNanos[nodeId] = hasSpoken[nodeId] ? now : heardNanos[nodeId] + excusedNanos;
      hasSpoken[nodeId] = false;
      if (isWatched[nodeId] && !isSilent[nodeId] && now - heardNanos[nodeId] >= SILENCE_NANOS) {
        isSilent[nodeId] = true;
        onSilent.accept(nodeId);
      }
    }
  }
}
