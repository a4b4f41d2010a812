package org.rumbench.workload;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.function.LongSupplier;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/// The exact oracle of live key and value bytes, the denominator of space amplification.
///
/// For each record it knows the size, key and value, that the store holds, 0 when there is none; or the least and the
/// greatest it may hold, while writes are under way and after writes whose outcome nobody knows. A write that is done
/// settles the record, whatever was unknown before it began: the later version wins. Of writes that overlap, any may be
/// the last. Costs 8 bytes of heap a record. Any thread; several drivers share one.
///
/// With a TTL, a record stops being live when it expires, whether or not the store has dropped it.
public final class LiveBytes {
  private static final VarHandle ELEMENT = MethodHandles.arrayElementVarHandle(int[].class);

  private final @Nullable ExpiryBounds expiries;
  /// Every get reads it, without the lock.
  private volatile int[] low;
  private int[] high;
  private long lowTotal;
  private long highTotal;
  private long lowRecords;
  private long highRecords;
  private long expiredBytes;
  private long firstExpiryNanos = Long.MAX_VALUE;
  private final Long2ObjectHashMap<Writes> underWay = new Long2ObjectHashMap<>();
  private @Nullable Writes spare;

  /// The writes under way on one record, since there were none.
  private static final class Writes {
    private int count;
    private long startNanos;
    private long ttlMillis;
    private int baseLow;
    private int baseHigh;
    private boolean isAnyApplied;
    private int outcomeLow;
    private int outcomeHigh;
    private @Nullable Writes nextSpare;

    void begin(int recordLow, int recordHigh) {
      count = 0;
      baseLow = recordLow;
      baseHigh = recordHigh;
      isAnyApplied = false;
      outcomeLow = Integer.MAX_VALUE;
      outcomeHigh = 0;
    }
  }

  /// An empty store, with room for `expectedRecords` before the first growth.
  public LiveBytes(long expectedRecords) {
    this(expectedRecords, false, () -> 0);
  }

  /// The same for a workload whose puts may have TTLs. `nanos` is the driver's clock.
  public LiveBytes(long expectedRecords, boolean hasTtls, LongSupplier nanos) {
    int capacity = Math.clamp(expectedRecords, 16, Integer.MAX_VALUE - 64);
    low = new int[capacity];
    high = new int[capacity];
    expiries = hasTtls ? new ExpiryBounds(capacity, nanos) : null;
  }

  /// A write is about to be submitted that leaves the record with `bytes` of key and value, 0 for a delete. Returns whether
  /// no other write of the record is under way.
  public boolean onWriteBegun(long record, int bytes) {
    return onWriteBegun(record, bytes, 0);
  }

  /// The same with a TTL, 0 for none. Concurrent writes of a record must have the same.
  synchronized boolean onWriteBegun(long record, int bytes, long ttlMillis) {
    int index = indexOf(record);
    Writes writes = underWay.get(record);
    if (writes == null) {
      writes = take();
      if (expiries != null) {
        writes.startNanos = expiries.nowNanos();
        writes.ttlMillis = ttlMillis;
        expire(expiries, index, writes.startNanos);
      }
      writes.begin(low[index], high[index]);
      underWay.put(record, writes);
    }
    writes.count++;
    set(index, Math.min(low[index], bytes), Math.max(high[index], bytes));
    return writes.count == 1;
  }

  /// The write of `bytes` ended with `effect`.
  public synchronized void onWriteEnded(long record, int bytes, OperationOutcome.Effect effect) {
    Writes writes = underWay.get(record);
    if (writes == null) {
      throw new IllegalStateException("no write of record " + record + " is under way");
    }
    if (effect != OperationOutcome.Effect.NONE) {
      writes.isAnyApplied |= effect == OperationOutcome.Effect.APPLIED;
      writes.outcomeLow = Math.min(writes.outcomeLow, bytes);
      writes.outcomeHigh = Math.max(writes.outcomeHigh, bytes);
      if (expiries != null) {
        expiries.onPossiblyApplied(
            indexOf(record), writes.startNanos, writes.ttlMillis, effect == OperationOutcome.Effect.APPLIED);
      }
    }
    writes.count--;
    if (writes.count > 0) {
      return;
    }
    if (writes.isAnyApplied) {
      if (expiries != null) {
        expiries.onApplied(indexOf(record), writes.startNanos, writes.ttlMillis);
      }
      set(indexOf(record), writes.outcomeLow, writes.outcomeHigh);
    } else {
      set(indexOf(record), Math.min(writes.baseLow, writes.outcomeLow), Math.max(writes.baseHigh, writes.outcomeHigh));
    }
    underWay.remove(record);
    writes.nextSpare = spare;
    spare = writes;
  }

