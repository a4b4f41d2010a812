package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Intervals;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.MetricFamily.Trait;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.analysis.text.Names;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;

/// Chooses the points at which a table of workloads shows a metric, so that no row copies another or depends on chance.
///
/// @param points the designs at each point, without those that only load
record DistinctRows(List<List<CellSummary>> points) {
  private static final double SIZE_TOLERANCE = 0.05;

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
      picks = where(cell -> has(cell, "READ", "READ_MODIFY_WRITE", "SCAN"));
    } else if (metric.equals(Metric.FILTERS_PROBED)) {
      // Without many writes, a tree keeps the sorted runs that its ageing happened to leave.
      picks = withoutChance(cell -> has(cell, "READ", "READ_MODIFY_WRITE") && writes(cell));
    } else if (metric.isLatency()) {
      picks = withoutChance(cell -> !AgedStore.isAgeing(cell));
    } else {
      picks = all(metric);
    }
    return picks.isEmpty() ? all(metric) : picks;
  }

  /// A clause for each kind of row that it leaves out of a table, with the reason.
  List<String> omissions(boolean showsTails) {
    List<Pick> ofTails = of(Metric.READ_P99);
    List<Pick> withoutTails = where(this::dependsOnChance).stream().filter(each -> !ofTails.contains(each)).toList();
    List<Pick> withoutWrites = where(cell -> AgedStore.isPrepared(cell) && !AgedStore.writesLikeItsAgeing(cell));
    List<String> clauses = new ArrayList<>();
    if (!withoutWrites.isEmpty()) {
      clauses.add("writes and space for " + Names.list(shortNames(withoutWrites)) + " (too few writes)");
    }
    if (showsTails && !withoutTails.isEmpty()) {
      clauses.add("tails for " + Names.list(shortNames(withoutTails)) + " (too few compactions)");
    }
    return clauses;
  }

  private List<Pick> withoutChance(Predicate<Cell> isShown) {
    return where(isShown).stream().filter(pick -> complete(pick.point).noneMatch(this::dependsOnChance)).toList();
  }

  /// Whether the phase met only the compactions that were due where it began. That holds with few writes, and for a
  /// phase that is too short for the intervals which the design has at another workload.
  private boolean dependsOnChance(Cell cell) {
    return writes(cell) && (AgedStore.hardlyWritesInRun(cell) || (isShort(cell)
        && points.stream().flatMap(DistinctRows::complete).filter(DistinctRows::hasIntervals)
            .anyMatch(other -> other.design().equals(cell.design()) && other.durability().equals(cell.durability()))));
  }

  private static boolean isShort(Cell cell) {
    return Saturation.of(Metric.MAX_THROUGHPUT).of(cell).isPresent() && !hasIntervals(cell);
  }

  private static boolean hasIntervals(Cell cell) {
    return Intervals.of(Saturation.of(Metric.MAX_THROUGHPUT), cell).isPresent();
  }

  /// An ageing stands for the clones that write as it did, and every other workload for itself.
  private List<Pick> updates() {
    List<Pick> alike = where(AgedStore::writesLikeItsAgeing);
    Stream<Pick> ofAgeings = where(AgedStore::isAgeing).stream().map(ageing -> {
      List<Pick> clones = alike.stream().filter(each -> startsFrom(each, ageing)).toList();
      return clones.isEmpty() ? ageing : new Pick(named("Updates", clones), ageing.point);
    });
    List<Pick> own = where(cell -> !AgedStore.isPrepared(cell) && !AgedStore.isAgeing(cell));
    return Stream.concat(ofAgeings, own.stream()).toList();
  }

  /// The name of a load's row. It lists the workloads that had this load, unless all did.
  String nameOfLoad(String name, List<List<CellSummary>> loads) {
    List<Pick> workloads = where(cell -> !AgedStore.isAgeing(cell));
    List<Pick> own = workloads.stream()
        .filter(workload -> loads.stream().anyMatch(load -> hadLoad(workload, new Pick(load)))).toList();
    return own.isEmpty() || own.size() == workloads.size() ? name : named(name, own);
  }

  private static boolean hadLoad(Pick workload, Pick load) {
    if (load.point.getFirst().isAgeing() && complete(workload.point).anyMatch(AgedStore::isPrepared)) {
      return startsFrom(workload, load);
    }
    // The sizes of a workload that inserts are means over other records too.
    return complete(workload.point).map(Cell::workload).anyMatch(own -> complete(load.point).map(Cell::workload)
        .anyMatch(other -> own.records() == other.records()
            && Math.abs(own.valueBytes() - other.valueBytes()) <= SIZE_TOLERANCE * other.valueBytes()));
  }

  /// Such as `Updates (A, B, F)`.
  private static String named(String name, List<Pick> workloads) {
    List<String> names = shortNames(workloads);
    return name + " (" + String.join(names.stream().anyMatch(each -> each.contains(",")) ? "; " : ", ", names) + ")";
  }

  private static List<String> shortNames(List<Pick> workloads) {
    return workloads.stream().map(each -> each.name.replaceFirst("^YCSB ", "")).toList();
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

  private static boolean writes(Cell cell) {
    return has(cell, "UPDATE", "READ_MODIFY_WRITE", "INSERT", "DELETE");
  }

  /// Whether a measured phase had one of these operations.
  private static boolean has(Cell cell, String... operations) {
    return cell.phases().stream().filter(Phase::isMeasured).flatMap(phase -> phase.operations().stream())
        .anyMatch(count -> count.successful() > 0 && Set.of(operations).contains(count.operation()));
  }
}
