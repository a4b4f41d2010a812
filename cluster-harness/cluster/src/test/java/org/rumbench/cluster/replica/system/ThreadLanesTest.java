package org.rumbench.cluster.replica.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.rumbench.cluster.replica.LaneTask;
import org.rumbench.runtime.Entropy;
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

  private static final class Task implements LaneTask {
    private final Runnable work;
    private final CompletableFuture<String> answer = new CompletableFuture<>();
    private String outcome = "ok";

    Task(Runnable work) {
      this.work = work;
    }

    @Override
    public boolean isWrite() {
      return false;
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
