package org.rumbench.storage.sim;

/// A modelled machine: its device, page cache and CPU.
///
/// @param device          the device's costs
/// @param isReadsFirst    whether reads for clients pass other queued requests
/// @param cacheBytes      size of the page cache until it is resized
/// @param isDirectReads   whether the page cache holds only dirty pages
/// @param writeBackBytes  dirty bytes of a file at which its write-back starts, at least one page
/// @param writeBackDepth  write requests in flight per file, 1 or more
/// @param dirtyShare      fraction of the page cache that may be dirty before writers wait
/// @param cores           CPU cores, 1 or more
/// @param cpuNanosPerByte CPU time per byte that background work reads or writes
/// @param totalWriteBackDepth write requests in flight for all files together; 0 for no bound
public record HostModel(
    DeviceModel device, boolean isReadsFirst, long cacheBytes, boolean isDirectReads, long writeBackBytes,
    int writeBackDepth, double dirtyShare, int cores, double cpuNanosPerByte, int totalWriteBackDepth) {
  /// Checks the bounds without which it could not make progress.
  public HostModel {
    if (writeBackBytes < Device.PAGE_BYTES || writeBackDepth < 1 || totalWriteBackDepth < 0 || cores < 1) {
      throw new IllegalArgumentException("a host needs a core, and write-back of at least one page and one request");
    }
  }

  /// A machine that bounds write-back only per file.
  public HostModel(
      DeviceModel device, boolean isReadsFirst, long cacheBytes, boolean isDirectReads, long writeBackBytes,
      int writeBackDepth, double dirtyShare, int cores, double cpuNanosPerByte) {
    this(device, isReadsFirst, cacheBytes, isDirectReads, writeBackBytes, writeBackDepth, dirtyShare, cores,
        cpuNanosPerByte, 0);
  }

  /// The most pages of a write-back request. With direct reads, the writer starts one for every `writeBackBytes`.
  int writeBackRequestPages() {
    return isDirectReads
        ? (int) Math.min(Device.MAX_REQUEST_PAGES, writeBackBytes / Device.PAGE_BYTES)
        : Device.MAX_REQUEST_PAGES;
  }

  /// A machine with default write-back and CPU.
  public static HostModel of(DeviceModel device, long cacheBytes) {
    return new HostModel(device, false, cacheBytes, false, 256 << 10, 2, 0.5, 4, 1);
  }
}
