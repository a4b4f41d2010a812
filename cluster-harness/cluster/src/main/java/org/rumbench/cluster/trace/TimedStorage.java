package org.rumbench.cluster.trace;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.trace.FileCall.Kind;
import org.rumbench.runtime.Completion;
import org.rumbench.storage.ForwardingFile;
import org.rumbench.storage.ForwardingStorage;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;

/// Times the file calls of one node's engine: for the timeline of a traced request, and for the [FileCallLog].
final class TimedStorage extends ForwardingStorage {
  /// Bound during the reads of a batch. Timed one by one, those on other threads would pass for background work.
  private static final ScopedValue<Boolean> IN_BATCH = ScopedValue.newInstance();

  private final Tracer tracer;
  private final int node;
  /// Of the files that were created here and still have a name.
  private final Map<String, IoPurpose> purposes = new ConcurrentHashMap<>();

  TimedStorage(Storage storage, Tracer tracer, int node) {
    super(storage);
    this.tracer = tracer;
    this.node = node;
  }

  @Override
  public StorageFile create(String name, IoPurpose purpose) {
    Runnable end = begin(Kind.CREATE, name, purpose);
    try {
      StorageFile file = storage.create(name, purpose);
      purposes.put(name, purpose);
      return new TimedFile(file, purpose);
    } finally {
      end.run();
    }
  }

  @Override
  public StorageFile open(String name, IoPurpose purpose) {
    Runnable end = begin(Kind.OPEN, name, purpose);
    try {
      return new TimedFile(storage.open(name, purpose), purposes.get(name));
    } finally {
      end.run();
    }
  }

  @Override
  public void publish(String from, String to) {
    IoPurpose purpose = purposes.remove(from);
    purposes.compute(to, (_, _) -> purpose);
    Runnable end = begin(Kind.RENAME, to, purpose);
    try {
      storage.publish(from, to);
    } finally {
      end.run();
    }
  }

  @Override
  public void remove(String name) {
    Runnable end = begin(Kind.DELETE, name, purposes.remove(name));
    try {
      storage.remove(name);
    } finally {
      end.run();
    }
  }

  @Override
  public void syncNames(Completion completion) {
    beginSync(Kind.DIRECTORY_FSYNC, "", null, completion);
    try {
      storage.syncNames(completion);
    } catch (RuntimeException e) {
      completion.endWork();
      throw e;
    }
  }

  @Override
  public Storage sub(String name) {
    return new TimedStorage(storage.sub(name), tracer, node);
  }

  @Override
  public @Nullable String directory() {
    return storage.directory();
  }

  /// Begins a blocking call, and returns what ends it.
  private Runnable begin(Kind kind, String name, @Nullable IoPurpose purpose) {
    if (!tracer.isEnabled() || IN_BATCH.isBound()) {
      return () -> {};
    }
    ThreadTimeline caller = tracer.computingCaller();
    return caller == null
        ? tracer.calls.begin(kind, node, name, purpose)
        : caller.beginFileCall(kind, node, name, purpose);
  }

  /// An fsync ends with its work, not with its outcome, which waits for an event loop that may be blocked in a read.
  private void beginSync(Kind kind, String name, @Nullable IoPurpose purpose, Completion completion) {
    if (tracer.isEnabled()) {
      completion.onWorkEnded(tracer.calls.begin(kind, node, name, purpose));
    }
  }

  private final class TimedFile extends ForwardingFile {
    private final @Nullable IoPurpose filePurpose;

    TimedFile(StorageFile file, @Nullable IoPurpose filePurpose) {
      super(file);
      this.filePurpose = filePurpose;
    }

    @Override
    public void read(
        long offsetBytes, MutableDirectBuffer target, int targetOffset, int lengthBytes, IoPurpose purpose) {
      Runnable end = begin(Kind.READ, name(), purpose);
      try {
        file.read(offsetBytes, target, targetOffset, lengthBytes, purpose);
      } finally {
        end.run();
      }
    }

    /// The batch is one call of its caller.
    @Override
    public void readConcurrently(int count, IntConsumer read, IoPurpose purpose) {
      Runnable end = begin(Kind.READ, name(), purpose);
      try {
        file.readConcurrently(count, i -> ScopedValue.where(IN_BATCH, true).run(() -> read.accept(i)), purpose);
      } finally {
        end.run();
      }
    }

    @Override
    public long append(DirectBuffer source, int offset, int lengthBytes) {
      Runnable end = begin(Kind.WRITE, name(), filePurpose);
      try {
        return file.append(source, offset, lengthBytes);
      } finally {
        end.run();
      }
    }

    @Override
    public void reserve(long lengthBytes) {
      Runnable end = begin(Kind.ALLOCATE, name(), filePurpose);
      try {
        file.reserve(lengthBytes);
      } finally {
        end.run();
      }
    }

    @Override
    public void sync(Completion completion) {
      beginSync(Kind.FSYNC, name(), filePurpose, completion);
      try {
        file.sync(completion);
      } catch (RuntimeException e) {
        completion.endWork();
        throw e;
      }
    }

    @Override
    public void truncate(long lengthBytes) {
      Runnable end = begin(Kind.TRUNCATE, name(), filePurpose);
      try {
        file.truncate(lengthBytes);
      } finally {
        end.run();
      }
    }

    @Override
    public void seal() {
      Runnable end = begin(Kind.TRUNCATE, name(), filePurpose);
      try {
        file.seal();
      } finally {
        end.run();
      }
    }

    @Override
    public void release() {
      boolean isRemoved = filePurpose != null && !purposes.containsKey(name());
      Runnable end = begin(isRemoved ? Kind.DELETE : Kind.CLOSE, name(), filePurpose);
      try {
        file.release();
      } finally {
        end.run();
      }
    }
  }
}
