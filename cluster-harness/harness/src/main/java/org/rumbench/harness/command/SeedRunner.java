package org.rumbench.harness.command;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.rumbench.harness.UserException;

/// Runs simulations on as many cores as the heap allows, and reports their outcomes in the order in which they were
/// given. Each runs on one thread from beginning to end, and they share nothing, so the number that run at a time does
/// not affect any result.
final class SeedRunner {
  private static final int WAITING_PER_WORKER = 4;
  private static final long HEAP_BYTES_PER_WORKER = 64 << 20;

  private SeedRunner() {}

  static int workerCount(int cores, long heapBytes) {
    return Math.clamp(heapBytes / HEAP_BYTES_PER_WORKER, 1, cores);
  }

  /// Runs all of `runs`, taking only a few ahead, and gives each outcome to `listener` on this thread. An exception of
  /// a run is thrown here, and the rest is not run.
  static <T> void run(Iterator<Callable<T>> runs, Consumer<T> listener) {
    int count = workerCount(Runtime.getRuntime().availableProcessors(), Runtime.getRuntime().maxMemory());
    try (ExecutorService workers = Executors.newFixedThreadPool(count)) {
      Queue<Future<T>> running = new ArrayDeque<>();
      try {
        while (runs.hasNext() || !running.isEmpty()) {
          if (runs.hasNext() && running.size() < WAITING_PER_WORKER * count) {
            running.add(workers.submit(runs.next()));
          } else {
            listener.accept(running.remove().get());
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new UserException("interrupted");
      } catch (ExecutionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
      } finally {
        workers.shutdownNow();
      }
    }
  }
}
