package org.rumbench.result;

/// The read requests of all nodes that reached their simulated disks, for the operations whose file reads are counted.
///
/// @param ofGets requests for point reads.
/// @param ofScans requests for scans; only those of the scan cycles, if there are any.
public record DiskReads(long ofGets, long ofScans) {
  /// Those that came after an earlier count.
  public DiskReads since(DiskReads earlier) {
    return new DiskReads(ofGets - earlier.ofGets, ofScans - earlier.ofScans);
  }
}
