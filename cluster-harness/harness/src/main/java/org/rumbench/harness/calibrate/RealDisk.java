package org.rumbench.harness.calibrate;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.system.ScratchFile;

/// Direct I/O on a scratch file, with one thread per request in flight.
final class RealDisk implements Disk {
  /// Bounds what the fsync load appends.
  private static final int MAX_FSYNCS = 1_000;

  private final ScratchFile file;
  private final long sizeBytes;
  private final SplittableRandom seeds = new SplittableRandom(1);

  /// Fills the file up to `maxBytes`, or for `nanos`: reads of unwritten ranges would not reach the device.
  RealDisk(ScratchFile file, long maxBytes, long nanos) {
    this.file = file;
    UnsafeBuffer buffer = incompressible(LARGE_BYTES, seeds);
    long start = System.nanoTime();
    long written = 0;
    do {
      write(written, buffer, seeds);
      written += LARGE_BYTES;
    } while (written < maxBytes && System.nanoTime() - start < nanos);
    sizeBytes = written;
  }

  long sizeBytes() {
    return sizeBytes;
  }

  private record Worker(Load load, Histogram latencyNanos, long startNanos, long endNanos) {}

  @Override
  public List<Result> run(List<Load> loads, long nanos) {
    file.sync(); // Otherwise this load pays for the cached writes of the previous one.
    Phaser ready = new Phaser(loads.stream().mapToInt(Load::depth).sum());
    List<CompletableFuture<Worker>> workers = new ArrayList<>();
    try (ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory())) {
      for (Load load : loads) {
        AtomicLong cursor = new AtomicLong();
        for (int slot = 0; slot < load.depth(); slot++) {
          SplittableRandom random = seeds.split();
          UnsafeBuffer buffer = incompressible(load.access().bytes, random);
          workers.add(CompletableFuture.supplyAsync(() -> {
            ready.arriveAndAwaitAdvance();
            return work(load, cursor, buffer, random, nanos);
          }, threads));
        }
      }
      List<Worker> done = workers.stream().map(CompletableFuture::join).toList();
      return loads.stream().map(load -> sum(done.stream().filter(each -> each.load().equals(load)).toList())).toList();
    } catch (CompletionException e) {
      throw e.getCause() instanceof StorageException failure ? failure : e;
    }
  }

  private Worker work(Load load, AtomicLong cursor, UnsafeBuffer buffer, SplittableRandom random, long nanos) {
    Access access = load.access();
    Histogram latencies = new Histogram(3);
    long start = System.nanoTime();
    long end;
    do {
      long offset = switch (access) {
        case SEQUENTIAL_READ, SEQUENTIAL_WRITE -> cursor.getAndAdd(access.bytes) % sizeBytes;
        case RANDOM_READ, MEDIUM_RANDOM_READ, RANDOM_WRITE -> random.nextLong(sizeBytes / access.bytes) * access.bytes;
        case FSYNC -> sizeBytes + cursor.getAndAdd(access.bytes);
      };
      long issued = System.nanoTime();
      if (access.isRead()) {
        file.read(offset, buffer);
      } else {
        write(offset, buffer, random);
      }
      if (access == Access.FSYNC) {
        issued = System.nanoTime();
        file.sync();
      }
      end = System.nanoTime();
      latencies.recordValue(end - issued);
    } while (end - start < nanos && (access != Access.FSYNC || latencies.getTotalCount() < MAX_FSYNCS));
    return new Worker(load, latencies, start, end);
  }

  /// Makes every page unique, so that the disk cannot deduplicate it.
  private void write(long offset, UnsafeBuffer buffer, SplittableRandom random) {
    for (int page = 0; page < buffer.capacity(); page += SMALL_BYTES) {
      buffer.putLong(page, random.nextLong());
    }
    file.write(offset, buffer);
  }

  private static UnsafeBuffer incompressible(int sizeBytes, SplittableRandom random) {
    byte[] bytes = new byte[sizeBytes];
    random.nextBytes(bytes);
    UnsafeBuffer buffer = ScratchFile.buffer(sizeBytes);
    buffer.putBytes(0, bytes);
    return buffer;
  }

  private static Result sum(List<Worker> workers) {
    Histogram latencies = new Histogram(3);
    workers.forEach(worker -> latencies.add(worker.latencyNanos()));
    return new Result(latencies, workers.stream().mapToLong(Worker::endNanos).max().orElseThrow()
        - workers.stream().mapToLong(Worker::startNanos).min().orElseThrow());
  }
}
