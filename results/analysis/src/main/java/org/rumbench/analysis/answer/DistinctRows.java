package org.rumbench.analysis.answer;

import java.util.List;
import java.util.Optional;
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
import org.rumbench.result.PreparedStart;

/// Chooses the points at which a table of workloads shows a metric, so that no row copies another or depends on chance.
///
/// @param points the designs at each point, without those that only load
record DistinctRows(List<List<CellSummary>> points) {
  /// A row: its name, the point that has its values, and the one in whose place it stands.
  record Pick(String name, List<CellSummary> point, List<CellSummary> place) {
    Pick(List<CellSummary> point) {
      this(point.getFirst().pointName(), point, point);
    }
  }

  /// Every point.
  List<Pick> all() {
    return points.stream().map(Pick::new).toList();
  }

  /// The rows of a metric; every point if the run lacks those that would stand for the others.
  List<Pick> of(Metric metric) {
    List<Pick> picks;
    if (metric.family().has(Trait.FROM_AGEING) || metric.equals(Metric.MEMORY_PER_KEY)) {
      picks = updates();
    } else if (metric.family() == MetricFamily.REQUEST_READS) {
      picks = reads();
    } else if (metric.isLatency()) {
      picks = where(cell -> !AgedStore.isAgeing(cell) && !(writes(cell) && AgedStore.hardlyWritesInRun(cell)));
    } else {
      picks = all();
    }
    return picks.isEmpty() ? all() : picks;
  }

  /// Each ageing stands for the updates of its clones, and the first other point that updates stands for the rest.
  private List<Pick> updates() {
    Stream<Pick> ofAgeings = where(AgedStore::isAgeing).stream().map(ageing ->
        named(ageing, where(cell -> updates(cell) && !isSynced(cell) && startsFrom(cell, ageing))));
    List<Pick> own = where(cell -> updates(cell) && !isSynced(cell) && !AgedStore.isPrepared(cell));
    return Stream.of(ofAgeings, own.stream().limit(1).map(first -> named(first, own)),
            where(cell -> updates(cell) && isSynced(cell) && !AgedStore.isPrepared(cell)).stream())
        .flatMap(each -> each).toList();
  }

  private static Pick named(Pick source, List<Pick> workloads) {
    return workloads.isEmpty() ? source : new Pick(workloads.stream()
        .map(each -> each.name.replaceFirst("^YCSB ", ""))
        .collect(Collectors.joining(", ", "Updates (", ")")), source.point, source.point);
  }

  /// The gets of a workload that only reads, and the scans of an ageing, which cover every shape of a tree.
  private List<Pick> reads() {
    List<Pick> ofGets = where(cell -> has(cell, "READ", "READ_MODIFY_WRITE"));
    List<Pick> alone = where(cell -> has(cell, "READ") && !writes(cell));
    Stream<Pick> ofScans = where(cell -> has(cell, "SCAN")).stream().map(own -> where(AgedStore::isAgeing).stream()
        .filter(ageing -> complete(own.point).anyMatch(cell -> startsFrom(cell, ageing)))
        .filter(ageing -> ageing.point.stream().anyMatch(CellSummary::onlyScans))
        .map(ageing -> new Pick(own.name, ageing.point, own.point))
        .findFirst().orElse(own));
    return Stream.concat((alone.isEmpty() ? ofGets : alone).stream(), ofScans).distinct().toList();
  }

  private List<Pick> where(Predicate<Cell> isShown) {
    return points.stream().filter(point -> complete(point).anyMatch(isShown)).map(Pick::new).toList();
  }

  private static Stream<Cell> complete(List<CellSummary> point) {
    return point.stream().map(CellSummary::shown).filter(Cell::isComplete);
  }

  private static boolean startsFrom(Cell cell, Pick ageing) {
    return Optional.ofNullable(cell.workload().prepared()).map(PreparedStart::ageingCell)
        .filter(id -> ageing.point.stream().flatMap(each -> each.cells().stream()).map(Cell::id).anyMatch(id::equals))
        .isPresent();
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
