package org.rumbench.lsm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.coding.BlockLogDescriptor;
import org.rumbench.coding.BlockLogWriter;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.engine.Snapshot;
import org.rumbench.engine.WriteBatch;
import org.rumbench.lsm.log.RecordCommitLog;
import org.rumbench.lsm.table.TableDescriptor;
import org.rumbench.lsm.twocomponent.TwoComponentFactory;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.StorageFile;
import org.rumbench.storage.fault.FaultPlan;
import org.rumbench.storage.fault.StorageCall;
import org.rumbench.storage.sim.MemoryMedium;
import org.rumbench.storage.sim.SimulatedDisk;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;

/// What range deletes save, in file reads, bytes and flushes, and what they must leave alone.
@Tag("deep")
final class RangeDeleteTest {
  private static final int RECORDS = 2_000;
  private static final int VALUE_BYTES = 100;
  private static final int BATCH = 20;
  private static final int MAX_RANGES = 4_096;
  private static final Map<String, String> OPTIONS =
      Map.of("memtableBytes", "16k", "blockBytes", "1k", "blockCacheBytes", "0");

  private long version;
  private long reads;

  static Stream<EngineFactory> designs() {
    return Stream.of(
        new LeveledFactory(), new SizeTieredFactory(), new LazyLeveledFactory(), new TimeWindowFactory(),
        new UnifiedFactory(), new UniversalFactory());
  }

  private TestStore open(EngineFactory factory, Map<String, String> more, long capacityBytes) {
    MemoryMedium medium = new MemoryMedium(new SimulatedDisk(0, 0, 0, 0, 0, capacityBytes));
    Design design = Design.miniature(factory).with(OPTIONS).with(more);
    TestStore store = new TestStore(design, new SimRuntime(1), medium::open);
    store.follow((call, file, purpose) -> {
      reads += call == StorageCall.READ ? 1 : 0;
      return FaultPlan.Fate.PASS;
    });
    return store.open();
  }

  private TestStore loaded(EngineFactory factory, Map<String, String> more) {
    TestStore store = open(factory, more, Long.MAX_VALUE);
    put(store, 0, RECORDS);
    settle(store);
    return store;
  }

  private static String key(int record) {
    return "key" + (1_000_000 + record);
  }

  private void put(TestStore store, int first, int end) {
    for (int from = first; from < end; from += BATCH) {
      List<Edit> edits = new ArrayList<>();
      for (int record = from; record < Math.min(end, from + BATCH); record++) {
        edits.add(new Edit.Put(key(record), ++version, VALUE_BYTES, 0));
      }
      store.write(edits, Durability.BUFFERED, failure -> {});
    }
  }

  private void deleteRange(TestStore store, int first, int end) {
    write(store, new Edit.DeleteRange(key(first), key(end), ++version));
  }

  private static void write(TestStore store, Edit edit) {
    store.write(List.of(edit), Durability.BUFFERED, failure -> {});
  }

  private static void settle(TestStore store) {
    store.drive(store.engine().flush());
    store.drive(store.engine().settle());
  }

  private static List<String> tableFiles(TestStore store) {
    return store.storage().list().stream().filter(name -> name.endsWith("." + TableDescriptor.EXTENSION)).toList();
  }

  private static long tableBytes(TestStore store) {
    return tableFiles(store).stream().mapToLong(store.storage()::lengthBytes).sum();
  }

  private static List<String> liveKeys(TestStore store) {
    return store.scan(null, null, 0, null).entrySet().stream()
        .filter(entry -> entry.getValue().outcome() == ReadOutcome.VALUE)
        .map(Map.Entry::getKey)
        .toList();
  }

  private long readsOfScan(TestStore store, int expectedKeys) {
    long before = reads;
    assertThat(liveKeys(store)).hasSize(expectedKeys);
    return reads - before;
  }

  /// The range tombstones stay in the memtable, so no table is dropped.
  @ParameterizedTest
  @MethodSource("designs")
  void aScanSeeksPastAdjoiningRanges(EngineFactory factory) {
    TestStore store = loaded(factory, Map.of());
    long whole = readsOfScan(store, RECORDS);
    for (int first = 0; first < RECORDS - BATCH; first += BATCH) {
      deleteRange(store, first, first + BATCH);
    }
    assertThat(readsOfScan(store, BATCH)).isLessThan(whole / 5);
  }

