package org.rumbench.reference.mvstore;

import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.RandomAccessStore;
import org.h2.mvstore.type.ByteArrayDataType;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.OwnAccount;
import org.rumbench.reference.Lane;
import org.rumbench.reference.LedgerRows;
import org.rumbench.reference.OutsideStore;
import org.rumbench.reference.system.OwnFiles;
import org.rumbench.reference.system.ProcessIo;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.DeviceException;

/// An open MVStore. A batch is one commit, which writes one chunk of changed pages to the file; [#sync] forces the
/// file.
///
/// Readers take the last committed version, so they see batches whole. Versions stay registered while a view or a walk
/// uses them, and the pages below them stay.
///
/// A record is committed at once because it has to survive the process, so each leaves a chunk of some pages, most of
/// which the next ones make dead. While a store is idle, MVStore's own thread rewrites such chunks and moves the rest
/// together. But the same thread commits by the clock, in the midst of a batch; so it is off, and its housekeeping is
/// done, by the same means and to the same fill rate, when the engine is asked to settle. All else about space is as
/// MVStore has it: above all, a dead chunk keeps its place for the first 45 seconds, so under load the file has all
/// that was written in that time. Its documentation asks for no less unless the file is forced more often, and forcing
/// it would slow writes down. A power cut while chunks are moved can damage the file: MVStore writes its header before
/// it forces what was moved.
final class MvstoreStore implements OutsideStore {
  private static final String COUNTERS =
      "MVStore counts no bytes written: these are the read and write calls of the whole process (/proc/self/io rchar, "
          + "wchar), all of the tree's chunks; space is the length of its file";
  private static final String FILE = "store.mv";
  private static final byte[] MARK = {};
  /// What MVStore's own thread aims at.
  private static final int COMPACTION_FILL_PERCENT = 90;
  private static final int COMPACTION_CHUNK_BYTES = 16 << 20;
  /// Housekeeping rewrites much of the file, so between pauses it waits for this many commits per record.
  private static final double COMMITS_PER_HOUSEKEEPING = 0.3;

  private final OwnFiles files;
  private final MvstoreOptions options;
  private final MVStore store;
  private final MVMap<byte[], byte[]> records;
  private final MVMap<byte[], byte[]> marks;
  private final ReentrantLock lock = new ReentrantLock();
  private final ProcessIo atOpening = ProcessIo.now();
  private volatile MVMap<byte[], byte[]> committed;
  private volatile boolean isCancelled;
  private volatile boolean isCompacting;
  private volatile long housekeepingDueVersion;
  /// Whether the batch under way changed anything.
  private boolean isChanged;
  /// Whether MVStore has forgotten which versions are in use, as it does when it rolls back.
  private boolean hasForgottenUses;

  private MvstoreStore(OwnFiles files, MvstoreOptions options, MVStore store) {
    this.files = files;
    this.options = options;
    this.store = store;
    this.records = store.openMap("records", builder());
    this.marks = store.openMap("mark", builder());
    this.committed = records;
    long ignored = store.commit();
    publish();
  }

  private static MVMap.Builder<byte[], byte[]> builder() {
    return new MVMap.Builder<byte[], byte[]>()
        .keyType(ByteArrayDataType.INSTANCE)
        .valueType(ByteArrayDataType.INSTANCE);
  }

  /// Opens or recovers the store in `files`.
  static MvstoreStore open(OwnFiles files, MvstoreOptions options) {
    return doing(
        "open " + files.path(),
        () ->
            new MvstoreStore(
                files, options,
                MvstoreRecovery.open(() -> new MVStore.Builder()
                    .fileName(files.file(FILE))
                    .cacheSize(options.cacheMebibytes())
                    .pageSplitSize(options.pageSplitBytes())
                    .autoCommitDisabled())));
  }

