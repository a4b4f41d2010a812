package org.rumbench.analysis;

import static org.rumbench.analysis.RunFinding.list;
import static org.rumbench.analysis.RunFinding.value;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.PairVerdict.Outcome;
import org.rumbench.result.AgedStore;
import org.rumbench.result.RunRecord;

/// The sentences of the first screen: one for each metric with a decided pair, and one for the undecided metrics. Each
/// template puts [PairVerdict]s into words, and has no rule of its own.
final class AnswerSentence {
  private static final int MAX_SENTENCES = 3;
  /// More names or values than this are counted, or given as a range.
  private static final int MAX_LISTED = 3;

  private final RunAnswer.Kind kind;
  private final Rivals rivals;

  AnswerSentence(RunRecord run, RunAnswer.Kind kind) {
    this.kind = kind;
    this.rivals = new Rivals(run, kind);
  }

  /// In the order of the metrics, but differences first; empty if nothing was measured.
  String of(List<Metric> metrics) {
    List<String> differences = new ArrayList<>();
    List<String> values = new ArrayList<>();
    List<PairVerdict> undecided = new ArrayList<>();
    int upToThroughput = 0;
    for (Metric metric : metrics.stream().filter(each -> !measured(each).isEmpty()).toList()) {
      List<PairVerdict> verdicts = verdicts(metric);
      if (kind == RunAnswer.Kind.SWEEP && !verdicts.isEmpty()) {
        differences.add(alongSweep(metric, verdicts));
      } else if (verdicts.stream().anyMatch(PairVerdict::isDecided)) {
        differences.addAll(differences(metric, verdicts));
        upToThroughput = metric.equals(Metric.MAX_THROUGHPUT) ? differences.size() : upToThroughput;
      } else if (verdicts.stream().allMatch(each -> each.outcome() == Outcome.EQUAL)) {
        values.add(withoutDifference(metric, verdicts));
      } else {
        undecided.addAll(verdicts);
      }
    }
    // A decided throughput takes the last place from what is undecided.
    List<String> last = undecided.isEmpty() || upToThroughput == MAX_SENTENCES
        ? List.of()
        : List.of(undecided(undecided));
    Stream<String> first = Stream.concat(differences.stream(), values.stream()).limit(MAX_SENTENCES - last.size());
    return Stream.concat(first, last.stream())
        .map(each -> Character.toUpperCase(each.charAt(0)) + each.substring(1)).collect(Collectors.joining(" "));
  }

  /// Designs with different baselines were not compared with each other, so their range would mislead.
  private String withoutDifference(Metric metric, List<PairVerdict> verdicts) {
    if (kind == RunAnswer.Kind.BASELINE && !verdicts.isEmpty()) {
      return "against each design's baseline, %s is %s.".formatted(noun(metric), PairVerdict.withinMargin(verdicts));
    }
    String equality = verdicts.isEmpty() ? "" : PairVerdict.withinMargin(verdicts) + ": ";
    return "%s is %s%s.".formatted(noun(metric), equality, range(metric, measured(metric)));
  }

  /// A sentence on the first point that has the metric; empty if no pair is decided there.
  Optional<String> atFirstPoint(Metric metric) {
    return grouped(verdicts(metric), each -> each.subject().pointName()).values().stream().findFirst()
        .filter(first -> !wins(metric, first).isEmpty())
        .map(first -> isOfOnePreparedPoint(metric)
            ? betweenDesigns(metric, noun(metric), first)
            : atPoint(metric, noun(metric), first))
        .map(text -> Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".");
  }

  private List<PairVerdict> verdicts(Metric metric) {
    return kind == RunAnswer.Kind.SWEEP
        ? steps(metric)
        : measured(metric).stream().flatMap(own -> rivals.verdicts(metric, own).stream()).toList();
  }

  /// Each design at the last point against the first. Unordered points, and those of a single design, are first
  /// sorted by their mean value.
  private List<PairVerdict> steps(Metric metric) {
    List<List<CellSummary>> points = new ArrayList<>(grouped(measured(metric), CellSummary::pointName).values());
    if (points.size() > 2 && (rivals.isOfOneDesign() || !measured(metric).stream().allMatch(this::isAtNumber))) {
      points.sort(Comparator.comparingDouble(point -> statistics(metric, point).getAverage()));
    }
    return points.size() < 2 ? List.of() : points.getLast().stream()
        .flatMap(last -> points.getFirst().stream().filter(first -> first.design().equals(last.design()))
            .map(first -> PairVerdict.of(metric, last, first)))
        .toList();
  }

