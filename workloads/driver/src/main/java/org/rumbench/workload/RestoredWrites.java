package org.rumbench.workload;

/// The writes of an earlier driver that were the latest of their records. A read of any other one is stale, under
/// every quorum, since all replicas began with these. Costs one bit per write. Any thread, once all are added.
final class RestoredWrites {
  private final FieldVersions versions;
  private final long records;
  private final long operations;
  /// By stream position, from the lowest of the load.
  private final long[] isLatest;
  private long lost;

  RestoredWrites(FieldVersions versions, long records, long operations) {
    this.versions = versions;
    this.records = records;
    this.operations = operations;
    this.isLatest = new long[Math.toIntExact(Math.ceilDiv(records + operations, Long.SIZE))];
  }

  void add(long position) {
    long bit = position + records;
    isLatest[(int) (bit / Long.SIZE)] |= 1L << bit;
  }

  /// A read has returned an intact value, whose first field has this version.
  void onValue(long version) {
    long position = versions.operationOf(version, 0);
    long bit = position + records;
    if (bit >= 0 && position < operations && (isLatest[(int) (bit / Long.SIZE)] & (1L << bit)) == 0) {
      countLost();
    }
  }

  void onMissing(long record) {
    if (record < records) {
      countLost();
    }
  }

  private synchronized void countLost() {
    lost++;
  }

  /// Reads that found a record missing or stale.
  synchronized long lost() {
    return lost;
  }
}
