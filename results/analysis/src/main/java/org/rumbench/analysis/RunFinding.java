package org.rumbench.analysis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// What a run found, in words. Byte counts vary little between repeats, so their ratios are stated as measured; a
/// design is called best only where [Leaders] finds it so.
public final class RunFinding {
  /// Smaller ratios are not worth the lead sentence.
  private static final double NOTABLE = 1.1;
  /// A single run's tail latencies are not contrasted below this ratio.
  private static final double NOTABLE_TAIL = 2;
  private static final int MOST_CONTRASTS = 2;
  /// A sentence names every design or point, up to this many.
  static final int MAX_NAMED = 5;
  private static final int LONGEST_LIST = 120;
  private static final List<Metric> STATED_FIRST = List.of(Metric.ENGINE_WRITE, Metric.MEMORY_PER_KEY);

  private final RunRecord run;
  private final List<CellSummary> summaries;
  private final List<List<CellSummary>> points;
  private final List<Metric> metrics;
  private final Leaders leaders;

  /// At least two designs or points, from the lowest in a metric to the highest. Those with a value of 0 have no ratio,
  /// and are left out; `hasAll` is then false.
  private record Contrast(Metric metric, List<CellSummary> sorted, boolean hasAll) {
    CellSummary low() {
      return sorted.getFirst();
    }

    CellSummary high() {
      return sorted.getLast();
    }

    double ratio() {
      return value(high(), metric) / value(low(), metric);
    }

    boolean isFreeOfDoubt() {
      return doubts(metric, List.of(high(), low())).isEmpty();
    }

    String words() {
      String times = String.format(Locale.ROOT, ratio() < 10 ? "%.1f times" : "%,.0f times", ratio());
      boolean isOfWrites = metric.equals(Metric.ENGINE_WRITE);
      if (!hasAll || sorted.size() == 2 || metric.isTimed() || metric.spec().direction() != Direction.LOWER) {
        return name(high(), metric)
            + (isOfWrites ? " wrote " + times + " as much as "
                : " had " + times + " the " + Headlines.noun(metric) + " of ")
            + name(low(), metric);
      }
      List<String> least = sorted.stream()
          .filter(each -> value(each, metric) <= (1 + FigureChange.LEAST) * value(low(), metric))
          .map(each -> name(each, metric)).toList();
      int first = isOfWrites && sorted.size() <= MAX_NAMED ? least.size() : sorted.size() - 1;
      List<String> others = sorted.subList(first, sorted.size() - 1).stream()
          .map(each -> String.format(Locale.ROOT, "%s %.1f", name(each, metric),
              value(each, metric) / value(low(), metric)))
          .toList();
      return list(least) + (isOfWrites ? " wrote the least, " : " had the lowest " + Headlines.noun(metric) + ", ")
          + (others.isEmpty() ? "" : String.join(", ", others) + " ") + "and " + name(high(), metric) + " " + times
          + " as much";
    }
  }

  /// Analyses the headline metrics of a run.
  public RunFinding(RunRecord run) {
    this(run, Headlines.of(run));
  }

  /// Analyses these metrics.
  public RunFinding(RunRecord run, List<Metric> metrics) {
    this.run = run;
    this.metrics = metrics;
    summaries = CellSummary.of(run);
    points = List.copyOf(summaries.stream()
        .collect(Collectors.groupingBy(CellSummary::sweep, LinkedHashMap::new, Collectors.toList())).values());
    leaders = Leaders.of(Stream.concat(Headlines.of(run).stream(), metrics.stream()).distinct().toList(), points);
  }

  /// The designs that are significantly best.
  public Leaders leaders() {
    return leaders;
  }

  /// Why nothing may be concluded from the run.
  Optional<String> refusal() {
    return hasMark(MarkKind.PROFILED)
        ? Optional.of("A profiler slowed these runs down: use the flame graphs, and do not compare the metrics.")
        : Optional.of("This is the part of one of several drivers: merge the parts before you compare anything.")
            .filter(_ -> hasMark(MarkKind.SHARE));
  }

