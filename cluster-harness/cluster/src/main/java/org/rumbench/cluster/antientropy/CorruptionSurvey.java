package org.rumbench.cluster.antientropy;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.cluster.replica.KeyRange;
import org.rumbench.cluster.topology.LayoutCodec;

/// The corrupt key ranges of the nodes of one round, and which of them too few other owners can make up for.
final class CorruptionSurvey {
  private final Map<Integer, List<KeyRange>> rangesByNode = new TreeMap<>();
  private final BitSet failed = new BitSet();

  /// Takes a node's reply; false if it is malformed. A node that `hasFailed` cannot say which keys it has lost.
  boolean add(int nodeId, byte[] reply, boolean hasFailed) {
    List<KeyRange> ranges = LayoutCodec.parse(reply, in -> {
      List<KeyRange> read = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        read.add(KeyRange.read(in));
      }
      return read;
    });
    if (ranges != null && !ranges.isEmpty()) {
      rangesByNode.put(nodeId, ranges);
      failed.set(nodeId, hasFailed);
    }
    return ranges != null;
  }

  /// The nodes with corrupt ranges.
  Map<Integer, List<KeyRange>> rangesByNode() {
    return rangesByNode;
  }

  /// A line for each node that has failed, and for each range that fewer than `quorum` of a partition's sources can read.
  List<String> unreadable(Map<Integer, BitSet> partitionsBySource, int quorum) {
    List<String> lines = new ArrayList<>();
    rangesByNode.forEach((nodeId, ranges) -> ranges.forEach(range -> {
      long readers = partitionsBySource.getOrDefault(nodeId, new BitSet()).stream().mapToLong(partition ->
          partitionsBySource.entrySet().stream().filter(source -> source.getValue().get(partition)
              && rangesByNode.getOrDefault(source.getKey(), List.of()).stream().noneMatch(range::overlaps)).count())
          .min().orElse(quorum);
      if (failed.get(nodeId)) {
        lines.add("node " + nodeId + " cannot read some of its records, and must be replaced");
      } else if (readers < quorum) {
        lines.add(range + " are corrupt on node " + nodeId + ", and only " + readers + " of the " + quorum
            + " replicas that a read needs have them");
      }
    }));
    return lines;
  }
}
