package org.rumbench.study.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.engine.DesignVariant;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteStatus;
import org.rumbench.engine.budget.BudgetOptions;
import org.rumbench.engine.budget.BudgetedFactory;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.kill.system.RealStore;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;
import org.rumbench.testkit.store.system.Backend;
import org.rumbench.testkit.stress.system.StressPlan;
import org.rumbench.testkit.stress.system.StressReport;
import org.rumbench.testkit.stress.system.StressRun;

/// The real designs behind the budget's read cache.
class BudgetedDesignsTest {
  private static final long BUDGET_BYTES = 1 << 20;
  private static final int LARGE_INDEX_KEYS = 36_000;

  @TempDir private Path directory;

  private static Design budgeted(EngineFactory factory, long bytes) {
    return new Design(new BudgetedFactory(factory, bytes), new TreeMap<>(factory.optionsForBudget(bytes)));
  }

  @Test
  void everyDesignOpensWithinTheSmallestBudget() {
    for (EngineFactory factory : ServiceLoader.load(EngineFactory.class)) {
      if (!factory.isOutside() && !factory.isTestEngine()) {
        try (RealStore store =
            RealStore.open(budgeted(factory, BUDGET_BYTES), Backend.CHANNEL, directory.resolve(factory.name()))) {
          assertThat(store.engine().metrics().memory().totalBytes()).as(factory.name()).isLessThan(BUDGET_BYTES);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey"})
  void theCacheFillsTheRestOfTheBudgetAndEveryBlockIsAHitOrAFileRead(String name) {
    try (RealStore store = RealStore.open(budgeted(Engines.named(name), BUDGET_BYTES), Backend.CHANNEL, directory)) {
      StorageEngine engine = store.engine();
      UnsafeBuffer key = new UnsafeBuffer(new byte[8]);
      UnsafeBuffer value = new UnsafeBuffer(new byte[1000]);
      WriteBatch batch = new WriteBatch();
      for (long i = 0; i < 2000; i++) {
        key.putLong(0, i);
        value.putLong(992, i);
        batch.clear();
        batch.put(key, 0, 8, i + 1, 0, value, 0, 1000);
        while (engine.write(batch, Durability.BUFFERED, _ -> {}) == WriteStatus.STALLED) {
          store.drive(engine.settle());
        }
      }
      store.drive(engine.flush());
      store.drive(engine.settle());
      ReadResult result = new ReadResult(value);
      for (long i = 0; i < 4000; i++) {
        key.putLong(0, i / 2);
        engine.get(key, 0, 8, IoPurpose.USER_READ, 0, result);
        assertThat(value.getLong(992)).isEqualTo(i / 2);
      }

      EngineMetrics metrics = engine.metrics();
      long fileReads = store.storage().ledger().snapshot().row(IoPurpose.USER_READ).readCalls();
      assertThat(metrics.memory().totalBytes()).isBetween(BUDGET_BYTES * 8 / 10, BUDGET_BYTES);
      assertThat(fileReads).isBetween(490L, 2100L);
      assertThat(metrics.reads().cacheHits() + fileReads).isEqualTo(metrics.reads().blocksTouched());
    }
  }

  /// The peak memory while records are written and read back. Each record has a block of its own.
  private long peakBytesWithALargeIndex(String name, Map<String, String> options) {
    Design design = budgeted(Engines.named(name), BUDGET_BYTES).with(Map.of("blockBytes", "64")).with(options);
    TestStore store = new TestStore(design, new SimRuntime(1)).open();
    long peakBytes = 0;
    for (int i = 0; i < 2 * LARGE_INDEX_KEYS; i++) {
      String key = "key" + i * 7_919L % LARGE_INDEX_KEYS;
      if (i < LARGE_INDEX_KEYS) {
        store.write(List.of(new Edit.Put(key, 1, 30, 0)), Durability.BUFFERED, _ -> {});
      } else {
        assertThat(store.get(key, 0, null).valueBytes()).as(key).isEqualTo(30);
      }
      if (i % 500 == 0) {
        store.drive(store.engine().settle());
        peakBytes = Math.max(peakBytes, store.engine().metrics().memory().totalBytes());
      }
    }
    store.close();
    return peakBytes;
  }

  @Tag("deep")
  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered"})
  void anIndexThatWouldNotFitIsPaged(String name) {
    assertThat(peakBytesWithALargeIndex(name, Map.of("index", "block"))).isGreaterThan(BUDGET_BYTES);
    assertThat(peakBytesWithALargeIndex(name, Map.of())).isLessThanOrEqualTo(BUDGET_BYTES);
  }

  @Tag("deep")
  @Test
  void theBlockCacheMakesRoomForTheIndex() {
    assertThat(peakBytesWithALargeIndex("wisckey", Map.of("memoryTargetBytes", "0"))).isGreaterThan(BUDGET_BYTES);
    assertThat(peakBytesWithALargeIndex("wisckey", Map.of())).isLessThanOrEqualTo(BUDGET_BYTES);
  }

  @Test
  void theMemoryTargetAndBlockCacheFollowTheBudgetAndNotTheSizes() {
    assertThat(BudgetOptions.withSizes(Engines.named("wisckey"), 64 << 20, 16 << 20))
        .containsEntry("memoryTargetBytes", "65536k")
        .containsEntry("blockCacheBytes", "49152k")
        .containsEntry("memtableBytes", "512k");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, BUDGET_BYTES})
  void everyVariantIsValidAndChangesSomething(long budgetBytes) {
    for (EngineFactory factory : ServiceLoader.load(EngineFactory.class)) {
      Map<String, String> given = budgetBytes == 0 ? Map.of() : factory.optionsForBudget(budgetBytes);
      EngineOptions defaults = EngineOptions.of(factory.options(), given);
      List<DesignVariant> variants = factory.variants(defaults, budgetBytes);
      assertThat(variants).hasSizeLessThanOrEqualTo(DesignVariant.MAX_PER_DESIGN)
          .extracting(DesignVariant::label).doesNotHaveDuplicates();
      for (DesignVariant variant : variants) {
        Map<String, String> changed = new TreeMap<>(given);
        changed.putAll(variant.options());
        EngineOptions options = EngineOptions.of(factory.options(), changed);
        factory.checkOptions(options);
        assertThat(options).as("%s of %s", variant.label(), factory.name()).isNotEqualTo(defaults);
      }
    }
  }

  @Test
  void wisckeyWithItsFormerOptionsOffersThePresentOnes() {
    EngineFactory wisckey = Engines.named("wisckey");
    Map<String, String> former = new TreeMap<>(wisckey.optionsForBudget(BUDGET_BYTES));
    former.putAll(Map.of("relocateInCompaction", "true", "collectDeadFraction", "0.8", "blockCacheBytes", "160k"));

    assertThat(wisckey.variants(EngineOptions.of(wisckey.options(), former), BUDGET_BYTES))
        .extracting(DesignVariant::options).contains(
            Map.of("relocateInCompaction", "false", "collectDeadFraction", "0.6"),
            Map.of("relocateInCompaction", "false", "collectDeadFraction", "0.6", "blockCacheBytes", "1024k"));
  }

  @Tag("deep")
  @ParameterizedTest
  @ValueSource(strings = {"leveled", "bitcask", "wisckey"})
  void readsStayCorrectDuringWritesAndBackgroundWork(String name) {
    Seeds.of(1).forEach(seed -> {
      StressReport report = StressRun.run(budgeted(Engines.named(name), BUDGET_BYTES),
          StressPlan.of(seed).withBatches(2000), directory.resolve("seed-" + seed));
      assertThat(report.violations()).as("seed %d", seed).isEmpty();
      assertThat(report.gets()).isPositive();
    });
  }
}
