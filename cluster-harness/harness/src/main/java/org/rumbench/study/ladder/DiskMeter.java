package org.rumbench.study.ladder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.rumbench.result.BlockInterval;
import org.rumbench.study.StudyContext;
import org.rumbench.study.device.DeviceUsage;

/// Samples how much of their limits the disks of a cell use in one phase. One owner.
final class DiskMeter {
  private record Sample(long nanos, DeviceUsage usage) {
    double utilisationSince(Sample earlier) {
      return usage.nanosSince(earlier.usage) / Math.max(1.0, (double) (nanos - earlier.nanos));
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
    samples.add(new Sample(context.time().loop().nanos(), DeviceUsage.meanOf(context)));
  }

  /// The used fraction of the tighter limit, between the first sample and the last.
  double utilisation() {
    return samples.getLast().utilisationSince(samples.getFirst());
  }

  /// For how long that work would occupy the disk at its tighter limit.
  double busySeconds() {
    return samples.getLast().usage.nanosSince(samples.getFirst().usage) / 1e9;
  }

  /// Adds the observations of [DiskLoad] for a step.
  void record(String step, Map<String, Double> observations) {
    Sample first = samples.getFirst();
    Sample last = samples.getLast();
    double nanos = Math.max(1.0, (double) (last.nanos - first.nanos));
    observations.put(DiskLoad.IOPS + step, (last.usage.iopsNanos() - first.usage.iopsNanos()) / nanos);
    observations.put(DiskLoad.BANDWIDTH + step, (last.usage.bandwidthNanos() - first.usage.bandwidthNanos()) / nanos);
    int intervals = samples.size() - 1;
    for (int block = 0; block < BlockInterval.BLOCKS && intervals >= 2 * BlockInterval.BLOCKS; block++) {
      Sample begin = samples.get(block * intervals / BlockInterval.BLOCKS);
      Sample end = samples.get((block + 1) * intervals / BlockInterval.BLOCKS);
      observations.put(DiskLoad.BLOCK + block + "." + step, end.utilisationSince(begin));
    }
  }
}
