package org.rumbench.workload;

import java.util.BitSet;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/// Counts what clients on both sides of a split network are answered while it lasts, and finds out what became of what
/// they wrote.
///
/// Each operation belongs to one of so many clients ([Operation#client]); one client is cut off from all others. What
/// counts are operations that begin and end between [#begin] and [#end].
///
/// A value says which operation wrote it. Nobody can build on a write of the other side while the split lasts. So once
/// the two are together again and what one of them missed has been handed over, the values that are left tell whose
/// writes have survived: [#onLeft] takes them in, and [#conflicts] compares them with the last write that each side was
/// acknowledged ([LastWrites]); earlier ones were replaced by their own side. Records cannot tell, and are left out, if
/// a write to them began before the split or ended after it, if they were deleted, or if they have fields of less than
/// 16 bytes.
///
/// Costs 17 bytes of heap a record. One owner, except for [#begin] and [#end], which any thread may call.
public final class SplitCount {
  /// The side of all clients but one.
  public static final int OTHERS = 0;
  /// The side of the client that is cut off.
  public static final int ALONE = 1;
  /// No side: an operation that did not begin while the network was split.
  static final int NONE = -1;

  private static final int SIDES = 2;
  private static final long MISSING = -1;
  private static final int BOTH = (1 << SIDES) - 1;
  /// Of what is left of a record: one replica has values of both sides.
  private static final int TOGETHER = 1 << SIDES;

  /// What became of the last write that each side was acknowledged of each record: two a record at most.
  ///
  /// @param writtenRecords   records of which a side was acknowledged writes
  /// @param contestedRecords those of which both sides were
  /// @param keptRecords      those of them of which a replica has values of both sides in the end, as siblings
  /// @param lostWrites       writes to contested records that no replica has: one of the other side has replaced them
  /// @param overtakenWrites  writes to records of which one side alone was acknowledged any: one that failed on the
  ///                         other side took effect after all, and has replaced them
  /// @param missingWrites    writes that no replica has, nor a later one of either side
  /// @param unjudgedRecords  written records that cannot tell; only the first figure has them
  public record Conflicts(
      long writtenRecords, long contestedRecords, long keptRecords, long lostWrites, long overtakenWrites,
      long missingWrites, long unjudgedRecords) {}

  private final RecordCodec codec;
  private final FieldContent content;
  private final FieldVersions versions;
  private final OperationSource source;
  private final int clients;
  private final int alone;
  private final long[][][] outcomes =
      new long[SIDES][OperationType.values().length][OperationOutcome.values().length];
  private final long[] unknownWrites = new long[SIDES];
  private final long[] judgedReads = new long[SIDES];
  private final long[] staleReads = new long[SIDES];
  private final LastWrites writes;
  /// By record the sides whose last write any replica has, as bits, and [#TOGETHER].
  private byte[] left = {};
  /// The same of the replica's record whose siblings are being taken in.
  private int leftHere;
  private final Long2LongHashMap recordsByKey = new Long2LongHashMap(MISSING);
  private long first = Long.MAX_VALUE;
  private long last = -1;
  private final BitSet unjudged = new BitSet();
  private boolean isNamed;
  private volatile boolean isSplit;

  SplitCount(OperationSource source, int clients, int alone) {
    this.codec = source.codec;
    this.content = source.content;
    this.versions = source.versions;
    this.source = source;
    this.clients = clients;
    this.alone = alone;
    this.writes = new LastWrites(SIDES, source.spec.records());
  }

  /// The network is split from now on. Call it once nothing gets through any more.
  public void begin() {
    isSplit = true;
  }

  /// The split ends. Call it before anything gets through again.
  public void end() {
    isSplit = false;
  }

  private int sideOf(long index) {
    return Operation.client(index, clients) == alone ? ALONE : OTHERS;
  }

  void onStarted(Operation operation) {
    operation.side = NONE;
    if (isSplit && operation.index >= 0) {
      operation.side = sideOf(operation.index);
      first = Math.min(first, operation.index);
      last = Math.max(last, operation.index);
    }
  }

  /// A write is submitted while another one of its record is under way.
  void onOverlap(Operation operation) {
    writes.onOverlap(Math.toIntExact(operation.keyNumber));
  }

  private static boolean isWrite(Operation operation) {
    return operation.type != OperationType.READ && operation.type != OperationType.SCAN;
  }

  void onEnded(Operation operation, OperationOutcome outcome) {
    int side = operation.side;
    if (side == NONE || !isSplit) {
      // It may have seen both sides, and have replaced what is to be looked at.
      if (isWrite(operation) && (isSplit || last >= 0)) {
        unjudged.set(Math.toIntExact(operation.keyNumber));
      }
      return;
    }
    outcomes[side][operation.type.ordinal()][outcome.ordinal()]++;
    if (operation.type == OperationType.READ && operation.before.isJudged) {
      judgedReads[side]++;
      staleReads[side] += operation.before.isStale ? 1 : 0;
    } else if (isWrite(operation)) {
      onWritten(operation, outcome);
    }
  }

