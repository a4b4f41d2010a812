package org.rumbench.coding.system;

import java.util.function.Supplier;
import org.agrona.concurrent.ManyToManyConcurrentArrayQueue;

/// Scratch objects, such as I/O buffers, for the length of one call. Any thread.
///
/// A platform thread has one of its own, which nested calls share. Virtual threads are too many for that, and borrow
/// from a bounded pool. An object that is not given back, as after an exception, is left to the collector.
///
/// @param <T> kind of object
public final class ThreadScratch<T> {
  /// A buffer that has grown beyond this should not be given back.
  public static final int MAX_POOLED_BYTES = 256 << 10;
  private static final int MAX_IDLE = 64;

  private final Supplier<T> maker;
  private final ThreadLocal<T> own;
  private final ManyToManyConcurrentArrayQueue<T> idle = new ManyToManyConcurrentArrayQueue<>(MAX_IDLE);

  /// `maker` is called when a thread finds none.
  public ThreadScratch(Supplier<T> maker) {
    this.maker = maker;
    this.own = ThreadLocal.withInitial(maker);
  }

  /// An object that no other thread uses before [#giveBack].
  public T take() {
    if (!Thread.currentThread().isVirtual()) {
      return own.get();
    }
    T spare = idle.poll();
    return spare == null ? maker.get() : spare;
  }

  /// Ends the use of what this thread has taken.
  public void giveBack(T used) {
    if (Thread.currentThread().isVirtual()) {
      var _ = idle.offer(used);
    }
  }
}
