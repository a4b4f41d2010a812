package org.rumbench.analysis.verdict;

import static org.rumbench.analysis.verdict.BaselineRatio.refusal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.Ageings;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.MetricChoice;
import org.rumbench.analysis.metric.NetCpuTime;
import org.rumbench.analysis.metric.Repeats;
import org.rumbench.analysis.metric.SharedDrift;
import org.rumbench.analysis.metric.StoredGoals;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.result.Aggregation;
import org.rumbench.result.Cell;
import org.rumbench.result.Goal;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;
import org.rumbench.result.VariantCells;

/// What became of one goal for one design at one point: the figure of each, their ratio, and whether it lies within the
/// bounds.
///
/// The ratio is taken repeat by repeat, so that what changes the machine from one repeat to the next changes both
/// sides; median and interval are those of these ratios, or after turns those of the [PairedRatio].
/// Repeats on which nothing may be judged are left out, and named.
///
/// @param goal      what is asked
/// @param design    of whom
/// @param sweep     at which point
/// @param reference whom it is held against, or the same design's name and its other point; null for nobody
/// @param own       the design's figure; null when it was not measured
/// @param other     the reference's figure; null when there is none
/// @param ratio     own over other; null when there is none
/// @param leftOut   for each repeat that was left out, why
/// @param gaps      repeats that count but have no value, which may be the worst: a node that never recovered, say
public record GoalRow(
    Goal goal, String design, SortedMap<String, String> sweep, @Nullable String reference, @Nullable Estimate own,
    @Nullable Estimate other, @Nullable Estimate ratio, List<MarkKind> leftOut, int gaps) {

  private static final Set<MarkKind> TELLING =
      Set.of(MarkKind.OVERLOADED, MarkKind.FAILED, MarkKind.MISSED_WRITES, MarkKind.COPIES_DIFFER);

  /// Copies the collections.
  public GoalRow {
    sweep = Collections.unmodifiableSortedMap(new TreeMap<>(sweep));
    leftOut = List.copyOf(leftOut);
  }

  /// What can be said of a goal.
  public enum Verdict {
    /// The median lies within the bounds.
    MET,
    /// It does not.
    MISSED,
    /// There is nothing to judge by.
    NOT_MEASURED
  }

  /// The rows of a run, goal by goal, designs in display order; empty when it has no goals. Checks are left to
  /// [CheckRow].
  public static List<GoalRow> of(RunRecord run) {
    return StoredGoals.of(run).stream()
        .filter(goal -> goal.expectation() == null).flatMap(goal -> of(run, goal).stream()).toList();
  }

  /// A goal is judged on the defaults, never on their variants.
  static List<GoalRow> of(RunRecord whole, Goal goal) {
    RunRecord run = VariantCells.defaults(whole);
    SortedMap<String, String> against = Objects.requireNonNullElse(run.experiment().against(), new TreeMap<>());
    return asked(run, goal, against).stream().flatMap(design -> points(run, goal, design).stream()
        .map(point -> pairedRow(run, goal, design, point, reference(goal, design, against))
            .orElseGet(() -> row(run, goal, design, point, reference(goal, design, against))))).toList();
  }

  private static @Nullable String reference(Goal goal, String design, SortedMap<String, String> against) {
    return goal.againstDesign() != null
        ? goal.againstDesign()
        : goal.againstPoint() != null ? design : against.get(design);
  }

  /// The designs that the goal names; else those of its point that are held against another, and of a value, all if
  /// none is.
  private static List<String> asked(RunRecord run, Goal goal, SortedMap<String, String> against) {
    List<String> named = goal.designs();
    if (named != null) {
      return run.experiment().designs().stream().filter(named::contains).toList();
    }
    List<String> present = run.experiment().designs().stream()
        .filter(design -> run.cells().stream().anyMatch(cell -> isOf(cell, goal, design))).toList();
    List<String> held = present.stream().filter(design -> goal.againstPoint() != null
        || !design.equals(Objects.requireNonNullElse(reference(goal, design, against), design))).toList();
    return held.isEmpty() && !goal.isRatio() ? present : held;
  }

  private static boolean isOf(Cell cell, Goal goal, String design) {
    return cell.design().equals(design)
        && (goal.point() == null || isAt(cell, goal.point()));
  }

  /// A point is a named one, or a value of the only swept key.
  private static boolean isAt(Cell cell, String point) {
    return cell.sweep().size() == 1 && cell.sweep().containsValue(point);
  }

  /// Where it is asked: the goal's own point, else every workload, since figures of different points are no repeats.
  private static Collection<SortedMap<String, String>> points(RunRecord run, Goal goal, String design) {
    List<SortedMap<String, String>> points = (goal.point() == null ? CellSummary.ofWorkloads(run) : CellSummary.of(run))
        .stream().filter(each -> isOf(each.shown(), goal, design)).map(CellSummary::sweep).toList();
    List<SortedMap<String, String>> measuring =
        points.stream().filter(point -> goal.point() != null || !isLeftOutByMethod(run, goal, design, point)).toList();
    return points.isEmpty() ? List.of(new TreeMap<>()) : measuring.isEmpty() ? points : measuring;
  }

  /// Whether a workload lacks the goal's metric only because it started from a prepared store, as one of reads does.
  private static boolean isLeftOutByMethod(RunRecord run, Goal goal, String design, Map<String, String> sweep) {
    Metric metric = metric(run, goal, sweep);
    return sources(run, metric, cell -> cell.design().equals(design) && cell.sweep().equals(sweep)).stream()
        .allMatch(cell -> cell.isComplete() && metric.of(cell).isEmpty() && Ageings.isLeftToAgeing(metric, cell));
  }

  private static GoalRow row(
      RunRecord run, Goal goal, String design, SortedMap<String, String> sweep, @Nullable String reference) {
    Metric metric = metric(run, goal, sweep);
    List<MarkKind> leftOut = new ArrayList<>();
    List<Cell> counted = new ArrayList<>();
    sources(run, metric, cell -> isOf(cell, goal, design) && cell.sweep().equals(sweep))
        .forEach(cell -> refusal(cell, metric).ifPresentOrElse(leftOut::add, () -> counted.add(cell)));
    List<Cell> references = sources(run, metric, each -> isReference(each, sweep, goal, reference));
    List<Double> own = new ArrayList<>();
    List<Double> other = new ArrayList<>();
    List<Cell> bases = new ArrayList<>();
    for (Cell cell : Repeats.withoutCopies(counted)) {
      metric.of(cell).ifPresent(own::add);
      Optional<Cell> base = references.stream().filter(each -> each.repeat() == cell.repeat()).findFirst();
      if (goal.isRatio()) {
        base.flatMap(each -> refusal(each, metric)).ifPresent(leftOut::add);
      }
      OptionalDouble held = base.filter(each -> refusal(each, metric).isEmpty())
          .map(metric::of)
          .orElse(OptionalDouble.empty());
      held.ifPresent(other::add);
      base.ifPresent(bases::add);
    }
    return new GoalRow(goal, design, sweep, referenceName(goal, reference),
        estimate(metric, own), estimate(metric, other), BaselineRatio.byRepeat(metric, counted, bases).orElse(null),
        leftOut, Repeats.withoutCopies(counted).size() - own.size());
  }

  /// The metric that the point has for the quantity that a goal names.
  private static Metric metric(RunRecord run, Goal goal, Map<String, String> sweep) {
    List<Cell> cells = run.cells().stream().filter(cell -> cell.sweep().equals(sweep)).toList();
    return MetricChoice.of(run, cells, MetricCatalogue.ofGoal(goal));
  }

  /// The cells that measured a metric for the chosen ones.
  private static List<Cell> sources(RunRecord run, Metric metric, Predicate<Cell> isChosen) {
    Ageings ageings = Ageings.of(run);
    return run.cells().stream().filter(isChosen).map(cell -> ageings.source(metric, cell)).toList();
  }

  /// The row of a goal on the ratio of two that took turns. A disturbance meets both, so no repeat is left out for it.
  private static Optional<GoalRow> pairedRow(
      RunRecord run, Goal goal, String design, SortedMap<String, String> sweep, @Nullable String reference) {
    Metric metric = metric(run, goal, sweep);
    List<CellSummary> summaries = goal.isRatio() ? CellSummary.of(run) : List.of();
    Optional<PairedRatio> paired = summaries.stream()
        .filter(own -> own.design().equals(design) && own.sweep().equals(sweep))
        .flatMap(own -> summaries.stream().filter(other -> isReference(other.shown(), sweep, goal, reference))
            .flatMap(other -> PairedRatio.of(metric, own, other).stream()))
        .findFirst();
    return paired.map(pair -> {
      List<MarkKind> leftOut = Stream.of(pair.subject(), pair.reference()).flatMap(each -> each.cells().stream())
          .flatMap(cell -> refusal(cell, metric).stream()).filter(kind -> kind != MarkKind.DISTURBED).toList();
      return new GoalRow(goal, design, sweep, referenceName(goal, reference),
          pair.subject().estimate(metric).orElse(null), pair.reference().estimate(metric).orElse(null),
          pair.estimate(), leftOut, 0);
    });
  }

  private static @Nullable String referenceName(Goal goal, @Nullable String reference) {
    return goal.againstPoint() == null ? reference : reference + " at " + goal.againstPoint();
  }

  private static boolean isReference(Cell other, Map<String, String> sweep, Goal goal, @Nullable String reference) {
    String point = goal.againstPoint();
    return other.design().equals(reference)
        && (point == null ? other.sweep().equals(sweep) : isAt(other, point));
  }

  private static @Nullable Estimate estimate(Metric metric, List<Double> values) {
    return values.isEmpty()
        ? null
        : metric.aggregate(values.stream().mapToDouble(Double::doubleValue).toArray());
  }

  /// The goal for people; with the sweep point where it has none of its own.
  public String name() {
    return goal.point() != null || sweep.isEmpty()
        ? goal.name()
        : goal.name() + ", " + sweep.entrySet().stream().map(each -> each.getKey() + " = " + each.getValue())
            .collect(Collectors.joining(", "));
  }

  /// The estimate that the bounds are on.
  public @Nullable Estimate judged() {
    return goal.isRatio() ? ratio : own;
  }

  /// The verdict on the median.
  public Verdict verdict() {
    Estimate estimate = judged();
    return estimate == null
        ? Verdict.NOT_MEASURED
        : goal.isMetBy(estimate.median()) ? Verdict.MET : Verdict.MISSED;
  }

  /// Whether the whole interval agrees with the verdict. A range is no interval; and where repeats were left out because
  /// the design was overloaded, failed or missed writes, the rest are the good ones.
  public boolean isCertain() {
    Estimate estimate = judged();
    if (estimate != null && MetricCatalogue.ofGoal(goal).spec().aggregation() == Aggregation.WORST) {
      // One counter-example is proof; its absence needs as many repeats as an interval does.
      return verdict() == Verdict.MISSED
          || (leftOut.isEmpty() && gaps == 0 && estimate.count() >= MedianInterval.FEWEST);
    }
    if (estimate == null || !estimate.isInterval() || gaps > 0 || !Collections.disjoint(leftOut, TELLING)) {
      return false;
    }
    double low = Objects.requireNonNull(estimate.low());
    double high = Objects.requireNonNull(estimate.high());
    Double least = goal.atLeast();
    Double most = goal.atMost();
    // An undecided paired interval may end at exactly 1, which must not prove a bound of 1.
    return verdict() == Verdict.MET
        ? (estimate.isPaired()
            ? goal.isMetBy(Math.nextDown(low)) && goal.isMetBy(Math.nextUp(high))
            : goal.isMetBy(low) && goal.isMetBy(high))
        : (least != null && high < least) || (most != null && low > most);
  }

  /// The verdict for people: `met`, `missed, uncertain` where the interval does not carry it, `not measured: overloaded`.
  public String words() {
    String verdict = verdict().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    String reasons = Warnings.words(leftOut);
    if (verdict() == Verdict.NOT_MEASURED) {
      boolean lacksSamples = own == null && MetricCatalogue.ofGoal(goal).isLatency();
      return verdict + (!leftOut.isEmpty() ? ": " + reasons : lacksSamples ? ": too few successful operations" : "");
    }
    return verdict + (isCertain() ? "" : ", uncertain") + (gaps == 0 ? "" : " (" + gaps + " without a value)")
        + (leftOut.isEmpty() ? "" : " (" + leftOut.size() + " left out: " + reasons + ")");
  }

  /// Whether a repeat has no value, or was left out for a reason that lies with the design.
  boolean mayLackWorstRepeats() {
    return gaps > 0 || leftOut.stream().anyMatch(TELLING::contains);
  }

  /// The warnings that affect the goal's metric in the repeats that the verdict rests on; empty if there are none.
  public String warnings(RunRecord run) {
    return warnings(run, Warnings::isDoubt);
  }

  String warnings(RunRecord run, Predicate<MarkKind> isNamed) {
    Metric metric = metric(run, goal, sweep);
    String baseline = reference(goal, design, Objects.requireNonNullElse(run.experiment().against(), new TreeMap<>()));
    Set<String> driftIds = SharedDrift.cellIds(run);
    List<Cell> references = sources(run, metric, each -> goal.isRatio() && isReference(each, sweep, goal, baseline));
    return Warnings.words(sources(run, metric, cell -> isOf(cell, goal, design) && cell.sweep().equals(sweep)).stream()
        .flatMap(cell -> withReferences(metric, cell, driftIds, references.stream()
            .filter(each -> ratio == null || !ratio.isPaired() || each.repeat() == cell.repeat()).toList()))
        .filter(cell -> judged() != null && refusal(cell, metric)
            .filter(kind -> kind != MarkKind.DISTURBED || ratio == null || !ratio.isPaired()).isEmpty())
        .flatMap(cell -> Warnings.on(cell, metric).stream()).filter(isNamed).toList());
  }

  private static Stream<Cell> withReferences(Metric metric, Cell cell, Set<String> driftIds, List<Cell> references) {
    return Stream.concat(Stream.of(SharedDrift.unmarked(metric, cell, references, driftIds)),
        references.stream().map(each -> SharedDrift.unmarked(metric, each, List.of(cell), driftIds)));
  }

  /// For a goal on throughput, the median CPU time per operation of the design, then of its baseline: `3.1 / 4.5 µs`.
  /// Empty for other goals, and where it was not measured.
  public String cpuPerOperation(RunRecord run) {
    if (!MetricCatalogue.ofGoal(goal).unit().equals("op/s")) {
      return "";
    }
    String baseline = reference(goal, design, Objects.requireNonNullElse(run.experiment().against(), new TreeMap<>()));
    List<Cell> cells = run.cells().stream().filter(cell -> isOf(cell, goal, design) && cell.sweep().equals(sweep)).toList();
    Stream<Cell> others = run.cells().stream().filter(each -> isReference(each, sweep, goal, baseline));
    String text = cpuMicros(cells.stream());
    Double floorMicros = run.floor().noopProcessorMicros();
    boolean hasFloor = floorMicros != null && cells.stream().anyMatch(cell ->
        cell.phase(Phase.MAX).filter(max -> NetCpuTime.micros(run.floor(), cell, max).isPresent()).isPresent());
    return text.isEmpty() ? "" : text + (other == null ? "" : " / " + cpuMicros(others)) + " µs"
        + (hasFloor ? String.format(Locale.ROOT, ", of which %.1f are the no-op engine's", floorMicros) : "");
  }

  private String cpuMicros(Stream<Cell> cells) {
    Metric metric = MetricCatalogue.ofGoal(goal);
    String phase = metric.spec().phase();
    double[] micros = cells.filter(cell -> refusal(cell, metric).isEmpty() && !cell.phases().isEmpty())
        .flatMapToDouble(cell -> Metric.CPU_PER_OPERATION.of(cell, phase == null ? cell.phases().getLast().name() : phase).stream())
        .toArray();
    return micros.length == 0 ? "" : String.format(Locale.ROOT, "%.1f", MedianInterval.median(micros));
  }

  /// Counts the verdicts: `Goals: 11 met, 3 missed (2 of these verdicts uncertain).`
  public static String tally(List<GoalRow> rows) {
    List<String> counts = new ArrayList<>();
    for (Verdict verdict : Verdict.values()) {
      long count = rows.stream().filter(row -> row.verdict() == verdict).count();
      if (count > 0) {
        counts.add(count + " " + verdict.name().toLowerCase(Locale.ROOT).replace('_', ' '));
      }
    }
    long uncertain = rows.stream().filter(row -> row.judged() != null && !row.isCertain()).count();
    return "Goals: " + String.join(", ", counts)
        + (uncertain == 0 ? "." : " (" + uncertain + " of these verdicts uncertain).");
  }
}
