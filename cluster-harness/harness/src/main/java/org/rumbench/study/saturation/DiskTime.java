package org.rumbench.study.saturation;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.sim.SimPageCache;

/// For how long some work occupies each disk, at its limit on requests and at its limit on bytes. The time of one disk
/// combines with that of several as if each of them had it. Immutable.
final class DiskTime {
  static final DiskTime NONE = new DiskTime(0, 0);

  private static final String IOPS = ".iopsNanos";
  private static final String BANDWIDTH = ".bandwidthNanos";

  /// The two limits of the first disk, then those of the second, and so on.
  private final double[] nanos;

  private DiskTime(double... nanos) {
    this.nanos = nanos;
  }

  /// That of all requests so far whose purpose is counted.
  static DiskTime of(List<SimPageCache> disks, Predicate<IoPurpose> isCounted) {
    List<IoPurpose> purposes = Stream.of(IoPurpose.values()).filter(isCounted).toList();
    return new DiskTime(disks.stream().map(SimPageCache::device)
        .flatMapToDouble(disk -> DoubleStream.of(
            (double) purposes.stream().mapToLong(disk::usedIopsNanos).sum(),
            (double) purposes.stream().mapToLong(disk::usedBandwidthNanos).sum()))
        .toArray());
  }

  /// What [#record] has stored under a name.
  static Optional<DiskTime> recorded(String name, Map<String, Double> observations) {
    return Optional.ofNullable(observations.get(name + IOPS))
        .map(iopsNanos -> new DiskTime(iopsNanos, observations.getOrDefault(name + BANDWIDTH, 0.0)));
  }

  /// Stores the time of the first disk.
  void record(String name, Map<String, Double> observations) {
    observations.put(name + IOPS, nanos[0]);
    observations.put(name + BANDWIDTH, nanos[1]);
  }

  DiskTime plus(DiskTime other) {
    return new DiskTime(IntStream.range(0, Math.max(nanos.length, other.nanos.length))
        .mapToDouble(index -> nanos[index % nanos.length] + other.nanos[index % other.nanos.length])
        .toArray());
  }

  DiskTime minus(DiskTime other) {
    return plus(other.times(-1));
  }

  DiskTime times(double factor) {
    return new DiskTime(Arrays.stream(nanos).map(each -> factor * each).toArray());
  }

  /// How often the work fits into a second of the busiest disk, at its tighter limit; infinite if it takes no time.
  double perSecond() {
    return 1e9 / Arrays.stream(nanos).reduce(0, Math::max);
  }
}
