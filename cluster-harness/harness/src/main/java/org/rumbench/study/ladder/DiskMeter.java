package org.rumbench.study.ladder;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.rumbench.result.BlockInterval;
import org.rumbench.study.StudyContext;
import org.rumbench.study.device.DeviceUsage;

/// Samples how much of its limits the busiest disk of a cell uses in one phase. One owner.
final class DiskMeter {
  private record Sample(long nanos, List<DeviceUsage> disks) {
    DeviceUsage of(int disk) {
      return disk < disks.size() ? disks.get(disk) : DeviceUsage.NONE;
    }

    double utilisationSince(Sample earlier, int disk) {
      return of(disk).nanosSince(earlier.of(disk)) / Math.max(1.0, (double) (nanos - earlier.nanos));
    }
  }

  private final StudyContext context;
  private final List<Sample> samples = new ArrayList<>();

  /// Takes the first sample.
  DiskMeter(StudyContext context) {
    this.context = context;
    sample();
  }

  void sample() {
    samples.add(new Sample(context.time().loop().nanos(), DeviceUsage.of(context)));
  }

  private int busiest() {
    return IntStream.range(0, samples.getLast().disks.size()).boxed()
        .max(Comparator.comparingDouble(disk -> samples.getLast().utilisationSince(samples.getFirst(), disk)))
        .orElse(0);
  }

  /// The used fraction of the tighter limit, between the first sample and the last.
  double utilisation() {
    return samples.getLast().utilisationSince(samples.getFirst(), busiest());
  }

  /// For how long that work would occupy the disk at its tighter limit.
  double busySeconds() {
    return utilisation() * (samples.getLast().nanos - samples.getFirst().nanos) / 1e9;
  }

  /// Adds the observations of [DiskLoad] for a step.
  void record(String step, Map<String, Double> observations) {
    int disk = busiest();
    DeviceUsage first = samples.getFirst().of(disk);
    DeviceUsage last = samples.getLast().of(disk);
    double nanos = Math.max(1.0, (double) (samples.getLast().nanos - samples.getFirst().nanos));
    observations.put(DiskLoad.IOPS + step, (last.iopsNanos() - first.iopsNanos()) / nanos);
    observations.put(DiskLoad.BANDWIDTH + step, (last.bandwidthNanos() - first.bandwidthNanos()) / nanos);
    int intervals = samples.size() - 1;
    for (int block = 0; block < BlockInterval.BLOCKS && intervals >= 2 * BlockInterval.BLOCKS; block++) {
      Sample begin = samples.get(block * intervals / BlockInterval.BLOCKS);
      Sample end = samples.get((block + 1) * intervals / BlockInterval.BLOCKS);
      observations.put(DiskLoad.BLOCK + block + "." + step, end.utilisationSince(begin, disk));
    }
  }
}
