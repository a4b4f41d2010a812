package org.rumbench.storage.sim;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.Clock;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.RandomStream;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFullException;
import org.rumbench.storage.medium.LedgeredStorage;

/// A disk in memory, which outlives the process life that uses it.
///
/// Each [#open] starts a life over the same files. Every append is kept as soon as it returns, as by an operating
/// system whose machine never fails; put a crash wrapper around it to lose what was not synced. Any thread, as far as
/// the storage contract goes.
public final class MemoryMedium {
  /// One directory: files and sub-directories by name.
  static final class Directory {
    final String path;
    final Map<String, MemoryBytes> files = new TreeMap<>();
    final Map<String, Directory> subs = new TreeMap<>();
    boolean isLocked;

    Directory(String path) {
      this.path = path;
    }
  }

  private static final int COPY_BYTES = 1 << 16;

  private final Directory root = new Directory("");
  private final SimulatedDisk disk;
  private final IoCost cost;
  private final StorageTrace trace;
  final @Nullable DeviceIo io;
  /// Null unless the medium is confined to one thread, where files reuse chunks and have holes.
  final @Nullable ChunkPool pool;
  private long allocatedBytes;
  private long quotaBytes = Long.MAX_VALUE;
  private long busyUntilNanos;

  /// A disk without cost or bound.
  public MemoryMedium() {
    this(SimulatedDisk.free());
  }

  /// A disk by the model `disk` without charges.
  public MemoryMedium(SimulatedDisk disk) {
    this(disk, IoCost.FREE, StorageTrace.NONE);
  }

  /// A disk by the model `disk`, without charges, that holds `files`, by path (`name` or `part/name`). The arrays are
  /// shared: nobody changes them.
  public MemoryMedium(SimulatedDisk disk, Map<String, byte[]> files) {
    this(disk);
    files.forEach((path, bytes) -> {
      hold(root, path, new MemoryBytes(bytes));
      allocatedBytes += bytes.length;
    });
  }

