package org.rumbench.cluster.antientropy;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.replica.EntryCursor;
import org.rumbench.coding.Checksum;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.StorageFile;

/// The keys, versions and outlines that the pass of a round saw, grouped by leaf, so that nothing needs another pass.
/// What exceeds its memory goes to a file, which is removed with it. Any thread.
public final class LeafIndex {
  /// Ends the names of such files.
  public static final String SUFFIX = ".keys";

  private static final int BUCKETS = 1024;

  /// A [RecordPage] in the file.
  private record Chunk(int bucket, long offsetBytes, int lengthBytes, int checksum) {}

  private final MerkleForest forest;
  private final Storage directory;
  private final String name;
  private final IoPurpose purpose;
  private final long memoryBytes;
  private final SortedMap<Integer, RecordPage> pages = new TreeMap<>();
  private final List<Chunk> chunks = new ArrayList<>();
  private @Nullable StorageFile file;
  private long heldBytes;
  private long records;
  private boolean isClosed;

  LeafIndex(MerkleForest forest, Storage directory, String name, IoPurpose purpose, long memoryBytes) {
    this.forest = forest;
    this.directory = directory;
    this.name = name + SUFFIX;
    this.purpose = purpose;
    this.memoryBytes = memoryBytes;
  }

  private int bucketOf(int leaf) {
    return (int) ((long) leaf * BUCKETS / forest.nodeCount());
  }

  /// A later entry of a key replaces an earlier one in a [Listing].
  synchronized void add(long token, ByteRegion key, long version, boolean isTombstone, ByteRegion outline) {
    checkOpen();
    RecordPage page = pages.computeIfAbsent(bucketOf(forest.leafOf(token)), _ -> new RecordPage());
    heldBytes -= page.lengthBytes();
    page.add(key, version, isTombstone, 0, outline);
    heldBytes += page.lengthBytes();
    records++;
    if (heldBytes > memoryBytes) {
      spill();
    }
  }

  private void spill() {
    StorageFile target = file == null ? directory.create(name, purpose) : file;
    file = target;
    pages.forEach((bucket, page) -> {
      UnsafeBuffer bytes = new UnsafeBuffer(page.toBytes());
      chunks.add(new Chunk(bucket, target.lengthBytes(), bytes.capacity(), checksum(bytes)));
      target.append(bytes, 0, bytes.capacity());
    });
    pages.clear();
    heldBytes = 0;
  }

  private static int checksum(UnsafeBuffer bytes) {
    return new Checksum().update(bytes, 0, bytes.capacity()).value();
  }

  synchronized long records() {
    return records;
  }

  private void checkOpen() {
    if (isClosed) {
      throw new IllegalStateException("the round is over");
    }
  }

  private synchronized UnsafeBuffer read(Chunk chunk) {
    checkOpen();
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[chunk.lengthBytes]);
    Objects.requireNonNull(file).read(chunk.offsetBytes, bytes, 0, chunk.lengthBytes, purpose);
    if (checksum(bytes) != chunk.checksum) {
      throw new IllegalStateException(name + " reads back wrongly");
    }
    return bytes;
  }

  /// The entries of these leaves and of their neighbours, each with its outline as the value. It may show entries that
  /// are added while it is open.
  synchronized EntryCursor entries(BitSet leaves) {
    BitSet buckets = Session.setOf(leaves.stream().map(this::bucketOf).toArray());
    List<Supplier<UnsafeBuffer>> parts = new ArrayList<>();
    chunks.stream().filter(chunk -> buckets.get(chunk.bucket)).forEach(chunk -> parts.add(() -> read(chunk)));
    pages.forEach((bucket, page) -> {
      if (buckets.get(bucket)) {
        parts.add(() -> copyOf(page));
      }
    });
    return new Entries(parts.iterator());
  }

  private synchronized UnsafeBuffer copyOf(RecordPage page) {
    return new UnsafeBuffer(page.toBytes());
  }

  /// Idempotent. A file that cannot be removed is left to the next start.
  synchronized void close() {
    isClosed = true;
    StorageFile spilled = file;
    file = null;
    if (spilled != null) {
      try {
        spilled.release();
        directory.remove(name);
      } catch (StorageException | IllegalStateException _) {
        // The disk or the node is gone.
      }
    }
  }

  private static final class Entries extends EntryCursor {
    private final Iterator<Supplier<UnsafeBuffer>> parts;
    private UnsafeBuffer page = new UnsafeBuffer(new byte[0]);
    private int[] offsets = {};
    private int position;

    Entries(Iterator<Supplier<UnsafeBuffer>> parts) {
      this.parts = parts;
    }

    @Override
    public boolean next() {
      if (position == offsets.length) {
        if (!parts.hasNext()) {
          return false;
        }
        page = parts.next().get();
        offsets = Objects.requireNonNull(RecordPage.offsets(page));
        position = 0;
      }
      RecordPage.read(page, offsets[position++], entry());
      return true;
    }
  }
}
