package org.rumbench.analysis.metric;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.statistics.distribution.TDistribution;
import org.rumbench.analysis.statistics.RatioInterval;
import org.rumbench.result.BlockInterval;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.SteadyWindow;

/// The 99 % confidence intervals that a single cell gives. `docs/internals/statistics.md` states the rules.
public final class Intervals {
  /// The core metrics whose bounds are in `summary.csv`, in that order.
  public static final List<Metric> METRICS = List.of(
      Metric.ENGINE_WRITE, Metric.CLUSTER_WRITE, Metric.ENGINE_SPACE_MEAN, Metric.FILE_READS, Metric.REQUEST_FILE_READS,
      Metric.DISK_READS, Metric.REQUEST_DISK_READS, Metric.MAX_THROUGHPUT, Metric.READ_P99, Metric.WRITE_P99);

  /// These have an interval too: that of the same metric of a replica, scaled.
  private static final List<Metric> SCALED = List.of(Metric.CLUSTER_SPACE_MEAN, Metric.CLUSTER_FILE_READS);

  /// Under these warnings, blocks that agree prove nothing.
  private static final Set<MarkKind> VOIDING =
      Set.of(MarkKind.UNSETTLED, MarkKind.NOT_STEADY, MarkKind.UNCOUNTED_WRITES, MarkKind.EMPTY_STORE);
  private static final double QUANTILE = 0.995;

  private Intervals() {}

  /// The interval of a metric, in its unit.
  public static Optional<BlockInterval> of(Metric metric, Cell cell) {
    return stored(metric, cell)
        .filter(_ -> metric.of(cell).isPresent() && Warnings.on(cell, metric).stream().noneMatch(VOIDING::contains))
        .map(interval -> interval.scaledTo(metric.of(cell).getAsDouble()));
  }

  /// Whether the cell has a steady window, and the metric is one that its blocks count.
  public static boolean isOfSteadyWindow(Metric metric, Cell cell) {
    return (METRICS.contains(metric) || SCALED.contains(metric) || MetricChoice.countsDiskReads(metric))
        && cell.steadyWindow().isPresent() && !metric.family().isOfScans(cell);
  }

  private static Optional<BlockInterval> stored(Metric metric, Cell cell) {
    Optional<SteadyWindow> window = cell.steadyWindow().filter(_ -> isOfSteadyWindow(metric, cell));
    return switch (metric.family()) {
      case WRITE -> window.map(SteadyWindow::write);
      case MEAN_SPACE -> window.map(SteadyWindow::space);
      case GET_READS, REQUEST_READS ->
          window.map(each -> MetricChoice.countsDiskReads(metric) ? each.diskReads() : each.fileReads());
      case DISK_LOAD, SATURATION -> LoadInterval.of(metric, cell);
      default -> Optional.ofNullable(metric.spec().phase()).flatMap(cell::phase)
          .flatMap(phase -> metric.pairedFigure().flatMap(figure -> figure.interval(phase)));
    };
  }

  /// Welch's interval of the ratio, on logarithms; empty unless every repeat of both has an interval.
  public static Optional<RatioInterval> ofRatio(Metric metric, CellSummary subject, CellSummary reference) {
    return LogMean.of(metric, subject).flatMap(first -> LogMean.of(metric, reference).map(first::over));
  }

  /// Whether the repeats have an interval, and it contains a value.
  public static boolean contains(Metric metric, CellSummary summary, double value) {
    return LogMean.of(metric, summary).filter(mean -> mean.contains(value)).isPresent();
  }

  /// The mean logarithm of the repeats, with its variance and the degrees of freedom of that.
  private record LogMean(double mean, double variance, double degrees) {
    /// The variance between the repeats counts if it exceeds what their blocks suggest.
    static Optional<LogMean> of(Metric metric, CellSummary summary) {
      List<Cell> cells = Repeats.counted(summary.cells().stream().filter(Repeats::isLikeOthers).toList(), metric);
      List<BlockInterval> intervals = cells.stream().flatMap(cell -> Intervals.of(metric, cell).stream()).toList();
      int count = intervals.size();
      if (count == 0 || count < cells.size()) {
        return Optional.empty();
      }
      double mean = intervals.stream().mapToDouble(each -> Math.log(each.value())).sum() / count;
      double within = intervals.stream().mapToDouble(each -> Math.pow(each.logError(), 2)).sum() / count;
      double between = intervals.stream().mapToDouble(each -> Math.pow(Math.log(each.value()) - mean, 2)).sum()
          / Math.max(1, count - 1);
      int degreesPerCell = BlockInterval.BLOCKS - 1;
      return Optional.of(between > within
          ? new LogMean(mean, between / count, Math.max(degreesPerCell, count - 1))
          : new LogMean(mean, within / count, degreesPerCell * count));
    }

    boolean contains(double value) {
      return Math.abs(Math.log(value) - mean) <= halfWidth(variance, degrees);
    }

    RatioInterval over(LogMean other) {
      double sum = variance + other.variance;
      double welch = sum * sum / (variance * variance / degrees + other.variance * other.variance / other.degrees);
      double half = halfWidth(sum, welch);
      return new RatioInterval(Math.exp(mean - other.mean - half), Math.exp(mean - other.mean + half));
    }

    private static double halfWidth(double variance, double degrees) {
      return TDistribution.of(degrees).inverseCumulativeProbability(QUANTILE) * Math.sqrt(variance);
    }
  }
}
