package org.rumbench.harness.cell;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.LongSupplier;

/// Frees the direct buffers of finished cells. Only a full collection does that, and a JVM whose heap has room starts
/// none before the buffers reach their limit, which is far above what a plan counts for the cells that run.
final class DeadBuffers {
  static final long MAX_GROWTH_BYTES = 128L << 20;

  private final LongSupplier directBytes;
  private final Runnable collection;
  /// The lowest use since the last collection, which frees its buffers only a moment later.
  private long lowestBytes;

  DeadBuffers(LongSupplier directBytes, Runnable collection) {
    this.directBytes = directBytes;
    this.collection = collection;
  }

  static DeadBuffers ofThisJvm() {
    List<BufferPoolMXBean> pools = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class);
    BufferPoolMXBean direct = pools.stream().filter(pool -> pool.getName().equals("direct")).findFirst().orElseThrow();
    return new DeadBuffers(direct::getMemoryUsed, System::gc);
  }

  /// One thread calls this regularly.
  void collectIfGrown() {
    long bytes = directBytes.getAsLong();
    lowestBytes = Math.min(lowestBytes, bytes);
    if (bytes - lowestBytes > MAX_GROWTH_BYTES) {
      collection.run();
      lowestBytes = bytes;
    }
  }
}