  private void onWritten(Operation operation, OperationOutcome outcome) {
    int record = Math.toIntExact(operation.keyNumber);
    OperationOutcome.Effect effect = operation.effect(outcome);
    if (operation.type == OperationType.DELETE && effect != OperationOutcome.Effect.NONE) {
      unjudged.set(record);
    }
    if (outcome == OperationOutcome.OK) {
      writes.onAcknowledged(operation.side, record, operation.index, last);
    } else if (effect == OperationOutcome.Effect.UNKNOWN) {
      unknownWrites[operation.side]++;
      writes.onUnknown(operation.index);
    }
  }

  /// Operations of a side by type and outcome; what did not occur is absent.
  public Map<OperationType, Map<OperationOutcome, Long>> counts(int side) {
    return PhaseResult.countsOf(outcomes[side]);
  }

  /// Writes of a side that failed and may have taken effect all the same, or still may.
  public long unknownWrites(int side) {
    return unknownWrites[side];
  }

  /// Reads of a side that could be judged, as [StaleReads] does.
  public long judgedReads(int side) {
    return judgedReads[side];
  }

  /// The stale ones among them.
  public long staleReads(int side) {
    return staleReads[side];
  }

  /// Takes in a value that a replica has once all is settled, under its key. `sibling` is its number among the values
  /// that this replica has of the key, from 0: they come one after the other.
  public void onLeft(
      int sibling, DirectBuffer key, int keyOffset, int keyLength, DirectBuffer value, int offset, int length) {
    if (!isNamed) {
      nameRecords();
      isNamed = true;
    }
    int record = (int) recordsByKey.get(content.keyHash(key, keyOffset, keyLength));
    if (record == MISSING) {
      return;
    }
    int sides = sidesOf(record, value, offset, length);
    if (sides < 0) {
      unjudged.set(record);
      return;
    }
    leftHere = sibling == 0 ? sides : leftHere | sides;
    left[record] |= (byte) (leftHere == BOTH ? BOTH | TOGETHER : leftHere);
  }

  /// The sides that were acknowledged a write of a record, as bits.
  private int writerSides(int record) {
    return (writes.hasAny(OTHERS, record) ? 1 << OTHERS : 0) | (writes.hasAny(ALONE, record) ? 1 << ALONE : 0);
  }

  /// Notes the keys of all records that were written.
  private void nameRecords() {
    left = new byte[writes.records()];
    UnsafeBuffer name = new UnsafeBuffer(new byte[source.maxKeyBytes()]);
    for (int record = 0; record < left.length; record++) {
      if (writerSides(record) != 0) {
        recordsByKey.put(content.keyHash(name, 0, source.putKey(name, record)), record);
      }
    }
  }

  /// The sides whose last write of a record is in a value, as bits; -1 if it does not tell.
  private int sidesOf(int record, DirectBuffer value, int offset, int length) {
    if (!codec.isWellFormed(value, offset, length)) {
      return -1;
    }
    int sides = 0;
    int position = offset + codec.headerBytes();
    for (int field = 0; field < codec.fieldCount(); field++) {
      int fieldBytes = codec.lengthOf(value, offset, length, field);
      if (fieldBytes < FieldContent.HEADER_BYTES) {
        return -1;
      }
      long writer = versions.operationOf(FieldContent.versionIn(value, position), field);
      if (first <= writer && writer <= last) {
        int side = sideOf(writer);
        sides |= writes.isLast(side, record, writer) ? 1 << side : 0;
      }
      position += fieldBytes;
    }
    return sides;
  }

  /// What became of the writes, from the values that were taken in.
  public Conflicts conflicts() {
    long written = 0;
    long contested = 0;
    long kept = 0;
    long lost = 0;
    long overtaken = 0;
    long missing = 0;
    long skipped = 0;
    for (int record = 0; record < writes.records(); record++) {
      int acknowledged = writerSides(record);
      if (acknowledged == 0) {
        continue;
      }
      written++;
      if (unjudged.get(record)) {
        skipped++;
        continue;
      }
      boolean isContested = acknowledged == BOTH;
      int found = record < left.length ? left[record] : 0;
      int gone = Integer.bitCount(acknowledged & ~found);
      contested += isContested ? 1 : 0;
      kept += isContested && (found & TOGETHER) != 0 ? 1 : 0;
      missing += found == 0 ? gone : 0;
      lost += found != 0 && isContested ? gone : 0;
      overtaken += found != 0 && !isContested ? gone : 0;
    }
    return new Conflicts(written, contested, kept, lost, overtaken, missing, skipped);
  }
}