  @Test
  void aScanReadsNoTableThatIsHiddenAsAWhole() {
    TestStore store = loaded(new LeveledFactory(), Map.of());
    store.drive(store.engine().compactAll());
    assertThat(tableFiles(store)).hasSizeGreaterThan(20);
    deleteRange(store, 0, RECORDS);
    assertThat(readsOfScan(store, 0)).isEqualTo(1);
  }

  @Test
  void shortRangesCostAScanNoMoreReads() {
    TestStore store = loaded(new LeveledFactory(), Map.of());
    long whole = readsOfScan(store, RECORDS);
    for (int first = 0; first < RECORDS / 2; first += 4) {
      deleteRange(store, first, first + 2);
    }
    assertThat(readsOfScan(store, RECORDS * 3 / 4)).isLessThanOrEqualTo(whole);
  }

  @ParameterizedTest
  @MethodSource("designs")
  void coveredTablesAreFreedWithoutAPurgeVersion(EngineFactory factory) {
    TestStore store = loaded(factory, Map.of());
    long before = tableBytes(store);
    deleteRange(store, 0, RECORDS);
    settle(store);
    assertThat(tableBytes(store)).isLessThan(before / 100);
    assertThat(store.engine().metrics().debtBytes()).isZero();

    write(store, new Edit.Put(key(7), 1, VALUE_BYTES, 0));
    assertThat(liveKeys(store)).as("the tombstone still hides a late write").isEmpty();
  }

  @Test
  void coveredTablesAreNotRead() {
    TestStore store = loaded(new LeveledFactory(), Map.of());
    store.drive(store.engine().compactAll());
    deleteRange(store, 0, RECORDS);
    long before = reads;
    settle(store);
    assertThat(tableFiles(store)).hasSize(1);
    assertThat(reads - before).as("to open the flushed table").isEqualTo(2);
  }

  /// 500 records live. Without a purge version the range tombstones stay, but not in ever more tables.
  @ParameterizedTest
  @MethodSource("designs")
  void aQueueStaysSmall(EngineFactory factory) {
    for (boolean isFromFirstKey : new boolean[] {false, true}) {
      for (boolean purges : new boolean[] {false, true}) {
        TestStore store = open(factory, Map.of(), Long.MAX_VALUE);
        put(store, 0, 500);
        settle(store);
        long liveBytes = tableBytes(store);
        for (int head = 0; head < 10_000; head += 100) {
          put(store, head + 500, head + 600);
          deleteRange(store, isFromFirstKey ? 0 : head, head + 100);
          store.purge(purges ? version : Long.MIN_VALUE);
        }
        settle(store);
        assertThat(liveKeys(store)).hasSize(500);
        assertThat(tableBytes(store)).isLessThan(2 * liveBytes);
        assertThat(tableFiles(store)).hasSizeLessThan(40);
      }
    }
  }

  @Test
  void theBacklogCountsCoveredTablesOnceNoSnapshotReadsThem() {
    TestStore store = open(new LeveledFactory(), Map.of(), Long.MAX_VALUE);
    Snapshot beforeAll = store.engine().snapshot();
    put(store, 0, RECORDS);
    store.drive(store.engine().compactAll());
    long bytes = tableBytes(store);
    Snapshot reader = store.engine().snapshot();
    deleteRange(store, 0, RECORDS);
    Snapshot afterAll = store.engine().snapshot();
    settle(store);
    assertThat(store.engine().metrics().debtBytes()).isZero();
    assertThat(store.scan(null, null, 0, reader).values())
        .hasSize(RECORDS)
        .allMatch(seen -> seen.outcome() == ReadOutcome.VALUE);

    reader.close();
    assertThat(store.engine().metrics().debtBytes()).isEqualTo(bytes);
    settle(store);
    assertThat(store.engine().metrics().debtBytes()).isZero();
    assertThat(tableFiles(store)).hasSize(1);
    beforeAll.close();
    afterAll.close();
  }

  /// A range tombstone hides only lower versions, and not the key at its end.
  @ParameterizedTest
  @ValueSource(strings = {"version", "end", "gap"})
  void aTableWithOneLiveRecordStays(String sparedBy) {
    TestStore store = loaded(new LeveledFactory(), Map.of());
    int spared = sparedBy.equals("gap") ? RECORDS / 2 : RECORDS - 1;
    switch (sparedBy) {
      case "version" -> write(store, new Edit.DeleteRange(key(0), key(RECORDS), version));
      case "end" -> deleteRange(store, 0, spared);
      default -> {
        deleteRange(store, 0, spared);
        deleteRange(store, spared + 1, RECORDS);
      }
    }
    assertThat(liveKeys(store)).containsExactly(key(spared));
    settle(store);
    assertThat(liveKeys(store)).containsExactly(key(spared));
    assertThat(tableFiles(store)).hasSizeLessThan(4);
  }

