package org.example.map;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.coding.KeyOrder;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.RecordKind;
import org.rumbench.engine.RecordView;
import org.rumbench.engine.Snapshot;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.engine.frame.EngineFrame;
import org.rumbench.engine.frame.FramedEngine;
import org.rumbench.engine.frame.GroupCommit;
import org.rumbench.engine.frame.WaitingJob;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.Step;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.StorageException;

/// An open map. Any thread; one monitor, under which no completion or listener is called. The frame provides the
/// lifecycle, group commit, stall accounting and purge fence.
final class MapEngine extends FramedEngine {
  private final NavigableMap<UnsafeBuffer, MapRecord> records = new TreeMap<>(MapEngine::compare);
  private final RecordView view = new RecordView();
  private final GroupCommit groupCommit;
  private @Nullable MapLog log;
  private @Nullable MapRewrite rewrite;
  private long lastLog;
  private long sequence;
  private long pointReads;
  private long rewrites;

  MapEngine(EngineFrame frame) {
    super(frame);
    groupCommit = frame.newGroupCommit(this::syncLog);
  }

  private static int compare(UnsafeBuffer a, UnsafeBuffer b) {
    return KeyOrder.compare(a, 0, a.capacity(), b, 0, b.capacity());
  }

  private static UnsafeBuffer copy(DirectBuffer source, int offset, int length) {
    byte[] bytes = new byte[length];
    source.getBytes(offset, bytes);
    return new UnsafeBuffer(bytes);
  }

  // ---- writing

  @Override
  public WriteStatus write(WriteBatch batch, Durability durability, WriteCompletion completion) {
    frame.checkWritable();
    if (batch.hasRangeDelete()) {
      throw new UnsupportedOperationException("the map deletes no ranges");
    }
    try {
      if (tryAppend(batch)) {
        return groupCommit.commit(durability, completion);
      }
    } catch (StorageException cause) {
      frame.fail(cause);
      throw cause;
    }
    frame.stalls().begin("the map is written into a new log");
    if (rewriting() == null) {
      frame.stalls().end(); // The rewrite ended before the stall began.
    }
    return WriteStatus.STALLED;
  }

  private synchronized boolean tryAppend(WriteBatch batch) {
    if (rewrite != null) {
      return false;
    }
    WriteBatch admitted = frame.versions().admit(batch, backfilled -> false);
    if (admitted.recordCount() > 0) {
      Objects.requireNonNull(log).writer().append(nextSequence(), admitted.buffer(), 0, admitted.lengthBytes());
    }
    for (int at = 0; at < admitted.lengthBytes(); ) {
      at = view.wrap(admitted.buffer(), at, admitted.lengthBytes());
      apply(view);
    }
    return true;
  }

  private synchronized void syncLog(Completion synced) {
    Objects.requireNonNull(log).file().sync(synced);
  }

  /// The number of the next unit, from 1.
  synchronized long nextSequence() {
    return ++sequence;
  }

  /// The highest version wins, then the later arrival.
  void apply(RecordView record) {
    UnsafeBuffer key = copy(record.buffer(), record.keyOffset(), record.keyLength());
    MapRecord held = records.get(key);
    if (held == null || held.version() <= record.version()) {
      UnsafeBuffer value = copy(record.buffer(), record.valueOffset(), record.valueLength());
      boolean isDeleted = record.kind() == RecordKind.TOMBSTONE;
      records.put(key, new MapRecord(record.version(), record.expiryMillis(), isDeleted, value));
    }
    noteVersion(record.version());
  }

  void noteVersion(long version) {
    frame.versions().note(version);
  }

  // ---- reading

  @Override
  public synchronized void get(
      DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, ReadResult result) {
    if (purpose == IoPurpose.USER_READ) {
      pointReads++;
    }
    MapRecord held = records.get(new UnsafeBuffer(key, offset, length));
    if (held == null) {
      result.setAbsent();
    } else if (held.at(nowMillis).isDeleted()) {
      result.setTombstone(held.version());
    } else {
      result.copyValue(held.version(), held.expiryMillis(), held.value(), 0, held.value().capacity());
    }
  }

  @Override
  public synchronized Cursor scan(
      @Nullable DirectBuffer from, @Nullable DirectBuffer to, IoPurpose purpose, long nowMillis,
      @Nullable Snapshot snapshot) {
    if (snapshot != null) {
      throw new UnsupportedOperationException("the map keeps no snapshots");
    }
    UnsafeBuffer end = to == null ? null : new UnsafeBuffer(to);
    NavigableMap<UnsafeBuffer, MapRecord> part =
        from == null ? records : records.tailMap(new UnsafeBuffer(from), true);
    List<Map.Entry<UnsafeBuffer, MapRecord>> found = new ArrayList<>();
    for (Map.Entry<UnsafeBuffer, MapRecord> entry : part.entrySet()) {
      if (end != null && compare(entry.getKey(), end) >= 0) {
        break;
      }
      found.add(Map.entry(entry.getKey(), entry.getValue().at(nowMillis)));
    }
    return new MapCursor(frame, found);
  }

