package org.rumbench.lsm.table;

import static org.rumbench.engine.OptionCheck.within;

import java.util.Arrays;
import java.util.Locale;

/// How new tables are written. Tables written under any options are read under any.
///
/// @param blockBytes          a data block ends before the record that would make it longer, before compression
/// @param blockMinFill        fraction of `blockBytes` below which a block takes the next record whatever its length
/// @param compression         of data blocks
/// @param filter              kind of filter
/// @param bloomBitsPerKey     filter bits per key
/// @param bloomHashes         probes of a filter per key; 0 for the number that suits the bits
/// @param index               kind of index
/// @param indexPartitionBytes length at which a partition of a two-level index is cut
/// @param dataBlockHashRatio  keys per bucket of the hash index inside data blocks; 0 for none
/// @param isAligned           whether data blocks are padded to end with a page
public record TableOptions(
    int blockBytes,
    double blockMinFill,
    Compression compression,
    FilterKind filter,
    double bloomBitsPerKey,
    int bloomHashes,
    IndexKind index,
    int indexPartitionBytes,
    double dataBlockHashRatio,
    boolean isAligned) {
  /// What blocks are aligned to.
  static final int PAGE_BYTES = 4096;

  /// The padding is a hash index, whose restarts and buckets are limited.
  private static final int MAX_ALIGNED_BLOCK_BYTES = 32 * 1024;
  private static final int MOST_HASHES = 24;

  /// Checks the ranges.
  public TableOptions {
    within("blockBytes", blockBytes, 64, 1 << 30);
    within("blockMinFill", blockMinFill, 0, 1);
    within("bloomBitsPerKey", bloomBitsPerKey, 0, 64);
    within("bloomHashes", bloomHashes, 0, MOST_HASHES);
    within("indexPartitionBytes", indexPartitionBytes, 64, 1 << 30);
    within("dataBlockHashRatio", dataBlockHashRatio, 0, 16);
    if (dataBlockHashRatio > 0 && dataBlockHashRatio < 0.1) {
      throw new IllegalArgumentException("dataBlockHashRatio is " + dataBlockHashRatio + ", neither 0 nor at least 0.1");
    }
    if (isAligned && (blockBytes % PAGE_BYTES != 0 || blockBytes > MAX_ALIGNED_BLOCK_BYTES || blockMinFill > 0
        || compression != Compression.NONE)) {
      throw new IllegalArgumentException(
          "alignBlocks needs blockBytes to be a multiple of 4k up to 32k, blockMinFill=0 and compression=none");
    }
  }

  /// Options with a sorted index, a blocked filter and no compression.
  public static TableOptions of(int blockBytes, double bloomBitsPerKey) {
    return new TableOptions(
        blockBytes, 0, Compression.NONE, FilterKind.BLOCKED, bloomBitsPerKey, 0, IndexKind.BLOCK, 4096, 0, false);
  }

  /// The same with other filter bits per key.
  public TableOptions withBloomBitsPerKey(double bits) {
    return new TableOptions(
        blockBytes, blockMinFill, compression, filter, bits, bloomHashes, index, indexPartitionBytes,
        dataBlockHashRatio, isAligned);
  }

  /// The same with another compression.
  public TableOptions with(Compression other) {
    return new TableOptions(
        blockBytes, blockMinFill, other, filter, bloomBitsPerKey, bloomHashes, index, indexPartitionBytes,
        dataBlockHashRatio, isAligned);
  }

  /// The same with another filter and number of probes.
  public TableOptions with(FilterKind other, int hashes) {
    return new TableOptions(
        blockBytes, blockMinFill, compression, other, bloomBitsPerKey, hashes, index, indexPartitionBytes,
        dataBlockHashRatio, isAligned);
  }

  /// The same with another index.
  public TableOptions with(IndexKind other, int partitionBytes, double blockHashRatio) {
    return new TableOptions(
        blockBytes, blockMinFill, compression, filter, bloomBitsPerKey, bloomHashes, other, partitionBytes,
        blockHashRatio, isAligned);
  }

  /// The constant of an enum that an option names: lower case, with dashes.
  public static <E extends Enum<E>> E named(String option, Class<E> type, String name) {
    E[] all = type.getEnumConstants();
    for (E one : all) {
      if (nameOf(one).equals(name)) {
        return one;
      }
    }
    throw new IllegalArgumentException(
        option + " is '" + name + "', not one of " + Arrays.stream(all).map(TableOptions::nameOf).toList());
  }

  private static String nameOf(Enum<?> one) {
    return one.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
