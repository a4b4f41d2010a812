package org.rumbench.lsm.core;

import org.jspecify.annotations.Nullable;
import org.rumbench.engine.frame.StallAccount;
import org.rumbench.lsm.state.MemtableSlot;
import org.rumbench.lsm.state.TreeState;

/// Decides when writes stall and when they resume. Any thread.
///
/// Memtables are counted by the bytes of their arenas, so a batch that needed an arena of its own counts for as many as
/// it takes the room of.
public final class WriteGate {
  /// The stall cause that every tree has, with index 0.
  public static final String MEMTABLES = "memtables";

  private static final long THROTTLE_NANOS = 4_000_000;
  /// Between two throttling stalls, writes may use one part in this many of the memtable's free space.
  private static final int THROTTLE_PARTS = 32;
  private static final int MIN_THROTTLE_BYTES = 16 * 1024;

  /// Why writes must wait.
  ///
  /// @param causeIndex the index among the tree's stall causes
  /// @param reason     the text that users see
  public record Stall(int causeIndex, String reason) {}

  /// A tree's own limits, judged on its current state.
  @FunctionalInterface
  public interface Limits {
    /// How much writers have to help with merges, from 0 (not at all) to 1. Called for each write; allocates nothing.
    double pressure();

    /// What forbids another memtable; null for nothing. The end of some merge must lift it.
    default @Nullable Stall stall() {
      return null;
    }
  }

  private final TreeParts<?> tree;
  private final Limits limits;
  /// Written since the last throttling stall; guarded by the writer's claim.
  private long admittedBytes;

  WriteGate(TreeParts<?> tree, Limits limits) {
    this.tree = tree;
    this.limits = limits;
  }

  /// Whether the memtable may be switched; if not, a stall begins.
  boolean admits() {
    Stall stall = stall();
    if (stall == null) {
      return true;
    }
    tree.frame().stalls().begin(stall.causeIndex(), stall.reason());
    // A merge may have ended between the check and the start of the stall.
    reconsider();
    return false;
  }

  /// Whether a write that fits into the active memtable must wait. Once flushes have queued up to their limit, short
  /// stalls ration the remaining space, so that no single write waits for a whole flush.
  boolean throttles(TreeState<?> state, int lengthBytes) {
    if (state.immutables().length < 2 || !isFull(state)) {
      admittedBytes = 0;
      return false;
    }
    int allowedBytes = state.active().memtable().freeBytes() / THROTTLE_PARTS;
    if (allowedBytes < MIN_THROTTLE_BYTES) {
      return false;
    }
    StallAccount stalls = tree.frame().stalls();
    if (stalls.isStalled()) {
      return true;
    }
    if (admittedBytes < allowedBytes) {
      admittedBytes += lengthBytes;
      return false;
    }
    admittedBytes = 0;
    stalls.begin(0, "writes are throttled until a memtable is flushed");
    tree.environment().scheduler().schedule(THROTTLE_NANOS, stalls::end);
    return true;
  }

  /// Ends the stall if nothing causes one any more.
  void reconsider() {
    if (stall() == null) {
      tree.frame().stalls().end();
    }
  }

  double pressure() {
    return limits.pressure();
  }

  /// Whether no more memtables may wait for their flush.
  boolean isFull(TreeState<?> state) {
    return immutableBytes(state) >= (long) tree.options().maxImmutableMemtables() * tree.options().memtableBytes();
  }

  private @Nullable Stall stall() {
    TreeState<?> state = tree.states().peek();
    if (!isFull(state)) {
      return limits.stall();
    }
    return new Stall(
        0, state.immutables().length + " memtables of " + immutableBytes(state) + " bytes wait for their flush");
  }

  private static long immutableBytes(TreeState<?> state) {
    long sum = 0;
    for (MemtableSlot slot : state.immutables()) {
      sum += slot.memtable().arenaBytes();
    }
    return sum;
  }
}
