package org.rumbench.harness.cell;

import java.util.List;
import java.util.LongSummaryStatistics;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.ReplicaPeak;
import org.rumbench.result.SpaceUse;

/// The highest disk use in one window: of all nodes together, and of any one. Replicas compact at different moments, so
/// the former understates what a disk must hold. Needs the lock of the [Sampler].
final class SpacePeaks {
  /// The allocated bytes of one of so many `parts` of the cluster, and the live bytes of all.
  private record Peak(long allocatedBytes, int parts, long liveBytes) {}

  private final boolean isGrowing;
  /// A node that joins later holds no share at first.
  private int nodesAtStart;
  private Peak ofSum = new Peak(0, 1, 0);
  private Peak ofReplica = ofSum;

  /// The peak of a store that `isGrowing` is the sample with the most space per live byte.
  SpacePeaks(boolean isGrowing) {
    this.isGrowing = isGrowing;
  }

  /// `liveBytes` counts every copy.
  void add(List<NodeSample> nodes, long liveBytes) {
    LongSummaryStatistics disks =
        nodes.stream().mapToLong(Sampler::allocated).filter(bytes -> bytes > 0).summaryStatistics();
    if (disks.getCount() > 0) {
      ofSum = higher(ofSum, new Peak(disks.getSum(), 1, liveBytes));
      nodesAtStart = nodesAtStart == 0 ? (int) disks.getCount() : nodesAtStart;
      int holders = (int) Math.min(nodesAtStart, disks.getCount());
      ofReplica = higher(ofReplica, new Peak(disks.getMax(), holders, liveBytes));
    }
  }

  private Peak higher(Peak known, Peak sample) {
    return height(sample) > height(known) ? sample : known;
  }

  private double height(Peak peak) {
    return (double) peak.allocatedBytes * peak.parts / (double) (isGrowing ? Math.max(1, peak.liveBytes) : 1);
  }

  /// Unchanged without a sample.
  SpaceUse addedTo(SpaceUse space) {
    return ofSum.allocatedBytes == 0
        ? space
        : space.withCountedPeak(ofSum.allocatedBytes, isGrowing ? ofSum.liveBytes : null,
            new ReplicaPeak(ofReplica.allocatedBytes, ofReplica.parts, isGrowing ? ofReplica.liveBytes : null));
  }
}
