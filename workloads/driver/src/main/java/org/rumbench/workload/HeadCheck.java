package org.rumbench.workload;

/// Checks that a scan from the head of a queue begins with the oldest live record. An engine that ignored a range
/// delete would otherwise look fast. It checks nothing once a record was overwritten, which may have recreated a
/// deleted one. One owner, who must be the only writer.
final class HeadCheck {
  private final LiveBytes liveBytes;
  private final OperationSource keys;
  private boolean isOn;
  /// All records below it are certainly deleted.
  private long head;
  /// The first record whose insert has not begun.
  private long tail;

  HeadCheck(WorkloadSpec spec, LiveBytes liveBytes, OperationSource keys, boolean isAlone) {
    this.liveBytes = liveBytes;
    this.keys = keys;
    this.isOn = isAlone && spec.queue().isScanFromHead() && !spec.hasTtls();
    this.head = spec.insertStart();
    this.tail = spec.records();
  }

  void onPutBegun(Operation put) {
    isOn &= put.type == OperationType.INSERT;
    tail = Math.max(tail, put.keyNumber + 1);
  }

  void onScanBegun(Operation scan) {
    if (isOn) {
      while (head < tail && liveBytes.maxBytes(head) == 0) {
        head++;
      }
      scan.headRecord = head;
      scan.isHeadLive = liveBytes.isSurelyLive(head);
      scan.endKeyLength = keys.putKey(scan.endKey(), head);
    }
  }

  /// Whether the scan has returned a record that was deleted before it began.
  boolean hasDeletedRow(Operation scan) {
    return isOn && scan.rowCount > 0 && scan.firstRowOrder < 0;
  }

  /// Whether the scan has left out the oldest record, which was live throughout.
  boolean lacksHead(Operation scan) {
    return isOn && scan.isHeadLive && liveBytes.isSurelyLive(scan.headRecord)
        && (scan.rowCount == 0 || scan.firstRowOrder > 0);
  }
}
