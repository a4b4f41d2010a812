package org.rumbench.analysis.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.CompactionCycles;
import org.rumbench.analysis.metric.Footprint;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.metric.Repeats;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.analysis.metric.SharedDrift;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.PairedError;
import org.rumbench.result.PairedFigure;
import org.rumbench.result.PairedStatistic;
import org.rumbench.result.PairedValue;
import org.rumbench.result.Phase;

/// A metric of one design over that of another with which it took turns, or of one design at two points.
///
/// @param metric    a throughput or a percentile
/// @param subject   the numerator
/// @param reference the denominator
/// @param interval  the ratio and what is known of it
/// @param isBusy    whether other load disturbed too many rounds of a repeat to drop them
/// @param stalled   those of the two in which one stall decides the percentile, and so leaves no useful interval
public record PairedRatio(
    Metric metric, CellSummary subject, CellSummary reference, PairedInterval interval, boolean isBusy,
    List<CellSummary> stalled) {
  /// Samples that must lie beyond a percentile. Slow requests come in bursts, so fewer may be a single episode.
  static final int MIN_SAMPLES_BEYOND = 40;
  /// Begins the obstacles that a longer phase lifts.
  private static final String TOO_FEW = "had fewer than ";
  /// A stall with this fraction of the samples beyond a percentile would set the percentile if it came twice.
  private static final double MIN_STALL_FRACTION = 0.5;

  /// Copies the list.
  public PairedRatio {
    stalled = List.copyOf(stalled);
  }

  /// Empty if the two did not take turns with each other, or if they may not be compared in this metric.
  public static Optional<PairedRatio> of(Metric metric, CellSummary subject, CellSummary reference) {
    PairedFigure figure = metric.pairedFigure().orElse(null);
    if (figure == null || obstacle(metric, subject).isPresent() || obstacle(metric, reference).isPresent()
        || (metric.isLatency() && OfferedRate.common(List.of(subject, reference), phaseOf(metric)).isEmpty())) {
      return Optional.empty();
    }
    List<PairedInterval.Repeat> repeats = new ArrayList<>();
    List<Cell> noisy = new ArrayList<>();
    boolean isBusy = false;
    for (Cell own : counted(metric, subject)) {
      for (Cell other : counted(metric, reference)) {
        Optional<PairedError> error = metric.pairedValue(own).flatMap(value -> value.against(other.id()));
        if (error.isPresent()) {
          double logRatio = Math.log(metric.of(own).orElseThrow() / metric.of(other).orElseThrow());
          repeats.add(new PairedInterval.Repeat(logRatio, error.get().logRatioError(), error.get().swapProbability()));
          if (repeats.getLast().isTooNoisy()) {
            noisy.addAll(List.of(own, other));
          }
          isBusy |= own.phase(phaseOf(metric)).map(Phase::turns).orElseThrow().isBusy();
        }
      }
    }
    if (repeats.isEmpty()) {
      return Optional.empty();
    }
    PairedInterval interval = PairedInterval.of(figure.statistic(), repeats);
    List<String> stalledIds = noisy.stream().filter(cell -> hasStall(metric, cell)).map(Cell::id).toList();
    List<CellSummary> stalled = Stream.of(subject, reference)
        .filter(each -> interval.isTooNoisy() && each.cells().stream().map(Cell::id).anyMatch(stalledIds::contains))
        .toList();
    return Optional.of(new PairedRatio(metric, subject, reference, interval, isBusy, stalled));
  }

  private static boolean hasStall(Metric metric, Cell cell) {
    return metric.pairedValue(cell).map(PairedValue::burstFraction).orElse(0.0) >= MIN_STALL_FRACTION;
  }

  private static List<Cell> counted(Metric metric, CellSummary summary) {
    return inTurns(metric, summary).stream()
        .filter(cell -> !Warnings.on(cell, metric).contains(MarkKind.OVERLOADED) && metric.of(cell).orElse(0) > 0)
        .toList();
  }

  private static List<Cell> inTurns(Metric metric, CellSummary summary) {
    return summary.measured().stream()
        .filter(cell -> Repeats.isLikeOthers(cell) && metric.pairedValue(cell).isPresent())
        .toList();
  }

  /// Why a design gets no verdict in a metric, as words that follow its name.
  public static Optional<String> obstacle(Metric metric, CellSummary summary) {
    List<Cell> cells = inTurns(metric, summary);
    if (!cells.isEmpty() && cells.stream().allMatch(cell -> Warnings.on(cell, metric).contains(MarkKind.OVERLOADED))) {
      return Optional.of("was overloaded");
    }
    if (summary.cells().stream().anyMatch(Cell::hasUncountedFiles)) {
      return Optional.of("did not count all that it wrote");
    }
    if (summary.warnings(metric).contains(MarkKind.UNCOUNTED_WRITES)) {
      return Optional.of("may have written more than was counted");
    }
    if (metric.equals(Metric.MEMORY_PER_KEY) && Footprint.hasIndexInCache(summary)) {
      return Optional.of("may keep its index in the cache");
    }
    if (summary.warnings(metric).contains(MarkKind.OVER_BUDGET)) {
      return Optional.of("exceeded its memory budget");
    }
    if (summary.warnings(metric).contains(MarkKind.EXPIRED_DATA_KEPT)) {
      return Optional.of(Warnings.predicate(MarkKind.EXPIRED_DATA_KEPT));
    }
    if (summary.warnings(metric).contains(MarkKind.CACHED_READS)) {
      return Optional.of("did not read from the device");
    }
    boolean isOfDisk = metric.family() == MetricFamily.LADDER_RATE || metric.family() == MetricFamily.DISK_LOAD
        || Saturation.includes(metric);
    if (isOfDisk && summary.warnings(metric).contains(MarkKind.HARNESS_LIMIT)) {
      return Optional.of("saturated the CPU before the disk");
    }
    if (summary.cells().stream().anyMatch(cell -> Repeats.isAtCeiling(cell, metric))) {
      return Optional.of("reached the ceiling of the simulated client");
    }
    if (summary.warnings(metric).contains(MarkKind.LOCKSTEP)) {
      return Optional.of("had copies of one store as replicas, which tend to merge in lockstep");
    }
    if (cells.isEmpty()) {
      return Optional.empty();
    }
    return tooFew(metric, summary).or(() -> Optional.of("kept no events from which to count its largest compactions")
        .filter(_ -> lacksEvents(metric, summary)));
  }

  /// Whether the metric is a p99.9, and the design's record cannot tell how many compactions that rests on.
  public static boolean lacksEvents(Metric metric, CellSummary summary) {
    return inTurns(metric, summary).stream().anyMatch(cell -> cell.eventSums() != null)
        && metric.pairedFigure().orElseThrow().statistic() == PairedStatistic.P999;
  }

  /// Whether a design's turns were too short for a verdict in a metric.
  public static boolean hasTooFew(Metric metric, CellSummary summary) {
    return !counted(metric, summary).isEmpty() && tooFew(metric, summary).isPresent();
  }

  private static Optional<String> tooFew(Metric metric, CellSummary summary) {
    List<Cell> cells = inTurns(metric, summary);
    PairedStatistic statistic = metric.pairedFigure().orElseThrow().statistic();
    double samples = counted(metric, summary).stream()
        .mapToDouble(cell -> (double) metric.pairedValue(cell).orElseThrow().samples()).sum();
    if (metric.isLatency() && samples * (1 - statistic.fraction()) < MIN_SAMPLES_BEYOND) {
      return Optional.of(TOO_FEW + MIN_SAMPLES_BEYOND + " samples beyond the percentile");
    }
    if (lacksEvents(metric, summary)) {
      return Optional.empty();
    }
    boolean lacksCycles = statistic == PairedStatistic.P999 && cells.stream().anyMatch(
        cell -> CompactionCycles.of(cell, phaseOf(metric)).orElse(CompactionCycles.ENOUGH) < CompactionCycles.ENOUGH);
    return lacksCycles
        ? Optional.of(TOO_FEW + CompactionCycles.ENOUGH + " of its largest compactions")
        : Optional.empty();
  }

  private static String phaseOf(Metric metric) {
    return Objects.requireNonNull(metric.spec().phase());
  }

  /// The ratio with its interval.
  public Estimate estimate() {
    return new Estimate(interval.ratio(), interval.low(), interval.high(), interval.repeats(), true);
  }

  /// Whether the only warning on the two values is a drift that they share.
  public boolean hasSharedDrift() {
    return SharedDrift.doubts(metric, subject, reference).isEmpty()
        && SharedDrift.doubts(metric, reference, subject).isEmpty()
        && Stream.of(subject, reference).anyMatch(each -> !each.doubts(metric).isEmpty());
  }
}
