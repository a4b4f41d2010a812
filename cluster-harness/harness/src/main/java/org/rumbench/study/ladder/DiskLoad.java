package org.rumbench.study.ladder;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.harness.advise.Limit;
import org.rumbench.harness.advise.Utilisation;
import org.rumbench.result.BlockInterval;
import org.rumbench.result.Phase;
import org.rumbench.study.saturation.SaturationMeter;

/// The saturation throughput of a ladder, which [SaturationMeter] measured in one of its steps.
///
/// @param step       the step that gives it
/// @param operationsPerSecond the load
/// @param blocks     the same in each block of the step; none if it was too short
/// @param limit      what a higher load would exhaust first
record DiskLoad(Ladder.Step step, double operationsPerSecond, List<Double> blocks, Limit limit) {
  /// Each starts the name of an observation, which ends with the step's: the saturation throughput, the used fraction
  /// of the IOPS, that of the bandwidth, and after the number of a block that of the tighter one.
  static final String THROUGHPUT = "saturation.";
  static final String IOPS = "iopsShare.";
  static final String BANDWIDTH = "bandwidthShare.";
  static final String BLOCK = "blockShare";
  /// The throughput at which the CPU, or waits such as write stalls, kept the disk from filling.
  static final String CPU_LIMIT = "cpuLimit";
  static final String STALL_LIMIT = "stallLimit";

  /// From the common step, which is the longest, or else from the longest that the design sustained.
  static Optional<DiskLoad> of(Ladder ladder, Map<String, Double> observations) {
    return Stream.concat(ladder.steps().stream().filter(step -> step.phase().name().equals(Phase.RUN)),
            ladder.steps().stream().sorted(Comparator.comparingLong(step -> -step.phase().okOperations())))
        .filter(Ladder.Step::isSustained).flatMap(step -> of(step, observations).stream()).findFirst();
  }

  private static Optional<DiskLoad> of(Ladder.Step step, Map<String, Double> observations) {
    String name = step.phase().name();
    Utilisation used = used(name, observations);
    if (!(used.highest() > 0 && used.highest() <= SaturationMeter.MAX_UTILISATION)) {
      return Optional.empty();
    }
    List<Double> blocks = IntStream.range(0, BlockInterval.BLOCKS).boxed()
        .flatMap(block -> Stream.ofNullable(observations.get(BLOCK + block + "." + name)))
        .map(share -> step.rate() / share).toList();
    Limit limit = observations.containsKey(CPU_LIMIT) ? Limit.CPU
        : observations.containsKey(STALL_LIMIT) ? Limit.STALLS : used.limit();
    // Older runs stored only the utilisation.
    double load = observations.getOrDefault(THROUGHPUT + name, used.fillingLoad(step.rate()));
    return Optional.of(new DiskLoad(step, load, blocks, limit));
  }

  /// The used fraction of the disk's tighter limit; NaN in runs that did not record it.
  static double utilisation(String step, Map<String, Double> observations) {
    return used(step, observations).highest();
  }

  private static Utilisation used(String step, Map<String, Double> observations) {
    return Utilisation.ofDisk(
        observations.getOrDefault(IOPS + step, Double.NaN), observations.getOrDefault(BANDWIDTH + step, Double.NaN));
  }

  /// The throughput at which a design saturated before its disk; empty if it filled the disk.
  static Optional<Double> lowerLimit(Map<String, Double> observations) {
    return Stream.of(CPU_LIMIT, STALL_LIMIT).flatMap(key -> Stream.ofNullable(observations.get(key))).findFirst();
  }

  Optional<BlockInterval> interval() {
    return Optional.ofNullable(BlockInterval.of(operationsPerSecond, blocks));
  }
}
