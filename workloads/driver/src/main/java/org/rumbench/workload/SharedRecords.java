package org.rumbench.workload;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// What the client threads of one store know together: the latest write of each record, and how far inserts and deletes
/// have come. Any thread; lock-free. Costs 8 bytes of heap a record.
///
/// The state of a record is one word, which works as a seqlock: a read that sees the same idle state before and after
/// it has overlapped no write of its record.
final class SharedRecords {
  /// In place of the number of a write, if there is none or several may have been the last.
  static final long UNKNOWN = -1;

  /// From the lowest bit: the writes in flight, whether one has ever failed, whether the last ones overlapped, and
  /// 1 + the number of the latest to begin.
  private static final int IN_FLIGHT_BITS = 21;
  private static final long IN_FLIGHT_MASK = (1L << IN_FLIGHT_BITS) - 1;
  private static final long HAS_FAILED = 1L << IN_FLIGHT_BITS;
  private static final long HAS_OVERLAPPED = HAS_FAILED << 1;
  private static final int NUMBER_SHIFT = IN_FLIGHT_BITS + 2;
  private static final int PAGE_BITS = 16;
  private static final int PAGE_MASK = (1 << PAGE_BITS) - 1;

  private final AtomicReferenceArray<AtomicLongArray> pages =
      new AtomicReferenceArray<>((Integer.MAX_VALUE >> PAGE_BITS) + 1);
  private final long firstInserted;
  private final AtomicLong claimedInserts;
  private final AtomicLong endedInserts;
  private final AtomicLong claimedDeletes;

  /// Continues after so many `inserts`, from the record `firstInserted` on, and `deletes` of the oldest record.
  SharedRecords(long firstInserted, long inserts, long deletes) {
    this.firstInserted = firstInserted;
    this.claimedInserts = new AtomicLong(inserts);
    this.endedInserts = new AtomicLong(inserts);
    this.claimedDeletes = new AtomicLong(deletes);
  }

  /// The state of a record, for [#isIdle] and [#lastWrite].
  long state(long record) {
    return page(record).get(slot(record));
  }

  /// A write that was given up may still be applied at any time, so its record is never idle again.
  static boolean isIdle(long state) {
    return (state & (IN_FLIGHT_MASK | HAS_FAILED)) == 0;
  }

  /// The number of the write whose result an idle record holds, or [#UNKNOWN].
  static long lastWrite(long state) {
    return (state & HAS_OVERLAPPED) != 0 ? UNKNOWN : (state >>> NUMBER_SHIFT) - 1;
  }

  void onWriteBegun(long record, long number) {
    AtomicLongArray page = page(record);
    long before;
    long after;
    do {
      before = page.get(slot(record));
      long overlap = isIdle(before) ? 0 : HAS_OVERLAPPED;
      after = ((number + 1) << NUMBER_SHIFT) | overlap | ((before & (HAS_FAILED | IN_FLIGHT_MASK)) + 1);
    } while (!page.compareAndSet(slot(record), before, after));
  }

  void onWriteEnded(long record, boolean isApplied) {
    AtomicLongArray page = page(record);
    long before;
    do {
      before = page.get(slot(record));
    } while (!page.compareAndSet(slot(record), before, (before - 1) | (isApplied ? 0 : HAS_FAILED)));
    if (record >= firstInserted) {
      advanceEndedInserts();
    }
  }

  /// Nothing but its insert writes a record beyond the ended ones, so a used state shows that insert.
  private void advanceEndedInserts() {
    while (true) {
      long ended = endedInserts.get();
      long state = state(firstInserted + ended);
      if (state == 0 || (state & IN_FLIGHT_MASK) > 0) {
        return;
      }
      endedInserts.compareAndSet(ended, ended + 1);
    }
  }

  /// The number of inserts before the first that has not ended. As in YCSB, requests draw only these records.
  long endedInserts() {
    return endedInserts.get();
  }

  /// The number of the insert that the caller submits now, from 0.
  long claimInsert() {
    return claimedInserts.getAndIncrement();
  }

  /// The number of the delete of the oldest record that the caller submits now; at least `limit` if all are claimed.
  long claimDelete(long limit) {
    long claimed;
    do {
      claimed = claimedDeletes.get();
    } while (claimed < limit && !claimedDeletes.compareAndSet(claimed, claimed + 1));
    return claimed;
  }

  private AtomicLongArray page(long record) {
    int index = Math.toIntExact(record) >> PAGE_BITS;
    if (pages.get(index) == null) {
      pages.compareAndSet(index, null, new AtomicLongArray(1 << PAGE_BITS));
    }
    return pages.get(index);
  }

  private static int slot(long record) {
    return (int) record & PAGE_MASK;
  }
}
