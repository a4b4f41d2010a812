package org.rumbench.harness.targets;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.harness.machine.EmulatedDisks;
import org.rumbench.harness.machine.EmulatedDisks.Counter;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.sim.SimPageCache;

/// For how long some work occupies each modelled disk, at its limit on requests and at its limit on bytes. Every
/// utilisation and saturation throughput is computed from it. Immutable.
public final class DiskTime {
  public static final DiskTime NONE = new DiskTime(0, 0);

  private static final String IOPS = ".iopsNanos";
  private static final String BANDWIDTH = ".bandwidthNanos";

  /// The two limits of the first disk, then those of the second, and so on.
  private final double[] nanos;

  private DiskTime(double... nanos) {
    this.nanos = nanos;
  }

  /// The time of all requests to simulated disks so far.
  public static DiskTime of(List<SimPageCache> disks) {
    return of(disks, _ -> true);
  }

  /// The time of the requests so far whose purpose is counted.
  public static DiskTime of(List<SimPageCache> disks, Predicate<IoPurpose> isCounted) {
    List<IoPurpose> purposes = Stream.of(IoPurpose.values()).filter(isCounted).toList();
    return new DiskTime(disks.stream().map(SimPageCache::device)
        .flatMapToDouble(disk -> DoubleStream.of(
            (double) purposes.stream().mapToLong(disk::usedIopsNanos).sum(),
            (double) purposes.stream().mapToLong(disk::usedBandwidthNanos).sum()))
        .toArray());
  }

  /// The time of all requests to emulated disks so far.
  public static DiskTime of(EmulatedDisks disks) {
    long[] iopsNanos = disks.values(Counter.IOPS_NANOS);
    long[] bandwidthNanos = disks.values(Counter.BANDWIDTH_NANOS);
    return new DiskTime(IntStream.range(0, iopsNanos.length).boxed()
        .flatMapToDouble(disk -> DoubleStream.of((double) iopsNanos[disk], (double) bandwidthNanos[disk]))
        .toArray());
  }

  /// What [#record] has stored under a name.
  public static Optional<DiskTime> recorded(String name, Map<String, Double> observations) {
    return Optional.ofNullable(observations.get(name + IOPS))
        .map(iopsNanos -> new DiskTime(iopsNanos, observations.getOrDefault(name + BANDWIDTH, 0.0)));
  }

  /// Stores the time of the first disk.
  public void record(String name, Map<String, Double> observations) {
    observations.put(name + IOPS, iopsNanos());
    observations.put(name + BANDWIDTH, bandwidthNanos());
  }

  /// The time of one disk adds to that of several as if each of them had it.
  public DiskTime plus(DiskTime other) {
    return new DiskTime(IntStream.range(0, Math.max(nanos.length, other.nanos.length))
        .mapToDouble(index -> nanos[index % nanos.length] + other.nanos[index % other.nanos.length])
        .toArray());
  }

  /// The growth since an earlier reading. A disk that was added meanwhile counts whole.
  public DiskTime since(DiskTime earlier) {
    double[] before = Arrays.copyOf(earlier.nanos, nanos.length);
    return new DiskTime(IntStream.range(0, nanos.length).mapToDouble(index -> nanos[index] - before[index]).toArray());
  }

  public DiskTime times(double factor) {
    return new DiskTime(Arrays.stream(nanos).map(each -> factor * each).toArray());
  }

  public int diskCount() {
    return nanos.length / 2;
  }

  /// The time of the busiest disk alone.
  public DiskTime busiest() {
    return disks().max(Comparator.comparingDouble(DiskTime::busiestNanos)).orElse(NONE);
  }

  /// The time of the busiest disk, at its tighter limit.
  public double busiestNanos() {
    return Arrays.stream(nanos).reduce(0, Math::max);
  }

  /// The sum over the disks, each at its tighter limit.
  public double totalNanos() {
    return disks().mapToDouble(DiskTime::busiestNanos).sum();
  }

  /// The time of the first disk at its limit on requests.
  public double iopsNanos() {
    return nanos[0];
  }

  /// The time of the first disk at its limit on bytes.
  public double bandwidthNanos() {
    return nanos[1];
  }

  private Stream<DiskTime> disks() {
    return IntStream.range(0, diskCount()).mapToObj(disk -> new DiskTime(nanos[2 * disk], nanos[2 * disk + 1]));
  }
}
