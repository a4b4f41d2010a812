package org.rumbench.cluster.replica;

/// A piece of work on the engine. Reusable; keeps its own scratch, so it needs nothing of the lane.
public interface LaneTask {
  /// Whether it writes: an engine takes writes from one lane only.
  boolean isWrite();

  /// On a lane that is not the owner's loop, just before [#run].
  default void onTaken(int laneIndex) {}

  /// The work, on the lane. May block for I/O where the lane is a thread; throws nothing that [#onRan] should see.
  void run();

  /// On a lane that is a thread, after [#run] has thrown all the same: makes [#onRan] answer with a failure.
  void onThrown(RuntimeException cause);

  /// The completion event, on the owner's loop, after [#run].
  void onRan();
}
