package org.rumbench.lsm.core;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.frame.EngineFrame;
import org.rumbench.runtime.Clock;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.Step;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;

/// Removes files that were replaced and are no longer referenced. A job removes one file per slice. To limit the rate,
/// it waits after each file for as long as that file takes at the configured rate, unless more bytes are waiting than a
/// bound allows: otherwise merges that write faster than the rate would fill the device (RocksDB's
/// `max_trash_db_ratio`). Files left over when the store closes are removed when it is opened again.
///
/// Any thread; its lock is a leaf.
final class ObsoleteFiles {
  private final Storage storage;
  private final Clock clock;
  private final long bytesPerSecond;
  private final LongSupplier backlogBytes;
  private final EngineFrame frame;
  private final Deque<StorageFile> files = new ArrayDeque<>();
  private long waitingBytes;
  private long removableNanos = Long.MIN_VALUE;
  private @Nullable Removal removal;
  private boolean isRemoving;
  private boolean isStopped;
  private boolean isLimited = true;

  /// Starts with nothing to remove. `bytesPerSecond` is 0 for no limit, `backlogBytes` returns how much may wait
  /// because of the rate. A file that cannot be removed fails `frame`.
  ObsoleteFiles(EngineFrame frame, long bytesPerSecond, LongSupplier backlogBytes) {
    this.storage = frame.context().storage();
    this.clock = frame.context().environment().clock();
    this.bytesPerSecond = bytesPerSecond;
    this.backlogBytes = backlogBytes;
    this.frame = frame;
  }

  /// Takes over the caller's reference to a file that is to be removed. After [#stop] the file is only released, and
  /// stays.
  void add(StorageFile file) {
    Removal job = null;
    synchronized (this) {
      if (!isStopped) {
        files.add(file);
        waitingBytes += file.lengthBytes();
        if (isRemoving) {
          return;
        }
        isRemoving = true;
        job = new Removal();
        removal = job;
      }
    }
    if (job == null) {
      file.release();
    } else {
      // At a lower priority, an overloaded tree would always have a compaction to run instead.
      frame.jobs().submit(job, Priority.LEVEL_ZERO);
    }
  }

  /// Whether the rate applies. A wait that has begun is not cut short.
  synchronized void setLimited(boolean isOn) {
    isLimited = isOn;
  }

  synchronized long waitingBytes() {
    return waitingBytes;
  }

  /// A completion to await until no file is waiting to be removed; null when none is.
  synchronized @Nullable Completion running() {
    Removal present = removal;
    return present == null || present.ended.isDone() ? null : present.ended;
  }

  /// From now on files are no longer removed. The owner must end the job before it calls [#releaseAll].
  synchronized void stop() {
    isStopped = true;
  }

  /// Releases the files that are waiting; they stay on disk.
  synchronized void releaseAll() {
    for (StorageFile file = files.poll(); file != null; file = files.poll()) {
      file.release();
    }
  }

  private final class Removal implements Job {
    private final Completion ended = new Completion();

    @Override
    public String name() {
      return "removal of obsolete files";
    }

    @Override
    public Step step(long budgetBytes) {
      long now = clock.nanos();
      StorageFile file;
      synchronized (ObsoleteFiles.this) {
        isRemoving = !files.isEmpty();
        if (isRemoving && isLimited && now < removableNanos && waitingBytes <= backlogBytes.getAsLong()) {
          return Step.notBefore(removableNanos);
        }
        file = files.poll();
        if (file != null) {
          waitingBytes -= file.lengthBytes();
          removableNanos = now + pauseNanos(file.lengthBytes());
        }
      }
      if (file == null) {
        ended.complete();
        return Step.DONE;
      }
      try {
        storage.remove(file.name());
      } catch (RuntimeException failure) {
        frame.fail(failure);
        ended.fail(failure);
        throw failure;
      } finally {
        file.release();
      }
      return Step.MORE;
    }

    private long pauseNanos(long bytes) {
      return bytesPerSecond == 0 || !isLimited ? 0 : (long) (bytes * 1e9 / bytesPerSecond);
    }
  }
}
