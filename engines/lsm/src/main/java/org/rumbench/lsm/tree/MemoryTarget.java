package org.rumbench.lsm.tree;

import org.rumbench.engine.budget.BudgetOptions;
import org.rumbench.lsm.table.IndexKind;
import org.rumbench.lsm.table.Table;
import org.rumbench.lsm.table.TableOptions;

/// Keeps a tree within `memoryTargetBytes` as its indexes and filters grow. The block cache shrinks first. Then new
/// SSTables get a two-level index, as far as their block indexes would not fit.
public final class MemoryTarget {
  /// The memory of a block index per data block, with a typical separator.
  public static final int BLOCK_INDEX_ENTRY_BYTES = 22;
  private static final long MAX_PURGEABLE_RANGE_BYTES = 64 << 20;

  private final LsmOptions options;

  /// The target of a tree with these options.
  public MemoryTarget(LsmOptions options) {
    this.options = options;
  }

  /// The most that memtables take.
  public long memtableBytes() {
    return (options.maxImmutableMemtables() + 2L) * options.memtableBytes();
  }

  /// The capacity of the block cache, beside indexes and filters of `residentBytes`.
  public long cacheBytes(long residentBytes) {
    return options.memoryTargetBytes() == 0
        ? options.blockCacheBytes()
        : Math.clamp(leftBytes() - residentBytes, minCacheBytes(), options.blockCacheBytes());
  }

  /// The size of indexes and filters beyond which indexes are paged. They are not if full memtables alone exceed the
  /// target: paging would cost reads, and still miss it.
  public long maxResidentBytes() {
    long roomBytes = leftBytes() - minCacheBytes();
    return options.isIndexAuto() && roomBytes > 0 ? roomBytes : Long.MAX_VALUE;
  }

  /// The capacity below which the block cache does not shrink.
  public long minCacheBytes() {
    return options.memoryTargetBytes() == 0
        ? options.blockCacheBytes()
        : Math.min(options.blockCacheBytes(), BudgetOptions.MIN_BLOCK_CACHE_BYTES);
  }

  /// The most that purgeable range tombstones may take however large the tree is, unless the memtables take more.
  long maxPurgeableRangeBytes() {
    return options.memoryTargetBytes() == 0 ? MAX_PURGEABLE_RANGE_BYTES : options.memoryTargetBytes() / 10;
  }

  private long leftBytes() {
    return options.memoryTargetBytes() - memtableBytes();
  }

  /// `given`, with the index that the outputs of `plan` get in a tree with these tables.
  TableOptions withIndex(TableOptions given, MergePlan plan, TableSet tables) {
    long residentBytes = tables.residentBytes();
    for (Table input : plan.inputs()) {
      residentBytes += Math.max(0, (long) input.blockCount() * BLOCK_INDEX_ENTRY_BYTES - input.indexBytes());
    }
    return residentBytes <= maxResidentBytes()
        ? given
        : given.with(IndexKind.TWO_LEVEL, given.indexPartitionBytes(), given.dataBlockHashRatio());
  }
}
