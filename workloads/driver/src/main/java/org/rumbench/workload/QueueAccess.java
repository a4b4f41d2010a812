package org.rumbench.workload;

/// How a workload consumes its oldest records.
///
/// @param deleteBatch    records that one delete removes, at least 1
/// @param isRangeDelete  a batch is one range delete; else one point delete per record
/// @param isScanFromHead every scan starts at the first record ever inserted, and so passes all deleted ones
public record QueueAccess(int deleteBatch, boolean isRangeDelete, boolean isScanFromHead) {
  /// Single point deletes, and scans that follow the key distribution.
  public static final QueueAccess NONE = new QueueAccess(1, false, false);

  /// Refuses an empty batch.
  public QueueAccess {
    if (deleteBatch < 1) {
      throw new IllegalArgumentException("deletebatch is " + deleteBatch + ", less than 1");
    }
  }

  /// Whether a delete is anything but one point delete.
  public boolean hasBatches() {
    return deleteBatch > 1 || isRangeDelete;
  }
}
