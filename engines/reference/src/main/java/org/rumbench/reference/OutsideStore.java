package org.rumbench.reference;

import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.OwnAccount;

/// An open external engine, in the form that [OutsideEngine] needs: an ordered map from byte strings to byte strings,
/// and a mark.
///
/// Writes come from one thread at a time; everything else may be called from any thread. Calls may block where the
/// engine does. Failures are [org.rumbench.storage.StorageException]s; [IllegalStateException] for a call that
/// [#cancel] ended.
public interface OutsideStore {
  /// Returned by [#get] when there is no such key.
  int ABSENT = -1;

  /// A state that is kept readable.
  interface View {
    /// Releases it; called once.
    void close();
  }

  /// A walk over a state in key order; starts before the first key. One owner.
  interface Walk {
    /// Moves on; false at the end.
    boolean next();

    /// The lane that holds the current key and value, until the next move.
    Lane lane();

    /// Releases it; called once.
    void close();
  }

  // ---- writing

  /// Stores the lane's value under its key, without a batch. Returns whether it is as durable as requested; otherwise
  /// [#sync] has to follow.
  boolean put(Lane lane, boolean isSynced);

  /// Begins a batch that will be committed with `isSynced`.
  void begin(boolean isSynced);

  /// Adds the lane's value under its key to the batch.
  void addPut(Lane lane);

  /// Adds the deletion of the lane's key to the batch.
  void addDelete(Lane lane);

  /// Adds the deletion of all keys from `from` (inclusive) to `to` (exclusive) to the batch.
  void addDeleteRange(byte[] from, byte[] to);

  /// Adds the lane's value to the batch as the store's mark, which is not visible under any key.
  void addMark(Lane lane);

  /// Applies the batch, all or nothing; as [#put]. A batch whose commit fails is dropped.
  boolean commit(boolean isSynced);

  /// False if [#commit] applies the mark first, and then one record after another. Only a sweep may then batch.
  default boolean hasAtomicBatches() {
    return true;
  }

  /// Drops a batch that was begun and not committed.
  void rollback();

  /// Makes everything written so far durable.
  void sync();

  // ---- reading

  /// Copies the value of the lane's key, now or as of `view`, into the lane; returns its length or [#ABSENT].
  int get(Lane lane, @Nullable View view);

  /// As [#get] of the present state, for a version check; an engine that counts its reads keeps these apart.
  default int getBeforeWrite(Lane lane) {
    return get(lane, null);
  }

  /// Copies the mark into the lane; returns its length or [#ABSENT].
  int getMark(Lane lane);

  /// Keeps the current state readable.
  View view();

  /// Whether it can [#walk] over all its records; without order, only that.
  default boolean canWalk() {
    return true;
  }

  /// Walks from `from` (inclusive; null: the first key) to `to` (exclusive; null: the end), now or as of `view`. `to`
  /// is above `from`.
  Walk walk(byte @Nullable [] from, byte @Nullable [] to, @Nullable View view);

  /// As [#walk], for a client's scan; an engine that counts its reads keeps these apart from sweeps and repairs.
  default Walk scan(byte @Nullable [] from, byte @Nullable [] to, @Nullable View view) {
    return walk(from, to, view);
  }

  // ---- background work

  /// Moves what is in memory to disk; returns when it is durable.
  void flush();

  /// Reorganises everything; returns when that is done.
  void compactAll();

  /// Does the background work that the engine does only on request; returns when that is done.
  default void keepHouse() {}

  /// The same for one of many short pauses, so only now and then.
  default void keepHouseIfDue() {}

  /// Whether no background work is left to do.
  boolean isSettled();

  // ---- figures and the end

  /// What has stopped its background work; null if nothing has.
  default @Nullable RuntimeException failure() {
    return null;
  }

  /// Its metrics, including the two counts that [OutsideEngine] keeps.
  EngineMetrics metrics(long pointReads, long refusedWrites);

  /// What it reports about its files, including the count of point reads that [OutsideEngine] keeps.
  OwnAccount account(long pointReads);

  /// Whether [#account] is the kernel's count for the whole process, which is of no use to a replica. The engine must
  /// then do all its I/O on the threads that call it.
  default boolean isCountedByKernel() {
    return false;
  }

  /// Makes background work, and the calls that wait for it, end soon.
  void cancel();

  /// Ends the work of the engine's own threads before the JVM exits; false if only [#close] can.
  default boolean stopThreads() {
    return true;
  }

  /// Releases everything. No view and no walk may be open, and no call in progress.
  void close();
}
