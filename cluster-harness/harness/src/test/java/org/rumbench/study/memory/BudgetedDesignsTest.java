package org.rumbench.study.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ServiceLoader;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteStatus;
import org.rumbench.engine.budget.BudgetedFactory;
import org.rumbench.harness.plan.Engines;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.IoPurpose;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.kill.system.RealStore;
import org.rumbench.testkit.store.system.Backend;
import org.rumbench.testkit.stress.system.StressPlan;
import org.rumbench.testkit.stress.system.StressReport;
import org.rumbench.testkit.stress.system.StressRun;

/// The real designs behind the budget's read cache.
class BudgetedDesignsTest {
  private static final long BUDGET_BYTES = 1 << 20;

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
