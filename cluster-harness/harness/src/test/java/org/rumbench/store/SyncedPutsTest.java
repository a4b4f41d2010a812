package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Writers that run their own fsyncs, beside flushes and a close.
final class SyncedPutsTest {
  private static final String VALUE = "x".repeat(2_000);
  private static final int PUTS_BEFORE_CLOSE = 200;

  /// A writer that left its fsync to a worker would wait for each.
  @Test
  void aSingleWriterWaitsForNoOtherThread(@TempDir Path directory) {
    LongSupplier waits =
        () -> ManagementFactory.getThreadMXBean().getThreadInfo(Thread.currentThread().threadId()).getWaitedCount();
    try (Store store = Store.open("leveled", directory, Map.of("durability", "synced"))) {
      long before = waits.getAsLong();

      IntStream.range(0, 100).forEach(number -> store.put("key" + number, "value"));

      assertThat(waits.getAsLong() - before).isLessThan(10);
    }
  }

  @ParameterizedTest
  @CsvSource({"leveled, 1", "leveled, 4", "bitcask, 4", "wisckey, 1", "wisckey, 4"})
  void closeEndsEveryWriterAndKeepsWhatWasAcknowledged(String design, int writers, @TempDir Path directory)
      throws InterruptedException {
    Map<String, String> settings = design.equals("bitcask")
        ? Map.of("durability", "synced")
        : Map.of("durability", "synced", "engine." + design + ".memtableBytes", "64k");
    Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    Set<RuntimeException> endings = ConcurrentHashMap.newKeySet();
    CountDownLatch enough = new CountDownLatch(PUTS_BEFORE_CLOSE);
    List<Thread> threads;
    try (Store store = Store.open(design, directory, settings)) {
      threads = IntStream.range(0, writers).mapToObj(writer -> Thread.ofPlatform().start(() -> {
        try {
          for (int number = writer; ; number += writers) {
            store.put("key" + number, VALUE);
            acknowledged.add("key" + number);
            enough.countDown();
          }
        } catch (RuntimeException e) {
          endings.add(e);
        }
      })).toList();
      enough.await();
    }
    for (Thread thread : threads) {
      thread.join();
    }

    assertThat(endings).isNotEmpty().allSatisfy(
        ending -> assertThat(ending).isInstanceOf(IllegalStateException.class).hasMessageContaining("closed"));
    try (Store store = Store.open(design, directory, settings)) {
      assertThat(acknowledged).allSatisfy(key -> assertThat(store.get(key)).contains(VALUE));
    }
  }
}
