package org.rumbench.lsm.table;

import java.util.stream.IntStream;

/// Where the data blocks of one table are: back to back, each with its trailer. Immutable; any thread.
///
/// Four bytes per block, in memory for every kind of index: a walk over the whole table, as in a compaction, reads no
/// index.
public final class BlockPlaces {
  /// The lower 32 bits of each block's offset, and of the end.
  private final int[] lowOffsets;
  /// The first block at or after each multiple of 4 GiB. No block is long enough to span two.
  private final int[] carries;

  private BlockPlaces(long[] offsets) {
    lowOffsets = IntStream.range(0, offsets.length).map(i -> (int) offsets[i]).toArray();
    carries = IntStream.range(1, offsets.length).filter(i -> offsets[i] >>> 32 != offsets[i - 1] >>> 32).toArray();
  }

  /// Reads a number of blocks and their payload lengths.
  static BlockPlaces decode(Fields fields) {
    int count = fields.nextLength();
    if (count > fields.remaining()) {
      throw fields.damage("as many lengths", count + " blocks");
    }
    long[] offsets = new long[count + 1];
    offsets[0] = TableDescriptor.HEADER_LENGTH;
    for (int i = 0; i < count; i++) {
      offsets[i + 1] = offsets[i] + fields.nextLength() + TableDescriptor.TRAILER_LENGTH;
    }
    return new BlockPlaces(offsets);
  }

  /// Offsets that were read in another way: the first format stores them with the keys.
  static BlockPlaces of(long[] offsets) {
    return new BlockPlaces(offsets);
  }

  /// Number of blocks.
  public int count() {
    return lowOffsets.length - 1;
  }

  /// Offset of a block in the file.
  public long offset(int block) {
    int high = 0;
    while (high < carries.length && carries[high] <= block) {
      high++;
    }
    return ((long) high << 32) | Integer.toUnsignedLong(lowOffsets[block]);
  }

  /// Payload length of a block as it is stored.
  public int length(int block) {
    return lowOffsets[block + 1] - lowOffsets[block] - TableDescriptor.TRAILER_LENGTH;
  }

  /// Where the last block ends.
  public long end() {
    return offset(count());
  }

  long memoryBytes() {
    return (long) (lowOffsets.length + carries.length) * Integer.BYTES;
  }
}
