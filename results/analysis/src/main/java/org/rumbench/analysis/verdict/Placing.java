package org.rumbench.analysis.verdict;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.statistics.RatioInterval;
import org.rumbench.result.Direction;

/// The one form of a result: its ratio to the best value or to its baseline, and the verdict on that ratio. It has no
/// rule of its own.
///
/// @param kind     the verdict
/// @param factor   how many times worse the value is, or with [Kind#BETTER] how many times better; NaN without a ratio
/// @param interval of the factor, such as `(1.21 to 1.81)`; may be empty
/// @param toBest   its verdict against the best rival that may be compared, or its baseline; null if it is that itself
/// @param isLeading whether it is the best value of all its rivals, or has no significant difference from that value.
///                 This is the only meaning of bold type.
public record Placing(Kind kind, double factor, String interval, @Nullable PairVerdict toBest, boolean isLeading) {
  /// Explains the abbreviation of [#brief].
  public static final String LEGEND = "~ means " + Kind.NO_DIFFERENCE.words() + ".";

  public static final Placing NONE = of(Kind.NONE);

  /// Where a value stands.
  public enum Kind {
    BEST("best"),
    /// The best of the compared values, beside a better one that is not compared.
    BEST_COMPARED("best compared"),
    WORSE("worse"),
    /// Only against a baseline.
    BETTER("better"),
    NO_DIFFERENCE("no significant difference"),
    NOT_COMPARED("not compared"),
    /// It has no rival, or the metric has no direction.
    NONE("");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    /// What a reader sees.
    public String words() {
      return words;
    }

    /// The same for a narrow place.
    public String brief() {
      return this == NO_DIFFERENCE ? "~" : words;
    }
  }

  public static Placing of(Kind kind) {
    return new Placing(kind, Double.NaN, "", null, kind == Kind.BEST);
  }

  /// `verdicts` have one subject.
  public static Placing of(List<PairVerdict> verdicts, boolean isOfBaseline) {
    if (verdicts.isEmpty() || verdicts.getFirst().metric().spec().direction() == Direction.NONE) {
      return NONE;
    }
    Metric metric = verdicts.getFirst().metric();
    PairVerdict first = verdicts.stream().filter(PairVerdict::isCompared)
        .min(Comparator.comparingDouble(each -> cost(metric, each.reference()))).orElse(null);
    if (first == null) {
      return of(Kind.NOT_COMPARED);
    }
    double least = Math.min(cost(metric, first.subject()), cost(metric, first.reference()));
    List<CellSummary> rivals = verdicts.stream().map(PairVerdict::reference).toList();
    List<CellSummary> better = rivals.stream().filter(rival -> cost(metric, rival) < least).toList();
    if (better.stream().anyMatch(each -> isComparedWithAny(metric, each, rivals))) {
      return of(Kind.NOT_COMPARED);
    }
    boolean isLeading = !isOfBaseline && better.isEmpty() && verdicts.stream().noneMatch(PairVerdict::isWorse);
    if (isOfBaseline || first.isWorse() || cost(metric, first.subject()) > cost(metric, first.reference())) {
      return of(first, isLeading);
    }
    Kind best = better.isEmpty() ? Kind.BEST : Kind.BEST_COMPARED;
    Kind kind = verdicts.stream().anyMatch(PairVerdict::isBetter) ? best : Kind.NO_DIFFERENCE;
    return new Placing(kind, Double.NaN, "", null, isLeading);
  }

  private static boolean isComparedWithAny(Metric metric, CellSummary own, List<CellSummary> rivals) {
    return rivals.stream().anyMatch(other -> !other.equals(own) && PairVerdict.of(metric, own, other).isCompared());
  }

  private static Placing of(PairVerdict pair, boolean isLeading) {
    Kind kind = pair.isDecided() ? (pair.isBetter() ? Kind.BETTER : Kind.WORSE) : Kind.NO_DIFFERENCE;
    boolean isInverted = pair.metric().isMoreBetter() != pair.isBetter();
    double factor = isInverted ? 1 / pair.ratio() : pair.ratio();
    return new Placing(kind, factor, pair.intervalText(isInverted), pair, isLeading);
  }

  /// Whether any verdict may rank this value.
  public static boolean isRanked(Metric metric, CellSummary summary) {
    return PairedRatio.obstacle(metric, summary.source(metric)).isEmpty();
  }

  public static double cost(Metric metric, CellSummary summary) {
    return (metric.isMoreBetter() ? -1 : 1) * summary.median(metric);
  }

  /// The words for a pair that is not decided.
  public static String wordsOf(PairVerdict pair) {
    return (pair.isCompared() ? Kind.NO_DIFFERENCE : Kind.NOT_COMPARED).words();
  }

  /// For pairs of which none is decided.
  public static String wordsOf(List<PairVerdict> verdicts) {
    long compared = verdicts.stream().filter(PairVerdict::isCompared).count();
    return compared == 0
        ? Kind.NOT_COMPARED.words()
        : Kind.NO_DIFFERENCE.words() + (compared < verdicts.size() ? " where compared" : "");
  }

  /// Whether it has a factor; a ratio to 0 has none.
  public boolean hasRatio() {
    return Double.isFinite(factor);
  }

  /// `1.61× worse (1.40 to 1.85)`; or `1.02× (0.95 to 1.10)` and its words; or the words alone.
  public List<String> lines() {
    if (!hasRatio()) {
      return kind == Kind.NONE ? List.of() : List.of(kind.words());
    }
    return kind == Kind.NO_DIFFERENCE
        ? List.of((ratioText() + " " + interval).strip(), kind.words())
        : List.of((brief() + " " + interval).strip());
  }

  /// For a narrow place: `1.61× worse`, or `1.02× ~`.
  public String brief() {
    return (hasRatio() ? ratioText() + " " : "") + kind.brief();
  }

  /// `1.61×`, for one that [#hasRatio].
  public String ratioText() {
    return RatioInterval.number(factor) + "×";
  }
}
