package org.rumbench.bitcask;

import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.rumbench.bitcask.file.Segment;
import org.rumbench.bitcask.policy.MergePolicy;
import org.rumbench.engine.frame.StallAccount;

/// Decides when writes have to wait: when merging is too many dead bytes or tombstones behind, when too many segments
/// wait to be sealed (each holds its hint entries in memory), or while an explicitly requested roll is in progress.
/// The wait for a roll is short and is not counted as a stall. Any thread.
final class Stalls {
  private static final String DEAD_BYTES = "merge backlog over maximumDeadBytes";
  private static final String TOMBSTONES = "merge backlog of more tombstones than live data";
  private static final String SEALS = "closed segments waiting to be sealed";
  private static final int MAXIMUM_UNSEALED = 8;
  private static final String ROLL = "the active segment is being replaced";

  private final BitcaskStore store;
  private final StallAccount account;
  private final Queue<Runnable> awaitingRoll = new ConcurrentLinkedQueue<>();
  private volatile @Nullable String backlog;
  private volatile long owedBytes;
  private volatile long lateBytes;
  private volatile int unsealedCount;

  Stalls(BitcaskStore store) {
    this.store = store;
    this.account = store.frame.stalls();
  }

  /// Dead bytes owed at the last check.
  long owedBytes() {
    return owedBytes;
  }

  /// Whether writes should help: a quarter of a limit is reached.
  boolean isWorkPressing() {
    return lateBytes >= store.options.maximumDeadBytes() / 4 || unsealedCount > MAXIMUM_UNSEALED / 4;
  }

  @Nullable String cause() {
    String reason = account.reason();
    return reason == null && store.isAppendClaimed() ? ROLL : reason;
  }

  boolean isStalledByTombstones() {
    return TOMBSTONES.equals(backlog);
  }

  /// A tombstone counts as live until what it shadows is merged, so the dead bytes of a queue hardly show its backlog.
  /// Under the lock.
  private boolean hasTooManyTombstones() {
    long purgeVersion = store.versions.purgeVersion();
    long valueBytes = 0;
    long dueBytes = 0;
    for (Segment segment : store.segments()) {
      valueBytes += segment.liveBytes - segment.tombstoneBytes;
      if (segment.highestTombstoneVersion <= purgeVersion
          && segment.droppableBytes(purgeVersion) >= store.options.mergeDeadFraction() * segment.totalBytes) {
        dueBytes += segment.tombstoneBytes;
      }
    }
    return dueBytes - valueBytes > store.options.segmentBytes();
  }

  /// Checks again how much work is owed; begins or ends a stall.
  void refresh() {
    synchronized (store.lock) {
      MergePolicy.Plan plan = store.planOfAllClosed();
      owedBytes = plan.owedBytes();
      lateBytes = plan.lateBytes();
      unsealedCount = store.unsealedCount();
      boolean isLate = lateBytes > store.options.maximumDeadBytes();
      String ofMerges = isLate ? DEAD_BYTES : owedBytes > 0 && hasTooManyTombstones() ? TOMBSTONES : null;
      backlog = unsealedCount > MAXIMUM_UNSEALED ? SEALS : ofMerges;
    }
    // The account calls listeners, so it is updated outside the lock, and again if another thread has decided since.
    String applied;
    do {
      applied = backlog;
      if (applied == null) {
        account.end();
      } else {
        account.begin(applied);
      }
    } while (!Objects.equals(applied, backlog));
  }

  /// Runs `listener` once writes are possible.
  void onWritable(Runnable listener) {
    awaitingRoll.add(listener);
    if (!store.isAppendClaimed()) {
      onAppendReleased();
    }
  }

  /// Called when the append claim is free again.
  void onAppendReleased() {
    for (Runnable listener = awaitingRoll.poll(); listener != null; listener = awaitingRoll.poll()) {
      account.onWritable(listener);
    }
  }
}