  @Test
  void theRangeTombstonesOfADroppedTableStillHideOtherTables() {
    TestStore store = open(new SizeTieredFactory(), Map.of(), Long.MAX_VALUE);
    put(store, 0, 3);
    settle(store);
    deleteRange(store, 0, 2);
    put(store, 100, 150);
    settle(store);
    deleteRange(store, 100, 150);
    store.purge(version);
    settle(store);
    assertThat(tableBytes(store)).isLessThan(20 * VALUE_BYTES);
    store.powerCut(new RandomStream(1));
    assertThat(liveKeys(store.open())).containsExactly(key(2));
  }

  @Test
  void aDropStallsNoWrites() {
    TestStore store = loaded(new LeveledFactory(), Map.of("debtStopBytes", "100k", "memtableBytes", "32k"));
    store.drive(store.engine().compactAll());
    Snapshot reader = store.engine().snapshot();
    deleteRange(store, 0, RECORDS);
    settle(store);
    reader.close();
    assertThat(store.engine().metrics().debtBytes()).isGreaterThan(100 * 1024);
    EngineMetrics.Stalls before = store.engine().metrics().stalls();
    put(store, RECORDS, RECORDS + 400);
    assertThat(store.engine().metrics().stalls()).isEqualTo(before);
  }

  /// The disk has less room than a compaction demands, and the covered table has a range tombstone to carry over.
  @Test
  void coveredTablesAreFreedOnAFullDisk() {
    TestStore store = open(new SizeTieredFactory(), Map.of("memtableBytes", "64k"), 1 << 20);
    deleteRange(store, RECORDS, RECORDS + 1);
    put(store, 0, 300);
    settle(store);
    fillDisk(store, 16 * 1024);
    deleteRange(store, 0, 300);
    settle(store);
    assertThat(tableBytes(store)).isLessThan(1_000);
  }

  @Test
  void aDropDoesNotWaitForTheRetryOfACompactionWithoutRoom() {
    TestStore store = open(new SizeTieredFactory(), Map.of("memtableBytes", "64k"), 1 << 20);
    fillDisk(store, 60 * 1024);
    for (int first = 0; first < 200; first += 50) {
      put(store, first, first + 50);
      store.drive(store.engine().flush());
    }
    store.run(100);
    assertThat(store.engine().metrics().debtBytes()).as("of the compaction that failed").isPositive();
    deleteRange(store, 0, 200);
    store.drive(store.engine().flush());
    store.run(100);
    assertThat(tableBytes(store)).isLessThan(1_000);
  }

  private static void fillDisk(TestStore store, int leftBytes) {
    byte[] ballast = new byte[Math.toIntExact(store.storage().usableBytes() - leftBytes)];
    StorageFile file = store.storage().create("ballast", IoPurpose.HARNESS);
    file.append(new UnsafeBuffer(ballast), 0, ballast.length);
    file.release();
  }

  @ParameterizedTest
  @MethodSource("allTrees")
  void aRangeThatRepeatsKeepsOneTombstoneWithoutAPurgeVersion(EngineFactory factory) {
    TestStore store = withLargeMemtables(factory);
    for (int i = 0; i < 100; i++) {
      deleteRange(store, 0, 10);
    }
    settle(store);
    assertThat(store.engine().metrics().memory().indexBytes()).isBetween(200L, 500L);
  }

  /// Leaves 1,000 range tombstones that no policy would merge with the older tables, and deletes every other record.
  private void deleteNarrowRanges(TestStore store) {
    List<Edit> edits = new ArrayList<>();
    for (int record = 0; record < RECORDS; record += 2) {
      edits.add(new Edit.DeleteRange(key(record), key(record + 1), ++version));
    }
    store.write(edits, Durability.BUFFERED, failure -> {});
    settle(store);
  }

