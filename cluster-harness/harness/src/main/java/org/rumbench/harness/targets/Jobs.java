package org.rumbench.harness.targets;

import java.nio.file.Path;
import java.util.Locale;
import org.rumbench.runtime.JobHandle;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;
import org.rumbench.storage.system.PageCache;
import org.rumbench.workload.system.PreciseLoop;

/// Waiting and file hints for the thread that controls a cell; never used on a loop.
public final class Jobs {
  /// Share of the data that may stay cached in a cell that counts as cold.
  private static final double MOST_CACHED = 0.05;

  private Jobs() {}

  /// Runs the driver's loop on this thread until the background workers have done the job, and throws its failure. The
  /// loop must run meanwhile, because completions of a bare engine arrive on it.
  static void join(PreciseLoop loop, JobHandle job) {
    job.completion().onDone(_ -> loop.execute(() -> {})); // Otherwise the loop would stay parked for milliseconds.
    loop.runUntil(job::isDone);
    job.completion().throwIfFailed();
  }

  /// Has the operating system drop the pages of all files in a storage's directory from its cache, including those of
  /// external engines, and returns the share of their bytes that stayed; 0 for a storage without files. Throws
  /// [IllegalStateException] if so much stayed that the cache is not cold, or if the system does not say how much.
  public static double dropCache(Storage storage) {
    for (String name : storage.list()) {
      StorageFile file;
      try {
        file = storage.open(name, IoPurpose.HARNESS);
      } catch (IllegalArgumentException e) {
        continue; // Background work removed it since the listing.
      }
      file.adviseDoNotCache(); // Releases what this process has mapped, which nothing else can.
      file.release();
    }
    String directory = storage.directory();
    if (directory == null) {
      return 0;
    }
    double stayed = PageCache.drop(Path.of(directory)).orElseThrow(() -> new IllegalStateException(
        "cache=cold is unavailable: this system does not report page cache residency"));
    if (stayed > MOST_CACHED) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT, "cache=cold is unavailable: %.0f %% of the bytes in %s stay in the page cache", stayed * 100,
              directory));
    }
    return stayed;
  }
}
