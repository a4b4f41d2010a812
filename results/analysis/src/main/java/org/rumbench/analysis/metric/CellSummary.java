package org.rumbench.analysis.metric;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.result.BaseDesign;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// The repeats of one design at one sweep point, as one row: a median with its interval for each headline metric.
///
/// Only complete repeats enter the figures; for latencies, overloaded ones are left out as well.
/// A clone of a prepared store answers with the values that [Ageings] gives it.
/// It keeps each metric's values, which an answer and its report ask for many times. Any thread.
public final class CellSummary {
  private final String design;
  private final String baseDesign;
  private final SortedMap<String, String> sweep;
  private final List<Cell> cells;
  private final String pointName;
  private final Set<String> sharedDriftIds;
  private final Ageings ageings;
  private final List<Cell> measured;
  private final Map<Metric, CellSummary> sources = new ConcurrentHashMap<>();
  private final Map<Metric, Optional<Estimate>> estimates = new ConcurrentHashMap<>();
  private final Map<Metric, double[]> samples = new ConcurrentHashMap<>();
  private final Map<Metric, List<MarkKind>> warnings = new ConcurrentHashMap<>();

  private CellSummary(
      String design, String baseDesign, SortedMap<String, String> sweep, List<Cell> cells, String pointName,
      Set<String> sharedDriftIds, Ageings ageings) {
    this.design = design;
    this.baseDesign = baseDesign;
    this.sweep = sweep;
    this.cells = List.copyOf(cells);
    this.pointName = pointName;
    this.sharedDriftIds = sharedDriftIds;
    this.ageings = ageings;
    this.measured = Repeats.measured(cells);
  }

  /// A summary that knows no other cells of its run.
  public CellSummary(String design, SortedMap<String, String> sweep, List<Cell> cells, String pointName) {
    this(design, design, sweep, cells, pointName, Set.of(), Ageings.NONE);
  }

  /// A summary whose point is named by its keys and values.
  public CellSummary(String design, SortedMap<String, String> sweep, List<Cell> cells) {
    this(design, sweep, cells, Cell.pointName(sweep));
  }

  /// Returns one summary per design and sweep point of a run, in the order of its cells.
  public static List<CellSummary> of(RunRecord run) {
    SequencedMap<String, List<Cell>> groups = new LinkedHashMap<>();
    for (Cell cell : run.cells()) {
      groups.computeIfAbsent(Cell.idOf(cell.design(), cell.sweep(), 0), key -> new ArrayList<>()).add(cell);
    }
    Map<SortedMap<String, String>, String> labels = PointLabels.of(run);
    Set<String> driftIds = SharedDrift.cellIds(run);
    Ageings ageings = Ageings.of(run);
    return groups.values().stream().map(cells -> {
      Cell first = cells.getFirst();
      return new CellSummary(first.design(), BaseDesign.of(first.design(), run.provenance().configuration()),
          first.sweep(), cells, labels.getOrDefault(first.sweep(), ""), driftIds, ageings);
    }).toList();
  }

  /// The summaries of a run without those that only aged a store for the others.
  public static List<CellSummary> ofWorkloads(RunRecord run) {
    return of(run).stream().filter(each -> !each.isAgeing()).toList();
  }

  /// Whether its point only aged stores for the other points of its run.
  public boolean isAgeing() {
    return ageings.isAt(sweep);
  }

  /// Whether its replicas started from the stores of that summary.
  public boolean startsFrom(CellSummary ageing) {
    return ageings.startOf(shown()).filter(ageing.cells::contains).isPresent();
  }

  /// This design at this point, with the cells that measured a metric for it: its own, or their ageings. Whatever
  /// reads a metric from single cells takes them from here.
  public CellSummary source(Metric metric) {
    return sources.computeIfAbsent(metric, _ -> {
      List<Cell> measuring = cells.stream().map(cell -> ageings.source(metric, cell)).toList();
      return measuring.equals(cells)
          ? this
          : new CellSummary(design, baseDesign, sweep, measuring, pointName, sharedDriftIds, Ageings.NONE);
    });
  }

  /// The same with only its [#shown] repeat, whose warnings alone then apply.
  public CellSummary shownRepeat() {
    return new CellSummary(design, baseDesign, sweep, List.of(shown()), pointName, Set.of(), ageings);
  }

  public String design() {
    return design;
  }

  /// The base of a named design, and any other design itself.
  public String baseDesign() {
    return baseDesign;
  }

  public SortedMap<String, String> sweep() {
    return sweep;
  }

  /// All repeats in order, whatever became of them.
  public List<Cell> cells() {
    return cells;
  }

  /// The sweep point in words, which no other point of the run has; empty without a sweep.
  public String pointName() {
    return pointName;
  }

  /// The cells of the run whose drift all the designs in their turns share.
  Set<String> sharedDriftIds() {
    return sharedDriftIds;
  }

  /// Design and sweep point.
  public String name() {
    return sweep.isEmpty() ? design : design + " (" + pointName() + ")";
  }

  /// The repeats that count: complete ones, and only the first of simulated copies with one seed.
  public List<Cell> measured() {
    return measured;
  }

