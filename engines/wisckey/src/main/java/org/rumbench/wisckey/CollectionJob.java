package org.rumbench.wisckey;

import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.coding.RecordLogWriter;
import org.rumbench.engine.CorruptBlocks;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.RecordView;
import org.rumbench.lsm.core.MovedPointers;
import org.rumbench.lsm.tree.LsmTree;
import org.rumbench.runtime.Clock;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Invariant;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.Step;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.StorageFile;

/// One garbage collection: copies live values out of the victim segments, points the tree at the copies, then deletes
/// the victims.
///
/// The order is what makes it safe, and each step waits for the previous one:
///
/// 1. SCAN: every value of the victims is looked up; the live ones are copied to a new collected segment. A victim that
///    is known to have no live value is not read, unless that is to be verified.
/// 2. COPIES_DURABLE: that segment's bytes and name reach the device.
/// 3. MOVE: each pointer is changed, if a read still finds the old one at that moment; moves are logged in groups.
/// 4. MOVES_DURABLE: the log up to the last move reaches the device.
/// 5. RECORD: the manifest drops the victims and adds the output, in one record.
/// 6. GIVE UP: the victims' names are removed; their bytes are freed when nothing pins them any longer.
///
/// After a crash before 4, the victims are still in use, and the output has no pointers into it, or some that the log
/// repeats; after a crash before 5, both are readable; after 5 the victims are removed at the next opening. A key that
/// was deleted or written in between is left alone at 3 (so no old value comes back), even when its tombstone has been
/// purged already, because what counts is what a read finds at that moment.
///
/// Slices end between records; where they end does not affect the output.
///
/// Source: Lu et al., FAST 2016, section 3.3.2. Differs from the paper: picks the segments with the largest dead
/// fraction rather than the tail of the log; writes survivors to separate segments rather than to the head.
final class CollectionJob implements Job {
  private enum Stage {
    SCAN,
    COPIES_DURABLE,
    MOVE,
    MOVES_DURABLE,
    RECORD,
    RECORDED
  }

  /// How long a stalled tree is left alone before the next move is tried.
  private static final long STALLED_RETRY_NANOS = 1_000_000;
  /// Copies are written in units of about this many bytes, wherever slices end.
  private static final int UNIT_BYTES = 64 * 1024;
  /// Moves that are logged together.
  private static final int MOVES_PER_UNIT = 32;
  /// A look-up counts as at least this many bytes of a slice.
  private static final int LOOKUP_BYTES = 512;

  private final Storage storage;
  private final CorruptBlocks corruptBlocks;
  private final Clock clock;
  private final ValueLog log;
  private final SegmentCatalog catalog;
  private final LsmTree tree;
  private final List<ValueLogSegment> victims;
  private final String reason;
  private final boolean verifiesDead;
  private final long inputBytes;

  private volatile Stage stage = Stage.SCAN;
  private int victimIndex;
  private boolean isKnownDead;
  /// Whether some value counts as dead only by a look-up, which may have found a record that is not durable yet.
  private boolean hasLookups;
  private @Nullable VictimScan scan;
  private @Nullable ValueLogSegment output;
  private @Nullable RecordLogWriter writer;
  private @Nullable Completion awaited;
  private boolean isOutputPublished;
  /// The victims that are deleted: all but those that could not be read.
  private List<ValueLogSegment> emptied = List.of();

  /// Copies not written yet, and the pointers to their originals.
  private final ExpandableArrayBuffer unit = new ExpandableArrayBuffer(UNIT_BYTES + 16 * 1024);
  private int unitLength;
  private final ExpandableArrayBuffer places = new ExpandableArrayBuffer(1024);
  private int placesLength;

  /// Moves still to be made: a pointer record that leads to the copy, then the pointer to the original.
  private final ExpandableArrayBuffer moves = new ExpandableArrayBuffer(64 * 1024);
  private int movesLength;
  private int movesAt;
  private final MovedPointers onMoved = this::countMoved;
  private final ReadResult found = new ReadResult(new UnsafeBuffer(new byte[ValuePointerDescriptor.LENGTH]));
  private final RecordView moved = new RecordView();
  private final ValuePointer source = new ValuePointer();
  private final ValuePointer target = new ValuePointer();
  private long scannedBytes;
  private long rewrittenBytes;
  private long movedBytes;

  CollectionJob(
      EngineContext context, ValueLog log, SegmentCatalog catalog, LsmTree tree, List<ValueLogSegment> victims,
      String reason, boolean verifiesDead) {
    this.reason = reason;
    this.verifiesDead = verifiesDead;
    this.storage = context.storage();
    this.corruptBlocks = context.corruptBlocks();
    this.clock = context.environment().clock();
    this.log = log;
    this.catalog = catalog;
    this.tree = tree;
    this.victims = List.copyOf(victims);
    long sum = 0;
    for (ValueLogSegment victim : victims) {
      victim.file().retain();
      sum += victim.payloadBytes();
    }
    inputBytes = sum;
  }

