package org.rumbench.reference.library;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.FailureText;
import org.rumbench.engine.OwnAccount;
import org.rumbench.reference.Lane;
import org.rumbench.reference.LedgerRows;
import org.rumbench.reference.OutsideStore;
import org.rumbench.reference.system.OwnFiles;
import org.rumbench.reference.system.ProcessIo;
import org.rumbench.reference.system.ReplicaIo;
import org.rumbench.storage.DeviceException;

/// An open store of a [JavaLibrary]. Its keys and its mark are those of a [NativeStore].
final class JavaStore<S> implements OutsideStore {
  private final JavaLibrary<S> library;
  private final OwnFiles files;
  private final ProcessIo atOpening = ProcessIo.now();
  /// Null on a bare engine, which has the process to itself.
  private final @Nullable ReplicaIo replicaIo;
  private final S store;
  private final List<Action> batch = new ArrayList<>();

  private interface Action {
    void run() throws Exception;
  }

  JavaStore(JavaLibrary<S> library, OwnFiles files, long budgetBytes, Properties options, boolean isReplica) {
    this.library = library;
    this.files = files;
    this.replicaIo = isReplica ? ReplicaIo.open() : null;
    try {
      this.store = call("open", () -> library.open(Path.of(files.path()), budgetBytes, options));
    } catch (RuntimeException e) {
      Optional.ofNullable(replicaIo).ifPresent(ReplicaIo::close);
      throw e;
    }
  }

  private <T> T call(String name, Callable<T> call) {
    if (replicaIo != null) {
      replicaIo.enter();
    }
    try {
      return call.call();
    } catch (Exception | LinkageError | AssertionError e) {
      throw new DeviceException(library.name() + " failed to " + name + ": " + FailureText.of(e), e);
    } finally {
      if (replicaIo != null) {
        replicaIo.leave();
      }
    }
  }

  private void run(String name, Action action) {
    var _ = call(name, () -> {
      action.run();
      return true;
    });
  }

  /// The empty key stands for the mark.
  private static byte[] storedKey(DirectBuffer key, int length) {
    int escapeBytes = length == 0 || key.getByte(0) == 0 ? 1 : 0;
    byte[] stored = new byte[escapeBytes + length];
    key.getBytes(0, stored, escapeBytes, length);
    return stored;
  }

  private Action putOf(Lane lane, int keyLength) {
    byte[] key = storedKey(lane.key(), keyLength);
    byte[] value = new byte[lane.valueLength()];
    lane.value().getBytes(0, value);
    return () -> library.put(store, key, value);
  }

  @Override
  public boolean put(Lane lane, boolean isSynced) {
    run("write", putOf(lane, lane.keyLength()));
    return !isSynced;
  }

  @Override
  public boolean hasAtomicBatches() {
    return false;
  }

  @Override
  public void begin(boolean isSynced) {
    batch.clear();
  }

  @Override
  public void addPut(Lane lane) {
    batch.add(putOf(lane, lane.keyLength()));
  }

  @Override
  public void addDelete(Lane lane) {
    byte[] key = storedKey(lane.key(), lane.keyLength());
    batch.add(() -> library.delete(store, key));
  }

  @Override
  public void addDeleteRange(byte[] from, byte[] to) {
    throw new UnsupportedOperationException("a Java library does not delete ranges");
  }

  /// It goes first, so that no crash leaves a new record beside a mark that says "closed cleanly".
  @Override
  public void addMark(Lane lane) {
    batch.addFirst(putOf(lane, 0));
  }

  @Override
  public boolean commit(boolean isSynced) {
    batch.forEach(write -> run("write", write));
    return !isSynced;
  }

  @Override
  public void rollback() {
    batch.clear();
  }

  @Override
  public void sync() {
    run("sync", () -> library.sync(store));
  }

  @Override
  public int get(Lane lane, OutsideStore.@Nullable View view) {
    return get(lane, lane.keyLength());
  }

  @Override
  public int getMark(Lane lane) {
    return get(lane, 0);
  }

  private int get(Lane lane, int keyLength) {
    return call("get", () -> copy(library.get(store, storedKey(lane.key(), keyLength)), lane));
  }

