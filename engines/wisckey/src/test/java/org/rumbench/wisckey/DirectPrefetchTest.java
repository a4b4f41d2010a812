package org.rumbench.wisckey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntUnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.WriteBatch;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.DeviceException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.storage.sim.DeviceIo;
import org.rumbench.storage.sim.DeviceModel;
import org.rumbench.storage.sim.HostModel;
import org.rumbench.storage.sim.MemoryMedium;
import org.rumbench.storage.sim.StorageTrace;

/// The prefetch of scans on a modelled NVMe drive with direct reads.
final class DirectPrefetchTest {
  private final SimRuntime runtime = new SimRuntime(Seeds.one(1));
  private final DeviceIo io =
      new DeviceIo(runtime, new HostModel(DeviceModel.NVME, false, 1 << 30, true, 128 << 10, 4096, 0.5, 4, 0, 6));
  private final Store store = new Store(runtime, new MemoryMedium(io, StorageTrace.NONE));
  private WatchedStorage watched = new WatchedStorage(new MemoryMedium().open(runtime.environment("none")));

  private static String key(int number) {
    return String.format(Locale.ROOT, "key%04d", number);
  }

  private void reopen(int depth) {
    store.close();
    store.with("scanPrefetch", Integer.toString(depth)).through(storage -> {
      watched = new WatchedStorage(storage);
      return watched;
    }).open();
    runtime.runFor(1_000_000_000);
    watched.accesses.clear();
  }

  /// Writes values under the default options; `keyAt` gives the i-th key.
  private void load(int count, int valueBytes, IntUnaryOperator keyAt) {
    store.options.clear();
    store.open();
    UnsafeBuffer value = new UnsafeBuffer(new byte[valueBytes]);
    for (int i = 0; i < count; i++) {
      UnsafeBuffer key = Store.bytes(key(keyAt.applyAsInt(i)));
      store.write(new WriteBatch().put(key, 0, key.capacity(), i + 1, 0, value, 0, valueBytes), Durability.BUFFERED);
    }
    store.join(store.engine().flush());
  }

  private Cursor scan() {
    return store.engine().scan(null, null, IoPurpose.SCAN, 0, null);
  }

  private void readValues(int count) {
    try (Cursor cursor = scan()) {
      for (int i = 0; i < count; i++) {
        assertThat(cursor.next()).isTrue();
        assertThat(cursor.valueLength()).isPositive();
      }
    }
  }

  private long scanNanos(int depth, int count) {
    reopen(depth);
    List<Long> ends = new ArrayList<>();
    long beginNanos = runtime.nanos();
    runtime.environment("engine/lane").scheduler().execute(() -> {
      readValues(count);
      runtime.timestamp(ends::add);
    });
    runtime.runUntil(() -> !ends.isEmpty());
    return ends.getFirst() - beginNanos;
  }

  @Test
  void aScanTakesLessThanAQuarterOfTheTimeOfOneReadAfterTheOther() {
    load(400, 1000, i -> i * 37 % 400);

    assertThat(4 * scanNanos(16, 400)).isLessThan(scanNanos(0, 400));
  }

  @Test
  void theLedgerCountsEveryReadOfTheDeviceIncludingThosePastTheEnd() {
    load(400, 1000, i -> i * 37 % 400);
    scanNanos(16, 50);

    LedgerSnapshot.Row row = store.storage().ledger().snapshot().row(IoPurpose.SCAN);
    assertThat(row.readCalls()).isEqualTo(io.cache().device().reads(IoPurpose.SCAN));
    assertThat(watched.logReads()).hasSizeBetween(51, 50 + 16).doesNotHaveDuplicates();
  }

  @Test
  void neighbouringValuesShareReadsThatTheDeviceTakesWhole() {
    load(200, 16_000, i -> i ^ 3);
    reopen(16);
    readValues(200);

    assertThat(watched.logReads()).hasSizeLessThan(200 / 3).allMatch(read -> read.length() <= 124 << 10);
  }

