package org.rumbench.engine;

import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.JobHandle;
import org.rumbench.storage.IoPurpose;

/// One open store of one design.
///
/// **Records.** Among the records of a key, the one with the highest version wins, then the one with the highest
/// arrival sequence; arrival order alone does not matter (as with Cassandra's timestamps). The owner makes versions
/// unique where it matters which of two records arrived later. Keys are compared as unsigned bytes. Reads show tombstones.
///
/// **Threads.** Writes come from one thread at a time (a lane); reads, cursors and metrics may run concurrently on any
/// number of threads. Background work runs as jobs on the scheduler given at opening. Nothing here blocks.
///
/// **Failures.** Damage and device failures are reported as [org.rumbench.storage.StorageException], never as "absent"
/// and never by returning an older value. After a failed sync or append every write is refused with it until the store
/// is opened again.
///
/// **The end.** Every call on a closed engine except [#close] and [#onWritable] is an [IllegalStateException]. Cursors
/// and snapshots that are open when the engine closes show nothing more ([Cursor#next] throws [IllegalStateException])
/// and are closed as usual; the directory lock is released when the last one closes, if not before. Every pending write
/// and every job gets its outcome.
public interface StorageEngine extends AutoCloseable {
  /// Applies a batch, all or nothing. `completion` is called only after PENDING. The batch is visible to reads on
  /// return unless the result is STALLED. Before a hard stall, short stalls throttle writes in proportion to their
  /// bytes and to the backlog. Records at or below the purge version are refused: they are left out and
  /// counted in [EngineMetrics#refusedWrites]. If the batch holds a kind of record the design has no [Capability] for,
  /// an [UnsupportedOperationException] is thrown and nothing of the batch is applied. SYNCED also covers everything
  /// written before, even when no record of the batch is left.
  WriteStatus write(WriteBatch batch, Durability durability, WriteCompletion completion);

  /// Runs `listener` once, through the scheduler, when writes are possible; immediately (but still through the
  /// scheduler) when they already are. It also runs when the engine has failed or closed; the next write then reports
  /// that.
  void onWritable(Runnable listener);

  /// Why writes stall now (a write was answered STALLED and would be again); null when they do not.
  @Nullable String stallCause();

  /// Reads one key; a key too short or too long for any record is absent. `purpose` is what the bytes are counted
  /// under; `nowMillis` is the time against which expiry is judged (an expired value reads as a tombstone of its
  /// version).
  void get(DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, ReadResult result);

  /// As [#get], but reads the state of `snapshot`. Needs [Capability#SNAPSHOT]. A closed snapshot is an
  /// [IllegalStateException], one of another engine an [IllegalArgumentException].
  void get(
      DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, Snapshot snapshot, ReadResult result);

  /// The winning records in key order from `from` (inclusive; null: from the first) to `to` (exclusive; null: to the
  /// last), tombstones included, as of the call or of `snapshot`. Needs [Capability#ORDERED_SCAN], else
  /// [UnsupportedOperationException]. Bounds are any bytes: a range that does not begin below its end is empty. The key
  /// buffers must not change until the cursor is closed.
  Cursor scan(
      @Nullable DirectBuffer from, @Nullable DirectBuffer to, IoPurpose purpose, long nowMillis,
      @Nullable Snapshot snapshot);

  /// The winning record of every key once, tombstones included, in the design's own order, as of the call; an expired
  /// value is shown as it is stored. For repair, transfer and rebuild; every design supports it.
  Cursor entries(KeyPredicate wanted, IoPurpose purpose);

  /// Keeps the current state readable. Needs [Capability#SNAPSHOT], else [UnsupportedOperationException].
  Snapshot snapshot();

  /// The owner's promise that no write at or below `version` follows; never decreases. It allows tombstones to be
  /// dropped. [WriteBatch#backfill] is the one exception.
  void setPurgeVersion(long version);

  /// The owner's promise that no read will judge expiry against a time before `millis`; never decreases. It allows
  /// values that have expired by then to be dropped under the same rules as tombstones. A design may ignore it.
  void setEarliestReadMillis(long millis);

  /// The highest version ever stored, over all keys and range deletions, not counting refused records; [Long#MIN_VALUE]
  /// for an empty store. Known as soon as the store is open.
  long highestVersion();

  /// Starts moving what is in memory to its place on disk (a memtable flush, rolling the active segment); the job is
  /// done when it is durable.
  JobHandle flush();

  /// Starts a full reorganisation (compact everything, merge all segments, collect all garbage above the floor).
  JobHandle compactAll();

  /// Whether the engine implements [#discard] and accepts a [WriteBatch#backfill] batch at or below the purge version.
  /// A cluster purges nothing and cleans nothing up without both. A wrapper forwards this method and [#discard].
  default boolean supportsDiscard() {
    return false;
  }

  /// Starts a full compaction that removes every record of the `unwanted` keys and leaves no tombstone. The removal is
  /// durable when the job is done, and the keys can then be written again, with any version. After a crash before that,
  /// each of them is unchanged or absent.
  ///
  /// Until the job is done the owner writes none of these keys and starts no other discard. Snapshots may lose the keys
  /// too. `unwanted` is called on background threads. Needs [#supportsDiscard], else [UnsupportedOperationException].
  default JobHandle discard(KeyPredicate unwanted) {
    throw new UnsupportedOperationException("this design cannot discard keys");
  }

  /// A job that is done when no background work is owed, that is, when all flushes, compactions, merges and collections
  /// that the design's own triggers ask for have ended. The caller must have stopped writing. It flushes nothing by
  /// itself.
  JobHandle settle();

  /// As [#settle], but starts no work sooner than further writes would. The harness calls it often while it counts
  /// amplification. Override it if the design checks its triggers only now and then, or to forward it in a wrapper.
  default JobHandle awaitIdle() {
    return settle();
  }

  /// Lifts or restores the design's rate limit for deleting obsolete files, if it has one. The harness lifts it while
  /// it counts amplification or waits for the backlog, where no latency needs protection. A wrapper forwards it.
  default void setDeletionsLimited(boolean isLimited) {}

  /// Current figures. Cheap enough to call once a second.
  EngineMetrics metrics();

  /// A line for people on each data file, such as an SSTable or a segment; empty if the design lists none. A wrapper
  /// forwards this method.
  default List<String> describeFiles() {
    return List.of();
  }

  /// What has made it refuse all writes until it is opened again; null if nothing has, or it does not say.
  default @Nullable RuntimeException failure() {
    return null;
  }

  /// What an external engine reports about the files it keeps itself; null where [org.rumbench.storage.Storage#ledger]
  /// counts everything.
  default @Nullable OwnAccount account() {
    return null;
  }

  /// Ends background work after the current slice, waits for calls in progress, and releases files. Writes nothing that
  /// durability did not promise. Idempotent.
  @Override
  void close();
}