  /// Adds a file that an earlier life has left on the disk. It is in no cache.
  public void add(String path, InputStream content) throws IOException {
    MemoryBytes bytes = new MemoryBytes(pool);
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[COPY_BYTES]);
    int length = content.readNBytes(buffer.byteArray(), 0, COPY_BYTES);
    while (length > 0) {
      bytes.write(bytes.lengthBytes(), buffer, 0, length);
      length = content.readNBytes(buffer.byteArray(), 0, COPY_BYTES);
    }
    bytes.allocated(bytes.lengthBytes());
    allocate(path, bytes.lengthBytes());
    if (io != null) {
      bytes.setInode(io.cache().createWritten(bytes.lengthBytes()));
    }
    hold(root, path, bytes);
  }

  /// Takes the content of a file.
  public interface Copies {
    /// The stream for the file with this path; the medium closes it.
    OutputStream open(String path) throws IOException;
  }

  /// Writes out each file below a directory of the root. That takes no simulated time.
  public void copy(String directory, Copies copies) throws IOException {
    copy(Objects.requireNonNull(root.subs.get(directory)), copies, new UnsafeBuffer(new byte[COPY_BYTES]));
  }

  private static void copy(Directory directory, Copies copies, UnsafeBuffer buffer) throws IOException {
    for (Map.Entry<String, MemoryBytes> file : directory.files.entrySet()) {
      MemoryBytes bytes = file.getValue();
      try (OutputStream out = copies.open(directory.path + file.getKey())) {
        for (long at = 0; at < bytes.lengthBytes(); at += COPY_BYTES) {
          int length = (int) Math.min(COPY_BYTES, bytes.lengthBytes() - at);
          bytes.read(at, buffer, 0, length);
          out.write(buffer.byteArray(), 0, length);
        }
      }
    }
    for (Directory sub : directory.subs.values()) {
      copy(sub, copies, buffer);
    }
  }

  private static void hold(Directory directory, String path, MemoryBytes bytes) {
    int slash = path.indexOf('/');
    if (slash < 0) {
      directory.files.put(path, bytes);
      return;
    }
    String part = path.substring(0, slash);
    Directory sub = directory.subs.computeIfAbsent(part, name -> new Directory(directory.path + name + "/"));
    hold(sub, path.substring(slash + 1), bytes);
  }

  /// A disk that charges `cost` by the model `disk` and reports each call to `trace`.
  public MemoryMedium(SimulatedDisk disk, IoCost cost, StorageTrace trace) {
    this(disk, cost, trace, null, null);
  }

  /// The same for the simulation's thread only, so that runs of zeros take no memory.
  public static MemoryMedium sparse(SimulatedDisk disk, IoCost cost, StorageTrace trace) {
    return new MemoryMedium(disk, cost, trace, null, new ChunkPool());
  }

  /// A disk whose times come from a modelled device. For the simulation's thread only.
  public MemoryMedium(DeviceIo io, StorageTrace trace) {
    this(SimulatedDisk.free(), IoCost.FREE, trace, io, new ChunkPool());
  }

  private MemoryMedium(
      SimulatedDisk disk, IoCost cost, StorageTrace trace, @Nullable DeviceIo io, @Nullable ChunkPool pool) {
    this.io = io;
    this.pool = pool;
    this.disk = disk;
    this.cost = cost;
    this.trace = trace;
  }

  /// A process life over the files as they are; syncs and completions go through `environment`'s scheduler.
  public Storage open(Environment environment) {
    return LedgeredStorage.open(new MemoryDirectory(this, root, environment), environment);
  }

  /// A read of bytes that were asked for ahead, and are there at `readyNanos`, waits for that; any other lasts as long
  /// as the disk takes.
  void onRead(String file, long offsetBytes, long lengthBytes, long readyNanos, Clock clock) {
    trace.onCall("read", file, offsetBytes, lengthBytes);
    boolean isAhead = readyNanos != ReadAhead.NEVER;
    cost.charge(isAhead ? Math.max(0, readyNanos - clock.nanos()) : readNanos(lengthBytes));
  }

  /// How long a read takes.
  long readNanos(long lengthBytes) {
    return disk.readNanos() + disk.transferNanos(lengthBytes);
  }

  void onWrite(String call, String file, long offsetBytes, long lengthBytes) {
    trace.onCall(call, file, offsetBytes, lengthBytes);
    cost.charge(disk.writeNanos() + disk.transferNanos(lengthBytes));
  }

  /// A reservation moves no data.
  void onReserve(String file, long lengthBytes) {
    trace.onCall("reserve", file, 0, lengthBytes);
    cost.charge(disk.writeNanos());
  }

  void onCall(String call, String file, long lengthBytes) {
    trace.onCall(call, file, 0, lengthBytes);
  }

  /// Nanoseconds until a sync of `dirtyBytes` asked for at `nowNanos` is done: with a spread it is drawn from `random`,
  /// otherwise syncs queue on the one device.
  synchronized long syncDelayNanos(long nowNanos, long dirtyBytes, RandomStream random) {
    long spreadNanos = disk.syncSpreadNanos();
    if (spreadNanos > 0) {
      int magnitudes = Long.SIZE - Long.numberOfLeadingZeros(spreadNanos);
      long longestNanos = Math.min(spreadNanos, 1L << random.nextInt(magnitudes + 1));
      return disk.syncNanos() + disk.transferNanos(dirtyBytes) + random.nextLong(longestNanos + 1);
    }
    long start = Math.max(nowNanos, busyUntilNanos);
    if (start - nowNanos > Long.MAX_VALUE / 2) {
      start = nowNanos;
    }
    busyUntilNanos = start + disk.syncNanos() + disk.transferNanos(dirtyBytes);
    return busyUntilNanos - nowNanos;
  }

  synchronized void allocate(String file, long deltaBytes) {
    if (deltaBytes > usableBytes()) {
      throw new StorageFullException(file + " needs " + deltaBytes + " bytes more, " + usableBytes() + " are left", null);
    }
    allocatedBytes += deltaBytes;
  }

  void free(String file, MemoryBytes bytes) {
    allocate(file, -bytes.allocatedBytes());
    bytes.free();
  }

  synchronized long usableBytes() {
    return Math.max(0, Math.min(quotaBytes, disk.capacityBytes()) - allocatedBytes);
  }

  /// Runs a change that the quota must not refuse, such as a power cut that brings removed files back.
  public synchronized void ignoringQuota(Runnable change) {
    long keptBytes = quotaBytes;
    quotaBytes = Long.MAX_VALUE;
    try {
      change.run();
    } finally {
      quotaBytes = keptBytes;
    }
  }

  /// Sets a quota: what is allocated now, and `share` of that again. An infinite share lifts it.
  public synchronized void setQuota(double share) {
    quotaBytes = Double.isInfinite(share) ? Long.MAX_VALUE : allocatedBytes + (long) (share * (double) allocatedBytes);
  }
}
