package org.rumbench.analysis.verdict;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.CompactionCycles;
import org.rumbench.analysis.metric.DrainedThroughput;
import org.rumbench.analysis.metric.Intervals;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.metric.RateBounds;
import org.rumbench.analysis.metric.SharedDrift;
import org.rumbench.analysis.metric.SimulatedDisks;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.statistics.RatioInterval;
import org.rumbench.analysis.statistics.SamplePair;
import org.rumbench.analysis.verdict.PairVerdict.Basis;
import org.rumbench.analysis.verdict.PairVerdict.Outcome;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Aggregation;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;

/// The rules that give a [PairVerdict]. `docs/internals/statistics.md` states them.
public record PairEvidence(Metric metric, CellSummary subject, CellSummary reference, boolean needsCommonRate) {
  /// The share of equal pairs whose interval excludes 1, as for turns.
  private static final double SIGNIFICANCE = 0.01;
  /// The fewest repeats of each side with which the rank-sum test reaches that.
  public static final int MIN_REPEATS = 5;
  /// With the intervals of blocks: the least gap that counts, and the widest interval of an equal pair.
  private static final double MIN_GAP = 0.02;
  private static final double MAX_EQUAL_GAP = 0.05;

  /// An obstacle with its words.
  private record Bar(Obstacle obstacle, String reason) {
    Bar(Obstacle obstacle) {
      this(obstacle, obstacle.reason());
    }

    boolean isNone() {
      return obstacle == Obstacle.NONE;
    }
  }

  /// The evidence is that of the cells which measured the metric.
  PairVerdict verdict() {
    PairVerdict pair =
        new PairEvidence(metric, subject.source(metric), reference.source(metric), needsCommonRate).ofSources();
    return new PairVerdict(metric, subject, reference, pair.ratio(), pair.interval(), pair.basis(), pair.margin(),
        pair.outcome(), pair.warnings(), pair.obstacle(), pair.reason());
  }

  private PairVerdict ofSources() {
    PairVerdict pair = ofEvidence();
    if (isTailOfChance()) {
      return barred(pair, Obstacle.FEW_COMPACTIONS);
    }
    if (pair.isDecided()) {
      return losesByChance(pair.isWorse() ? subject : reference) ? barred(pair, Obstacle.FEW_COMPACTIONS) : pair;
    }
    boolean isOpen = pair.isCompared() || pair.obstacle() == Obstacle.NEEDS_REPEATS;
    return isOpen && both().allMatch(this::hasTailOfFastDisk) ? barred(pair, Obstacle.FAST_DISK) : pair;
  }

  private PairVerdict barred(PairVerdict pair, Obstacle obstacle) {
    return verdict(pair.ratio(), pair.interval(), pair.basis(), pair.margin(), Outcome.UNDECIDED, new Bar(obstacle));
  }

  /// Such a tail is that of the modelled network and CPU, which are the same for all designs.
  private boolean hasTailOfFastDisk(CellSummary summary) {
    return isTail() && SimulatedDisks.isTooFast(summary.shown(), OfferedRate.phaseOf(metric));
  }

  private boolean isTail() {
    return metric.isLatency() && metric.family() != MetricFamily.MEDIAN_LATENCY;
  }

  private PairVerdict verdict(
      double ratio, @Nullable RatioInterval interval, Basis basis, double margin, Outcome outcome, Bar bar) {
    return new PairVerdict(
        metric, subject, reference, ratio, interval, basis, margin, outcome, warnings(), bar.obstacle, bar.reason);
  }

  /// Every workload of a prepared store starts at one point of its compaction cycle, which few writes do not leave.
  private boolean isTailOfChance() {
    return isTail() && OfferedRate.phaseOf(metric).equals(Phase.RUN) && subject.sweep().equals(reference.sweep())
        && both().anyMatch(each -> AgedStore.isPrepared(each.shown()) && AgedStore.hardlyWritesInRun(each.shown())
            && each.median(Metric.COMPACTION_CYCLES) < CompactionCycles.ENOUGH);
  }

