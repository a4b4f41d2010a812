package org.rumbench.bitcask;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.bitcask.directory.KeyDirectory;
import org.rumbench.bitcask.directory.KeyEntryDescriptor;
import org.rumbench.bitcask.directory.KeyLocation;
import org.rumbench.bitcask.directory.KeyState;
import org.rumbench.bitcask.file.HintBuffer;
import org.rumbench.bitcask.file.ReadLane;
import org.rumbench.bitcask.file.Segment;
import org.rumbench.bitcask.file.SegmentScanner;
import org.rumbench.coding.Checksum;
import org.rumbench.coding.RecordLogWriter;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.RecordView;
import org.rumbench.engine.Spares;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.engine.frame.FramedEngine;
import org.rumbench.engine.frame.WaitingJob;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Invariant;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.StorageException;

/// An open Bitcask store.
///
/// A write appends its batch as one unit and then makes the key directory point to its records, all at once. A read
/// looks into the key directory and makes one read of a file; a deleted key needs none. Cost: O(1) each, no allocation
/// once buffers have grown. There is no order, so no scans, no range deletes and no snapshots.
final class BitcaskEngine extends FramedEngine {
  private static final int BYTES_BETWEEN_PLANS = 512 * 1024;
  private static final int LOOKUP_ATTEMPTS = 10_000;

  private final BitcaskStore store;
  private final Maintenance maintenance;
  private final Spares<ReadLane> lanes = new Spares<>(ReadLane::new);
  private final RecordView view = new RecordView();
  private final KeyLocation written = new KeyLocation();
  private final Checksum checksum = new Checksum();
  private final Predicate<RecordView> acceptsBackfill = Predicate.not(this::isSuperseded);
  private long bytesSincePlan;

  BitcaskEngine(BitcaskStore store, Maintenance maintenance) {
    super(store.frame);
    this.store = store;
    this.maintenance = maintenance;
  }

  // ---- writing

  @Override
  public WriteStatus write(WriteBatch batch, Durability durability, WriteCompletion completion) {
    frame.checkWritable();
    if (frame.stalls().isStalled()) {
      maintenance.ensureRunning();
      return WriteStatus.STALLED;
    }
    checkSupported(batch);
    store.accounts.checkKeyMemory(batch);
    if (maintenance.isRunning() && store.stalls.throttles(batch.lengthBytes())) {
      return WriteStatus.STALLED;
    }
    if (!store.claimAppend()) {
      store.stalls.awaitAppend();
      return WriteStatus.STALLED;
    }
    try {
      append(batch);
    } finally {
      store.releaseAppend();
    }
    planNowAndThen(batch.lengthBytes());
    return store.groupCommit.commit(durability, completion);
  }

  /// Writes a batch, BUFFERED, however much background work is owed.
  void writeUnstalled(WriteBatch batch) {
    frame.checkWritable();
    checkSupported(batch);
    store.accounts.checkKeyMemory(batch);
    while (!store.claimAppend()) {
      // A roll in progress ends within a few storage calls.
      frame.checkWritable();
    }
    try {
      append(batch);
    } finally {
      store.releaseAppend();
    }
    planNowAndThen(batch.lengthBytes());
  }

  private static void checkSupported(WriteBatch batch) {
    if (batch.hasRangeDelete()) {
      throw new UnsupportedOperationException("bitcask has no order, so it deletes no ranges");
    }
  }

  private void planNowAndThen(int bytes) {
    bytesSincePlan += bytes;
    if (bytesSincePlan >= Math.min(BYTES_BETWEEN_PLANS, store.options.segmentBytes())) {
      bytesSincePlan = 0;
      store.stalls.refresh();
      maintenance.ensureRunning();
    }
  }

  private void append(WriteBatch batch) {
    WriteBatch logged = store.versions.admit(batch, acceptsBackfill);
    if (logged.recordCount() == 0) {
      return;
    }
    boolean isFull = Objects.requireNonNull(store.active().hints).isFull();
    if (isFull || store.writer().positionBytes() >= store.options.segmentBytes()) {
      maintenance.addSeal(store.roll());
    }
    RecordLogWriter writer = store.writer();
    long sequence = store.nextSequence;
    Invariant.check(
        sequence + logged.recordCount() <= KeyEntryDescriptor.MAXIMUM_SEQUENCE, "sequences fit 48 bits");
    long unit;
    try {
      unit = writer.append(sequence, logged.buffer(), 0, logged.lengthBytes());
    } catch (StorageException e) {
      frame.fail(e);
      throw e;
    }
    try {
      point(logged, (int) unit + writer.lastHeaderLength(), sequence);
    } catch (RuntimeException | Error e) {
      // The log has a batch that the key directory does not have: only recovery can find out which part of it was taken
      // in.
      frame.fail(new IllegalStateException("a batch is in the log and not in the key directory", e));
      throw e;
    }
  }