  @Override
  public synchronized Cursor entries(KeyPredicate wanted, IoPurpose purpose) {
    List<Map.Entry<UnsafeBuffer, MapRecord>> found = new ArrayList<>();
    records.forEach((key, record) -> {
      if (wanted.test(key, 0, key.capacity())) {
        found.add(Map.entry(key, record));
      }
    });
    return new MapCursor(frame, found);
  }

  // ---- rewriting

  /// Whether the first log has been installed.
  synchronized boolean isOpen() {
    return log != null;
  }

  /// There is a log of this number.
  void startAfter(long number) {
    lastLog = Math.max(lastLog, number);
  }

  /// Writes stall from here on, and deletions that hide nothing go: the map is all there is. When another rewriting is
  /// under way, nothing happens, and its end is returned.
  synchronized @Nullable Completion beginRewrite(MapRewrite next) {
    frame.checkWritable();
    Completion present = rewriting();
    if (present == null) {
      rewrite = next;
      records.values().removeIf(record -> record.isDeleted() && record.version() <= frame.versions().purgeVersion());
    }
    return present;
  }

  synchronized MapLog newLog() {
    return new MapLog(frame.context().storage(), ++lastLog, highestVersion(), records.size());
  }

  /// The records behind `last` (null: from the first), about as many as fill `bytes`, one at least if there is one.
  synchronized List<Map.Entry<UnsafeBuffer, MapRecord>> after(@Nullable UnsafeBuffer last, int bytes) {
    List<Map.Entry<UnsafeBuffer, MapRecord>> found = new ArrayList<>();
    long length = 0;
    for (Map.Entry<UnsafeBuffer, MapRecord> entry :
        (last == null ? records : records.tailMap(last, false)).entrySet()) {
      found.add(Map.entry(entry.getKey(), entry.getValue()));
      length += entry.getKey().capacity() + entry.getValue().value().capacity();
      if (length >= bytes) {
        break;
      }
    }
    return found;
  }

  /// The new log is durable under its name: it takes over. Writes still stall.
  void install(MapLog next) {
    MapLog before;
    synchronized (this) {
      before = log;
      log = next;
      rewrites++;
    }
    if (before != null) {
      before.file().release();
    }
  }

  /// No log is left but the one installed: writes go on, and another rewriting may begin.
  void endRewrite() {
    synchronized (this) {
      rewrite = null;
    }
    frame.stalls().end();
  }

  @Override
  public JobHandle compactAll() {
    return submit(new MapRewrite(this, frame));
  }

  @Override
  public JobHandle flush() {
    return submit(WaitingJob.of("flush", groupCommit::sync));
  }

  @Override
  public JobHandle settle() {
    return submit(new WaitingJob("settle", frame) {
      @Override
      protected Step advance() {
        return awaitOr(rewriting(), Step.DONE);
      }
    });
  }

  private JobHandle submit(Job job) {
    frame.checkWritable();
    return frame.jobs().submit(job, Priority.BACKGROUND);
  }

  /// The end of the rewriting under way, or null if there is none.
  synchronized @Nullable Completion rewriting() {
    MapRewrite present = rewrite;
    return present == null ? null : present.ended();
  }

  // ---- figures and the end

  @Override
  public synchronized EngineMetrics metrics() {
    long bytes = 0;
    long live = 0;
    for (Map.Entry<UnsafeBuffer, MapRecord> entry : records.entrySet()) {
      bytes += entry.getKey().capacity() + entry.getValue().value().capacity();
      live += entry.getValue().isDeleted() ? 0 : 1;
    }
    long logBytes = Objects.requireNonNull(log).file().lengthBytes();
    return new EngineMetrics(
        new EngineMetrics.Memory(bytes, 0, 0, 0, 0),
        new EngineMetrics.Reads(pointReads, pointReads, 0, 0, 0, 0),
        new EngineMetrics.Work(0, rewrites, 0, 0, rewrite == null ? 0 : 1),
        List.of(new EngineMetrics.Level("log", 1, logBytes)),
        0,
        frame.stalls().metrics(),
        frame.versions().refusedWrites(),
        live);
  }

  @Override
  public void close() {
    frame.close(frame.context().storage()::close);
  }
}