  /// With few writes, a design's tail of gets depends on whether a large compaction happened to fall into the phase.
  private boolean losesByChance(CellSummary loser) {
    return isTail() && OfferedRate.phaseOf(metric).equals(Phase.RUN) && subject.sweep().equals(reference.sweep())
        && AgedStore.hardlyWritesInRun(loser.shown()) && !loser.onlyScans()
        && loser.median(Metric.COMPACTION_CYCLES) < CompactionCycles.ENOUGH;
  }

  private PairVerdict ofEvidence() {
    Metric inTurns = both().allMatch(this::drainedNothing) ? Metric.MAX_THROUGHPUT : metric;
    return PairedRatio.of(inTurns, subject, reference)
        .filter(_ -> MethodPart.obstacle(metric, subject, reference).isEmpty())
        .map(this::ofTurns)
        .or(() -> Intervals.ofRatio(metric, subject, reference).filter(_ -> !isCloseToZero())
            .map(welch -> orOfRepeats(ofBlocks(welch))))
        .or(() -> RateBounds.of(metric, subject)
            .flatMap(own -> RateBounds.of(metric, reference).map(other -> orOfRepeats(ofSteps(own, other)))))
        .orElseGet(this::ofRepeats);
  }

  private PairVerdict ofSteps(RateBounds own, RateBounds other) {
    double ratio = ratio(subject, reference);
    Bar bar = bar(new Margin(0, 0));
    if (bar.isNone() && !own.isAbove(other) && !other.isAbove(own)) {
      bar = new Bar(Obstacle.OVERLAPPING_STEPS);
    }
    Outcome outcome = outcome(ratio, bar.isNone(), false);
    RatioInterval range = own.over(other).orElse(null);
    return verdict(ratio, range, Basis.STEPS, 0, outcome, bar);
  }

  /// Short blocks and coarse steps overstate the error, so enough repeats may show more.
  private PairVerdict orOfRepeats(PairVerdict ofCells) {
    PairVerdict ofRepeats = ofRepeats();
    boolean isShownByRepeats = ofRepeats.basis() == Basis.REPEATS && ofRepeats.outcome() != Outcome.UNDECIDED;
    return ofCells.outcome() == Outcome.UNDECIDED && isShownByRepeats ? ofRepeats : ofCells;
  }

  private boolean isCloseToZero() {
    double negligible = Margin.ofTests(metric).negligible();
    return greatestDifference() <= negligible && Math.max(value(subject), value(reference)) <= 10 * negligible;
  }

  private PairVerdict ofBlocks(RatioInterval welch) {
    double ratio = ratio(subject, reference);
    RatioInterval interval = welch.including(ratio);
    Bar bar = bar(new Margin(MIN_GAP, 0));
    boolean differs = interval.excludesOne() && Math.max(ratio, ratio(reference, subject)) >= 1 + MIN_GAP;
    Outcome outcome =
        bar.isNone() ? outcome(ratio, differs, interval.isWithin(MAX_EQUAL_GAP)) : Outcome.UNDECIDED;
    if (bar.isNone() && outcome == Outcome.UNDECIDED) {
      bar = new Bar(Obstacle.TOO_WIDE);
    }
    double margin = outcome == Outcome.EQUAL ? MAX_EQUAL_GAP : MIN_GAP;
    return verdict(ratio, interval, Basis.BLOCKS, margin, outcome, bar);
  }

  /// Without a backlog, the drained throughput is that of the closed loop, which turns measure.
  private boolean drainedNothing(CellSummary summary) {
    return metric.equals(Metric.DRAINED_THROUGHPUT)
        && summary.measured().stream().allMatch(DrainedThroughput::hasNoBacklog);
  }

