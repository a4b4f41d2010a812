package org.rumbench.analysis.metric;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.PreparedStart;
import org.rumbench.result.RunRecord;
import org.rumbench.result.ScanCycles;
import org.rumbench.analysis.metric.MetricFamily.Trait;

/// The cells of a run that aged a store, joined with the clones that started from it. This class alone decides which
/// of the two has a clone's value of a metric. Immutable.
public final class Ageings {
  /// For cells without their run.
  static final Ageings NONE = new Ageings(List.of());

  private final Map<String, Cell> byId;
  private final Set<Map<String, String>> points;

  private Ageings(List<Cell> ageings) {
    this.byId = ageings.stream().collect(Collectors.toMap(Cell::id, cell -> cell, (first, _) -> first));
    this.points = ageings.stream().map(Cell::sweep).collect(Collectors.toSet());
  }

  /// The ageings of a run; none if no clone has started yet.
  public static Ageings of(RunRecord run) {
    return run.cells().stream().anyMatch(AgedStore::isPrepared)
        ? new Ageings(run.cells().stream().filter(AgedStore::isAgeing).toList())
        : NONE;
  }

  /// Whether the run has an ageing with a clone.
  public boolean exist() {
    return !byId.isEmpty();
  }

  /// Whether a point only aged stores for others.
  public boolean isAt(Map<String, String> point) {
    return points.contains(point);
  }

  /// The cell that has the value of a metric for `cell`: the ageing of its store, or else `cell` itself.
  public Cell source(Metric metric, Cell cell) {
    Cell ageing = cell.isComplete() ? startOf(cell).orElse(null) : null;
    if (ageing == null) {
      return cell;
    }
    MetricFamily family = metric.family();
    if (family.isOfScans(cell) && family.isOfScans(ageing)) {
      boolean isOfAllReplicas = family == MetricFamily.SCAN_READS || family == MetricFamily.SCAN_BYTES;
      return isOfAllReplicas ? withReplicasOf(cell, ageing) : ageing;
    }
    // Every clone has the load of its store. But the closed loop of one node is not that of a cluster.
    if (family == MetricFamily.LOAD_WRITE || family == MetricFamily.LOAD_THROUGHPUT) {
      return metric.equals(Metric.LOAD_THROUGHPUT) ? cell : ageing;
    }
    boolean isOfOverwrites = family.has(Trait.FROM_AGEING) || isMeanMemory(metric);
    return isOfOverwrites && AgedStore.writesLikeItsAgeing(cell) ? ageing : cell;
  }

  /// The ageing from whose store a cell started.
  Optional<Cell> startOf(Cell cell) {
    return Optional.ofNullable(cell.workload().prepared()).map(PreparedStart::ageingCell).map(byId::get);
  }

  /// A peak of memory is that of the clone's own workload.
  private static boolean isMeanMemory(Metric metric) {
    return metric.family().has(Trait.MEMORY) && metric.family() != MetricFamily.PEAK_MEMORY
        && Metric.core().contains(metric);
  }

  /// The ageing as the clone's client would count its scans: each of those asks several replicas.
  private static Cell withReplicasOf(Cell clone, Cell ageing) {
    OptionalDouble clientScans = FileReads.perReplicaScan(clone, OptionalDouble.of((double) FileReads.scans(ageing)));
    ScanCycles cycles = AgedStore.scanCycles(ageing).orElse(null);
    if (clientScans.isEmpty() || cycles == null) {
      return clone;
    }
    ScanCycles ofClient = new ScanCycles(
        cycles.stretches(), Math.round(clientScans.getAsDouble()), cycles.readCalls(), cycles.readRequestedBytes());
    return ageing.withAmplifications(ageing.amplifications().stream()
        .map(each -> each.scanCycles() == null ? each : each.withScanCycles(ofClient)).toList());
  }

  /// Whether a cell is a clone, and so too short to measure the metric itself.
  public static boolean isLeftToAgeing(Metric metric, Cell cell) {
    return AgedStore.isPrepared(cell) && metric.family().has(Trait.FROM_AGEING);
  }

  /// Whether a cell lacks a value because an ageing and its clones divide the metrics between them.
  public static boolean isMeasuredElsewhere(Metric metric, Cell cell) {
    return isLeftToAgeing(metric, cell) || (AgedStore.isAgeing(cell) && !metric.isUncountedIn(cell));
  }

  /// Explains the values that a table of all cells lacks or repeats; empty without a prepared store.
  public static Optional<String> note(RunRecord run) {
    return Optional.of("prepared store: its ageing gives writes, space and memory per key to the workloads that write "
        + "only overwrites, and reads to those that scan; it runs no gets itself")
        .filter(_ -> of(run).exist());
  }

  /// Says where the numbers of a run come from, after a space; empty without a prepared store.
  public static String sentence(RunRecord run) {
    List<Cell> clones = run.cells().stream().filter(AgedStore::isPrepared).toList();
    if (clones.isEmpty()) {
      return "";
    }
    boolean areAlike = clones.stream().allMatch(AgedStore::writesLikeItsAgeing);
    if (clones.stream().noneMatch(AgedStore::writesLikeItsAgeing)
        && clones.stream().allMatch(cell -> cell.sweep().containsValue(AgedStore.WORKLOAD_POINT))) {
      return " The replicas started from a store that overwrites had aged. The workload does not write like that, so"
          + " it has no write or space amplification here.";
    }
    return " Write and space amplification are those of the unsynced overwrites that aged a replica's store"
        + (areAlike ? "." : ", and hold for no workload that inserts or only reads.")
        + " No cluster ran those, so cluster-write and cluster-space are empty."
        + " Reads and timings are those of a cluster that started from that store.";
  }
}