  /// Which design is best, or why that is not known.
  String rankings() {
    List<String> sentences = new ArrayList<>();
    Map<String, List<Metric>> byVerdict = new LinkedHashMap<>();
    metrics.forEach(metric -> verdict(metric)
        .map(verdict -> isPairedAnywhere(metric) ? "Where the designs took no turns: " + verdict : verdict)
        .ifPresent(verdict -> byVerdict.computeIfAbsent(verdict, _ -> new ArrayList<>()).add(metric)));
    byVerdict.forEach((verdict, those) -> sentences.add(verdict.replace("{}", nouns(those))));
    return String.join(" ", sentences);
  }

  /// The conditions under which the metrics hold.
  public List<String> conditions() {
    return Stream.of(Footprint.describe(run), PairedFinding.droppedRounds(run),
        Footprint.hasFewKeys(run)
            ? "With so few keys, fixed allocations inflate the memory per key, and preallocated files the peak space."
            : "",
        run.cells().stream().anyMatch(Cell::isSimulated)
            ? "Throughput and latency come from a timing model."
            : "").filter(text -> !text.isEmpty()).toList();
  }

  /// Names the designs whose latency phase was too short for the cycle of their largest compaction, or may have been;
  /// else empty.
  String shortPhases() {
    List<CellSummary> doubtful = summaries.stream().filter(summary -> summary.shown().phase(Phase.RUN)
            .filter(phase -> !phase.isClosedLoop()).isPresent()
            && (summary.shown().eventSums() != null
                || value(summary, Metric.COMPACTION_CYCLES) < CompactionCycles.ENOUGH))
        .toList();
    List<String> names = doubtful.stream().map(CellSummary::design).distinct().toList();
    String spanned = doubtful.stream().anyMatch(summary -> summary.shown().eventSums() != null)
        ? "may have spanned"
        : "spanned";
    return names.isEmpty() || metrics.stream().noneMatch(Metric::isLatency)
        ? ""
        : "The latency phase " + spanned + " fewer than " + CompactionCycles.ENOUGH + " of the largest compactions of "
            + String.join(", ", names) + ", so a longer phase may show another tail; raise run.seconds.";
  }

  /// The command that would give enough repeats for a ranking, if this run has too few.
  public Optional<String> advice() {
    boolean hasTurns = metrics.stream().anyMatch(this::isPairedAnywhere);
    return metrics.stream().anyMatch(metric -> (metric.isTimed() || !hasTurns) && !contested(metric).isEmpty())
        && run.experiment().repeats() < MedianInterval.FEWEST
        ? Optional.of("For a ranking: " + run.provenance().commandLine() + " --set run.repeats=" + MedianInterval.FEWEST)
        : Optional.empty();
  }