  private PairVerdict ofTurns(PairedRatio pair) {
    PairedInterval paired = pair.interval();
    RatioInterval interval = new RatioInterval(paired.low(), paired.high());
    double margin = Margin.ofTests(metric).fraction();
    Outcome outcome = outcome(paired.ratio(), paired.isDecided(), interval.isWithin(margin));
    List<String> stalled = pair.stalled().stream().map(this::name).toList();
    Bar bar = stalled.isEmpty()
        ? new Bar(Obstacle.NONE)
        : new Bar(Obstacle.ONE_STALL, "one stall decides the percentile of " + String.join(" and ", stalled));
    return verdict(paired.ratio(), interval, Basis.TURNS, margin, outcome, bar);
  }

  private PairVerdict ofRepeats() {
    SamplePair values = new SamplePair(reference.values(metric), subject.values(metric));
    RatioInterval tested = values.interval(SIGNIFICANCE);
    Basis basis = tested == null ? Basis.MARGIN : Basis.REPEATS;
    Margin margin = tested == null ? Margin.ofSeeds(metric, List.of(subject, reference)) : Margin.ofTests(metric);
    double ratio = ratio(subject, reference);
    RatioInterval ends = tested == null ? values.range() : tested;
    RatioInterval interval = ends == null ? null : ends.including(ratio);
    Bar bar = bar(margin);
    Outcome outcome = bar.isNone() ? outcome(ratio, interval, basis, margin) : Outcome.UNDECIDED;
    if (isOverstated(outcome, basis)) {
      outcome = Outcome.UNDECIDED;
      bar = new Bar(Obstacle.TOO_WIDE);
    }
    if (bar.isNone() && outcome == Outcome.UNDECIDED && basis == Basis.MARGIN) {
      bar = new Bar(Obstacle.NEEDS_REPEATS);
    }
    return verdict(ratio, interval, basis, margin.fraction(), outcome, bar);
  }

  /// A value without an interval must not look more certain than one with an interval.
  private boolean isOverstated(Outcome outcome, Basis basis) {
    return switch (outcome) {
      case EQUAL -> !isCloseToZero() && both().anyMatch(this::hasLostItsInterval);
      case HIGHER, LOWER -> (basis == Basis.MARGIN || both().anyMatch(this::isUnsettled))
          && (Intervals.contains(metric, subject, value(reference))
              || Intervals.contains(metric, reference, value(subject)));
      case UNDECIDED -> false;
    };
  }

  private boolean hasLostItsInterval(CellSummary summary) {
    return Intervals.isOfSteadyWindow(metric, summary.shown()) && isUnsettled(summary);
  }

  private boolean isUnsettled(CellSummary summary) {
    return summary.warnings(metric).contains(MarkKind.UNSETTLED);
  }

  /// A difference must exceed the margin, and the repeats must agree on its direction.
  private Outcome outcome(double ratio, @Nullable RatioInterval interval, Basis basis, Margin margin) {
    if (!metric.isTimed() && greatestDifference() <= margin.negligible()) {
      return Outcome.EQUAL;
    }
    boolean isBeyond = Math.max(ratio, ratio(reference, subject)) > 1 + margin.fraction()
        && Math.abs(value(subject) - value(reference)) > margin.negligible();
    boolean isEqual = (basis == Basis.REPEATS && interval != null)
        ? interval.isWithin(margin.fraction())
        : margin.isNarrow() && !isBeyond && both().allMatch(each -> hasSpreadWithin(each, margin));
    return outcome(ratio, isBeyond && (interval == null || interval.excludesOne()), isEqual);
  }

  private static Outcome outcome(double ratio, boolean isDecided, boolean isEqual) {
    if (isDecided) {
      return ratio > 1 ? Outcome.HIGHER : Outcome.LOWER;
    }
    return isEqual ? Outcome.EQUAL : Outcome.UNDECIDED;
  }

