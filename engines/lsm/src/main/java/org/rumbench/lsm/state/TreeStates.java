package org.rumbench.lsm.state;

import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.rumbench.lsm.record.KeyBytes;
import org.rumbench.runtime.Invariant;

/// The current state of the tree, and the older ones that are still being read. Any thread; changes are serialized by a
/// leaf lock.
///
/// @param <D> the disk component
public final class TreeStates<D extends DiskComponent> {
  private volatile TreeState<D> present;

  /// Takes over the first references to both.
  public TreeStates(MemtableSlot active, D disk) {
    present = new TreeState<>(active, new MemtableSlot[0], null, disk);
    active.memtable().release();
    disk.release();
  }

  /// The current state, to be closed by the caller; allocates nothing.
  public TreeState<D> acquire() {
    while (true) {
      TreeState<D> state = present;
      if (state.tryRetain()) {
        return state;
      }
    }
  }

  /// The current state without a reference: for metrics and for the one writer.
  public TreeState<D> peek() {
    return present;
  }

  /// The active memtable becomes the newest immutable one.
  public void switchTo(MemtableSlot next) {
    TreeState<D> old;
    synchronized (this) {
      old = present;
      MemtableSlot[] immutables = new MemtableSlot[old.immutables().length + 1];
      immutables[0] = old.active();
      System.arraycopy(old.immutables(), 0, immutables, 1, old.immutables().length);
      present = new TreeState<>(next, immutables, old.flushedBelow, old.disk());
    }
    next.memtable().release();
    old.close();
  }

  /// In one step, replaces the disk component with the result of `change`, and removes from `flushed` (the oldest
  /// immutable memtable; null for a compaction) the keys below `below`, or all of it if `below` is null.
  public void install(UnaryOperator<D> change, @Nullable MemtableSlot flushed, @Nullable KeyBytes below) {
    TreeState<D> old;
    D disk;
    synchronized (this) {
      old = present;
      Invariant.check(flushed == null || flushed == old.oldest(), "the oldest memtable is flushed first");
      disk = change.apply(old.disk());
      int left = old.immutables().length - (flushed != null && below == null ? 1 : 0);
      present = new TreeState<>(
          old.active(), Arrays.copyOf(old.immutables(), left), flushed == null ? old.flushedBelow : below, disk);
    }
    disk.release();
    old.close();
  }

  /// The store closes: releases its own reference to the current state.
  public void close() {
    present.close();
  }
}
