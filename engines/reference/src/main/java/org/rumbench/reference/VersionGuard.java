package org.rumbench.reference;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.engine.RecordView;

/// Decides whether a write loses to what is stored, nearly always without a read. Under the engine's write lock.
///
/// It keeps an upper bound on the stored version of every key, which keys with the same hash share. A write at or above
/// its bound cannot lose, so only a lower one reads: a hint, a repair, or one that was overtaken.
final class VersionGuard {
  private static final int BITS = 14;

  static final long MEMORY_BYTES = Long.BYTES << BITS;

  final LongAdder writes = new LongAdder();
  final LongAdder lookups = new LongAdder();

  private final OutsideStore store;
  private final long[] bounds = new long[1 << BITS];
  private final Lane stored = new Lane();
  /// The records of the current batch, which the store does not show yet.
  private final Map<DirectBuffer, Long> inBatch = new HashMap<>();

  /// `highestVersion` is the highest that the store holds.
  VersionGuard(OutsideStore store, long highestVersion) {
    this.store = store;
    Arrays.fill(bounds, highestVersion);
  }

  /// Whether the record is to be written. Of equal versions the later wins.
  boolean admits(RecordView record) {
    writes.increment();
    long hash = 0;
    for (int i = 0; i < record.keyLength(); i++) {
      hash = (hash + record.buffer().getByte(record.keyOffset() + i)) * 0x9E3779B97F4A7C15L;
      hash ^= hash >>> 29;
    }
    int slot = (int) (hash >>> (Long.SIZE - BITS));
    if (record.version() >= bounds[slot]) {
      bounds[slot] = record.version();
      return true;
    }
    lookups.increment();
    stored.setKey(record.buffer(), record.keyOffset(), record.keyLength());
    return store.getBeforeWrite(stored) == OutsideStore.ABSENT || StoredValue.version(stored.value()) <= record.version();
  }

  /// As [#admits], for one of several records of a batch.
  boolean admitsInBatch(RecordView record) {
    return admits(record) && record.version() == inBatch.merge(
        new UnsafeBuffer(record.buffer(), record.keyOffset(), record.keyLength()), record.version(), Math::max);
  }

  void endBatch() {
    inBatch.clear();
  }
}