  private boolean isAtNumber(CellSummary summary) {
    return summary.sweep().values().stream().allMatch(text -> text.matches("[0-9.]+"));
  }

  private List<String> differences(Metric metric, List<PairVerdict> verdicts) {
    boolean isOfOnePoint = rivals.points().size() == 1 || isOfOnePreparedPoint(metric);
    if (kind != RunAnswer.Kind.BASELINE) {
      return List.of(isOfOnePoint ? betweenDesigns(metric, noun(metric), verdicts) + "." : byPoint(metric, verdicts));
    }
    return isOfOnePoint
        ? grouped(verdicts, each -> each.reference().design()).values().stream()
            .map(some -> againstBaseline(metric, some)).toList()
        : grouped(verdicts, each -> each.subject().design()).values().stream()
            .filter(some -> some.stream().anyMatch(PairVerdict::isDecided))
            .map(some -> againstBaselineByPoint(metric, some)).toList();
  }

  /// A store's ageing and its only workload each have their own metrics, so neither needs to be named.
  private boolean isOfOnePreparedPoint(Metric metric) {
    boolean isOfAgeing = measured(metric).stream().allMatch(each -> AgedStore.isAgeing(each.shown()));
    boolean isPrepared = measured(metric).stream().allMatch(each -> AgedStore.isPrepared(each.shown()));
    return grouped(measured(metric), CellSummary::pointName).size() == 1
        && (isOfAgeing || (isPrepared && rivals.points().size() == 2));
  }

  /// "Write amplification is lowest for wisckey: 2.04 against 2.42 for bitcask and 6.61 for leveled". It names the
  /// design with the most decided pairs in its favour, and those that beat the same others.
  private String betweenDesigns(Metric metric, String noun, List<PairVerdict> verdicts) {
    Map<List<String>, List<CellSummary>> winnersByLosers = new LinkedHashMap<>();
    grouped(wins(metric, verdicts), each -> each.subject().design()).values().forEach(wins -> winnersByLosers
        .computeIfAbsent(wins.stream().map(each -> each.reference().name()).toList(), _ -> new ArrayList<>())
        .add(wins.getFirst().subject()));
    List<String> beaten = winnersByLosers.keySet().stream().max(Comparator.comparingInt(List::size)).orElseThrow();
    List<CellSummary> winners = winnersByLosers.getOrDefault(beaten, List.of());
    List<CellSummary> losers = measured(metric).stream().filter(each -> beaten.contains(each.name())).toList();
    // A sentence that names only some rivals leaves out those with a warning, if it can.
    List<CellSummary> clean = losers.stream().filter(each -> each.doubts(metric).isEmpty()).toList();
    List<CellSummary> some = clean.isEmpty() ? losers : clean;
    String own = numbers(metric, winners) + unit(metric);
    return losers.size() > 1 && winsAll(metric, winners.getFirst())
        ? "%s is %s for %s: %s against %s".formatted(
            noun, superlative(metric), designs(winners), own, named(metric, losers))
        : "%s is %s for %s than for %s: %s against %s".formatted(noun, metric.isMoreBetter() ? "higher" : "lower",
            designs(winners), designs(some), own, numbers(metric, some));
  }

  /// Each value with its design, the best first; of many, the best and the range of the rest.
  private static String named(Metric metric, List<CellSummary> some) {
    List<CellSummary> sorted = some.stream()
        .sorted(Comparator.comparingDouble(each -> (metric.isMoreBetter() ? -1 : 1) * value(each, metric))).toList();
    List<String> named =
        sorted.stream().map(each -> bareRange(metric, List.of(each)) + " for " + each.design()).toList();
    return some.size() > MAX_LISTED
        ? named.getFirst() + " and " + bareRange(metric, sorted.subList(1, sorted.size())) + " for the rest"
        : list(named);
  }

  private static String designs(List<CellSummary> some) {
    return list(some.stream().map(CellSummary::design).toList());
  }