  /// Makes the key directory point to the records of a batch whose payload starts at `payloadOffset`.
  private void point(WriteBatch batch, int payloadOffset, long firstSequence) {
    DirectBuffer buffer = batch.buffer();
    int limit = batch.lengthBytes();
    Segment segment = store.active();
    HintBuffer hints = Objects.requireNonNull(segment.hints);
    long sequence = firstSequence;
    synchronized (store.lock) {
      store.directory.beginChange();
      try {
        for (int at = 0; at < limit; ) {
          int end = view.wrap(buffer, at, limit);
          written.segmentId = segment.id;
          written.recordOffset = payloadOffset + at;
          written.lengthAndFlags = (end - at) | SegmentScanner.flags(view);
          written.checksum = checksum.reset().update(buffer, at, end - at).value();
          written.version = view.version();
          written.expiryMillis = view.expiryMillis();
          written.sequence = sequence++;
          store.accounts.apply(buffer, view.keyOffset(), view.keyLength(), written, segment);
          hints.add(buffer, view.keyOffset(), view.keyLength(), written);
          at = end;
        }
      } finally {
        store.directory.endChange();
      }
      store.nextSequence = sequence;
      store.versions.note(batch.highestVersion());
    }
  }

  /// A backfilled record that loses is left out: a running merge may already have dropped the tombstone that hides it.
  private boolean isSuperseded(RecordView record) {
    int hash = KeyDirectory.hash(record.buffer(), record.keyOffset(), record.keyLength());
    return store.directory.find(hash, record.buffer(), record.keyOffset(), record.keyLength(), written)
        && written.version > record.version();
  }

  @Override
  public @Nullable String stallCause() {
    frame.checkOpen();
    return super.stallCause();
  }

  // ---- reading

  @Override
  public void get(DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, ReadResult result) {
    get(key, offset, length, purpose, nowMillis, result, null);
  }

  /// A point read that also identifies, through `found`, the record that the answer comes from, unless the key is
  /// absent.
  void get(
      DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, ReadResult result,
      @Nullable KeyState found) {
    frame.checkOpen();
    if (purpose == IoPurpose.USER_READ) {
      store.pointReads.increment();
    }
    ReadLane lane = lanes.take();
    try {
      read(lane, key, offset, length, purpose, nowMillis, result);
      if (found != null) {
        found.set(lane.location);
      }
    } finally {
      lanes.giveBack(lane);
    }
  }

  /// What the key directory knows about a key; false when it does not have it.
  boolean find(DirectBuffer key, int offset, int length, KeyState target) {
    ReadLane lane = lanes.take();
    try {
      boolean isKnown = store.directory.find(KeyDirectory.hash(key, offset, length), key, offset, length, lane.location);
      target.set(lane.location);
      return isKnown;
    } finally {
      lanes.giveBack(lane);
    }
  }

  private void read(
      ReadLane lane, DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, ReadResult result) {
    int hash = KeyDirectory.hash(key, offset, length);
    for (int attempt = 0; attempt < LOOKUP_ATTEMPTS; attempt++) {
      if (!store.directory.find(hash, key, offset, length, lane.location)) {
        result.trace("key directory: not found");
        result.setAbsent();
        return;
      }
      if (lane.location.isTombstone()) {
        result.trace("key directory: found a tombstone");
        result.setTombstone(lane.location.version);
        return;
      }
      // A merge may have moved the record and removed the segment since: then the entry has changed, so look it up
      // again.
      Segment segment = store.segment(lane.location.segmentId);
      if (segment != null && segment.tryPin()) {
        try {
          lane.read(segment, key, offset, length, purpose);
        } finally {
          segment.unpin();
        }
        if (purpose == IoPurpose.USER_READ) {
          store.recordsRead.increment();
        }
        if (result.path() != null) {
          result.trace("key directory: found the record's location");
          result.trace("segment " + segment.id + ": read the record at offset " + lane.location.recordOffset);
        }
        answer(lane, nowMillis, result);
        return;
      }
      frame.checkOpen();
    }
    Invariant.check(false, "an entry points to a segment of the table");
  }

