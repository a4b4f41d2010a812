package org.rumbench.workload;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/// What the client threads of one store know together: the latest write of each record, and how far inserts and deletes
/// have come. Any thread. Costs 8 bytes of heap a record.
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
  private static final VarHandle STATE = MethodHandles.arrayElementVarHandle(long[].class);
  private static final VarHandle PAGE = MethodHandles.arrayElementVarHandle(long[][].class);

  private final long[][] pages = new long[(Integer.MAX_VALUE >> PAGE_BITS) + 1][];
  private final long firstInserted;
  private long claimedInserts;
  private long claimedDeletes;
  /// Every request reads it, without the lock.
  private volatile long endedInserts;

  /// Continues after so many `inserts`, from the record `firstInserted` on, and `deletes` of the oldest record.
  SharedRecords(long firstInserted, long inserts, long deletes) {
    this.firstInserted = firstInserted;
    this.claimedInserts = inserts;
    this.endedInserts = inserts;
    this.claimedDeletes = deletes;
  }

  /// The state of a record, for [#isIdle] and [#lastWrite].
  long state(long record) {
    return (long) STATE.getVolatile(page(record), slot(record));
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
    long before;
    long after;
    do {
      before = state(record);
      long overlap = isIdle(before) ? 0 : HAS_OVERLAPPED;
      after = ((number + 1) << NUMBER_SHIFT) | overlap | ((before & (HAS_FAILED | IN_FLIGHT_MASK)) + 1);
    } while (!replace(record, before, after));
  }

  void onWriteEnded(long record, boolean isApplied) {
    long before;
    do {
      before = state(record);
    } while (!replace(record, before, (before - 1) | (isApplied ? 0 : HAS_FAILED)));
    if (record >= firstInserted) {
      advanceEndedInserts();
    }
  }

  /// Nothing but its insert writes a record beyond the ended ones, so a used state shows that insert.
  private synchronized void advanceEndedInserts() {
    long ended = endedInserts;
    while (hasEndedWrite(state(firstInserted + ended))) {
      ended++;
    }
    endedInserts = ended;
  }

  private static boolean hasEndedWrite(long state) {
    return state != 0 && (state & IN_FLIGHT_MASK) == 0;
  }

  /// The number of inserts before the first that has not ended. As in YCSB, requests draw only these records.
  long endedInserts() {
    return endedInserts;
  }

  /// The number of the insert that the caller submits now, from 0.
  synchronized long claimInsert() {
    return claimedInserts++;
  }

  /// The number of the delete of the oldest record that the caller submits now; at least `limit` if all are claimed.
  synchronized long claimDelete(long limit) {
    return claimedDeletes < limit ? claimedDeletes++ : claimedDeletes;
  }

  private boolean replace(long record, long expectedState, long state) {
    return STATE.compareAndSet(page(record), slot(record), expectedState, state);
  }

  private long[] page(long record) {
    int index = Math.toIntExact(record) >> PAGE_BITS;
    if ((long[]) PAGE.getVolatile(pages, index) == null) {
      PAGE.compareAndSet(pages, index, null, new long[1 << PAGE_BITS]);
    }
    return (long[]) PAGE.getVolatile(pages, index);
  }

  private static int slot(long record) {
    return (int) record & PAGE_MASK;
  }
}
