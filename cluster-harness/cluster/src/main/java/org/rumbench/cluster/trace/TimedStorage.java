package org.rumbench.cluster.trace;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.storage.ForwardingFile;
import org.rumbench.storage.ForwardingStorage;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;

/// Times the file reads and writes of traced engine calls.
final class TimedStorage extends ForwardingStorage {
  private final Tracer tracer;

  TimedStorage(Storage storage, Tracer tracer) {
    super(storage);
    this.tracer = tracer;
  }

  @Override
  public StorageFile create(String name, IoPurpose purpose) {
    ThreadTimeline caller = tracer.suspend(LatencyCause.STORAGE_WRITE);
    try {
      return new TimedFile(storage.create(name, purpose));
    } finally {
      Tracer.resume(caller);
    }
  }

  @Override
  public StorageFile open(String name, IoPurpose purpose) {
    ThreadTimeline caller = tracer.suspend(LatencyCause.STORAGE_READ);
    try {
      return new TimedFile(storage.open(name, purpose));
    } finally {
      Tracer.resume(caller);
    }
  }

  @Override
  public Storage sub(String name) {
    return new TimedStorage(storage.sub(name), tracer);
  }

  @Override
  public @Nullable String directory() {
    return storage.directory();
  }

  private final class TimedFile extends ForwardingFile {
    TimedFile(StorageFile file) {
      super(file);
    }

    @Override
    public void read(
        long offsetBytes, MutableDirectBuffer target, int targetOffset, int lengthBytes, IoPurpose purpose) {
      ThreadTimeline caller = tracer.suspend(LatencyCause.STORAGE_READ);
      try {
        file.read(offsetBytes, target, targetOffset, lengthBytes, purpose);
      } finally {
        Tracer.resume(caller);
      }
    }

    @Override
    public long append(DirectBuffer source, int offset, int lengthBytes) {
      ThreadTimeline caller = tracer.suspend(LatencyCause.STORAGE_WRITE);
      try {
        return file.append(source, offset, lengthBytes);
      } finally {
        Tracer.resume(caller);
      }
    }

    @Override
    public void reserve(long lengthBytes) {
      ThreadTimeline caller = tracer.suspend(LatencyCause.STORAGE_WRITE);
      try {
        file.reserve(lengthBytes);
      } finally {
        Tracer.resume(caller);
      }
    }

    @Override
    public void seal() {
      ThreadTimeline caller = tracer.suspend(LatencyCause.STORAGE_WRITE);
      try {
        file.seal();
      } finally {
        Tracer.resume(caller);
      }
    }
  }
}