  /// A store that is reopened does not know which of its tables are clear of them.
  @ParameterizedTest
  @MethodSource("designs")
  void storedRangeTombstonesAreABacklogOnceTheyArePurgeable(EngineFactory factory) {
    TestStore store = loaded(factory, Map.of());
    deleteNarrowRanges(store);
    store.close();
    store.open();
    long before = store.engine().metrics().memory().indexBytes();
    assertThat(store.engine().metrics().debtBytes()).isZero();

    store.purge(version);
    assertThat(store.engine().metrics().debtBytes()).isPositive();
    settle(store);
    assertThat(store.engine().metrics().debtBytes()).isZero();
    store.powerCut(new RandomStream(1));
    assertThat(store.open().engine().metrics().memory().indexBytes()).isLessThan(before / 3);
    assertThat(liveKeys(store)).hasSize(RECORDS / 2);
  }

  @Test
  void aMemoryTargetBoundsPurgeableRangeTombstonesInALargeTree() {
    TestStore store = open(new SizeTieredFactory(), Map.of("memoryTargetBytes", "128k"), Long.MAX_VALUE);
    put(store, 0, 20 * RECORDS);
    settle(store);
    deleteNarrowRanges(store);
    assertThat(store.engine().metrics().debtBytes()).isZero();

    store.purge(version);

    assertThat(store.engine().metrics().debtBytes()).isPositive();
    settle(store);
    assertThat(store.engine().metrics().debtBytes()).isZero();
  }

  @Test
  void aPurgeWithoutRoomLetsOtherCompactionsRun() {
    TestStore store = open(new SizeTieredFactory(), Map.of(), 2 << 20);
    put(store, 0, RECORDS);
    store.drive(store.engine().compactAll());
    deleteNarrowRanges(store);
    fillDisk(store, 100 * 1024);
    store.purge(version);
    for (int record = RECORDS; record < RECORDS + 20; record++) {
      put(store, record, record + 1);
      settle(store);
    }
    assertThat(tableFiles(store)).hasSizeLessThan(10);
    assertThat(store.engine().metrics().debtBytes()).as("of the purge").isPositive();
  }

  static Stream<EngineFactory> allTrees() {
    return Stream.concat(designs(), Stream.of(new TwoComponentFactory()));
  }

  private static TestStore withLargeMemtables(EngineFactory factory) {
    return new TestStore(Design.miniature(factory).with(Map.of("memtableBytes", "64k")), new SimRuntime(1)).open();
  }

  /// Without a purge version they all stay, and each takes over 200 bytes of heap.
  @ParameterizedTest
  @MethodSource("allTrees")
  void rangeTombstonesCountAsMemory(EngineFactory factory) {
    TestStore store = withLargeMemtables(factory);
    deleteRange(store, 0, 1);
    long withOne = store.engine().metrics().memory().memtableBytes();
    for (int record = 1; record <= 1_000; record++) {
      deleteRange(store, record, record + 1);
    }
    assertThat(store.engine().metrics().memory().memtableBytes() - withOne).isBetween(200_000L, 300_000L);
    settle(store);
    assertThat(store.engine().metrics().memory().indexBytes()).isBetween(200_000L, 300_000L);
  }

  @Test
  void aMemtableIsFullWithEnoughRanges() {
    TestStore store = open(new LeveledFactory(), Map.of("memtableBytes", "1m"), Long.MAX_VALUE);
    for (int record = 0; record <= 2 * MAX_RANGES; record++) {
      deleteRange(store, record, record + 1);
    }
    store.drive(store.engine().settle());
    assertThat(flushes(store)).isEqualTo(2);
  }

  /// Earlier builds had no cap, so one of their logs may hold any number of ranges.
  @Test
  void recoveryKeepsTheCap() {
    TestStore store = open(new LeveledFactory(), Map.of("memtableBytes", "1m"), Long.MAX_VALUE);
    String name = store.storage().list().stream().filter(file -> file.endsWith(".log")).findFirst().orElseThrow();
    store.storage().remove(name);
    StorageFile file = store.storage().create(name, IoPurpose.LOG);
    long number = Long.parseLong(name.substring(0, name.indexOf('.')));
    BlockLogWriter log = new BlockLogWriter(file, RecordCommitLog.MAGIC, number, BlockLogDescriptor.BLOCK_BYTES);
    for (int sequence = 1; sequence <= 2 * MAX_RANGES + 1; sequence++) {
      WriteBatch batch = TestStore.batchOf(List.of(new Edit.DeleteRange(key(sequence), key(sequence + 1), sequence)));
      log.append(sequence, batch.buffer(), 0, batch.lengthBytes());
    }
    store.kill();
    assertThat(flushes(store.open())).isEqualTo(3);
  }

  private static long flushes(TestStore store) {
    return store.events().stream().filter(EngineEvent.FlushEnded.class::isInstance).count();
  }
}