  /// "Throughput is highest for bitcask with A and B, and for leveled with C: 900 op/s against 700 with A."
  private String byPoint(Metric metric, List<PairVerdict> verdicts) {
    List<CellSummary> leaders = measured(metric).stream().filter(each -> winsAll(metric, each)).toList();
    Map<String, List<PairVerdict>> points = grouped(verdicts, each -> each.subject().pointName());
    if (leaders.size() < points.size() && points.size() <= MAX_LISTED) {
      List<String> clauses = new ArrayList<>();
      points.values().forEach(some -> clauses.add(atPoint(metric, clauses.isEmpty() ? noun(metric) : "it", some)));
      return String.join("; ", clauses) + ".";
    }
    if (leaders.isEmpty()) {
      String point = wins(metric, verdicts).getFirst().subject().pointName();
      long decided = points.values().stream().filter(some -> !wins(metric, some).isEmpty()).count();
      return "%s differs at %d of %d points; %s.".formatted(
          noun(metric), decided, points.size(), atPoint(metric, "it", points.getOrDefault(point, List.of())));
    }
    String places = grouped(leaders, CellSummary::design).entrySet().stream()
        .map(each -> "for " + each.getKey() + " " + where(each.getValue())).collect(Collectors.joining(", and "));
    CellSummary example = leaders.getFirst();
    List<CellSummary> others = rivals.verdicts(metric, example).stream().map(PairVerdict::reference).toList();
    return "%s is %s %s: %s against %s with %s.".formatted(noun(metric), superlative(metric), places,
        range(metric, List.of(example)), named(metric, others), example.pointName());
  }

  private String atPoint(Metric metric, String noun, List<PairVerdict> verdicts) {
    boolean isEqual = verdicts.stream().allMatch(each -> each.outcome() == Outcome.EQUAL);
    return "with %s, %s".formatted(verdicts.getFirst().subject().pointName(), wins(metric, verdicts).isEmpty()
        ? "%s is %s (%s)".formatted(noun, isEqual ? PairVerdict.withinMargin(verdicts) : "undecided",
            range(metric, verdicts.stream().map(PairVerdict::subject).toList()))
        : betweenDesigns(metric, noun, verdicts));
  }

  /// "Against 6.00 for leveled, write amplification is lower for universal (4.20), and undecided for blobdb (5.10)."
  private String againstBaseline(Metric metric, List<PairVerdict> verdicts) {
    CellSummary baseline = verdicts.getFirst().reference();
    return "against %s for %s, %s is %s.".formatted(range(metric, List.of(baseline)), baseline.design(), noun(metric),
        outcomes(verdicts, some -> "for " + list(some.stream()
            .map(each -> each.subject().design() + " (" + bareRange(metric, List.of(each.subject())) + ")").toList())));
  }

  /// "Against rocksdb, the throughput of leveled is higher with A and undecided with B: 900 op/s against 700 with A."
  private String againstBaselineByPoint(Metric metric, List<PairVerdict> verdicts) {
    PairVerdict example = verdicts.stream()
        .max(Comparator.comparing(PairVerdict::isDecided).thenComparing(each -> each.warnings().isEmpty()))
        .orElseThrow();
    // Some points may only read, and so have nothing to drain.
    String subject = metric.equals(Metric.DRAINED_THROUGHPUT)
        ? "%s of %s, including any drain,".formatted(noun(metric).replace("drained ", ""), example.subject().design())
        : noun(metric) + " of " + example.subject().design();
    return "against %s, the %s is %s; with %s it is %s.".formatted(example.reference().design(), subject,
        outcomes(verdicts, some -> where(some.stream().map(PairVerdict::subject).toList())),
        example.subject().pointName(), values(example));
  }

  /// "With B instead of A, write amplification is lower for leveled (4.10 against 6.60)."
  private String alongSweep(Metric metric, List<PairVerdict> verdicts) {
    PairVerdict first = verdicts.getFirst();
    return "with %s instead of %s, %s is %s.".formatted(first.subject().pointName(), first.reference().pointName(),
        noun(metric), outcomes(verdicts, some -> some.size() > MAX_LISTED
            ? "for %d designs (%s for %s)".formatted(
                some.size(), values(some.getFirst()), some.getFirst().subject().design())
            : "for " + list(some.stream().map(each -> each.subject().design() + " (" + values(each) + ")").toList())));
  }