  /// Makes a call and says its failure in our words.
  static <T> T doing(String what, Supplier<T> call) {
    // A pending interrupt would close MVStore's channel for all threads.
    boolean wasInterrupted = Thread.interrupted();
    try {
      return call.get();
    } catch (MVStoreException e) {
      throw failure(what, e);
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static RuntimeException failure(String what, MVStoreException cause) {
    String message = "MVStore failed to " + what + ": " + cause.getMessage();
    if (cause.getErrorCode() == org.h2.mvstore.DataUtils.ERROR_FILE_CORRUPT) {
      return new CorruptionException("MVStore's file", 0, "what was written", String.valueOf(cause.getMessage()), cause);
    }
    if (cause.getErrorCode() == org.h2.mvstore.DataUtils.ERROR_CLOSED) {
      return new IllegalStateException(message, cause);
    }
    return new DeviceException(message, cause);
  }

  // ---- writing

  private void publish() {
    committed = records.openVersion(store.getCurrentVersion());
  }

  private static byte[] key(Lane lane) {
    return bytes(lane.key(), lane.keyLength());
  }

  private static byte[] value(Lane lane) {
    return bytes(lane.value(), lane.valueLength());
  }

  private static byte[] bytes(DirectBuffer buffer, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(0, bytes);
    return bytes;
  }

  @Override
  public boolean put(Lane lane, boolean isSynced) {
    begin(isSynced);
    addPut(lane);
    return commit(isSynced);
  }

  /// Holds the lock until [#commit] or [#rollback].
  @Override
  public void begin(boolean isSynced) {
    lock.lock();
    isChanged = false;
  }

  @Override
  public void addPut(Lane lane) {
    isChanged = true;
    byte[] ignored = doing("put", () -> records.put(key(lane), value(lane)));
  }

  @Override
  public void addDelete(Lane lane) {
    isChanged = true;
    byte[] ignored = doing("delete", () -> records.remove(key(lane)));
  }

  @Override
  public void addDeleteRange(byte[] from, byte[] to) {
    throw new UnsupportedOperationException("MVStore does not delete ranges");
  }

  @Override
  public void addMark(Lane lane) {
    isChanged = true;
    byte[] ignored = doing("put the mark", () -> marks.put(MARK, value(lane)));
  }

  @Override
  public boolean commit(boolean isSynced) {
    try {
      long ignored = doing("commit", store::commit);
      publish();
      return !isSynced;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void rollback() {
    try {
      if (isChanged) {
        store.rollback();
        hasForgottenUses = true;
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void sync() {
    boolean ignored =
        doing("sync", () -> {
          store.sync();
          return true;
        });
  }

  // ---- reading

  @Override
  public int get(Lane lane, @Nullable View view) {
    if (view instanceof MvstoreView shown) {
      return copied(doing("get", () -> shown.map().get(key(lane))), lane);
    }
    return copied(doing("get", () -> whileKept(() -> getCommitted(key(lane)))), lane);
  }

  /// `committed` may be a commit older than the version in use, which MVStore keeps anyway. While chunks are rewritten
  /// and moved, MVStore commits by itself and drops dead chunks at once, so a read then waits.
  private byte @Nullable [] getCommitted(byte[] key) {
    if (!isCompacting) {
      return committed.get(key);
    }
    lock.lock();
    try {
      return committed.get(key);
    } finally {
      lock.unlock();
    }
  }

  /// Reads with the present version in use, so that what it needs stays in the file.
  private byte @Nullable [] whileKept(Supplier<byte @Nullable []> read) {
    MVStore.TxCounter use = store.registerVersionUsage();
    try {
      return read.get();
    } finally {
      store.deregisterVersionUsage(use);
    }
  }

  @Override
  public int getMark(Lane lane) {
    return copied(doing("get the mark", () -> whileKept(() -> marks.get(MARK))), lane);
  }

  private static int copied(byte @Nullable [] value, Lane lane) {
    if (value == null) {
      return ABSENT;
    }
    lane.roomForValue(value.length).putBytes(0, value);
    return value.length;
  }

  @Override
  public MvstoreView view() {
    lock.lock();
    try {
      return new MvstoreView(store, store.registerVersionUsage(), committed);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Walk walk(byte @Nullable [] from, byte @Nullable [] to, @Nullable View view) {
    MvstoreView own = view();
    MVMap<byte[], byte[]> map = view instanceof MvstoreView shown ? shown.map() : own.map();
    return new MvstoreWalk(own, doing("begin a walk", () -> map.cursor(from)), to);
  }

  // ---- background work

  @Override
  public void flush() {
    sync();
  }

  /// Rewrites the chunks that hold little that is alive, as long as this frees any, and moves the others together.
  ///
  /// Chunks may be overwritten at once meanwhile: those that go are needed by no version that is durable or in use.
  @Override
  public void compactAll() {
    lock.lock();
    isCompacting = true;
    int retentionMillis = store.getRetentionTime();
    try {
      sync();
      store.setRetentionTime(hasForgottenUses ? retentionMillis : 0);
      boolean isFreeing = true;
      while (isFreeing && !isCancelled) {
        isFreeing = doing("rewrite chunks", this::rewriteSome);
      }
      boolean ignored = doing("move chunks", this::moveTogether);
      publish();
      sync();
    } finally {
      store.setRetentionTime(retentionMillis);
      isCompacting = false;
      lock.unlock();
    }
  }

  /// What was replaced goes when as many versions have followed as MVStore keeps, so these are made. Returns whether
  /// the chunks are fuller than before: versions in use may keep everything.
  private boolean rewriteSome() {
    int before = store.getFileStore().getChunksFillRate();
    if (!store.compact(COMPACTION_FILL_PERCENT, COMPACTION_CHUNK_BYTES)) {
      return false;
    }
    for (int version = 0; version <= store.getVersionsToKeep(); version++) {
      touchMark();
      long ignored = store.commit();
      publish();
      store.sync();
    }
    return store.getFileStore().getChunksFillRate() > before;
  }

  private boolean moveTogether() {
    if (store.getFileStore() instanceof RandomAccessStore file) {
      file.compactMoveChunks(COMPACTION_FILL_PERCENT, Long.MAX_VALUE, store);
      return true;
    }
    return false;
  }

  /// Changes nothing, but without a change there is no version.
  private void touchMark() {
    byte[] mark = marks.get(MARK);
    byte[] ignored = marks.put(MARK, mark == null ? MARK : mark);
    if (mark == null) {
      ignored = marks.remove(MARK);
    }
  }

  @Override
  public void keepHouse() {
    compactAll();
    housekeepingDueVersion = store.getCurrentVersion() + (long) (COMMITS_PER_HOUSEKEEPING * records.sizeAsLong());
  }

  @Override
  public void keepHouseIfDue() {
    if (store.getCurrentVersion() >= housekeepingDueVersion) {
      keepHouse();
    }
  }

  /// Commits and [#keepHouse] do all the work there is.
  @Override
  public boolean isSettled() {
    return true;
  }

  // ---- figures and the end

  @Override
  public EngineMetrics metrics(long pointReads, long refusedWrites) {
    return new EngineMetrics(
        new EngineMetrics.Memory(0, 0, 0, Math.min((long) options.cacheMebibytes() << 20, files.lengthBytes(FILE)), 0),
        new EngineMetrics.Reads(pointReads, pointReads, 0, 0, 0, 0),
        new EngineMetrics.Work(0, 0, 0, 0, 0),
        List.of(new EngineMetrics.Level("chunks", 1, files.lengthBytes(FILE))),
        0,
        new EngineMetrics.Stalls(0, 0),
        refusedWrites,
        -1);
  }

  @Override
  public OwnAccount account(long pointReads) {
    return new OwnAccount(
        LedgerRows.ofKernel(ProcessIo.now().since(atOpening), files.space()), COUNTERS, options.toString());
  }

  @Override
  public boolean isCountedByKernel() {
    return true;
  }

  @Override
  public void cancel() {
    isCancelled = true;
  }

  /// Every commit is in the file; an end in good order would write and compact once more.
  @Override
  public void close() {
    store.closeImmediately();
  }
}
