package org.rumbench.cluster.replica.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.cluster.replica.LaneTask;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.system.SystemRuntime;

class ThreadLanesTest {
  @Test
  @Timeout(60)
  void aTaskThatThrowsFailsAndIsReportedAndTheLaneGoesOn() {
    CompletableFuture<Throwable> reported = new CompletableFuture<>();
    Error error = new StackOverflowError("planted");
    Task failing = new Task(() -> {
      Thread.currentThread().setUncaughtExceptionHandler((_, thrown) -> reported.complete(thrown));
      throw error;
    });
    Task later = new Task(() -> {});

    try (SystemRuntime runtime = SystemRuntime.start(1);
        ThreadLanes lanes =
            new ThreadLanes("test", 1, runtime.environmentWithOwnLoop("test", Entropy.of(1)).scheduler())) {
      lanes.submit(0, failing);
      lanes.submit(0, later);

      assertThat(failing.answer.join()).isEqualTo(error.toString());
      assertThat(later.answer.join()).isEqualTo("ok");
      assertThat(reported.join()).isSameAs(error);
    }
  }

  @Test
  @Timeout(60)
  void blockedReadsGetAllLanesAndDelayNoOtherCompletion() {
    CompletableFuture<Void> disk = new CompletableFuture<>();
    try (SystemRuntime runtime = SystemRuntime.start(1); ThreadLanes lanes = open(runtime, 17)) {
      List<Task> slow = new ArrayList<>();
      List<Task> fast = new ArrayList<>();
      List<CompletableFuture<Void>> begun = Stream.generate(CompletableFuture<Void>::new).limit(16).toList();
      for (CompletableFuture<Void> each : begun) {
        fast.add(new Task(() -> {}));
        slow.add(new Task(() -> {
          each.complete(null);
          disk.join();
        }));
        lanes.submit(0, fast.getLast());
        lanes.submit(0, slow.getLast());
      }

      begun.forEach(CompletableFuture::join);
      assertThat(fast).allMatch(task -> task.answer.join().equals("ok"));
      assertThat(slow).noneMatch(task -> task.answer.isDone());
      disk.complete(null);
      assertThat(slow).allMatch(task -> task.answer.join().equals("ok"));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  @Timeout(60)
  void everyTaskRunsOnceAndWritesKeepTheirOrder(int count) {
    long seed = Seeds.one(1);
    SplittableRandom random = new SplittableRandom(seed);
    AtomicInteger runs = new AtomicInteger();
    List<Integer> written = new ArrayList<>();
    try (SystemRuntime runtime = SystemRuntime.start(1); ThreadLanes lanes = open(runtime, count)) {
      for (int i = 0; i < 20_000; i++) {
        int number = i;
        Task task = random.nextBoolean() ? new Task(runs::incrementAndGet) : new Task(true, () -> written.add(number));
        lanes.submit(0, task);
        if (random.nextInt(4) == 0) {
          var _ = task.answer.join(); // Lets lanes fall asleep; a lost wake-up would hang here.
        }
      }
    }
    assertThat(written).as("seed %d", seed).isSorted().hasSize(20_000 - runs.get());
  }

  private static ThreadLanes open(SystemRuntime runtime, int count) {
    return new ThreadLanes("test", count, runtime.environmentWithOwnLoop("test", Entropy.of(1)).scheduler());
  }

  private static final class Task implements LaneTask {
    private final boolean isWrite;
    private final Runnable work;
    private final CompletableFuture<String> answer = new CompletableFuture<>();
    private String outcome = "ok";

    Task(Runnable work) {
      this(false, work);
    }

    Task(boolean isWrite, Runnable work) {
      this.isWrite = isWrite;
      this.work = work;
    }

    @Override
    public boolean isWrite() {
      return isWrite;
    }

    @Override
    public void run() {
      work.run();
    }

    @Override
    public void onThrown(RuntimeException cause) {
      outcome = String.valueOf(cause.getMessage());
    }

    @Override
    public void onRan() {
      answer.complete(outcome);
    }
  }
}