  private Writes take() {
    Writes taken = spare;
    if (taken == null) {
      return new Writes();
    }
    spare = taken.nextSpare;
    return taken;
  }

  private int indexOf(long record) {
    int index = Math.toIntExact(record);
    if (index >= low.length) {
      int capacity = (int) Math.min(Integer.MAX_VALUE - 64, Math.max(index + 1L, low.length * 3L / 2));
      low = Arrays.copyOf(low, capacity);
      high = Arrays.copyOf(high, capacity);
      if (expiries != null) {
        expiries.grow(capacity);
      }
    }
    return index;
  }

  private void set(int index, int newLow, int newHigh) {
    lowTotal += newLow - low[index];
    highTotal += newHigh - high[index];
    lowRecords += Integer.signum(newLow) - Integer.signum(low[index]);
    highRecords += Integer.signum(newHigh) - Integer.signum(high[index]);
    ELEMENT.setRelease(low, index, newLow);
    high[index] = newHigh;
  }

  private void expire(ExpiryBounds bounds, int index, long nowNanos) {
    if (high[index] > 0 && nowNanos >= bounds.earliestNanos(index)) {
      boolean isGone = nowNanos >= bounds.latestNanos(index) && !underWay.containsKey(index);
      if (isGone) {
        expiredBytes += high[index];
        firstExpiryNanos = Math.min(firstExpiryNanos, bounds.latestNanos(index));
      }
      set(index, 0, isGone ? 0 : high[index]);
    }
  }

  /// The earliest time at which a live record can expire.
  synchronized long earliestExpiryNanos(long record) {
    return expiries == null || record >= low.length ? Long.MAX_VALUE : expiries.earliestNanos((int) record);
  }

  /// The most key and value bytes that the store may hold for a record.
  synchronized int maxBytes(long record) {
    return record < high.length ? high[(int) record] : 0;
  }

  /// Whether the store certainly holds the record until [#earliestExpiryNanos], however the writes in flight end.
  boolean isSurelyLive(long record) {
    int[] least = low;
    return record < least.length && (int) ELEMENT.getAcquire(least, (int) record) > 0;
  }

  /// Whether the store had no such record when the writes under way on it began.
  synchronized boolean isInsertUnderWay(long record) {
    Writes writes = underWay.get(record);
    return writes != null && writes.baseLow == 0 && !writes.isAnyApplied;
  }

  /// The state as of now. With a TTL it visits every record.
  public synchronized Extent extent() {
    if (expiries != null) {
      long nowNanos = expiries.nowNanos();
      for (int index = 0; index < high.length; index++) {
        expire(expiries, index, nowNanos);
      }
    }
    return new Extent(lowTotal, highTotal, lowRecords, highRecords);
  }

  /// What had expired by the latest [#extent].
  public synchronized Expired expired() {
    return new Expired(expiredBytes, firstExpiryNanos);
  }

  /// The records that expired before anything replaced them.
  ///
  /// @param bytes      their key and value bytes
  /// @param firstNanos when the first of them expired, on the driver's clock
  public record Expired(long bytes, long firstNanos) {}

  /// Live bytes and records, as intervals that are points when every outcome is known.
  ///
  /// @param lowBytes    least key and value bytes
  /// @param highBytes   most key and value bytes
  /// @param lowRecords  least records
  /// @param highRecords most records
  public record Extent(long lowBytes, long highBytes, long lowRecords, long highRecords) {
    /// Whether the figure is one number.
    public boolean isExact() {
      return lowBytes == highBytes && lowRecords == highRecords;
    }
  }
}
