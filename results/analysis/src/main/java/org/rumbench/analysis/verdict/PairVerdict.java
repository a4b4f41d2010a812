package org.rumbench.analysis.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Footprint;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Intervals;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.RateBounds;
import org.rumbench.analysis.statistics.RatioInterval;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.Direction;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunRecord;

/// The verdict on one metric of two designs or points of a run. Sentences, tables, cards and studies all read it, and
/// have no rule of their own. It depends on nothing but the pair, and swapping the two mirrors it.
///
/// @param metric    the metric
/// @param subject   the numerator
/// @param reference the denominator
/// @param ratio     NaN if either has no value, infinite if only the reference is 0
/// @param interval  the plausible ratios; null for one repeat without turns or blocks
/// @param basis     the evidence
/// @param margin    by how much the larger value must exceed the smaller one: 0.05 for 5 %; infinite if no ratio
///                  would decide with so few repeats
/// @param outcome   the subject's value against the reference's
/// @param warnings  those that cast doubt on the ratio; they do not change the outcome unless they are the obstacle
/// @param obstacle  why the pair cannot be judged
/// @param reason    the obstacle as a clause, such as `bitcask was overloaded`; empty without one
public record PairVerdict(
    Metric metric, CellSummary subject, CellSummary reference, double ratio, @Nullable RatioInterval interval,
    Basis basis, double margin, Outcome outcome, List<MarkKind> warnings, Obstacle obstacle, String reason) {
  /// An undecided pair that is further apart, and has no interval, counts as not compared.
  static final double MAX_CLOSE_RATIO = 1.15;

  /// What is known of the subject's value.
  public enum Outcome {
    /// Decided: higher than the reference's, by more than the margin.
    HIGHER,
    /// Decided: lower, by more than the margin.
    LOWER,
    /// No difference beyond the margin.
    EQUAL,
    /// A difference is neither shown nor excluded: the values are too noisy, or there is an obstacle.
    UNDECIDED
  }

  /// The evidence for an outcome.
  public enum Basis {
    /// A timing of two that took turns, with its 99 % paired interval.
    TURNS,
    /// The rank-sum test of the repeats, with its 99 % interval.
    REPEATS,
    /// Too few repeats for that test; the interval is their range. This decides only a count or a simulated time, whose
    /// margin exceeds its spread between seeds.
    MARGIN,
    /// The 99 % interval from the blocks of each repeat: see [Intervals].
    BLOCKS,
    /// The steps of a simulated ladder: see [RateBounds].
    STEPS
  }

  /// Copies the list.
  public PairVerdict {
    warnings = List.copyOf(warnings);
  }

  /// Judges any two summaries of one run.
  public static PairVerdict of(Metric metric, CellSummary subject, CellSummary reference) {
    return new PairEvidence(metric, subject, reference, true).verdict();
  }

  /// The same, but different offered rates are no obstacle: for a study that scales the rate with the cluster.
  public static PairVerdict atOwnRates(Metric metric, CellSummary subject, CellSummary reference) {
    return new PairEvidence(metric, subject, reference, false).verdict();
  }

  /// The pairs that a run asks about, as far as both have a value: at each point each design against its baseline, or
  /// without baselines against every earlier design; and a design against itself at an earlier point, if the two took
  /// turns.
  public static List<PairVerdict> asked(RunRecord run, Metric metric) {
    Map<String, String> baselines = Baselines.of(run);
    List<CellSummary> summaries =
        CellSummary.of(run).stream().filter(each -> each.estimate(metric).isPresent()).toList();
    List<PairVerdict> verdicts = new ArrayList<>();
    for (int i = 0; i < summaries.size(); i++) {
      for (int j = 0; j < summaries.size(); j++) {
        CellSummary reference = summaries.get(i);
        CellSummary subject = summaries.get(j);
        boolean isRival = baselines.isEmpty() ? i < j : reference.design().equals(baselines.get(subject.design()));
        boolean isLaterPoint = i < j && subject.design().equals(reference.design());
        if (subject.sweep().equals(reference.sweep())
            ? isRival
            : isLaterPoint && PairedRatio.of(metric, subject, reference).isPresent()) {
          verdicts.add(of(metric, subject, reference));
        }
      }
    }
    return verdicts;
  }

  /// Whether one value is higher than the other.
  public boolean isDecided() {
    return outcome == Outcome.HIGHER || outcome == Outcome.LOWER;
  }

  /// Whether the two were compared, so that only their noise can have left the pair undecided.
  public boolean isCompared() {
    return switch (obstacle) {
      case NONE, TOO_WIDE, ONE_STALL -> true;
      case NEEDS_REPEATS, OVERLAPPING_STEPS ->
          Double.isFinite(margin) && (interval != null || Math.max(ratio, 1 / ratio) <= MAX_CLOSE_RATIO);
      case UNEQUAL_RATES, UNEQUAL_PARTS, DISTURBED, FEW_COMPACTIONS, FAST_DISK, UNEQUAL_TERMS -> false;
    };
  }

  /// Whether the metric does not apply to one of the two, as memory per key to an index that lives in a cache.
  public boolean lacksMetric() {
    return metric.equals(Metric.MEMORY_PER_KEY)
        && (Footprint.hasIndexInCache(subject) || Footprint.hasIndexInCache(reference));
  }

  /// Whether the subject is shown to be better; never in a metric without a direction.
  public boolean isBetter() {
    return hasDirection() && outcome == (metric.isMoreBetter() ? Outcome.HIGHER : Outcome.LOWER);
  }

  /// Whether the subject is shown to be worse; never in a metric without a direction.
  public boolean isWorse() {
    return hasDirection() && isDecided() && !isBetter();
  }

  private boolean hasDirection() {
    return metric.spec().direction() != Direction.NONE;
  }

  /// The better of the two, if that is decided.
  public Optional<CellSummary> winner() {
    return isBetter() ? Optional.of(subject) : Optional.of(reference).filter(_ -> isWorse());
  }

  /// Whether it is undecided, with an interval too wide to be worth printing.
  public boolean isTooWide() {
    return !isDecided() && interval != null && interval.isTooWide();
  }

  /// Whether a ratio may be shown.
  public boolean hasRatio() {
    return Double.isFinite(ratio) && isCompared();
  }

  /// The two, by what they differ in: `bitcask / leveled`.
  public String name() {
    return name(design -> Headlines.design(metric, design));
  }

  /// The same without the note on RocksDB's binding.
  public String shortName() {
    return name(UnaryOperator.identity());
  }

  /// Whether its [#name] has the note on RocksDB's binding.
  public boolean namesBinding() {
    return subject.sweep().equals(reference.sweep())
        && Headlines.hasBinding(List.of(subject, reference), List.of(metric));
  }

  private String name(UnaryOperator<String> designName) {
    if (subject.sweep().equals(reference.sweep())) {
      return (subject.sweep().isEmpty() ? "" : subject.pointName() + ": ") + designName.apply(subject.design())
          + " / " + designName.apply(reference.design());
    }
    return subject.design().equals(reference.design())
        ? subject.design() + ": " + subject.pointName() + " / " + reference.pointName()
        : subject.name() + " / " + reference.name();
  }

  /// The ratio and its interval, with an asterisk if a warning affects it: `1.48× (1.21 to 1.81)`. Without a finite
  /// ratio, and for a pair that is not compared, both values.
  public String text() {
    String flag = warnings.isEmpty() ? "" : "*";
    if (!hasRatio()) {
      return valueText(subject) + " against " + valueText(reference) + flag;
    }
    return (RatioInterval.number(ratio) + "×" + flag + " " + intervalText(false)).strip();
  }

  /// In brackets, of the ratio or of its inverse; empty without one.
  String intervalText(boolean isInverted) {
    if (interval == null) {
      return "";
    }
    if (isTooWide()) {
      return obstacle == Obstacle.ONE_STALL ? "(one stall)" : "(wide interval)";
    }
    return (basis == Basis.MARGIN || basis == Basis.STEPS ? "(range " : "(") + interval.text(isInverted) + ")";
  }

  private String valueText(CellSummary summary) {
    return summary.estimate(metric).map(each -> Units.number(each.median())).orElse("no value");
  }

  /// The outcome for a table: `bitcask is better`, `no significant difference`, or `not compared` with the reason.
  public String words() {
    if (!isDecided()) {
      return Placing.wordsOf(this) + (isCompared() ? "" : ": " + reason);
    }
    return winner().map(each -> each.name() + " is better")
        .orElse(subject.name() + " is " + outcome.name().toLowerCase(Locale.ROOT));
  }
}
