package org.rumbench.cluster.replica;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.rumbench.cluster.trace.LatencyCause;

/// Runs the read-before-write of [MergeTask]s on the read lanes, concurrently across keys, so that the one write lane
/// does not wait for the device. Belongs to the node's loop.
///
/// - I1: a write reads ahead only if no other write of its key is in flight, so it sees all earlier ones.
/// - I2: later writes of that key are passed on behind it and in order. They read on the write lane, where they
///   find the record that was just written.
final class ConcurrentMerges {
  private final Replica replica;
  private final Consumer<MergeTask> onReady;
  /// By key hash; keys with equal hashes count as one.
  private final Long2ObjectHashMap<KeyWrites> keys = new Long2ObjectHashMap<>();
  private int waitingCount;

  /// `onReady` gets each write when it may go to the write lane.
  ConcurrentMerges(Replica replica, Consumer<MergeTask> onReady) {
    this.replica = replica;
    this.onReady = onReady;
  }

  /// Takes a write, whose end must be reported with [#onEnded].
  void add(MergeTask task) {
    KeyWrites key = keys.get(task.keyHash());
    if (key == null) {
      key = new KeyWrites(task);
      keys.put(task.keyHash(), key);
      replica.submit(task.keyHash(), key); // I1
      return;
    }
    key.inFlight++;
    if (key.isReading) {
      waitingCount++;
      key.waiting.add(task); // I2
    } else {
      onReady.accept(task);
    }
  }

  void onEnded(MergeTask task) {
    KeyWrites key = keys.get(task.keyHash());
    if (key != null && --key.inFlight == 0) {
      keys.remove(task.keyHash());
    }
  }

  /// Writes that wait for the read of an earlier write.
  int waitingCount() {
    return waitingCount;
  }

  /// The writes of one key that are in flight, and the read of the first.
  private final class KeyWrites implements LaneTask {
    private final MergeTask first;
    private final ArrayDeque<MergeTask> waiting = new ArrayDeque<>(0);
    private int inFlight = 1;
    private boolean isReading = true;

    KeyWrites(MergeTask first) {
      this.first = first;
    }

    @Override
    public boolean isWrite() {
      return false;
    }

    @Override
    public void onTaken(int laneIndex) {
      first.onTaken(laneIndex);
    }

    @Override
    public void run() {
      first.prepareAhead();
    }

    @Override
    public void onThrown(RuntimeException cause) {
      // The write lane reads again, and reports its own failure.
    }

    @Override
    public void onRan() {
      replica.onTaskLeft();
      if (!replica.isOpen()) {
        return;
      }
      first.trace.onReturned();
      onReady.accept(first);
      for (MergeTask next = waiting.poll(); next != null; next = waiting.poll()) {
        waitingCount--;
        next.trace.onWaited(LatencyCause.LANE_QUEUE);
        onReady.accept(next);
      }
      isReading = false;
    }
  }
}
