package org.rumbench.analysis.compare;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.analysis.compare.FigurePair.Basis;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Repeats;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.statistics.SamplePair;
import org.rumbench.analysis.verdict.MethodPart;
import org.rumbench.analysis.verdict.ReplayedParts;
import org.rumbench.result.Aggregation;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MarkKind;

/// Selects the repeats of two runs on which the verdict on a metric may rest.
///
/// @param point  a design at one sweep point in both runs; it keeps the cells that measured the metric
/// @param metric the metric
record SampleSelection(PointPair point, Metric metric) {
  static final String OTHER_METHOD = "the methods differ: measure the base again";

  private static final double LEAST_SECONDS = 0.05;

  SampleSelection {
    point = new PointPair(point.base().source(metric), point.candidate().source(metric));
  }

  /// The samples; empty if neither run has the metric at this point, or if one ran side by side and so cannot.
  Optional<FigurePair> pair() {
    if (Stream.concat(point.base().cells().stream(), point.candidate().cells().stream()).anyMatch(metric::isSpoiltIn)) {
      return Optional.empty();
    }
    SamplePair all = samples(point.base().cells(), point.candidate().cells());
    if (all.second().length == 0) {
      return all.first().length == 0 ? Optional.empty() : Optional.of(pair(all, Basis.MISSING, ""));
    }
    if (metric.spec().direction() == Direction.ZERO && !all.isEmpty()
        && Arrays.stream(all.first()).allMatch(each -> each == 0)) {
      return Optional.of(pair(all, Basis.ZERO, ""));
    }
    String refusal = all.isEmpty()
        ? "the base has no value" + (Saturation.isUnlimited(metric, point.base().shown()) ? ": disk is no limit" : "")
        : point.isOfTwoTimes() ? "only one run is simulated" : otherRate();
    refusal = ReplayedParts.areUnequal(point.base(), point.candidate()) ? ReplayedParts.UNEQUAL : refusal;
    if (!refusal.isEmpty()) {
      return Optional.of(refused(refusal));
    }
    // Equal simulated values are unchanged, whatever their warnings.
    SamplePair paired = ofEqualSeeds(point.base().measured(), point.candidate().measured());
    return Optional.of(point.isSimulated() && all.isEqual() && !paired.isEmpty()
        ? pair(paired, Basis.PAIRED, "")
        : ofUsableRepeats());
  }

  /// The same for runs whose methods differ in these parts.
  Optional<FigurePair> pair(List<MethodPart> unequal) {
    boolean isAffected = unequal.stream()
        .anyMatch(part -> part.differs(point.base(), point.candidate()) && part.affects(metric, point.base().shown()));
    return pair().map(each -> isAffected && each.basis() != Basis.ZERO && each.basis() != Basis.MISSING
        ? refused(OTHER_METHOD)
        : each);
  }

  private FigurePair pair(SamplePair samples, Basis basis, String note) {
    return new FigurePair(point.base().design(), point.base().sweep(), metric, samples, basis,
        coverage(point.candidate()) < coverage(point.base()), note);
  }

  /// The fraction of the repeats that completed with a value, without failures or overload.
  private double coverage(CellSummary summary) {
    long sound = summary.cells().stream()
        .filter(cell -> cell.isComplete() && metric.of(cell).isPresent()
            && PointPair.BROKEN.stream().noneMatch(kind -> Repeats.hasThroughout(cell, kind))
            && !Warnings.on(cell, metric).contains(MarkKind.OVERLOADED))
        .count();
    return (double) sound / summary.cells().size();
  }

  private FigurePair refused(String reason) {
    return pair(samples(point.base().measured(), point.candidate().measured()), Basis.NONE, reason);
  }

  private FigurePair ofUsableRepeats() {
    List<MarkKind> excluded = new ArrayList<>();
    List<Cell> base = usable(point.base(), excluded);
    List<Cell> candidate = usable(point.candidate(), excluded);
    SamplePair samples = point.isSimulated() ? ofEqualSeeds(base, candidate) : samples(base, candidate);
    String note = excluded.isEmpty() ? "" : excluded.size() + " excluded: " + Warnings.words(excluded);
    if (samples.isEmpty()) {
      return refused(note.isEmpty() ? "no seed has a value in both runs" : note);
    }
    // Any change that reorders events moves simulated tails as much as another seed does, so they need a test.
    // So do small differences of durations, which may be a tick of the clock that polls them.
    boolean isExact = point.isSimulated() && (samples.isEqual() || !(metric.isLatency() || isWithinTicks(samples)));
    return pair(samples, isExact ? Basis.PAIRED : Basis.INDEPENDENT, note);
  }

  private boolean isWithinTicks(SamplePair samples) {
    return metric.unit().equals("s") && IntStream.range(0, samples.first().length)
        .allMatch(i -> Math.abs(samples.first()[i] - samples.second()[i]) < LEAST_SECONDS)
        && Arrays.stream(samples.ratios()).anyMatch(ratio -> ratio - 1 >= FigureChange.LEAST);
  }

  /// The worst repeat may be one that failed.
  private List<Cell> usable(CellSummary summary, List<MarkKind> excluded) {
    boolean isWorst = metric.spec().aggregation() == Aggregation.WORST;
    List<Cell> usable = new ArrayList<>();
    for (Cell cell : summary.cells()) {
      Repeats.refusal(cell, metric)
          .filter(kind -> !isWorst || !PointPair.BROKEN.contains(kind))
          .ifPresentOrElse(excluded::add, () -> usable.add(cell));
    }
    return Repeats.withoutCopies(usable);
  }

  /// Why the offered rates rule out a comparison; empty if they do not. A metric without a phase depends on all.
  private String otherRate() {
    String phase = metric.spec().phase();
    boolean hasPhase = phase != null && point.base().shown().phase(phase).isPresent();
    boolean followsRates = metric.isTimed() || metric.isRateDependent(point.base().shown());
    return point.offeredRates().stream()
        .filter(each -> hasPhase ? each.phase().equals(phase) : followsRates)
        .filter(OfferedRates::differ).map(OfferedRates::advice).findFirst().orElse("");
  }

  /// Repeats with the same number have the same seed.
  private SamplePair ofEqualSeeds(List<Cell> base, List<Cell> candidate) {
    List<Cell> first = new ArrayList<>();
    List<Cell> second = new ArrayList<>();
    for (Cell cell : base) {
      for (Cell other : candidate) {
        if (other.repeat() == cell.repeat() && metric.of(cell).isPresent() && metric.of(other).isPresent()) {
          first.add(cell);
          second.add(other);
        }
      }
    }
    return samples(first, second);
  }

  private SamplePair samples(List<Cell> base, List<Cell> candidate) {
    return new SamplePair(values(base), values(candidate));
  }

  private double[] values(List<Cell> cells) {
    return cells.stream().map(metric::of).flatMapToDouble(OptionalDouble::stream).toArray();
  }
}
