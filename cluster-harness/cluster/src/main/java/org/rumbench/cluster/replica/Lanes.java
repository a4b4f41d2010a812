package org.rumbench.cluster.replica;

/// The replica's only way to its engine: each lane runs one task at a time.
///
/// Writes share one lane and keep their order, because an engine takes writes from one thread at a time. Reads may
/// overtake each other. Submitted on the owner's loop.
public interface Lanes extends AutoCloseable {
  /// Has the task run on a lane, which `keyHash` may choose, then its completion event on the owner's loop. Inline
  /// lanes do both before this returns.
  void submit(long keyHash, LaneTask task);

  /// Whether reads have several lanes of their own.
  default boolean hasReadLanes() {
    return false;
  }

  /// Runs what was submitted, then ends. Idempotent.
  @Override
  void close();

  /// Everything on the owner's loop, at once: best where data is cached and cores are few, and in simulations.
  static Lanes inline() {
    return new Lanes() {
      @Override
      public void submit(long keyHash, LaneTask task) {
        task.run();
        task.onRan();
      }

      @Override
      public void close() {}
    };
  }
}
