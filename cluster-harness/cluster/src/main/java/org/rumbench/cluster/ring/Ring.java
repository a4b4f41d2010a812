package org.rumbench.cluster.ring;

import org.rumbench.cluster.membership.ClusterView;

/// A consistent-hash ring with virtual nodes: for each key its partition, and for each partition its preference list.
///
/// The tokens (unsigned 64-bit numbers, ascending) cut the ring into partitions; partition i holds the keys whose token
/// is above token i - 1 and at most token i, the first one also those above the last. The preference lists are the rows of
/// a table that [Placement] computes. Immutable.
///
/// Source: DeCandia et al., *Dynamo*, SOSP 2007, sections 4.2, 4.3 and 6.2.
public final class Ring {
  private final long[] tokens;
  private final int[][] preferences;
  private final int replicas;

  private Ring(long[] tokens, int[][] preferences, int replicas) {
    this.tokens = tokens;
    this.preferences = preferences;
    this.replicas = replicas;
  }

  /// The ring of a new cluster with `virtualNodes` tokens per node and `replicas` nodes per key.
  public static Ring of(ClusterView view, int virtualNodes, int replicas) {
    return of(Placement.initial(view.members(), virtualNodes, Replication.of(replicas)));
  }

  /// The ring with these owners, by partition and rank; the table is kept.
  public static Ring of(int[][] table) {
    int count = table.length;
    long[] tokens = new long[count];
    long step = Long.divideUnsigned(-1L, count);
    for (int i = 0; i < count; i++) {
      tokens[i] = step * (i + 1);
    }
    return new Ring(tokens, table, table[0].length);
  }

  /// The owners by partition and rank. The ring's own array: not to be changed.
  public int[][] table() {
    return preferences;
  }

  /// N: nodes per key.
  public int replicas() {
    return replicas;
  }

  /// Number of partitions.
  public int partitionCount() {
    return tokens.length;
  }

  /// The partition of a key's token. O(log partitions), allocates nothing.
  public int partitionOf(long token) {
    int low = 0;
    int high = tokens.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (Long.compareUnsigned(tokens[middle], token) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low == tokens.length ? 0 : low;
  }

  /// The token that ends a partition.
  public long tokenOf(int partition) {
    return tokens[partition];
  }

  /// The nodes that hold a partition, the first of the preference list first. The ring's own array: not to be changed.
  public int[] preferences(int partition) {
    return preferences[partition];
  }

  /// The `rank`-th node (0 is first) of a partition's preference list.
  public int preference(int partition, int rank) {
    return preferences[partition][rank];
  }

  /// The rank of a node in a partition's preference list, -1 when it does not hold the partition.
  public int rankOf(int partition, int nodeId) {
    int[] list = preferences[partition];
    for (int rank = 0; rank < list.length; rank++) {
      if (list[rank] == nodeId) {
        return rank;
      }
    }
    return -1;
  }
}
