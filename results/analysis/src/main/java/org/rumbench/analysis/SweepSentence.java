package org.rumbench.analysis;

import static org.rumbench.analysis.RunFinding.list;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.RunRecord;

/// The answer of a sweep: the metrics that change along it, where the best design changes, and what stays the same. It
/// puts [CurveTrend]s and [SweepLeaders] into words, and has no rule of its own.
final class SweepSentence {
  /// Further metrics that change get only their direction and their widest factor.
  private static final int MAX_DETAILED = 3;
  /// Of more curves with one direction, only those that change most and least get their values.
  private static final int MAX_CURVES = 2;

  /// The curves of one metric over one key.
  private record Course(Metric metric, SweepCurves sweep, List<CurveTrend> trends) {
    List<CurveTrend> changing() {
      return trends.stream().filter(each -> !each.changes().isEmpty()).toList();
    }

    double factor() {
      return trends.stream().mapToDouble(CurveTrend::factor).max().orElse(1);
    }
  }

  private final RunRecord run;
  private final List<SweepCurves> sweeps;
  private final Rivals rivals;
  private final AnswerSentence nouns;

  SweepSentence(RunRecord run, List<String> keys) {
    this.run = run;
    this.sweeps = keys.stream().map(key -> new SweepCurves(run, key)).toList();
    this.rivals = new Rivals(run, RunAnswer.Kind.DESIGNS);
    this.nouns = new AnswerSentence(run, RunAnswer.Kind.DESIGNS);
  }

  /// The `asked` ones among the metrics come first, and the others by how much they change.
  String of(List<Metric> metrics, List<Metric> asked) {
    List<Course> courses =
        sweeps.stream().flatMap(sweep -> metrics.stream().map(metric -> course(metric, sweep))).toList();
    SweepCurves longest = Collections.max(sweeps, Comparator.comparingInt(SweepCurves::size));
    Optional<String> overloads = overloads(longest, metrics);
    List<String> sentences = new ArrayList<>();
    for (SweepCurves sweep : sweeps) {
      List<Course> changing = courses.stream()
          .filter(each -> each.sweep.equals(sweep) && !each.changing().isEmpty())
          .sorted(Comparator.comparingDouble(each -> asked.contains(each.metric) ? -1 : 1 / each.factor()))
          .toList();
      if (!changing.isEmpty() || overloads.isEmpty() || !sweep.equals(longest)) {
        sentences.addAll(changes(sweep, changing));
      }
    }
    overloads.ifPresent(sentences::add);
    Map<Metric, SweepLeaders> leaders = new LinkedHashMap<>();
    metrics.stream().filter(metric -> metric.spec().direction() != Direction.NONE && !rivals.isOfOneDesign())
        .forEach(metric -> leaders.put(metric, new SweepLeaders(metric, longest, rivals)));
    leaders.forEach((metric, each) -> each.change()
        .ifPresent(places -> sentences.add("the best design in " + starredNoun(metric) + " changes" + places)));
    sentences.add(String.join("; ", Stream.concat(steadyLeaders(leaders), unchanged(courses)).toList()));
    if (courses.stream().flatMap(each -> each.trends.stream()).anyMatch(SweepSentence::onlyAppears)) {
      sentences.add("what only appears so is not tested, because " + PairEvidence.NEEDS_REPEATS);
    }
    return sentences.stream().filter(each -> !each.isEmpty())
        .map(each -> Character.toUpperCase(each.charAt(0)) + each.substring(1) + ".")
        .collect(Collectors.joining(" "));
  }

  private Course course(Metric metric, SweepCurves sweep) {
    return new Course(metric, sweep, sweep.curves(rivals.measured(metric)).stream()
        .map(curve -> CurveTrend.of(metric, curve, sweep.isOrdered())).toList());
  }

  private static boolean onlyAppears(CurveTrend trend) {
    return !trend.isDecided() && !trend.changes().isEmpty();
  }

  private List<String> changes(SweepCurves sweep, List<Course> changing) {
    int detailed = Math.min(changing.size(), sweeps.size() > 1 ? MAX_DETAILED - 1 : MAX_DETAILED);
    List<String> sentences = new ArrayList<>(changing.stream().limit(detailed).map(this::inDetail).toList());
    String first = sentences.isEmpty() ? "no change is shown" : sentences.removeFirst();
    sentences.addFirst("with " + sweep.words() + ", " + first);
    if (changing.size() > detailed) {
      sentences.add("also, " + list(changing.stream().skip(detailed).map(this::inBrief).toList()));
    }
    return sentences;
  }

  /// "throughput rises for leveled (2,597, 7,916 and 7,790 op/s), and falls for bitcask (…)"
  private String inDetail(Course course) {
    return AnswerSentence.grouped(course.changing(), CurveTrend::verb).entrySet().stream()
        .map(each -> each.getKey() + curves(course, each.getValue()))
        .collect(Collectors.joining(", and ", nouns.noun(course.metric) + " ", ""));
  }

  private String curves(Course course, List<CurveTrend> alike) {
    if (alike.size() <= MAX_CURVES) {
      return alike.stream().map(each -> named(course, each)).collect(Collectors.joining(" and"));
    }
    boolean hasOthers = !course.sweep.others(alike.getFirst().points().getFirst()).isEmpty();
    String scope = hasOthers
        ? "in %d of %d cases".formatted(alike.size(), course.trends.size())
        : "for " + (alike.size() == rivals.summaries().stream().map(CellSummary::design).distinct().count()
            ? "all designs"
            : list(alike.stream().map(SweepSentence::design).toList()));
    List<CurveTrend> sorted = alike.stream().sorted(Comparator.comparingDouble(CurveTrend::factor)).toList();
    return " " + scope + ", most" + named(course, sorted.getLast()) + " and least" + named(course, sorted.getFirst());
  }

