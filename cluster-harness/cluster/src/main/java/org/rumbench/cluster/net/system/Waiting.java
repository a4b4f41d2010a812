package org.rumbench.cluster.net.system;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.rumbench.runtime.Completion;

/// Polling for the threads that control real nodes. Not for event loops.
public final class Waiting {
  private static final long TIMEOUT_NANOS = 60_000_000_000L;
  private static final long MAX_PAUSE_MILLIS = 10;

  private Waiting() {}

  /// Returns once `condition` holds. Throws [IllegalStateException] after a minute.
  public static void until(BooleanSupplier condition, String what) {
    untilZero(() -> condition.getAsBoolean() ? 0 : 1, what);
  }

  /// Returns once `remaining` is 0. Throws [IllegalStateException] if it does not change for a minute.
  public static void untilZero(LongSupplier remaining, String what) {
    long last = remaining.getAsLong();
    long changedNanos = System.nanoTime();
    for (long round = 1; last > 0; round++) {
      try {
        Thread.sleep(Math.min(round, MAX_PAUSE_MILLIS));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while waiting for " + what, e);
      }
      long now = remaining.getAsLong();
      if (now != last) {
        last = now;
        changedNanos = System.nanoTime();
      } else if (System.nanoTime() - changedNanos > TIMEOUT_NANOS) {
        throw new IllegalStateException("no progress for a minute while waiting for " + what);
      }
    }
  }

  /// A future with the outcome of `completion`.
  public static CompletableFuture<Void> futureOf(Completion completion) {
    CompletableFuture<Void> future = new CompletableFuture<>();
    completion.onDone(failure -> {
      if (failure == null) {
        future.complete(null);
      } else {
        future.completeExceptionally(failure);
      }
    });
    return future;
  }
}
