package org.rumbench.harness.targets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FaultTimerTest {
  /// Whoever waits for the fault's end would otherwise wait without learning why.
  @Test
  void reportsTheFailureOfATask() throws Exception {
    CompletableFuture<Throwable> reported = new CompletableFuture<>();
    try (FaultTimer timer = new FaultTimer()) {
      timer.schedule(0, "kill node 1", () -> {
        Thread.currentThread().setUncaughtExceptionHandler((_, exception) -> reported.complete(exception));
        throw new AssertionError("planted");
      });

      assertThat(reported.get(1, TimeUnit.MINUTES)).hasMessageContaining("kill node 1").hasRootCauseMessage("planted");
    }
  }
}
