package org.rumbench.bitcask;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.bitcask.file.HintDescriptor;
import org.rumbench.bitcask.file.Segment;
import org.rumbench.storage.StorageFullException;

/// Whether merges and hint files fit the disk. Under the store's lock.
final class MergeRoom {
  /// With a usual key.
  private static final double HINT_ENTRY_BYTES = HintDescriptor.KEY_OFFSET + 32;

  private MergeRoom() {}

  /// A merge cannot be taken back once it has begun, so its copies and their hint files must fit before, and as much of
  /// a segment for concurrent writes.
  static @Nullable StorageFullException lackFor(BitcaskStore store, List<Segment> inputs) {
    long copiedBytes = inputs.stream().mapToLong(input -> copiedBytes(store, input)).sum();
    long neededBytes = copiedBytes + Math.min(copiedBytes, store.options.segmentBytes());
    return StorageFullException.unlessFitting("a merge", neededBytes, store.storage);
  }

  /// Those of `inputs` that are worth a merge of their own and fit together; the cheapest are taken first.
  static List<Segment> fittingPart(BitcaskStore store, List<Segment> inputs) {
    List<Segment> part = new ArrayList<>(inputs);
    long purgeVersion = store.versions.purgeVersion();
    part.removeIf(input -> input.garbageBytes(purgeVersion) < store.options.mergeDeadFraction() * input.totalBytes);
    part.sort(Comparator.comparingLong(input -> copiedBytes(store, input)));
    while (lackFor(store, part) != null) {
      part.removeLast();
    }
    return inputs.stream().filter(part::contains).toList();
  }

  /// Whether the hint file of a segment fits, and leaves room for the next segment. No entry is twice its record.
  static boolean fitsHint(BitcaskStore store, Segment segment) {
    return store.storage.usableBytes() >= 2 * segment.totalBytes + store.options.segmentBytes();
  }

  private static long copiedBytes(BitcaskStore store, Segment input) {
    long keptBytes = input.liveBytes - input.purgeableBytes(store.versions.purgeVersion());
    return (long) (keptBytes * (1 + HINT_ENTRY_BYTES * input.recordCount / Math.max(1.0, (double) input.totalBytes)));
  }
}
