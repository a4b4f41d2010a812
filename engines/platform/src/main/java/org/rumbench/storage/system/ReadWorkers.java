package org.rumbench.storage.system;

import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// The threads of one storage that keep several blocking reads of one caller in flight. They start on demand, and end
/// when idle. Any thread.
///
/// The caller reads too, and takes every read that no worker has begun. So it never waits for a free worker.
final class ReadWorkers {
  /// As many as WiscKey has (Lu et al., FAST 2016, section 3.3.1).
  private static final int THREADS = 32;
  private static final int IDLE_SECONDS = 10;

  private final ThreadPoolExecutor pool = new ThreadPoolExecutor(
      0,
      THREADS,
      IDLE_SECONDS,
      TimeUnit.SECONDS,
      new SynchronousQueue<>(),
      Thread.ofPlatform().daemon().name("storage-read-", 0).factory(),
      new ThreadPoolExecutor.DiscardPolicy());

  /// Returns when all `count` reads have ended, even if one throws or the caller is interrupted.
  void run(int count, IntConsumer read) {
    Batch batch = new Batch(count, read);
    for (int asked = 0; asked < Math.min(count - 1, THREADS) && batch.next.get() < count; asked++) {
      pool.execute(batch);
    }
    batch.run();
    batch.ended.acquireUninterruptibly(count);
    if (batch.failure instanceof RuntimeException exception) {
      throw exception;
    }
    if (batch.failure instanceof Error error) {
      throw error;
    }
  }

  /// Ends the threads. Later callers read alone.
  void close() {
    pool.shutdown();
  }

  private static final class Batch implements Runnable {
    final AtomicInteger next = new AtomicInteger();
    /// A permit for each read that has ended, which also publishes its bytes to the caller.
    final Semaphore ended = new Semaphore(0);
    volatile @Nullable Throwable failure;
    private final int count;
    private final IntConsumer read;

    Batch(int count, IntConsumer read) {
      this.count = count;
      this.read = read;
    }

    @Override
    public void run() {
      for (int index = next.getAndIncrement(); index < count; index = next.getAndIncrement()) {
        try {
          read.accept(index);
        } catch (RuntimeException | Error e) {
          failure = e;
        } finally {
          ended.release();
        }
      }
    }
  }
}
