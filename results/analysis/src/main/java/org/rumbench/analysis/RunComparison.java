package org.rumbench.analysis;

import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import org.rumbench.analysis.FigureChange.Verdict;
import org.rumbench.result.RunRecord;

/// Two runs side by side: how the headline figures of each design changed at each sweep point that both have.
///
/// 1. Runs that differ in more than their source are shown without a verdict.
/// 2. Measured figures changed where the rank-sum test says so, after Holm's correction over all figures of all designs:
///    two runs of one source show any regression at all in fewer than 5 of 100 cases.
/// 3. Simulated figures are exact: with equal seeds, only the source can make them differ. They are compared seed by
///    seed and need no test; the median of the ratios counts, unless a seed says the opposite. Response times are
///    tested all the same, over the seeds: a change without consequence moves tails as far as another seed does.
/// 4. However certain it is, a change of less than [FigureChange#LEAST] is no regression.
/// 5. Incomplete repeats are left out, for latencies also overloaded ones, and for everything that takes time disturbed
///    ones. Latencies taken at different rates are not compared.
///
/// @param differences what differs besides the source; empty for runs of one experiment
/// @param losses      what a design no longer does: every repeat failed, or it no longer reaches its target rate
/// @param changes     the figures, point by point and design by design; empty when the runs have nothing in common
public record RunComparison(List<SetupDifference> differences, List<String> losses, List<FigureChange> changes) {
  /// What each design does and costs; used if the experiment does not ask for other figures.
  private static final List<Metric> HEADLINES = List.of(
      Metric.MAX_THROUGHPUT, Metric.READ_P99, Metric.WRITE_P99, Metric.ENGINE_WRITE, Metric.TABLE_WRITE,
      Metric.FILE_READS, Metric.ENGINE_SPACE, Metric.ENGINE_MEMORY);

  /// Differences of the experiments that are named one by one.
  private static final int MOST_NAMED = 8;

  /// Copies the lists.
  public RunComparison {
    differences = List.copyOf(differences);
    losses = List.copyOf(losses);
    changes = List.copyOf(changes);
  }

  /// Compares a run with an earlier one.
  public static RunComparison of(RunRecord base, RunRecord candidate) {
    List<PointPair> common = PointPair.of(base, candidate);
    List<SetupDifference> differences = SetupDifference.of(base, candidate, common);
    List<Metric> headlines = headlines(candidate);
    List<FigurePair> pairs = common.stream().flatMap(point -> FigurePair.of(point, headlines)).toList();
    return new RunComparison(differences,
        differences.isEmpty() ? common.stream().flatMap(point -> point.loss().stream()).toList() : List.of(),
        differences.isEmpty() ? judged(pairs) : pairs.stream().map(FigurePair::unjudged).toList());
  }

  /// The headline figures of a run: those that its experiment asks for, otherwise what each design does and costs.
  public static List<Metric> headlines(RunRecord run) {
    List<Metric> asked = MetricCatalogue.requested(run);
    return asked.isEmpty() ? HEADLINES : asked;
  }

  /// Judges all figures of a comparison together.
  static List<FigureChange> judged(List<FigurePair> pairs) {
    List<SamplePair> tested = pairs.stream().filter(FigurePair::isTested).map(FigurePair::samples).toList();
    Iterator<OptionalDouble> pValues = Comparison.correctedPValues(tested).iterator();
    int neededRepeats = Comparison.neededRepeats(tested.size());
    return pairs.stream()
        .map(pair -> pair.isTested() ? pair.judged(pValues.next(), neededRepeats) : pair.judgedWithoutTest())
        .toList();
  }

  /// The figures that became worse.
  public List<FigureChange> regressions() {
    return changes.stream().filter(change -> change.verdict() == Verdict.REGRESSION).toList();
  }

  /// Whether the candidate is worse: a figure, or what a design does at all.
  public boolean isWorse() {
    return !losses.isEmpty() || !regressions().isEmpty();
  }

  /// Whether the runs have something in common and differ at most in their source.
  public boolean isOfOneExperiment() {
    return differences.isEmpty() && !changes.isEmpty();
  }

  /// The result of the comparison in a few words: `1 regression, 2 better, 3 undecided of 14 figures`, or what
  /// distinguishes the experiments.
  public String summary() {
    if (changes.isEmpty()) {
      return "no figure of the same design at the same point";
    }
    if (!differences.isEmpty()) {
      int more = differences.size() - MOST_NAMED;
      return "not the same experiment: "
          + differences.stream().limit(MOST_NAMED).map(SetupDifference::words).collect(Collectors.joining("; "))
          + (more > 0 ? "; and " + more + " more" : "");
    }
    int regressions = regressions().size() + losses.size();
    long better = count(Verdict.IMPROVEMENT);
    long undecided = count(Verdict.CANNOT_DECIDE) + count(Verdict.NONE);
    if (undecided == changes.size() && losses.isEmpty()) {
      return "no verdict on any of " + changes.size() + " figures: see the reasons";
    }
    return (regressions == 0 ? "no regression" : regressions + (regressions == 1 ? " regression" : " regressions"))
        + (better == 0 ? "" : ", " + better + " better") + (undecided == 0 ? "" : ", " + undecided + " undecided")
        + " of " + changes.size() + " figures";
  }

  private long count(Verdict verdict) {
    return changes.stream().filter(change -> change.verdict() == verdict).count();
  }

  /// What the verdicts mean, for people.
  public static String rules() {
    return String.format(Locale.ROOT, "A figure changed where the rank-sum test over the repeats says so: p is below %.2f after "
        + "the correction for all figures here.\nSimulated figures are exact and need no test, except for response times. "
        + "A change of less than %.0f %% is no regression.", Comparison.SIGNIFICANCE, 100 * FigureChange.LEAST);
  }
}
