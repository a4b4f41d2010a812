package org.rumbench.coding.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ThreadCountersTest {
  private final ThreadCounters counters = new ThreadCounters(2);

  @Test
  void noCountIsLostWhileThreadsOfBothKindsComeAndGo() throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (int number = 0; number < 200; number++) {
      Thread.Builder kind = number % 2 == 0 ? Thread.ofVirtual() : Thread.ofPlatform();
      threads.add(kind.start(() -> IntStream.range(0, 5_000).forEach(_ -> counters.add(counters.slab(), 1, 3))));
    }
    for (Thread thread : threads) {
      thread.join();
    }

    assertThat(counters.sums()).containsExactly(0, 3_000_000);
  }

  @Test
  void theSlabOfAnEndedThreadIsFreed() throws InterruptedException {
    CompletableFuture<WeakReference<long[]>> ended = new CompletableFuture<>();
    Thread.ofPlatform().start(() -> ended.complete(new WeakReference<>(counters.slab()))).join();

    counters.add(counters.slab(), 0, 1);
    System.gc();

    assertThat(ended.join().refersTo(null)).isTrue();
  }
}