  /// " for leveled with rate-limited (…)", without the names that all curves share.
  private String named(Course course, CurveTrend trend) {
    String others = course.sweep.others(trend.points().getFirst());
    return (rivals.isOfOneDesign() ? "" : " for " + design(trend)) + (others.isEmpty() ? "" : " with " + others)
        + " (" + values(course.sweep, trend) + ")";
  }

  private static String design(CurveTrend trend) {
    return Headlines.design(trend.metric(), trend.points().getFirst().design());
  }

  /// All values of a few points. Else its ends; where those say too little, its extremes with their points.
  private static String values(SweepCurves sweep, CurveTrend trend) {
    Function<CellSummary, String> number = each -> AnswerSentence.bareRange(trend.metric(), List.of(each));
    String unit = AnswerSentence.unit(trend.metric());
    List<CellSummary> points = trend.points();
    if (points.size() == sweep.size() && points.size() <= SweepCurves.MAX_LISTED) {
      return list(points.stream().map(number).toList()) + unit;
    }
    if (points.size() == sweep.size() && trend.isOrdered() && !trend.turns()) {
      return "from " + number.apply(points.getFirst()) + " to " + number.apply(points.getLast()) + unit;
    }
    List<CellSummary> shown = trend.turns() && trend.isOrdered()
        ? List.of(points.getFirst(), trend.lowest(), trend.highest(), points.getLast())
        : List.of(trend.lowest(), trend.highest());
    return list(points.stream().filter(shown::contains)
        .map(each -> number.apply(each) + unit + " with " + sweep.label(sweep.position(each))).toList());
  }

  /// "space amplification falls by up to 1.20×"
  private String inBrief(Course course) {
    List<String> verbs = course.changing().stream().map(CurveTrend::verb).distinct().toList();
    boolean isDecided = course.changing().stream().anyMatch(CurveTrend::isDecided);
    String verb = verbs.size() == 1 ? verbs.getFirst() : isDecided ? "differs" : "appears to differ";
    String factor = (course.trends.size() > 1 ? " by up to " : " by ") + RatioInterval.number(course.factor()) + "×";
    return starredNoun(course.metric) + " " + verb + (Double.isFinite(course.factor()) ? factor : "");
  }

  /// Where a latency is missing or doubtful because the design fell behind.
  private Optional<String> overloads(SweepCurves sweep, List<Metric> metrics) {
    List<CellSummary> overloaded = rivals.summaries().stream()
        .filter(each -> metrics.stream().anyMatch(metric -> MissingValue.isUnsustained(metric, each))).toList();
    Map<String, List<String>> designsByPlace = new LinkedHashMap<>();
    AnswerSentence.grouped(overloaded, CellSummary::design).forEach((design, own) -> designsByPlace
        .computeIfAbsent(sweep.words(own.stream().map(sweep::position).distinct().sorted().toList()),
            _ -> new ArrayList<>())
        .add(design));
    return designsByPlace.entrySet().stream()
        .map(each -> (rivals.isOfOneDesign() ? "" : " by " + list(each.getValue())) + " with " + each.getKey())
        .reduce((first, second) -> first + ", nor" + second)
        .map(places -> "the offered rate is not sustained" + places);
  }

  private Stream<String> steadyLeaders(Map<Metric, SweepLeaders> leaders) {
    Map<String, List<String>> byDesign = new LinkedHashMap<>();
    leaders.forEach((metric, each) -> each.steadyLeader()
        .filter(_ -> Unfinished.of(run).isEmpty() && run.cells().stream().allMatch(Cell::isFinished))
        .ifPresent(design -> byDesign.computeIfAbsent(design, _ -> new ArrayList<>()).add(starredNoun(metric))));
    return byDesign.entrySet().stream().map(each -> each.getKey() + " in " + list(each.getValue()))
        .reduce((first, second) -> first + ", and " + second)
        .map(designs -> "the best at every point is " + designs).stream();
  }

  /// The metrics that change along no key, grouped by what is known of them.
  private Stream<String> unchanged(List<Course> courses) {
    Map<String, List<String>> byWords = new LinkedHashMap<>();
    for (List<Course> own : AnswerSentence.grouped(courses, each -> each.metric.key()).values()) {
      List<PairVerdict> pairs =
          own.stream().flatMap(each -> each.trends.stream()).flatMap(each -> each.pairs().stream()).toList();
      if (!pairs.isEmpty() && own.stream().allMatch(each -> each.changing().isEmpty())) {
        byWords.computeIfAbsent(steadiness(pairs), _ -> new ArrayList<>()).add(starredNoun(own.getFirst().metric));
      }
    }
    return byWords.entrySet().stream().map(each -> each.getKey().formatted(list(each.getValue())));
  }

  private static String steadiness(List<PairVerdict> pairs) {
    if (pairs.stream().allMatch(PairVerdict::isCompared)) {
      return "there is no significant change in %s";
    }
    if (pairs.stream().allMatch(pair -> pair.isCompared() || CurveTrend.lacksRepeats(pair))) {
      return "there appears to be little change in %s";
    }
    return pairs.stream().anyMatch(PairVerdict::isCompared)
        ? "where compared, there is no significant change in %s"
        : "the points are not compared in %s";
  }

  private String starredNoun(Metric metric) {
    boolean hasWarning = rivals.measured(metric).stream().anyMatch(each -> !each.doubts(metric).isEmpty());
    return nouns.bareNoun(metric) + (hasWarning ? "*" : "");
  }
}