  /// Each warning that casts doubt on a headline metric, with the metrics and the designs that it affects.
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    List<Metric> present = metrics.stream().filter(this::isPresent).toList();
    for (MarkKind kind : Stream.of(MarkKind.values()).filter(Warnings::isDoubt).toList()) {
      Map<String, Set<String>> designs = new LinkedHashMap<>();
      Map<String, Set<String>> affectedPoints = new LinkedHashMap<>();
      for (CellSummary summary : summaries) {
        Predicate<Metric> isAffected = metric -> summary.warnings(metric).contains(kind);
        String some = nouns(present.stream().filter(isAffected).toList());
        String affected = Metric.core().stream().allMatch(isAffected) ? "all metrics"
            : some.length() > LONGEST_LIST ? "several metrics" : some;
        if (!affected.isEmpty()) {
          designs.computeIfAbsent(affected, _ -> new LinkedHashSet<>()).add(summary.design());
          affectedPoints.computeIfAbsent(affected, _ -> new LinkedHashSet<>()).add(summary.pointName());
        }
      }
      List<Metric> ofFloor = present.stream().filter(metric -> metric.isLatency()
          && run.floor().warnings(Objects.requireNonNullElse(metric.spec().phase(), Phase.RUN)).stream()
              .anyMatch(mark -> mark.kind() == kind)).toList();
      if (!ofFloor.isEmpty()) {
        designs.computeIfAbsent(nouns(ofFloor), _ -> new LinkedHashSet<>()).add("the floor");
      }
      if (!designs.isEmpty()) {
        warnings.add(designs.entrySet().stream().map(each -> {
          List<String> at = List.copyOf(affectedPoints.getOrDefault(each.getKey(), Set.of()));
          return each.getKey() + " of " + list(List.copyOf(each.getValue()))
              + (at.isEmpty() || at.size() == points.size() ? ""
                  : at.size() > MAX_NAMED ? " at " + at.size() + " of " + points.size() + " points"
                      : " with " + list(at));
        }).collect(Collectors.joining("; ", Warnings.explanation(run, kind) + ": ", ".")));
      }
    }
    return warnings;
  }

  String measured() {
    List<Metric> counts = Stream.concat(STATED_FIRST.stream().filter(metrics::contains), metrics.stream())
        .distinct().filter(metric -> !metric.isTimed())
        // An external engine's peak omits preallocated space, which ours includes.
        .filter(metric -> !metric.equals(Metric.ENGINE_SPACE_PEAK) || !hasMark(MarkKind.OWN_COUNTERS))
        .filter(metric -> !metric.equals(Metric.MEMORY_PER_KEY) || !Footprint.hasFewKeys(run)).toList();
    List<String> clauses = counts.stream().flatMap(metric -> contrast(metric).stream())
        .sorted(Comparator.comparingDouble(each -> STATED_FIRST.contains(each.metric) ? -Double.MAX_VALUE
            : each.metric.equals(Metric.ENGINE_SPACE_PEAK) ? 0 : -each.ratio()))
        .limit(MOST_CONTRASTS).map(Contrast::words).toList();
    if (clauses.isEmpty()) {
      clauses = Stream.concat(counts.stream(), metrics.stream().filter(Metric::isTimed))
          .flatMap(metric -> range(metric).stream())
          .limit(summaries.size() == 1 ? MOST_CONTRASTS : 1).toList();
    }
    return clauses.isEmpty() ? "" : "In this run " + String.join("; ", clauses) + ".";
  }

  /// The first large contrast in a tail latency that no warning affects, if there are too few repeats for a ranking.
  Optional<String> tail() {
    return metrics.stream()
        .filter(metric -> metric.isLatency() && metric.key().matches(".*p999?") && !contested(metric).isEmpty()
            && run.experiment().repeats() < MedianInterval.FEWEST
            && points.stream().allMatch(point -> Leaders.obstacle(metric, point).isEmpty()))
        .flatMap(metric -> contrast(metric).stream())
        .filter(contrast -> contrast.isFreeOfDoubt() && contrast.ratio() >= NOTABLE_TAIL).findFirst()
        .map(contrast -> "In the same run " + contrast.words() + ".");
  }

  /// The largest ratio between designs, preferably without warnings.
  private Optional<Contrast> contrast(Metric metric) {
    Comparator<CellSummary> order = Comparator.comparingDouble(summary -> value(summary, metric));
    return points.stream()
        .map(group -> new Contrast(metric,
            group.stream().filter(summary -> value(summary, metric) > 0).sorted(order).toList(),
            group.stream().noneMatch(summary -> value(summary, metric) == 0)))
        .filter(contrast -> contrast.sorted.size() > 1)
        .max(Comparator.comparing(Contrast::isFreeOfDoubt).thenComparingDouble(Contrast::ratio))
        .filter(contrast -> contrast.ratio() >= NOTABLE);
  }

  Optional<String> range(Metric metric) {
    List<CellSummary> present = summaries.stream().filter(summary -> summary.values(metric).length > 0).toList();
    // A timing under a warning would often be the best, because work was deferred or left out.
    List<CellSummary> sound = present.stream().filter(each -> !metric.isTimed() || each.doubts(metric).isEmpty()).toList();
    List<CellSummary> sorted = (sound.size() > 1 ? sound : present).stream()
        .sorted(Comparator.comparingDouble(summary -> value(summary, metric))).toList();
    if (sorted.isEmpty()) {
      return Optional.empty();
    }
    String low = Units.format(value(sorted.getFirst(), metric), metric.unit(), Units::number);
    String high = Units.format(value(sorted.getLast(), metric), metric.unit(), Units::number);
    String values = low.equals(high)
        ? " came to " + low + (sorted.size() < summaries.size() ? " for " + list(sorted.stream().map(CellSummary::name).toList()) : "")
            + doubts(metric, sorted)
        : points.size() == 1 && sorted.size() > 2 && sorted.size() <= MAX_NAMED
        ? " was " + list(sorted.stream()
            .map(each -> Units.format(value(each, metric), metric.unit(), Units::number) + " for " + name(each, metric))
            .toList())
        : " ranged from " + low + " for " + name(sorted.getFirst(), metric) + " to " + high + " for "
            + name(sorted.getLast(), metric);
    boolean isModelled = metric.isTimed() && sorted.getFirst().shown().isSimulated();
    return Optional.of((isModelled ? "modelled " : "") + Headlines.noun(metric) + values);
  }

  /// A sentence on the ranking in a metric, with `{}` in place of the metric.
  private Optional<String> verdict(Metric metric) {
    List<Integer> contested = contested(metric);
    List<String> best = contested.stream().flatMap(point -> leaders.at(point, metric).stream()).toList();
    if (!best.isEmpty() && best.size() == contested.size()) {
      return Optional.of(Set.copyOf(best).size() > 1
          ? "The best design in {} depends on the point."
          : best.getFirst() + " is best in {}" + (best.size() > 1 ? " at every point." : "."));
    }
    if (contested.isEmpty() || !metric.isTimed()) {
      return Optional.empty();
    }
    if (leaders.separates(metric)) {
      return Optional.of("Some designs differ in {}, but none is best throughout.");
    }
    int repeats = summaries.stream().mapToInt(summary -> summary.values(metric).length).max().orElse(0);
    return contested.stream().flatMap(point -> Leaders.obstacle(metric, points.get(point)).stream()).findFirst()
        .map(obstacle -> "No ranking in {}: " + obstacle + ".")
        .or(() -> Optional.of("No ranking in {}: there are too many comparisons; run fewer designs or points.")
            .filter(_ -> repeats >= MedianInterval.FEWEST && repeats < leaders.neededRepeats()))
        .or(() -> Optional.of(repeats < MedianInterval.FEWEST
            ? "Too uncertain to rank: " + (repeats == 1 ? "one repeat does" : repeats + " repeats do")
                + " not separate the designs in {}."
            : "The designs do not separate in {} over " + repeats + " repeats."));
  }

  /// The indexes of the points at which at least two designs have comparable values, and only repeats can rank them.
  private List<Integer> contested(Metric metric) {
    return IntStream.range(0, points.size()).filter(point -> metric.spec().direction() != Direction.NONE
        && !leaders.isPaired(point, metric)
        && points.get(point).stream().filter(each -> each.values(metric).length > 0).count() > 1).boxed().toList();
  }

  private boolean isPairedAnywhere(Metric metric) {
    return IntStream.range(0, points.size()).anyMatch(point -> leaders.isPaired(point, metric));
  }

  private boolean hasMark(MarkKind kind) {
    return run.cells().stream().anyMatch(cell -> cell.hasMark(kind));
  }

  private boolean isPresent(Metric metric) {
    return run.cells().stream().anyMatch(cell -> metric.of(cell).isPresent());
  }

  /// Lists metrics; all latencies together are just "latency".
  private String nouns(List<Metric> those) {
    boolean hasAllLatencies = metrics.stream().filter(Metric::isLatency).filter(this::isPresent)
        .allMatch(those::contains);
    List<String> nouns = those.stream()
        .map(metric -> hasAllLatencies && metric.isLatency() ? "latency" : Headlines.noun(metric)).distinct().toList();
    return list(nouns);
  }

  static String list(List<String> names) {
    return names.size() < 2
        ? String.join("", names)
        : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
  }

  private static String name(CellSummary summary, Metric metric) {
    return summary.name() + doubts(metric, List.of(summary));
  }

  private static String doubts(Metric metric, List<CellSummary> summaries) {
    String words = Warnings.words(summaries.stream().flatMap(summary -> summary.doubts(metric).stream()).toList());
    return words.isEmpty() ? "" : " (" + words + ")";
  }

  static double value(CellSummary summary, Metric metric) {
    double[] values = summary.values(metric);
    return values.length == 0 ? Double.NaN : metric.aggregate(values).median();
  }
}
