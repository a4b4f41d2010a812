package org.rumbench.analysis.answer;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.MetricFamily.Trait;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;

/// Chooses the points at which a table of workloads shows a metric, so that no row copies another or depends on chance.
///
/// @param points the designs at each point, without those that only load
record DistinctRows(List<List<CellSummary>> points) {
  /// A row: its name, and the point that has its values.
  record Pick(String name, List<CellSummary> point) {
    Pick(List<CellSummary> point) {
      this(point.getFirst().pointName(), point);
    }
  }

  /// Every point, but a value that an ageing shares with its clones only once.
  List<Pick> all(Metric metric) {
    return points.stream().filter(point -> point.stream().noneMatch(each -> isCopy(metric, each))).map(Pick::new)
        .toList();
  }

  /// Scans stand under the name of their workload, and the rest under that of the ageing.
  private static boolean isCopy(Metric metric, CellSummary summary) {
    return metric.family().isOfScans(summary.shown()) ? summary.isAgeing() : !summary.source(metric).equals(summary);
  }

  /// The rows of a metric; every point if the run lacks those that would stand for the others.
  List<Pick> of(Metric metric) {
    List<Pick> picks;
    if (metric.family().has(Trait.FROM_AGEING) || metric.equals(Metric.MEMORY_PER_KEY)) {
      picks = updates();
    } else if (metric.family() == MetricFamily.REQUEST_READS) {
      picks = reads();
    } else if (metric.isLatency()) {
      picks = where(cell -> !(writes(cell) && AgedStore.hardlyWritesInRun(cell)));
    } else {
      picks = all(metric);
    }
    return picks.isEmpty() ? all(metric) : picks;
  }

  /// Each ageing stands for the updates of its clones, and the first other point that updates stands for the rest.
  private List<Pick> updates() {
    List<Pick> unsynced = where(cell -> updates(cell) && !isSynced(cell));
    Stream<Pick> ofAgeings = where(AgedStore::isAgeing).stream().map(ageing ->
        named(ageing, unsynced.stream().filter(clones -> startsFrom(clones, ageing)).toList()));
    List<Pick> own = where(cell -> updates(cell) && !isSynced(cell) && !AgedStore.isPrepared(cell));
    return Stream.of(ofAgeings, own.stream().limit(1).map(first -> named(first, own)),
            where(cell -> updates(cell) && isSynced(cell) && !AgedStore.isPrepared(cell)).stream())
        .flatMap(each -> each).toList();
  }

  private static Pick named(Pick source, List<Pick> workloads) {
    return workloads.isEmpty() ? source : new Pick(workloads.stream()
        .map(each -> each.name.replaceFirst("^YCSB ", ""))
        .collect(Collectors.joining(", ", "Updates (", ")")), source.point);
  }

  /// The gets of a workload that only reads, and the scans of each workload that has them.
  private List<Pick> reads() {
    List<Pick> ofGets = where(cell -> has(cell, "READ", "READ_MODIFY_WRITE"));
    List<Pick> alone = where(cell -> has(cell, "READ") && !writes(cell));
    Stream<Pick> ofScans = where(cell -> has(cell, "SCAN")).stream();
    return Stream.concat((alone.isEmpty() ? ofGets : alone).stream(), ofScans).distinct().toList();
  }

  private List<Pick> where(Predicate<Cell> isShown) {
    return points.stream().filter(point -> complete(point).anyMatch(isShown)).map(Pick::new).toList();
  }

  private static Stream<Cell> complete(List<CellSummary> point) {
    return point.stream().map(CellSummary::shown).filter(Cell::isComplete);
  }

  private static boolean startsFrom(Pick clones, Pick ageing) {
    return clones.point.stream().anyMatch(clone -> ageing.point.stream().anyMatch(clone::startsFrom));
  }

  private static boolean updates(Cell cell) {
    return has(cell, "UPDATE", "READ_MODIFY_WRITE") && !has(cell, "INSERT");
  }

  private static boolean writes(Cell cell) {
    return has(cell, "UPDATE", "READ_MODIFY_WRITE", "INSERT", "DELETE");
  }

  private static boolean isSynced(Cell cell) {
    return cell.durability().equals("SYNCED");
  }

  /// Whether a measured phase had one of these operations.
  private static boolean has(Cell cell, String... operations) {
    return cell.phases().stream().filter(Phase::isMeasured).flatMap(phase -> phase.operations().stream())
        .anyMatch(count -> count.successful() > 0 && Set.of(operations).contains(count.operation()));
  }
}
