package org.rumbench.workload;

/// Finds the stale gets of one client thread among several: those that did not return the latest write of their record,
/// whichever thread made it.
///
/// Not judged are gets that overlap a write of their record, or follow writes that overlapped each other or failed, and
/// records with a field of less than 16 bytes. One owner.
final class ThreadReads {
  private final SharedRecords records;
  private final RecordCodec codec;
  private final FieldVersions versions;
  private long reads;
  private long stale;

  ThreadReads(SharedRecords records, RecordCodec codec, FieldVersions versions) {
    this.records = records;
    this.codec = codec;
    this.versions = versions;
  }

  void onWriteBegun(Operation write) {
    for (int i = 0; i < write.recordCount; i++) {
      records.onWriteBegun(write.keyNumber + i, write.index);
    }
  }

  void onWriteEnded(Operation write, OperationOutcome.Effect effect) {
    for (int i = 0; i < write.recordCount; i++) {
      records.onWriteEnded(write.keyNumber + i, effect == OperationOutcome.Effect.APPLIED);
    }
  }

  void onReadBegun(Operation get) {
    get.recordState = records.state(get.keyNumber);
  }

  /// Whether no write of its record was in flight at any time since the get began.
  boolean hasOverlappedNoWrite(Operation get) {
    return SharedRecords.isIdle(get.recordState) && records.state(get.keyNumber) == get.recordState;
  }

  /// A get has returned an intact value. An update of one field leaves the others as earlier writes made them.
  void onValue(Operation get) {
    long lastWrite = SharedRecords.lastWrite(get.recordState);
    if (lastWrite == SharedRecords.UNKNOWN || !hasOverlappedNoWrite(get)) {
      return;
    }
    boolean hasLastWrite = false;
    int position = codec.headerBytes();
    for (int field = 0; field < codec.fieldCount() && !hasLastWrite; field++) {
      int length = codec.lengthOf(get.value(), 0, get.valueLength, field);
      if (length < FieldContent.HEADER_BYTES) {
        return;
      }
      hasLastWrite = versions.operationOf(FieldContent.versionIn(get.value(), position), field) == lastWrite;
      position += length;
    }
    reads++;
    stale += hasLastWrite ? 0 : 1;
  }

  /// A get has found nothing where a record certainly was.
  void onMissing() {
    reads++;
    stale++;
  }

  /// What was counted since the last call. It knows neither lost updates nor the time since a write.
  Staleness take() {
    Staleness taken = new Staleness(reads, stale, 0, new long[Staleness.STEPS], new long[Staleness.STEPS]);
    reads = 0;
    stale = 0;
    return taken;
  }
}
