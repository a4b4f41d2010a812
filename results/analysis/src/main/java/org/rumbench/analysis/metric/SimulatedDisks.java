package org.rumbench.analysis.metric;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToLongFunction;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.DiskReads;
import org.rumbench.result.Layer;
import org.rumbench.result.RunRecord;

/// What a cell recorded of its modelled disks. Where they were simulated, their reads replace the file reads in an
/// answer: a read of a log's unwritten tail costs as little as a hit in a memtable.
public final class SimulatedDisks {
  /// Follows the name of a phase in the observation that the simulated CPU was busier than every disk.
  public static final String TOO_FAST = "isTooFast";

  private static final String STUDY = "device";
  private static final Map<Metric, Metric> BY_FILE_METRIC = Map.of(
      Metric.FILE_READS, Metric.DISK_READS,
      Metric.SCAN_FILE_READS, Metric.SCAN_DISK_READS,
      Metric.REQUEST_FILE_READS, Metric.REQUEST_DISK_READS,
      Metric.CLUSTER_FILE_READS, Metric.CLUSTER_DISK_READS);

  private SimulatedDisks() {}

  /// The disk reads in place of the file reads, if every cell that has the latter has both.
  public static Metric shown(RunRecord run, Metric metric) {
    Metric ofDisk = BY_FILE_METRIC.get(metric);
    if (ofDisk == null) {
      return metric;
    }
    List<Cell> counted = run.cells().stream().filter(cell -> metric.of(cell).isPresent()).toList();
    return !counted.isEmpty() && counted.stream().allMatch(cell -> ofDisk.of(cell).isPresent()) ? ofDisk : metric;
  }

  public static List<Metric> shown(RunRecord run, List<Metric> metrics) {
    return metrics.stream().map(metric -> shown(run, metric)).distinct().toList();
  }

  /// Whether a metric counts the reads of disks.
  public static boolean countsReads(Metric metric) {
    return BY_FILE_METRIC.containsValue(metric);
  }

  /// Whether the cell ran on one.
  public static boolean isIn(Cell cell) {
    return cell.studyResults().containsKey(STUDY);
  }

  /// Whether a higher load than that of a phase would saturate the simulated CPU first.
  public static boolean isTooFast(Cell cell, String phase) {
    return observed(cell, phase + "." + TOO_FAST).isPresent();
  }

  /// The depth of the bucket for requests; empty without one.
  public static Optional<Double> burstMillis(Cell cell) {
    return observed(cell, "assumed.device.burstMillis");
  }

  private static Optional<Double> observed(Cell cell, String name) {
    return Optional.ofNullable(cell.studyResults().get(STUDY)).map(result -> result.observations().get(name));
  }

  /// One count of disk reads over the `requests` that caused them.
  static OptionalDouble reads(Cell cell, ToLongFunction<DiskReads> count, double requests) {
    return cell.comparable(Layer.ENGINE).map(Amplification::diskReads).filter(_ -> requests > 0).stream()
        .mapToDouble(reads -> (double) count.applyAsLong(reads) / requests).findFirst();
  }
}
