package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.store.StoreFixture.fill;
import static org.rumbench.store.StoreFixture.found;
import static org.rumbench.store.StoreFixture.open;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A thread per request or per connection, in a heap of 256 MiB.
@Tag("deep")
final class StoreThreadsTest {
  private static final int RECORDS = 100;
  private static final int WAITING_THREADS = 10_000;
  private static final int CONCURRENT_REQUESTS = 1_000;

  @ParameterizedTest
  @CsvSource({"wisckey, 1000000", "cluster, 10000"})
  void endedThreadsKeepNoMemoryAndWaitingOnesNoBuffer(String design, String requests, @TempDir Path directory)
      throws IOException {
    assertThat(StoreFixture.run(getClass(), design, directory.toString(), requests)).isEmpty();
  }

  /// Nightly, because each design takes a million threads.
  @ParameterizedTest
  @CsvSource({"leveled, 1000000", "size-tiered, 1000000", "bitcask, 1000000"})
  @Tag("nightly")
  void norDoTheyWithTheOtherDesigns(String design, String requests, @TempDir Path directory)
      throws IOException {
    endedThreadsKeepNoMemoryAndWaitingOnesNoBuffer(design, requests, directory);
  }

  /// Takes a design, a directory and the number of short-lived virtual threads.
  static void main(String[] arguments) throws InterruptedException {
    Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
      IO.println(failure);
      Runtime.getRuntime().halt(1);
    });
    try (Store store = open(arguments[0], Path.of(arguments[1]))) {
      fill(store, 0, RECORDS);
      store.settle();
      checkWaiting(store);
      checkEnded(store, Integer.parseInt(arguments[2]));
    }
  }

  private static void checkWaiting(Store store) throws InterruptedException {
    CountDownLatch served = new CountDownLatch(WAITING_THREADS);
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    long before = usedBytes();
    List<Thread> threads = IntStream.range(0, WAITING_THREADS).mapToObj(number -> Thread.startVirtualThread(() -> {
      serve(store, number);
      served.countDown();
      end.join();
    })).toList();
    served.await();

    assertThat((usedBytes() - before) / WAITING_THREADS).as("bytes of a waiting thread").isLessThan(6_000);
    end.complete(true);
    for (Thread thread : threads) {
      thread.join();
    }
  }

  private static void checkEnded(Store store, int requests) throws InterruptedException {
    Semaphore room = new Semaphore(CONCURRENT_REQUESTS);
    long before = usedBytes();
    IntStream.range(0, requests).forEach(number -> {
      room.acquireUninterruptibly();
      Thread.startVirtualThread(() -> {
        serve(store, number);
        room.release();
      });
    });
    room.acquire(CONCURRENT_REQUESTS);

    assertThat(usedBytes() - before).as("bytes of all ended threads, and of the memtables").isLessThan(40 << 20);
  }

  private static void serve(Store store, int number) {
    store.put("latest", "value");
    if (store.get("key" + number % RECORDS).isEmpty()) {
      throw new AssertionError("request " + number + " found nothing");
    }
  }

  private static long usedBytes() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
        + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
  }
}
