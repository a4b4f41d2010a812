package org.rumbench.analysis;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.AnswerTable.Standing;
import org.rumbench.analysis.PairVerdict.Outcome;

/// Where a value stands among its rivals, in words that need no legend. It has no rule of its own.
///
/// @param words  such as `best` or `too close to call`; empty if it has no rival, or the best one beats it
/// @param toBest its verdict against the best ranked rival, or its baseline; null if it is that itself
public record Placing(String words, @Nullable PairVerdict toBest) {
  /// The words for a design that no verdict may rank.
  public static final String UNRANKED = "not ranked";

  static final String BEST = "best";
  static final String AMONG_THE_BEST = "among the best";
  static final Placing NONE = new Placing("", null);

  /// An undecided pair that is further apart is not close, but noisy.
  private static final double MAX_CLOSE_RATIO = 1.15;

  /// `verdicts` have one subject.
  static Placing of(List<PairVerdict> verdicts, boolean isOfBaseline) {
    Standing standing = Standing.of(verdicts);
    if (standing == Standing.NONE) {
      return NONE;
    }
    Metric metric = verdicts.getFirst().metric();
    CellSummary own = verdicts.getFirst().subject();
    PairVerdict first = verdicts.stream().filter(each -> isRanked(metric, each.reference()))
        .min(Comparator.comparingDouble(each -> cost(metric, each.reference()))).orElse(null);
    if (first == null || !isRanked(metric, own)) {
      return new Placing(UNRANKED, null);
    }
    if (isOfBaseline) {
      return new Placing(first.isDecided() ? (first.isBetter() ? "better" : "worse") : wordsOf(first), first);
    }
    if (standing == Standing.BEST) {
      return new Placing(verdicts.stream().allMatch(PairVerdict::isBetter) ? BEST : AMONG_THE_BEST, null);
    }
    if (standing == Standing.BEATEN) {
      return new Placing(first.isWorse() ? (Double.isFinite(first.ratio()) ? "" : "worse") : "behind another", first);
    }
    if (cost(metric, own) > cost(metric, first.reference())) {
      return new Placing(wordsOf(first), first);
    }
    return new Placing(verdicts.stream().anyMatch(PairVerdict::isBetter) ? AMONG_THE_BEST : wordsOf(first), null);
  }

  /// Whether any verdict may rank this value.
  public static boolean isRanked(Metric metric, CellSummary summary) {
    return PairedRatio.obstacle(metric, summary).isEmpty();
  }

  private static double cost(Metric metric, CellSummary summary) {
    return (metric.isMoreBetter() ? -1 : 1) * RunFinding.value(summary, metric);
  }

  /// The words for a pair that is not decided.
  public static String wordsOf(PairVerdict pair) {
    if (pair.outcome() == Outcome.EQUAL) {
      return pair.margin() <= 0.1 || !Double.isFinite(pair.margin())
          ? "about equal"
          : "within " + Math.round(100 * pair.margin()) + " %";
    }
    if (pair.obstacle().equals(PairEvidence.NEEDS_REPEATS)) {
      return "needs repeats";
    }
    if (pair.obstacle().equals(RateBounds.OVERLAP)) {
      return undecided(1);
    }
    boolean isJudged =
        pair.obstacle().isEmpty() || pair.basis() == PairVerdict.Basis.TURNS || Intervals.needsLongerRun(pair);
    return isJudged ? undecided(pair.ratio()) : UNRANKED;
  }

  /// The words for a ratio whose interval decides nothing.
  public static String undecided(double ratio) {
    return Math.max(ratio, 1 / ratio) <= MAX_CLOSE_RATIO ? "too close to call" : "too noisy to call";
  }

  /// Its ratio with the interval; empty if it has none.
  public String ratio() {
    return toBest == null || !Double.isFinite(toBest.ratio()) || toBest.isTooWide()
        ? ""
        : toBest.text().replace("*", "");
  }

  /// For a narrow place: two words, or else the ratio alone.
  public String brief() {
    return switch (words) {
      case "" -> ratio().replaceFirst(" .*", "");
      case AMONG_THE_BEST -> "top group";
      case UNRANKED -> "unranked";
      default -> words.replaceFirst(" to call|about | another", "");
    };
  }
}
