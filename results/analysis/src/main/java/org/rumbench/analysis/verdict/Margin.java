package org.rumbench.analysis.verdict;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Footprint;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.MetricFamily.Trait;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Direction;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.PairedFigure;
import org.rumbench.result.Phase;
import org.rumbench.result.Staleness;

/// The least difference between two values of a metric that counts. `docs/internals/statistics.md` has the measured
/// spread between seeds from which the margins follow.
///
/// @param fraction   by how much the larger value must exceed the smaller one; infinite if no ratio suffices
/// @param negligible a difference in the metric's unit that never counts, since any ratio is possible close to 0
public record Margin(double fraction, double negligible) {
  /// For differences that a test has shown: in a throughput or a count, and in other timings.
  public static final double OF_THROUGHPUT = 0.05;
  static final double OF_OTHERS = 0.1;

  /// For write amplification from one repeat.
  public static final double OF_WRITES = MetricFamily.WRITE_MARGIN;

  /// A wider margin decides a large difference, but values within it cannot be called equal.
  private static final double MAX_FOR_EQUALITY = 0.3;
  /// On the real clock, counts also depend on when background work happens to run.
  private static final double MIN_ON_REAL_CLOCK = 0.15;
  /// In a store with less live data per node, a few compactions decide the counts and the throughput.
  private static final double SMALL_STORE_MIB = 5;
  private static final double MIN_IN_SMALL_STORE = 0.3;
  private static final long MIN_STALE_READS = 40;
  private static final double NONE = Double.POSITIVE_INFINITY;

  /// For a difference that a test has shown.
  public static Margin ofTests(Metric metric) {
    boolean isSteady = !metric.isTimed() || metric.unit().equals("op/s");
    return new Margin(isSteady ? OF_THROUGHPUT : OF_OTHERS, metric.family().negligible());
  }

  /// A margin that exceeds the spread between seeds, so that one repeat decides.
  static Margin ofSeeds(Metric metric, List<CellSummary> pair) {
    boolean isSimulated = pair.stream().allMatch(each -> each.shown().isSimulated());
    if (metric.isTimed()) {
      return new Margin(isSimulated ? Math.max(ofSimulatedTime(metric, pair), ofTimedScans(metric, pair)) : NONE, 0);
    }
    if (!isSimulated && metric.family().has(Trait.SET_BY_ONE_COMPACTION)) {
      return new Margin(NONE, 0);
    }
    double least = isSmall(pair) ? MIN_IN_SMALL_STORE : isSimulated ? 0 : MIN_ON_REAL_CLOCK;
    return new Margin(Math.max(ofCount(metric, pair), least), metric.family().negligible());
  }

  private static boolean isSmall(List<CellSummary> pair) {
    return pair.stream().flatMapToDouble(each -> Footprint.dataMebibytes(each.shown()).stream())
        .anyMatch(mib -> mib < SMALL_STORE_MIB);
  }

  /// A scan reads every sorted run, and a store that is hardly written keeps those that its last writes left.
  private static boolean isOfOneTreeShape(Metric metric, List<CellSummary> pair) {
    return pair.stream().map(CellSummary::shown)
        .filter(cell -> metric.family().isOfScans(cell) && AgedStore.scanCycles(cell).isEmpty())
        .anyMatch(cell -> AgedStore.hasFewWrites(cell) || AgedStore.countedGrowth(cell).isPresent());
  }

  /// The timed phases meet only the shape that the last overwrites left. A saturation throughput covers all shapes.
  private static double ofTimedScans(Metric metric, List<CellSummary> pair) {
    boolean hasOneShape = pair.stream().anyMatch(each -> AgedStore.scanCycles(each.shown()).isPresent()
        || (AgedStore.isPrepared(each.shown()) && each.onlyScans()));
    return hasOneShape && !Saturation.includes(metric) && metric.family() != MetricFamily.DISK_LOAD ? 1 : 0;
  }

  private static double ofCount(Metric metric, List<CellSummary> pair) {
    return isOfOneTreeShape(metric, pair) ? 1 : ofFamily(metric, pair);
  }

  private static double ofFamily(Metric metric, List<CellSummary> pair) {
    return metric.family().marginFraction().orElseGet(() -> ofUnlisted(metric, pair));
  }

  private static double ofSimulatedTime(Metric metric, List<CellSummary> pair) {
    if (metric.equals(Metric.STALE_READS)) {
      return ofStaleReads(pair);
    }
    PairedFigure figure = metric.pairedFigure().orElse(null);
    if (figure == null) {
      boolean isSaturation = metric.family() == MetricFamily.SATURATION || metric.family() == MetricFamily.DISK_LOAD;
      return isSaturation ? ofThroughput(pair) : ofFamily(metric, pair);
    }
    return switch (figure.statistic()) {
      case THROUGHPUT -> ofThroughput(pair);
      case P50 -> 0.1;
      case P95, P99, P999 -> ofTail(samplesBeyond(metric, figure, pair));
    };
  }

  private static double ofThroughput(List<CellSummary> pair) {
    return isSmall(pair) ? 0.5 : 0.25;
  }

  /// A factor of 3 for a study's metric. A seed may add its only event, so a value of 0 decides only where any other is
  /// a loss, or against half of all requests. The other core metrics, such as the backlog, vary by far more.
  private static double ofUnlisted(Metric metric, List<CellSummary> pair) {
    DoubleSummaryStatistics values =
        pair.stream().flatMapToDouble(each -> Arrays.stream(each.values(metric))).summaryStatistics();
    boolean mayBeOneEvent = values.getMin() == 0 && metric.spec().direction() != Direction.ZERO
        && !(metric.unit().equals("%") && values.getMax() >= 50);
    return Metric.core().contains(metric) || mayBeOneEvent ? NONE : 2;
  }

  /// One delayed message makes several reads stale, so a few decide nothing. Two sides without any are equal.
  private static double ofStaleReads(List<CellSummary> pair) {
    long most = pair.stream().flatMap(each -> each.measured().stream())
        .flatMap(cell -> cell.phase(Phase.RUN).map(Phase::staleness).stream())
        .mapToLong(Staleness::staleReads).max().orElse(0);
    if (pair.stream().flatMapToDouble(each -> Arrays.stream(each.values(Metric.STALE_READS))).sum() == 0) {
      return 0;
    }
    return most < MIN_STALE_READS ? NONE : 2;
  }

  private static double ofTail(double samplesBeyond) {
    if (samplesBeyond < PairedRatio.MIN_SAMPLES_BEYOND) {
      return NONE;
    }
    return samplesBeyond < 100 ? 1 : 0.5;
  }

  /// In the repeat that has the fewest.
  private static double samplesBeyond(Metric metric, PairedFigure figure, List<CellSummary> pair) {
    long samples = pair.stream().flatMap(each -> each.measured().stream())
        .flatMap(cell -> cell.phase(Objects.requireNonNull(metric.spec().phase())).stream())
        .flatMap(phase -> phase.response(figure.operations(), 0).stream())
        .mapToLong(LatencySummary::count).min().orElse(0);
    return samples * (1 - figure.statistic().fraction());
  }

  /// Whether values within it are equal for all practical purposes.
  boolean isNarrow() {
    return fraction <= MAX_FOR_EQUALITY;
  }
}
