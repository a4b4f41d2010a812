package org.rumbench.result;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Allocated bytes of all data files over the phases after load and the drain, from the timeline, and at two
/// points.
///
/// @param peakBytes largest value of the timeline.
/// @param averageBytes mean of the means of the timeline's rows.
/// @param burstBytes at the end of the last phase.
/// @param settledBytes after draining.
/// @param countedPeakBytes largest sum of all nodes in the window of the mean space; absent in most older runs.
/// @param liveAtPeakBytes live bytes of all copies at that sample; only for a growing store, whose largest sample is
///     the one with the most space per live byte.
/// @param replicaPeak the fullest disk in that window; absent in older runs, whose peak is that of the sum.
public record SpaceUse(
    long peakBytes,
    double averageBytes,
    long burstBytes,
    long settledBytes,
    @Nullable Long countedPeakBytes,
    @Nullable Long liveAtPeakBytes,
    @Nullable ReplicaPeak replicaPeak) {
  /// Without the peaks of a counted window.
  public SpaceUse(long peakBytes, double averageBytes, long burstBytes, long settledBytes) {
    this(peakBytes, averageBytes, burstBytes, settledBytes, null, null, null);
  }

  /// The same with the peaks of the counted window.
  public SpaceUse withCountedPeak(long bytes, @Nullable Long liveBytes, @Nullable ReplicaPeak ofReplica) {
    return new SpaceUse(peakBytes, averageBytes, burstBytes, settledBytes, bytes, liveBytes, ofReplica);
  }

  /// The peak of all nodes together, over the live bytes of all copies. Those are `endLiveBytes` unless they grew.
  public @Nullable Double peakOfSum(long endLiveBytes) {
    return Ratio.of(Objects.requireNonNullElse(countedPeakBytes, peakBytes),
        Objects.requireNonNullElse(liveAtPeakBytes, endLiveBytes));
  }

  /// The highest peak of any node, over its share of those live bytes.
  public @Nullable Double peakOfReplica(long endLiveBytes) {
    return replicaPeak == null
        ? peakOfSum(endLiveBytes)
        : Ratio.of((double) replicaPeak.allocatedBytes(),
            replicaPeak.shareRatio() * (double) Objects.requireNonNullElse(replicaPeak.liveBytes(), endLiveBytes));
  }

  /// Returns the space used by a cell according to its timeline rows; other rows are passed over.
  public static SpaceUse of(String cellId, List<TimelineRow> rows, long burstBytes, long settledBytes) {
    long peak = counted(cellId, rows).mapToLong(row -> Timeline.orZero(row.spaceAllocatedBytes())).max().orElse(0);
    double average = counted(cellId, rows).mapToDouble(row -> Timeline.orZero(row.spaceMeanBytes())).average().orElse(0);
    return new SpaceUse(peak, average, burstBytes, settledBytes);
  }

  /// The rows of a cell after its load.
  static Stream<TimelineRow> counted(String cellId, List<TimelineRow> rows) {
    return rows.stream().filter(row -> row.cell().equals(cellId) && !row.phase().equals(Phase.LOAD));
  }

  /// One of a cell's two peaks of space, given the live bytes at the end of its window.
  public static @Nullable Double peak(Cell cell, BiFunction<SpaceUse, Long, @Nullable Double> peak) {
    SpaceUse space = cell.space();
    if (space == null) {
      return null;
    }
    Optional<Amplification> end = space.countedPeakBytes() == null
        ? cell.amplification(Layer.ENGINE, Amplification.SETTLED)
        : cell.comparable(Layer.ENGINE);
    return end.map(each -> peak.apply(space, each.space().liveBytes())).orElse(null);
  }
}
