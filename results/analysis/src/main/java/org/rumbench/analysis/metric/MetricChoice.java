package org.rumbench.analysis.metric;

import java.util.List;
import java.util.Map;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// Chooses the metric that a run has for a quantity. Experiments, tables and goals name a quantity by its usual metric:
///
/// - The throughput of a closed loop yields to the [Saturation] throughput, or to that of a closed phase `run`.
/// - File reads yield to the reads of simulated disks, since a read of a log's unwritten tail costs nothing.
/// - The mean space yields to the final space in an older run, which stored no mean.
public final class MetricChoice {
  private static final Map<Metric, Metric> DISK_READS = Map.of(
      Metric.FILE_READS, Metric.DISK_READS,
      Metric.SCAN_FILE_READS, Metric.SCAN_DISK_READS,
      Metric.REQUEST_FILE_READS, Metric.REQUEST_DISK_READS,
      Metric.CLUSTER_FILE_READS, Metric.CLUSTER_DISK_READS);

  private MetricChoice() {}

  /// The metric that a run has for the quantity of `usual`.
  public static Metric of(RunRecord run, Metric usual) {
    return of(run, run.cells(), usual);
  }

  /// The metric that some cells of a run have for the quantity of `usual`. Points may differ in their method.
  public static Metric of(RunRecord run, List<Cell> cells, Metric usual) {
    if (usual.equals(Metric.MAX_THROUGHPUT) && isClosedInRun(run)) {
      return usual.in(Phase.RUN);
    }
    if (usual.equals(Metric.ENGINE_SPACE_MEAN) && !Headlines.hasMeanSpace(run)) {
      return Metric.ENGINE_SPACE;
    }
    Metric ofDisk = DISK_READS.get(usual);
    if (ofDisk != null) {
      List<Cell> counted = run.cells().stream().filter(cell -> usual.of(cell).isPresent()).toList();
      return !counted.isEmpty() && counted.stream().allMatch(cell -> ofDisk.of(cell).isPresent()) ? ofDisk : usual;
    }
    Metric saturation = Saturation.of(usual);
    if (saturation.equals(usual)) {
      return usual;
    }
    Ageings ageings = Ageings.of(run);
    boolean isKnown = cells.stream().map(cell -> ageings.source(saturation, cell))
        .anyMatch(cell -> saturation.of(cell).isPresent() || Saturation.isUnlimited(saturation, cell));
    return isKnown ? saturation : usual;
  }

  /// The metrics of a run for a list of quantities, each once. A run that only loads has the load's writes and
  /// throughput in place of a list with a workload's writes.
  public static List<Metric> of(RunRecord run, List<Metric> usual) {
    List<Cell> complete = run.cells().stream().filter(Cell::isComplete).toList();
    boolean isOfLoad = usual.contains(Metric.ENGINE_WRITE) && !complete.isEmpty()
        && complete.stream().allMatch(MetricChoice::onlyLoads);
    return (isOfLoad ? List.of(Metric.ENGINE_WRITE_LOAD, Metric.LOAD_THROUGHPUT) : usual).stream()
        .map(metric -> of(run, metric)).distinct().toList();
  }

  /// Whether a cell is complete, and has no phase but the load.
  public static boolean onlyLoads(Cell cell) {
    return cell.isComplete() && cell.phases().stream().allMatch(phase -> phase.name().equals(Phase.LOAD));
  }

  /// Whether a metric counts the reads of simulated disks.
  public static boolean countsDiskReads(Metric metric) {
    return DISK_READS.containsValue(metric);
  }

  private static boolean isClosedInRun(RunRecord run) {
    return run.cells().stream().flatMap(cell -> cell.closedLoop().stream()).map(Phase::name).distinct().toList()
        .equals(List.of(Phase.RUN));
  }
}
