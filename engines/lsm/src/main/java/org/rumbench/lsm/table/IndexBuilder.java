package org.rumbench.lsm.table;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.lsm.record.RecordCursor;

/// Collects what the index of a table being written needs. One owner.
final class IndexBuilder {
  private final IndexKind kind;
  private final int partitionBytes;
  private final GrowingBuffer lengths = new GrowingBuffer(1024);
  private final GrowingBuffer keys = new GrowingBuffer(16 * 1024);
  private final GrowingBuffer partition = new GrowingBuffer(1024);
  private final GrowingBuffer partitionEnds = new GrowingBuffer(256);
  private final GrowingBuffer partitions = new GrowingBuffer(1024);
  private final GrowingBuffer finishedPartitions = new GrowingBuffer(64);
  private final GrowingBuffer separator = new GrowingBuffer(64);
  private int[] blockOfKey = new int[0];
  private int keyCount;
  private int blockCount;
  private int partitionCount;

  IndexBuilder(TableOptions options) {
    kind = options.index();
    partitionBytes = options.indexPartitionBytes();
  }

  /// A new key begins in the current block.
  void onKey() {
    if (kind == IndexKind.HASH) {
      if (keyCount == blockOfKey.length) {
        blockOfKey = Arrays.copyOf(blockOfKey, Math.max(1024, 2 * keyCount));
      }
      blockOfKey[keyCount++] = blockCount;
    }
  }

  /// A block has ended with `lastKey`. The next block begins with `next`, which is null after the last.
  void onBlock(GrowingBuffer lastKey, @Nullable RecordCursor next, int payloadLength) {
    separator.clear();
    separator.putBytes(lastKey.buffer(), 0, lastKey.length());
    if (next != null) {
      shortenSeparator(next);
    }
    lengths.putVarint(payloadLength);
    blockCount++;
    if (kind == IndexKind.TWO_LEVEL) {
      partition.putBytes(separator.buffer(), 0, separator.length());
      partitionEnds.putInt(partition.length());
      if (partition.length() + partitionEnds.length() >= partitionBytes) {
        endPartition();
      }
    } else {
      putSeparator();
    }
  }

  /// Cuts the separator after the first byte in which it differs from the next key, and rounds it up in one more byte.
  /// That byte keeps it close to the block's last key: a seek between the two reads the block in vain.
  private void shortenSeparator(RecordCursor next) {
    UnsafeBuffer key = separator.buffer();
    int common = Math.min(separator.length(), next.keyLength());
    int shared = 0;
    while (shared < common && key.getByte(shared) == next.keyBuffer().getByte(next.keyOffset() + shared)) {
      shared++;
    }
    for (int at = shared + 1; at < separator.length() - 1; at++) {
      if (key.getByte(at) != (byte) 0xff) {
        key.putByte(at, (byte) (key.getByte(at) + 1));
        separator.cutTo(at + 1);
        return;
      }
    }
  }

  private void putSeparator() {
    keys.putVarint(separator.length());
    keys.putBytes(separator.buffer(), 0, separator.length());
  }

  private void endPartition() {
    int count = partitionEnds.length() / Integer.BYTES;
    partition.putBytes(partitionEnds.buffer(), 0, partitionEnds.length());
    partition.putInt(count);
    finishedPartitions.putVarint(count);
    finishedPartitions.putVarint(partition.length());
    partitionCount++;
    putSeparator();
    partitions.putBytes(partition.buffer(), 0, partition.length());
    partition.clear();
    partitionEnds.clear();
  }

  /// Where partitions are written: after the last data block.
  interface PartitionSink {
    /// Appends a partition's payload as a block.
    void append(DirectBuffer payload, int offset, int length);
  }

  /// Called when all blocks have ended: writes the partitions.
  void finishPartitions(PartitionSink sink) {
    if (partitionEnds.length() > 0) {
      endPartition();
    }
    Fields fields = new Fields("", 0, finishedPartitions.buffer(), 0, finishedPartitions.length());
    int at = 0;
    while (fields.hasMore()) {
      fields.nextLength();
      int length = fields.nextLength();
      sink.append(partitions.buffer(), at, length);
      at += length;
    }
  }

  /// Appends the index block's payload; `hashes` are those of the keys in the order of [#onKey].
  void encode(GrowingBuffer target, long[] hashes) {
    target.putByte(switch (kind) {
      case BLOCK -> TableDescriptor.INDEX_BLOCK;
      case TWO_LEVEL -> TableDescriptor.INDEX_TWO_LEVEL;
      case HASH -> TableDescriptor.INDEX_HASH;
    });
    target.putVarint(blockCount);
    target.putBytes(lengths.buffer(), 0, lengths.length());
    if (kind == IndexKind.TWO_LEVEL) {
      target.putVarint(partitionCount);
      target.putBytes(finishedPartitions.buffer(), 0, finishedPartitions.length());
    }
    target.putBytes(keys.buffer(), 0, keys.length());
    if (kind == IndexKind.HASH) {
      encodeSlots(target, hashes);
    }
  }

  private void encodeSlots(GrowingBuffer target, long[] hashes) {
    int slots = HashIndex.slotsFor(keyCount);
    int[] blocks = new int[slots];
    byte[] tags = new byte[slots];
    for (int i = 0; i < keyCount; i++) {
      int slot = HashIndex.slotOf(hashes[i], slots);
      while (blocks[slot] != 0) {
        slot = slot + 1 == slots ? 0 : slot + 1;
      }
      blocks[slot] = blockOfKey[i] + 1;
      tags[slot] = HashIndex.tagOf(hashes[i]);
    }
    target.putVarint(slots);
    for (int block : blocks) {
      target.putInt(block);
    }
    for (byte tag : tags) {
      target.putByte(tag);
    }
  }
}
