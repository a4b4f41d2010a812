package org.rumbench.harness.cell;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.AcceptedRow;
import org.rumbench.result.ReplicaPeak;
import org.rumbench.result.SpaceUse;

/// The highest disk use in one window: of all nodes together, and of any one. Replicas compact at different moments, so
/// the former understates what a disk must hold. Needs the lock of the [Sampler].
final class SpacePeaks {
  /// The allocated bytes of a part of the cluster, its share of the live bytes, and the live bytes of all.
  private record Peak(long allocatedBytes, double share, long liveBytes) {}

  private final boolean isGrowing;
  private final Map<String, Double> shares;
  private Peak ofSum = new Peak(0, 1, 0);
  private Peak ofReplica = ofSum;

  /// The peak of a store that `isGrowing` is the sample with the most space per live byte. `loaded` has the counters
  /// after the load's inserts, which show what share of the records each node holds. Without any, the shares are equal.
  SpacePeaks(boolean isGrowing, List<NodeSample> loaded) {
    this.isGrowing = isGrowing;
    double totalBytes = (double) loaded.stream().mapToLong(SpacePeaks::acceptedBytes).sum();
    this.shares = loaded.stream().filter(node -> acceptedBytes(node) > 0)
        .collect(Collectors.toMap(NodeSample::node, node -> (double) acceptedBytes(node) / totalBytes));
  }

  private static long acceptedBytes(NodeSample node) {
    return node.accepted().stream().mapToLong(AcceptedRow::payloadBytes).sum();
  }

  /// `liveBytes` counts every copy. A node that has joined since the load has no share, and counts only in the sum.
  void add(List<NodeSample> nodes, long liveBytes) {
    ofSum = higher(ofSum, new Peak(nodes.stream().mapToLong(Sampler::allocated).sum(), 1, liveBytes));
    for (NodeSample node : nodes) {
      double share = shares.isEmpty() ? 1.0 / nodes.size() : shares.getOrDefault(node.node(), 0.0);
      if (share > 0) {
        ofReplica = higher(ofReplica, new Peak(Sampler.allocated(node), share, liveBytes));
      }
    }
  }

  private Peak higher(Peak known, Peak sample) {
    return height(sample) > height(known) ? sample : known;
  }

  private double height(Peak peak) {
    return (double) peak.allocatedBytes / peak.share / (double) (isGrowing ? Math.max(1, peak.liveBytes) : 1);
  }

  /// Unchanged without a sample.
  SpaceUse addedTo(SpaceUse space) {
    return ofSum.allocatedBytes == 0
        ? space
        : space.withCountedPeak(ofSum.allocatedBytes, isGrowing ? ofSum.liveBytes : null,
            new ReplicaPeak(ofReplica.allocatedBytes, ofReplica.share, isGrowing ? ofReplica.liveBytes : null));
  }
}