  /// "No difference is decided in read latency p99 (4.49 to 9.63 ms): the values are too noisy."
  private String undecided(List<PairVerdict> verdicts) {
    List<String> metrics = verdicts.stream().map(PairVerdict::metric).distinct()
        .map(metric -> noun(metric) + (rivals.points().size() > 1 ? "" : " (" + range(metric, measured(metric)) + ")"))
        .limit(MAX_LISTED).toList();
    List<String> reasons = verdicts.stream().filter(each -> each.outcome() == Outcome.UNDECIDED)
        .map(each -> each.obstacle().isEmpty() ? "the values are too noisy" : each.obstacle())
        .distinct().limit(2).toList();
    return "no difference is decided in %s: %s.".formatted(list(metrics), String.join("; also, ", reasons));
  }

  /// A clause for each outcome that occurs, the decided ones first.
  private static String outcomes(List<PairVerdict> verdicts, Function<List<PairVerdict>, String> scope) {
    return grouped(verdicts.stream().sorted(Comparator.comparing(PairVerdict::outcome)).toList(), AnswerSentence::word)
        .entrySet().stream().map(each -> each.getKey() + " " + scope.apply(each.getValue()))
        .collect(Collectors.joining(", and "));
  }

  /// A metric without a direction is stated from its lower side.
  private static List<PairVerdict> wins(Metric metric, List<PairVerdict> verdicts) {
    Outcome winning = metric.isMoreBetter() ? Outcome.HIGHER : Outcome.LOWER;
    return verdicts.stream().filter(each -> each.outcome() == winning).toList();
  }

  private boolean winsAll(Metric metric, CellSummary own) {
    List<PairVerdict> verdicts = rivals.verdicts(metric, own);
    return !verdicts.isEmpty() && wins(metric, verdicts).size() == verdicts.size();
  }

  private static String word(PairVerdict verdict) {
    return switch (verdict.outcome()) {
      case HIGHER -> "higher";
      case LOWER -> "lower";
      case EQUAL -> verdict.words();
      case UNDECIDED -> "undecided";
    };
  }

  private static String superlative(Metric metric) {
    return metric.isMoreBetter() ? "highest" : "lowest";
  }

  private String where(List<CellSummary> some) {
    return some.size() > MAX_LISTED
        ? "at %d of %d points".formatted(some.size(),
            rivals.points().stream().filter(point -> !AgedStore.isAgeing(point.getFirst().shown())).count())
        : "with " + list(some.stream().map(CellSummary::pointName).toList());
  }

  private String noun(Metric metric) {
    boolean isModelled = metric.isTimed() && measured(metric).stream().allMatch(each -> each.shown().isSimulated());
    boolean isOfOverwrites = measured(metric).stream().allMatch(each -> AgedStore.isAgeing(each.shown()))
        && !PreparedMetrics.isAnsweredByAgeing(metric, rivals.summaries());
    boolean isEmulated = metric.isTimed() && measured(metric).stream().anyMatch(each -> each.shown().hasEmulatedDisk());
    return (isModelled ? "modelled " : "") + (isEmulated ? "emulated " : "")
        + Headlines.noun(metric) + (isOfOverwrites ? " under overwrites" : "");
  }

  private List<CellSummary> measured(Metric metric) {
    return rivals.measured(metric);
  }

  private static String values(PairVerdict verdict) {
    return range(verdict.metric(), List.of(verdict.subject())) + " against "
        + bareRange(verdict.metric(), List.of(verdict.reference()));
  }

  private static String numbers(Metric metric, List<CellSummary> some) {
    return some.size() > MAX_LISTED
        ? bareRange(metric, some)
        : list(some.stream().map(each -> bareRange(metric, List.of(each))).toList());
  }

  static String range(Metric metric, List<CellSummary> some) {
    return bareRange(metric, some) + unit(metric);
  }

  private static String unit(Metric metric) {
    String unit = metric.equals(Metric.FILE_READS) ? "file reads per get" : metric.unit();
    return unit.matches("×?") ? "" : " " + unit;
  }

  /// The lowest and the highest value without a unit, and an asterisk if a warning affects any.
  private static String bareRange(Metric metric, List<CellSummary> some) {
    DoubleSummaryStatistics all = statistics(metric, some);
    return Stream.of(all.getMin(), all.getMax()).map(Units::number).distinct().collect(Collectors.joining(" to "))
        + (some.stream().allMatch(each -> each.doubts(metric).isEmpty()) ? "" : "*");
  }

  private static DoubleSummaryStatistics statistics(Metric metric, List<CellSummary> some) {
    return some.stream().mapToDouble(each -> value(each, metric)).summaryStatistics();
  }

  private static <T> Map<String, List<T>> grouped(List<T> all, Function<T, String> key) {
    return all.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }
}
