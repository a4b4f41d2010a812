package org.rumbench.cluster.antientropy;

import com.dynatrace.hash4j.hashing.Hashing;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.replica.RecordCursor;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.version.Fence;
import org.rumbench.cluster.version.VersionMode;

/// A replica's Merkle trees, one binary tree per partition, in memory that does not depend on the number of keys.
///
/// The low bits of a token choose the leaf. A leaf is the sum of its records' hashes, so the engine's order does not
/// matter; an empty subtree has the hash 0. One index addresses the nodes of all trees.
public final class MerkleForest {
  final Fence fence;
  private final Ring ring;
  private final VersionMode mode;
  private final BitSet partitions;
  private final int leaves;
  private final long[] hashes;
  private final long[] listingBytes;

  /// Empty trees of `leaves` leaves each, a power of two, that take the records of `partitions`.
  public MerkleForest(Ring ring, Fence fence, VersionMode mode, BitSet partitions, int leaves) {
    this.fence = fence;
    this.ring = ring;
    this.mode = mode;
    this.partitions = partitions;
    this.leaves = leaves;
    this.hashes = new long[ring.partitionCount() * 2 * leaves];
    this.listingBytes = new long[hashes.length];
  }

  /// The leaves of one tree, if all trees together may have `totalLeaves`.
  public static int leavesPerTree(Ring ring, int totalLeaves) {
    return Integer.highestOneBit(Math.max(1, totalLeaves / ring.partitionCount()));
  }

  /// Adds a record and returns its hash; returns 0 for a purged record or one of another partition.
  public long add(RecordCursor record) {
    if (!partitions.get(ring.partitionOf(record.token())) || record.isPurged(fence)) {
      return 0;
    }
    ByteRegion outline = Listing.outline(mode, record);
    long content = mode.hasSiblings()
        ? KeyHash.of(outline.buffer(), outline.offset(), outline.length())
        : record.version();
    long hash = record.hash(content, fence);
    hashes[leafOf(record.token())] += hash;
    addListingBytes(record.token(), record.key().length() + outline.length());
    return hash;
  }

  /// Adds a record that a pull has brought. One that it replaces stays in the sum, so their leaf differs from all others.
  void add(ReplicaWrite write, ByteRegion outline) {
    long content = mode.hasSiblings() ? KeyHash.of(outline.buffer(), outline.offset(), outline.length()) : write.version;
    hashes[leafOf(write.keyHash)] += RecordCursor.hash(write.keyHash, content, write.isDelete, write.expiryMillis, fence);
  }

  /// The leaves of these partitions' trees.
  BitSet leavesOf(int[] some) {
    BitSet all = new BitSet();
    IntStream.of(some).forEach(partition -> all.set(root(partition) - 1 + leaves, root(partition) - 1 + 2 * leaves));
    return all;
  }

  long listingBytes() {
    return Arrays.stream(listingBytes).sum();
  }

  /// Computes the inner nodes, after the last record.
  public void seal() {
    partitions.stream().map(this::root).forEach(root -> {
      for (int node = root + leaves - 2; node >= root; node--) {
        long left = hashes[leftChild(node)];
        long right = hashes[leftChild(node) + 1];
        hashes[node] = (left | right) == 0 ? 0 : Hashing.xxh3_64().hashLongLongToLong(left, right);
      }
    });
  }

  /// The root of a partition's tree.
  public int root(int partition) {
    return partition * 2 * leaves + 1;
  }

  /// The left child of an inner node; the right child has the next index.
  public int leftChild(int node) {
    return node + node % (2 * leaves);
  }

  /// Whether a node is a leaf.
  public boolean isLeaf(int node) {
    return node % (2 * leaves) >= leaves;
  }

  /// The leaf of a token.
  public int leafOf(long token) {
    return ring.partitionOf(token) * 2 * leaves + leaves + (int) (token & (leaves - 1));
  }

  /// The hash of a node.
  public long hash(int node) {
    return hashes[node];
  }

  boolean isRoot(int node) {
    return node % (2 * leaves) == 1;
  }

  boolean hasPartition(int partition) {
    return partitions.get(partition);
  }

  boolean hasNode(int node) {
    return partitions.get(node / (2 * leaves));
  }

  int nodeCount() {
    return hashes.length;
  }

  /// The expected size of a leaf's [Listing].
  long listingBytes(int leaf) {
    return listingBytes[leaf];
  }

  void addListingBytes(long token, int keyAndOutlineBytes) {
    listingBytes[leafOf(token)] += RecordPage.MIN_HEADER_BYTES + keyAndOutlineBytes;
  }
}