  private double greatestDifference() {
    DoubleSummaryStatistics all =
        both().flatMapToDouble(each -> Arrays.stream(each.values(metric))).summaryStatistics();
    return all.getMax() - all.getMin();
  }

  private boolean hasSpreadWithin(CellSummary summary, Margin margin) {
    double[] values = Arrays.stream(summary.values(metric)).sorted().toArray();
    return SamplePair.ratio(values[0], values[values.length - 1]) <= 1 + margin.fraction();
  }

  /// Repeat by repeat, as goals take it, so that what changes the machine between repeats changes both sides.
  private double ratio(CellSummary numerator, CellSummary denominator) {
    double ofValues = SamplePair.ratio(value(denominator), value(numerator));
    return BaselineRatio.byRepeat(metric, numerator.cells(), denominator.cells())
        .filter(_ -> metric.spec().aggregation() == Aggregation.MEDIAN && Double.isFinite(ofValues))
        .map(Estimate::median)
        .orElse(ofValues);
  }

  private double value(CellSummary summary) {
    return summary.estimate(metric).map(Estimate::median).orElse(Double.NaN);
  }

  private Bar bar(Margin margin) {
    Optional<String> ofOne = both()
        .flatMap(each -> obstacleOf(each).map(words -> name(each) + " " + words).stream())
        .findFirst();
    if (ofOne.isPresent()) {
      return new Bar(Obstacle.UNEQUAL_TERMS, ofOne.get());
    }
    if (metric.isTimed() && subject.shown().isSimulated() != reference.shown().isSimulated()) {
      return new Bar(Obstacle.UNEQUAL_TERMS, "only one of the times is modelled");
    }
    Optional<String> ofMethod = MethodPart.obstacle(metric, subject, reference);
    if (ofMethod.isPresent()) {
      return ReplayedParts.areUnequal(subject, reference)
          ? new Bar(Obstacle.UNEQUAL_PARTS)
          : new Bar(Obstacle.UNEQUAL_TERMS, ofMethod.get());
    }
    if (metric.family() == MetricFamily.PEAK_SPACE
        && both().filter(each -> each.marks().contains(MarkKind.OWN_COUNTERS)).count() == 1) {
      return new Bar(Obstacle.UNEQUAL_TERMS, "an external engine's peak omits preallocated space");
    }
    String phase = OfferedRate.phaseOf(metric);
    if (needsCommonRate && metric.isLatency() && !SweptKeys.differInRate(subject, reference)
        && OfferedRate.common(List.of(subject, reference), phase).isEmpty()) {
      return new Bar(Obstacle.UNEQUAL_RATES);
    }
    boolean isDisturbed = both().anyMatch(each -> each.warnings(metric).contains(MarkKind.DISTURBED));
    // Where no ratio would decide, the missing repeats are the obstacle, on a quiet machine too.
    return new Bar(isDisturbed && Double.isFinite(margin.fraction()) ? Obstacle.DISTURBED : Obstacle.NONE);
  }

  /// Why one side gets no verdict, as words that follow its name.
  private Optional<String> obstacleOf(CellSummary summary) {
    List<MarkKind> warnings = summary.warnings(metric);
    String missing = warnings.contains(MarkKind.OVERLOADED) ? "was overloaded" : "has no comparable value";
    return PairedRatio.obstacle(metric, summary)
        .or(() -> Optional.of(missing).filter(_ -> summary.values(metric).length == 0));
  }

  private String name(CellSummary summary) {
    return subject.sweep().equals(reference.sweep()) ? summary.design() : summary.name();
  }

  /// A drift that both shared in their turns cancels in the ratio.
  private List<MarkKind> warnings() {
    return Stream.of(SharedDrift.doubts(metric, subject, reference), SharedDrift.doubts(metric, reference, subject))
        .flatMap(List::stream).distinct().toList();
  }

  private Stream<CellSummary> both() {
    return Stream.of(subject, reference);
  }
}
