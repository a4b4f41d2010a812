package org.rumbench.bitcask.file;

import org.agrona.DirectBuffer;
import org.rumbench.bitcask.directory.KeyEntryDescriptor;
import org.rumbench.bitcask.directory.KeyLocation;
import org.rumbench.coding.Checksum;
import org.rumbench.coding.RecordLogReader;
import org.rumbench.engine.RecordKind;
import org.rumbench.engine.RecordView;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.IoPurpose;

/// Reads the records of a segment in the order of the log, only from complete units. One owner.
public final class SegmentScanner {
  private final Segment segment;
  private final RecordLogReader reader;
  private final RecordView view = new RecordView();
  private final KeyLocation location = new KeyLocation();
  private final Checksum checksum = new Checksum();
  private int nextIndex;
  private int limit;
  private long nextSequence;
  private long durableToBytes;
  private long recordsRead;

  public SegmentScanner(Segment segment, IoPurpose purpose) {
    this.segment = segment;
    this.reader = RecordLogReader.open(segment.file, SegmentDescriptor.MAGIC, segment.id, purpose);
  }

  /// Moves to the next record; false at the end of the log.
  public boolean next() {
    while (nextIndex == limit) {
      if (!reader.next()) {
        checkEnd();
        return false;
      }
      nextIndex = reader.payloadIndex();
      limit = nextIndex + reader.payloadLength();
      nextSequence = reader.sequence();
      durableToBytes = Math.max(durableToBytes, reader.durableToBytes());
    }
    DirectBuffer payload = reader.payloadBuffer();
    int end = view.wrap(payload, nextIndex, limit);
    long offset = reader.payloadOffset() + (nextIndex - reader.payloadIndex());
    if (end < 0 || view.kind() == RecordKind.RANGE_TOMBSTONE) {
      throw new CorruptionException(segment.fileName(), offset, "a record", "other bytes in a valid unit");
    }
    int length = end - nextIndex;
    location.segmentId = segment.id;
    location.recordOffset = (int) offset;
    location.lengthAndFlags = length | flags(view);
    location.checksum = checksum.reset().update(payload, nextIndex, length).value();
    location.version = view.version();
    location.expiryMillis = view.expiryMillis();
    location.sequence = nextSequence++;
    nextIndex = end;
    recordsRead++;
    return true;
  }

  /// The flags of the key directory and the hint file for a record.
  public static int flags(RecordView view) {
    return (view.kind() == RecordKind.TOMBSTONE ? KeyEntryDescriptor.FLAG_TOMBSTONE : 0)
        | (view.expiryMillis() != 0 ? KeyEntryDescriptor.FLAG_EXPIRY : 0);
  }

  private void checkEnd() {
    if (reader.positionBytes() < segment.closedLengthBytes) {
      throw new CorruptionException(
          segment.fileName(),
          reader.positionBytes(),
          "units up to " + segment.closedLengthBytes,
          "the end of the log");
    }
  }

  /// How the log ended, after [#next] has returned false.
  public RecordLogReader.End end() {
    return reader.end();
  }

  /// Offset just after the last valid unit.
  public long positionBytes() {
    return reader.positionBytes();
  }

  /// The sequence in the end of a closed log: that of the next record written, which is in another segment.
  public long endSequence() {
    return reader.sequence();
  }

  /// Whether the current record is the first of the log.
  public boolean isAtFirst() {
    return recordsRead == 1;
  }

  /// Whether any unit read so far says that bytes of this log were durable when it was written.
  public boolean sawDurableBytes() {
    return durableToBytes > 0;
  }

  /// The current record's key and value.
  public RecordView record() {
    return view;
  }

  /// The current record's position and identity.
  public KeyLocation location() {
    return location;
  }

  /// Where the current record starts in [RecordView#buffer].
  public int recordIndex() {
    return nextIndex - location.recordLength();
  }
}