  @Override
  public String name() {
    return "value-log GC of segment " + victims.getFirst().id() + " and " + (victims.size() - 1) + " more";
  }

  /// Bytes of records in the segments being collected.
  long inputBytes() {
    return inputBytes;
  }

  /// Why they were picked, for people.
  String reason() {
    return reason;
  }

  /// The segment that holds the copies; none if no value was live.
  List<ValueLogSegment> added() {
    return output == null ? List.of() : List.of(output);
  }

  /// The segments that it has deleted.
  List<ValueLogSegment> removed() {
    return emptied;
  }

  /// The lowest version in them: no deletion above it may be purged meanwhile.
  long lowestVersion() {
    long lowest = Long.MAX_VALUE;
    for (ValueLogSegment victim : victims) {
      lowest = Math.min(lowest, victim.lowestVersion());
    }
    return lowest;
  }

  /// Bytes of values copied; valid after the job has ended.
  long rewrittenBytes() {
    return rewrittenBytes;
  }

  @Override
  public Step step(long budgetBytes) {
    return switch (stage) {
      case SCAN -> tree.rateLimit().run(budgetBytes, this::scan, () -> scannedBytes);
      case COPIES_DURABLE -> publishCopies();
      case MOVE -> move(budgetBytes);
      case MOVES_DURABLE -> record();
      case RECORD -> giveUp();
      case RECORDED -> Step.DONE;
    };
  }

  private Step scan(long budgetBytes) {
    long touched = 0;
    while (touched < budgetBytes) {
      if (scan == null) {
        if (victimIndex == victims.size()) {
          return endScan();
        }
        isKnownDead = !victims.get(victimIndex++).mayBePointedAt();
        hasLookups |= !isKnownDead;
        if (isKnownDead && !verifiesDead) {
          touched += LOOKUP_BYTES;
          continue;
        }
      }
      VictimScan walk = atNextValue(victims.get(victimIndex - 1));
      scan = walk;
      if (walk == null) {
        continue;
      }
      scannedBytes += walk.recordLength();
      touched += Math.max(walk.recordLength(), LOOKUP_BYTES);
      if (isLive(walk)) {
        Invariant.check(!isKnownDead, "a segment without live bytes has no live value", victimIndex, victims.size());
        copy(walk);
      }
    }
    return Step.MORE;
  }

  /// The scan at the victim's next value; null at its end, or where it cannot be read.
  private @Nullable VictimScan atNextValue(ValueLogSegment victim) {
    try {
      VictimScan walk = scan == null ? new VictimScan(victim) : scan;
      return walk.next() ? walk : null;
    } catch (CorruptionException cause) {
      victim.keepUnreadable(cause, corruptBlocks);
      return null;
    }
  }

  /// Whether a read of the record's key finds it there. An expired value counts as live, because each reader supplies
  /// its own time.
  private boolean isLive(VictimScan walk) {
    RecordView record = walk.record();
    boolean isPointer =
        tree.read(
            record.buffer(), record.keyOffset(), record.keyLength(), IoPurpose.COLLECTION_LOOKUP, Long.MIN_VALUE, null,
            found);
    return isPointer
        && found.version() == record.version()
        && found.isCopied()
        && source.decode(found.buffer(), 0, found.valueLength())
        && walk.isAt(source);
  }

  /// Copies the current record into the unit that is being built.
  private void copy(VictimScan walk) {
    walk.place().encode(places, placesLength);
    placesLength += ValuePointerDescriptor.LENGTH;
    int length = walk.recordLength();
    unit.putBytes(unitLength, walk.record().buffer(), walk.recordIndex(), length);
    unitLength += length;
    if (unitLength >= UNIT_BYTES) {
      writeUnit();
    }
  }

  private RecordLogWriter openWriter() {
    RecordLogWriter open = writer;
    if (open == null) {
      int id = log.takeId();
      StorageFile file =
          storage.create(ValueLogDescriptor.nameOf(id, true), IoPurpose.GARBAGE_COLLECTION);
      output = new ValueLogSegment(id, true, file);
      open = new RecordLogWriter(file, ValueLogDescriptor.COLLECTED_MAGIC, id);
      writer = open;
    }
    return open;
  }

  /// Writes the collected copies and records their moves.
  private void writeUnit() {
    RecordLogWriter open = openWriter();
    open.append(0, unit, 0, unitLength);
    ValueLogSegment segment = outputSegment();
    long start = open.positionBytes() - unitLength;
    int placeAt = 0;
    int at = 0;
    while (at < unitLength) {
      int next = moved.wrap(unit, at, unitLength);
      Invariant.check(next > at, "a copy is a whole record", at, unitLength);
      Invariant.check(
          source.decode(places, placeAt, ValuePointerDescriptor.LENGTH)
              && target.set(segment.id(), Math.toIntExact(start + at), next - at, source.checksum()),
          "a copy lies in its segment");
      segment.sawVersion(moved.version());
      movesLength += RecordSeparator.putPointerRecord(moves, movesLength, moved, target);
      moves.putBytes(movesLength, places, placeAt, ValuePointerDescriptor.LENGTH);
      movesLength += ValuePointerDescriptor.LENGTH;
      placeAt += ValuePointerDescriptor.LENGTH;
      at = next;
    }
    segment.appended(open.positionBytes(), unitLength, 0);
    rewrittenBytes += unitLength;
    unitLength = 0;
    placesLength = 0;
  }