  private static void answer(ReadLane lane, long nowMillis, ReadResult result) {
    RecordView record = lane.view;
    long expiryMillis = record.expiryMillis();
    if (expiryMillis != 0 && expiryMillis <= nowMillis) {
      result.setTombstone(record.version());
      return;
    }
    result.copyValue(record.version(), expiryMillis, record.buffer(), record.valueOffset(), record.valueLength());
  }

  @Override
  public Cursor entries(KeyPredicate wanted, IoPurpose purpose) {
    frame.checkOpen();
    return new EntriesCursor(store, wanted, purpose);
  }

  // ---- background work

  @Override
  public void setEarliestReadMillis(long millis) {
    super.setEarliestReadMillis(millis);
    if (store.options.dropsExpired()) {
      maintenance.ensureRunning();
    }
  }

  @Override
  public JobHandle flush() {
    return submit("bitcask flush", () -> rolled(maintenance::lastSeal));
  }

  /// Rolls the active segment unless it is empty, and returns what `next` waits for; null when a writer is using the
  /// segment.
  private @Nullable Completion rolled(Supplier<Completion> next) {
    frame.checkWritable();
    if (!store.claimAppend()) {
      return null;
    }
    try {
      if (store.active().recordCount > 0) {
        maintenance.addSeal(store.roll());
      }
      Completion awaited = next.get();
      frame.checkWritable();
      return awaited;
    } finally {
      store.releaseAppend();
    }
  }

  @Override
  public JobHandle compactAll() {
    return discard(KeyPredicate.NONE);
  }

  @Override
  public boolean supportsDiscard() {
    return true;
  }

  @Override
  public JobHandle discard(KeyPredicate unwanted) {
    return submit("bitcask merge all", () -> rolled(() -> maintenance.requestFullMerge(unwanted)));
  }

  @Override
  public JobHandle settle() {
    return submit("bitcask settle", this::runWhatIsOwed);
  }

  /// Merges are planned when a segment is rolled. An earlier one would find less garbage, and copy more.
  @Override
  public JobHandle awaitIdle() {
    return submit("bitcask wait", maintenance::idle);
  }

  private Completion runWhatIsOwed() {
    frame.checkWritable();
    Completion settled = new Completion();
    maintenance.ensureRunning().onDone(failure -> settled.settle(failure != null ? failure : maintenance.lackOfRoom()));
    return settled;
  }

  private JobHandle submit(String name, Supplier<@Nullable Completion> start) {
    frame.checkOpen();
    return frame.jobs().submit(WaitingJob.of(name, start), Priority.FLUSH);
  }

  // ---- figures and the end

  @Override
  public List<String> describeFiles() {
    frame.checkOpen();
    List<String> lines = new ArrayList<>();
    synchronized (store.lock) {
      for (Segment segment : store.segments()) {
        lines.add(String.format(Locale.ROOT, "segment %d, %s: %,d B of records, %,d B dead", segment.id,
            segment.isSealed ? "sealed" : "active", segment.totalBytes, segment.totalBytes - segment.liveBytes));
      }
    }
    return lines;
  }

  @Override
  public EngineMetrics metrics() {
    frame.checkOpen();
    store.stalls.refresh();
    EngineMetrics.Stalls stalls = frame.stalls().metrics();
    synchronized (store.lock) {
      int sealed = 0;
      int open = 0;
      long sealedBytes = 0;
      long openBytes = 0;
      for (Segment segment : store.segments()) {
        if (segment.isSealed) {
          sealed++;
          sealedBytes += segment.closedLengthBytes;
        } else {
          open++;
          openBytes += segment.file.lengthBytes();
        }
      }
      long read = store.recordsRead.sum();
      return new EngineMetrics(
          new EngineMetrics.Memory(store.hintBuffers.memoryBytes(), 0, 0, 0, store.directory.room().memoryBytes()),
          new EngineMetrics.Reads(store.pointReads.sum(), read, 0, 0, read, 0),
          new EngineMetrics.Work(store.flushes, 0, store.merges.sum(), 0, maintenance.isRunning() ? 1 : 0),
          List.of(
              new EngineMetrics.Level("active", open, openBytes),
              new EngineMetrics.Level("sealed", sealed, sealedBytes)),
          store.stalls.owedBytes(),
          stalls,
          store.versions.refusedWrites(),
          store.directory.entryCount() - store.directory.tombstoneCount());
    }
  }

  @Override
  public void close() {
    frame.close(() -> {
      maintenance.close();
      store.close();
    });
  }
}