  private static int copy(byte @Nullable [] value, Lane lane) {
    if (value == null) {
      return ABSENT;
    }
    lane.roomForValue(value.length).putBytes(0, value);
    return value.length;
  }

  @Override
  public OutsideStore.View view() {
    throw new UnsupportedOperationException("a Java library keeps no snapshots");
  }

  @Override
  public boolean canWalk() {
    return library.listsEntries();
  }

  @Override
  public OutsideStore.Walk walk(byte @Nullable [] from, byte @Nullable [] to, OutsideStore.@Nullable View view) {
    if (!(library instanceof OrderedLibrary<S> ordered)) {
      throw new UnsupportedOperationException(library.name() + " cannot scan; extend OrderedLibrary");
    }
    UnsafeBuffer first = new UnsafeBuffer(from == null ? new byte[1] : from);
    return new IteratorWalk(call("scan", () -> ordered.scan(store, storedKey(first, first.capacity())).iterator()),
        to == null ? null : storedKey(new UnsafeBuffer(to), to.length));
  }

  private final class IteratorWalk implements OutsideStore.Walk {
    private final Iterator<Map.Entry<byte[], byte[]>> entries;
    private final byte @Nullable [] end;
    private final Lane lane = new Lane();
    /// At first the key of the mark.
    private byte[] previous = new byte[1];

    IteratorWalk(Iterator<Map.Entry<byte[], byte[]>> entries, byte @Nullable [] end) {
      this.entries = entries;
      this.end = end;
    }

    @Override
    public boolean next() {
      return call("scan", () -> entries.hasNext() && take(entries.next()));
    }

    /// Keys in another order would make recovery and repair skip records.
    private boolean take(Map.Entry<byte[], byte[]> entry) {
      byte[] key = entry.getKey();
      if (Arrays.compareUnsigned(previous, key) >= 0) {
        throw new IllegalStateException("its keys must ascend as unsigned bytes, from the given one");
      }
      previous = key.clone();
      int escapeBytes = key[0] == 0 ? 1 : 0;
      lane.setKey(new UnsafeBuffer(key), escapeBytes, key.length - escapeBytes);
      var _ = copy(entry.getValue(), lane);
      return end == null || Arrays.compareUnsigned(key, end) < 0;
    }

    @Override
    public Lane lane() {
      return lane;
    }

    @Override
    public void close() {
      if (entries instanceof AutoCloseable closeable) {
        run("close an iterator", closeable::close);
      }
    }
  }

  @Override
  public void flush() {
    sync();
  }

  @Override
  public void compactAll() {
    keepHouse();
    sync();
  }

  @Override
  public void keepHouse() {
    run("wait for compaction", () -> library.awaitCompaction(store));
  }

  @Override
  public void keepHouseIfDue() {
    keepHouse();
  }

  @Override
  public boolean isSettled() {
    return true;
  }

  @Override
  public EngineMetrics metrics(long pointReads, long refusedWrites) {
    return new EngineMetrics(new EngineMetrics.Memory(0, 0, 0, 0, 0),
        new EngineMetrics.Reads(pointReads, 0, 0, 0, 0, 0), new EngineMetrics.Work(0, 0, 0, 0, 0), List.of(), 0,
        new EngineMetrics.Stalls(0, 0), refusedWrites, -1);
  }

  @Override
  public OwnAccount account(long pointReads) {
    ProcessIo io = replicaIo == null ? ProcessIo.now().since(atOpening) : replicaIo.total();
    String scope = replicaIo == null
        ? "of the whole process"
        : "inside calls of the library, and an equal share for each replica of those of the library's threads";
    return new OwnAccount(LedgerRows.ofKernel(io, files.spaceWithoutHoles()),
        "the kernel's count of the write calls (wchar) " + scope + "; space is the lengths of its files without "
            + "their holes; its file reads and memory are not measured, which takes the interface StorageEngine; "
            + "its backlog is left out unless it overrides awaitCompaction",
        "");
  }

  @Override
  public void cancel() {}

  @Override
  public void close() {
    try {
      run("close", () -> library.close(store));
    } finally {
      Optional.ofNullable(replicaIo).ifPresent(ReplicaIo::close);
    }
  }
}
