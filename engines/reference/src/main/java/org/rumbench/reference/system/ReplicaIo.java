package org.rumbench.reference.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rumbench.storage.DeviceException;

/// The kernel's count of the writes of one replica whose library has threads of its own. Any thread.
///
/// Calls into the library count exactly. Its threads cannot be named, so they are what is left of the process without
/// the callers and the threads that serve sockets. The open replicas of a process share that rest equally.
public final class ReplicaIo implements AutoCloseable {
  private static final Path THREADS = Path.of("/proc/self/task");
  /// Its lock guards all static fields, and [#backgroundBytes].
  private static final List<ReplicaIo> OPEN = new ArrayList<>();
  /// What each excluded thread had written when it was last read.
  private static final Map<Path, Long> EXCLUDED = new HashMap<>();
  private static final ThreadLocal<Boolean> IS_EXCLUDED = ThreadLocal.withInitial(() -> {
    exclude(currentThread());
    return true;
  });
  /// The bytes of the process that have been shared or excluded; negative before the first replica.
  private static long attributedBytes = -1;

  private final ThreadIo calls = new ThreadIo();
  private long backgroundBytes;

  private ReplicaIo() {}

  /// Begins to count, before the library is opened.
  public static ReplicaIo open() {
    ReplicaIo replica = new ReplicaIo();
    synchronized (OPEN) {
      if (attributedBytes < 0) {
        excludeEarlierThreads();
      }
      share();
      OPEN.add(replica);
    }
    return replica;
  }

  /// The driver is among them. Those that have done no I/O may be a pool that the library will use.
  private static void excludeEarlierThreads() {
    try (Stream<Path> threads = Files.list(THREADS)) {
      threads.filter(thread -> ProcessIo.of(thread).filter(io -> io.readCalls() + io.writeCalls() > 0).isPresent())
          .forEach(ReplicaIo::exclude);
    } catch (IOException e) {
      throw new DeviceException("list " + THREADS, e);
    }
    attributedBytes = 0;
  }

  /// From now on, this thread's writes count only inside calls of a library.
  public static void excludeCurrentThread() {
    var _ = IS_EXCLUDED.get();
  }

  private static Path currentThread() {
    try {
      return THREADS.resolve(Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName());
    } catch (IOException e) {
      throw new DeviceException("read /proc/thread-self", e);
    }
  }

  private static void exclude(Path thread) {
    synchronized (OPEN) {
      ProcessIo.of(thread).ifPresent(io -> EXCLUDED.putIfAbsent(thread, io.writtenBytes()));
    }
  }

  /// The process is read first, so that a concurrent write of an excluded thread is never shared.
  private static void share() {
    long processBytes = ProcessIo.now().writtenBytes();
    for (Map.Entry<Path, Long> thread : Map.copyOf(EXCLUDED).entrySet()) {
      EXCLUDED.remove(thread.getKey());
      ProcessIo.of(thread.getKey()).ifPresent(io -> {
        attributedBytes += Math.max(0, io.writtenBytes() - thread.getValue());
        EXCLUDED.put(thread.getKey(), io.writtenBytes());
      });
    }
    long restBytes = Math.max(0, processBytes - attributedBytes);
    attributedBytes += restBytes;
    OPEN.forEach(replica -> replica.backgroundBytes += restBytes / OPEN.size());
  }

  /// Begins a call of the library.
  public void enter() {
    excludeCurrentThread();
    calls.enter();
  }

  /// Ends it.
  public void leave() {
    calls.leave();
  }

  /// The sums so far. Of the library's threads, they have only the written bytes.
  public ProcessIo total() {
    // A node process sends its samples through a pipe.
    excludeCurrentThread();
    ProcessIo own = calls.total();
    synchronized (OPEN) {
      share();
      return new ProcessIo(own.writeCalls(), own.writtenBytes() + backgroundBytes, own.readCalls(), own.readBytes());
    }
  }

  @Override
  public void close() {
    synchronized (OPEN) {
      share();
      OPEN.remove(this);
    }
  }
}