  /// The repeat to show where one must stand for all: the first that counts, otherwise the first.
  public Cell shown() {
    return measured.isEmpty() ? cells.getFirst() : measured.getFirst();
  }

  /// Returns the estimate of a metric, if any repeat that counts measured it.
  public Optional<Estimate> estimate(Metric metric) {
    return estimates.computeIfAbsent(metric,
        _ -> Optional.of(values(source(metric).cells, metric)).filter(all -> all.length > 0).map(metric::aggregate));
  }

  /// Returns the estimate of a study's metric.
  public Optional<Estimate> estimate(MetricSpec metric) {
    return estimate(Metric.stored(metric));
  }

  /// Returns the median of a metric; NaN if it was not measured.
  public double median(Metric metric) {
    return estimate(metric).map(Estimate::median).orElse(Double.NaN);
  }

  /// Returns the median of a study's metric; NaN if it was not measured.
  public double median(MetricSpec metric) {
    return estimate(metric).map(Estimate::median).orElse(Double.NaN);
  }

  /// Returns the estimate of a metric in one phase, for those that a phase has.
  public Optional<Estimate> estimate(Metric metric, String phase) {
    return estimate(metric.in(phase));
  }

  /// Measured phases other than the usual ones, `max` and `run`, in order of appearance.
  public Set<String> otherPhases() {
    Set<String> names = new LinkedHashSet<>();
    cells.forEach(cell -> cell.phases().stream().filter(Phase::isMeasured).map(Phase::name)
        .filter(name -> !name.equals(Phase.MAX) && !name.equals(Phase.RUN)).forEach(names::add));
    return Collections.unmodifiableSet(names);
  }

  /// The meaning of the interval ends that are shown next to the medians, for the repeats that count; see
  /// [Estimate#kind].
  public String kind() {
    return MedianInterval.kind(measured().size());
  }

  /// Kinds of marks on any repeat, in order of appearance.
  public Set<MarkKind> marks() {
    Set<MarkKind> marks = new LinkedHashSet<>();
    cells.forEach(cell -> cell.marks().stream().map(Mark::kind).forEach(marks::add));
    return Collections.unmodifiableSet(marks);
  }

  /// The warnings that affect a metric, on any repeat but the disturbed ones that others replace.
  public List<MarkKind> warnings(Metric metric) {
    return warnings.computeIfAbsent(metric, _ -> Repeats.preferred(source(metric).cells, metric).stream()
        .flatMap(cell -> Warnings.on(cell, metric).stream()).distinct().toList());
  }

  /// The warnings that cast doubt on the estimate of a metric: those of the repeats in it, or of all if none counts.
  public List<MarkKind> doubts(Metric metric) {
    List<Cell> repeats = source(metric).cells;
    List<Cell> counted = Repeats.counted(repeats, metric);
    // Dropping overloaded repeats leaves the good ones, so overload taints the estimate too.
    return Repeats.preferred(repeats, metric).stream()
        .filter(cell -> counted.isEmpty() || cell.isComplete() || counted.contains(cell))
        .flatMap(cell -> Warnings.on(cell, metric).stream()).filter(Warnings::isDoubt).distinct().toList();
  }

  /// Whether it scans and has no gets.
  public boolean onlyScans() {
    return estimate(Metric.SCAN_FILE_READS).isPresent() && estimate(Metric.FILE_READS).isEmpty();
  }

  /// Whether any phase of any repeat was overloaded.
  public boolean isOverloaded() {
    return marks().contains(MarkKind.OVERLOADED);
  }

  /// Operations of all repeats after loading that started and ended neither ok nor with an absent key.
  public long errors() {
    return counts().stream().mapToLong(OperationCount::errors).sum();
  }

  /// Operations of all repeats after loading that answered that the key is absent.
  public long notFound() {
    return counts().stream().mapToLong(OperationCount::notFound).sum();
  }

  /// Reads of all repeats after loading that came while the insert of their record was under way, and found nothing.
  public long earlyReads() {
    return cells.stream().flatMap(cell -> cell.phases().stream()).filter(Phase::isMeasured)
        .mapToLong(Phase::earlyReads).sum();
  }

  /// Values of a metric over the repeats that count, for tests of significance; leaves out repeats that were spared
  /// work or slowed down.
  public double[] values(Metric metric) {
    return samples.computeIfAbsent(metric,
        _ -> values(source(metric).cells.stream().filter(Repeats::isLikeOthers).toList(), metric)).clone();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CellSummary that && design.equals(that.design) && sweep.equals(that.sweep)
        && cells.equals(that.cells);
  }

  @Override
  public int hashCode() {
    return Objects.hash(design, sweep);
  }

  @Override
  public String toString() {
    return name();
  }

  private List<OperationCount> counts() {
    return cells.stream()
        .flatMap(cell -> cell.phases().stream())
        .filter(Phase::isMeasured)
        .flatMap(phase -> phase.operations().stream())
        .toList();
  }

  private static double[] values(List<Cell> cells, Metric metric) {
    return Repeats.counted(cells, metric).stream()
        .map(metric::of)
        .filter(OptionalDouble::isPresent)
        .mapToDouble(OptionalDouble::getAsDouble)
        .toArray();
  }
}
