package org.rumbench.storage.flash;

/// The size of a flash drive.
///
/// @param blockPages    pages in an erase block
/// @param logicalBlocks capacity that the host sees, in erase blocks
/// @param spareBlocks   over-provisioning, in erase blocks
public record FlashGeometry(int blockPages, int logicalBlocks, int spareBlocks) {
  /// The unit of mapping, programming and file-system allocation.
  public static final int PAGE_BYTES = 4096;

  /// Checks the bounds.
  public FlashGeometry {
    if (blockPages < 1 || logicalBlocks < 1 || spareBlocks < 0
        || ((long) logicalBlocks + spareBlocks) * blockPages > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "no drive has " + logicalBlocks + " + " + spareBlocks + " erase blocks of " + blockPages + " pages");
    }
  }

  /// The fewest spare blocks with which GC always finds a stale page: an open block per write stream, one for
  /// relocations, and a free one.
  public static int minSpareBlocks(int streams) {
    return streams + 2;
  }

  /// Pages that the host can address.
  public int logicalPages() {
    return logicalBlocks * blockPages;
  }

  /// All erase blocks, including the spare ones.
  public int physicalBlocks() {
    return logicalBlocks + spareBlocks;
  }
}