  @Test
  void largeValuesBoundWhatIsReadAhead() {
    int valueBytes = 1 << 20;
    load(16, valueBytes, i -> i);
    reopen(16);
    long mostBytes = 0;
    try (Cursor cursor = scan()) {
      for (long usedBytes = 0; cursor.next(); ) {
        usedBytes += cursor.valueLength();
        long readBytes = watched.logReads().stream().mapToLong(WatchedStorage.Access::length).sum();
        mostBytes = Math.max(mostBytes, readBytes - usedBytes);
      }
    }

    assertThat(mostBytes).isBetween(2L * valueBytes, (long) PrefetchingCursor.MAX_AHEAD_BYTES);
  }

  @Test
  void aBatchEndsBeforeTheValueThatWouldExceedTheBuffer() {
    int valueBytes = 3 << 20;
    load(4, valueBytes, i -> i);
    reopen(16);
    readValues(2);

    assertThat(watched.logReads().stream().mapToLong(WatchedStorage.Access::length).sum()).isLessThan(3L * valueBytes);
  }

  @Test
  void aTransferReadsOnlyTheAnnouncedValuesUnderItsOwnPurpose() {
    load(400, 8000, i -> i);
    reopen(16);
    try (Cursor cursor = store.engine().entries(KeyPredicate.ALL, IoPurpose.TRANSFER)) {
      cursor.willRead((key, offset, length) -> key.getByte(offset + length - 1) == '0');
      assertThat(cursor.next()).isTrue();
      assertThat(cursor.valueLength()).isEqualTo(8000);
    }

    assertThat(watched.logReads()).hasSize(16).allMatch(read -> read.purpose() == IoPurpose.TRANSFER);
  }

  @Test
  void aCorruptOrUnreadableValueFailsOnlyItsOwnRow() {
    load(40, 1000, i -> i);
    reopen(0);
    readValues(40);
    WatchedStorage.Access tenth = watched.logReads().get(9);
    reopen(16);

    watched.damages.put(tenth.file(), tenth.offset() + 100);
    assertOnlyTheTenthFails(CorruptionException.class);
    watched.areDamagesUnreadable = true;
    assertOnlyTheTenthFails(DeviceException.class);
  }

  private void assertOnlyTheTenthFails(Class<? extends RuntimeException> failure) {
    try (Cursor cursor = scan()) {
      for (int row = 0; row < 40; row++) {
        assertThat(cursor.next()).isTrue();
        if (row == 9) {
          assertThatThrownBy(cursor::valueLength).isInstanceOf(failure);
        } else {
          assertThat(cursor.valueLength()).isEqualTo(1000);
        }
      }
    }
  }

  /// The store has sealed, collected and growing segments, and the cursors skip values by chance.
  @Test
  void givesTheRowsOfThePlainVariantAtEveryDepth() {
    long version = 0;
    store.open();
    for (long seed : Seeds.of(4).toArray()) {
      for (int depth : new int[] {1, 3, 16, 100}) {
        reopen(depth);
        RandomStream random = new RandomStream(seed + depth);
        for (int i = 0; i < 100; i++) {
          if (random.nextInt(10) == 0) {
            store.delete(key(random.nextInt(80)), ++version);
          } else {
            store.put(key(random.nextInt(80)), ++version);
          }
        }
        List<String> prefetched = walk(seed);
        reopen(0);
        assertThat(prefetched).as("depth " + depth).isNotEmpty().isEqualTo(walk(seed));
      }
    }
  }

  private List<String> walk(long seed) {
    List<String> rows = new ArrayList<>();
    RandomStream random = new RandomStream(seed);
    for (int asked = 1; asked <= 10; asked++) {
      try (Cursor cursor = scan()) {
        while (cursor.next()) {
          rows.add(random.nextInt(10) < asked ? Store.row(cursor) : Store.key(cursor));
        }
      }
    }
    return rows;
  }
}