  private ValueLogSegment outputSegment() {
    ValueLogSegment segment = output;
    if (segment == null) {
      throw new IllegalStateException("no output was opened");
    }
    return segment;
  }

  private Step endScan() {
    if (unitLength > 0) {
      writeUnit();
    }
    RecordLogWriter written = writer;
    if (written == null) {
      // Nothing lives in the victims, so there is nothing to move.
      return hasLookups ? awaitMoves() : record();
    }
    written.close(0);
    StorageFile file = written.file();
    file.seal();
    Completion named = new Completion();
    Completion synced = new Completion();
    Completion durable = named.and(synced);
    awaited = durable;
    stage = Stage.COPIES_DURABLE;
    storage.syncNames(named);
    file.sync(synced);
    return Step.awaits(durable);
  }

  private Step publishCopies() {
    checkAwaited();
    ValueLogSegment segment = outputSegment();
    segment.seal(segment.file().lengthBytes());
    segment.markDurable();
    segment.expectPointers();
    log.change(List.of(segment), List.of());
    isOutputPublished = true;
    stage = Stage.MOVE;
    return Step.MORE;
  }

  private Step move(long budgetBytes) {
    long touched = 0;
    while (movesAt < movesLength) {
      if (touched >= budgetBytes) {
        return Step.MORE;
      }
      int end = endOfMoves();
      if (!tree.relocate(moves, movesAt, end, ValuePointerDescriptor.LENGTH, onMoved)) {
        return Step.notBefore(clock.nanos() + STALLED_RETRY_NANOS);
      }
      touched += (long) MOVES_PER_UNIT * LOOKUP_BYTES;
      movesAt = end;
    }
    return awaitMoves();
  }

  /// Where the moves end that are logged together.
  private int endOfMoves() {
    int end = movesAt;
    for (int i = 0; i < MOVES_PER_UNIT && end < movesLength; i++) {
      int next = moved.wrap(moves, end, movesLength);
      Invariant.check(next > end, "a move is a whole record", end, movesLength);
      end = next + ValuePointerDescriptor.LENGTH;
    }
    return end;
  }

  private void countMoved(int index) {
    moved.wrap(moves, index, movesLength);
    Invariant.check(
        target.decode(moves, moved.valueOffset(), moved.valueLength()), "a move ends with the new pointer");
    movedBytes += target.length();
  }

  private Step awaitMoves() {
    Completion durable = new Completion();
    awaited = durable;
    stage = Stage.MOVES_DURABLE;
    tree.syncLog(durable);
    return Step.awaits(durable);
  }

  private Step record() {
    checkAwaited();
    if (output != null) {
      // Not before the moves are durable: otherwise moves lost in a power cut would count as live forever.
      outputSegment().pointedAt(movedBytes);
    }
    emptied = victims.stream().filter(victim -> !victim.isUnreadable()).toList();
    log.change(List.of(), emptied);
    Completion durable = tree.attach(this::edit).completion();
    awaited = durable;
    stage = Stage.RECORD;
    return Step.awaits(durable);
  }

  /// Created when its record is the next one, not before: if a flush comes first, its own record already says that the
  /// copies are there, because its table points to them and recovery will not read the moves again.
  private byte[] edit() {
    SegmentCatalog.Edit edit = new SegmentCatalog.Edit();
    ValueLogSegment copies = output;
    if (copies != null) {
      edit.put(copies);
    }
    emptied.forEach(victim -> edit.removed(victim.id()));
    return catalog.make(edit);
  }

  private Step giveUp() {
    checkAwaited();
    stage = Stage.RECORDED;
    for (ValueLogSegment victim : victims) {
      if (emptied.contains(victim)) {
        storage.remove(victim.file().name());
      }
      victim.file().release();
    }
    return Step.DONE;
  }

  private void checkAwaited() {
    Completion before = awaited;
    if (before != null) {
      before.throwIfFailed();
    }
  }

  /// Cleans up after a failed or cancelled collection: the victims stay, and an output without pointers into it is
  /// removed. Any thread, once the job has ended.
  synchronized void abandon() {
    if (stage == Stage.RECORDED) {
      return;
    }
    stage = Stage.RECORDED;
    victims.forEach(victim -> victim.file().release());
    ValueLogSegment copies = output;
    if (copies != null && !isOutputPublished) {
      try {
        storage.remove(copies.file().name());
      } catch (StorageException ignored) {
        // The next opening removes it: nothing points into it.
      }
      copies.file().release();
    }
  }
}
