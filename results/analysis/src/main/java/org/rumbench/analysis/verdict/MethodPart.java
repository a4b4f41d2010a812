package org.rumbench.analysis.verdict;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.SimulatedDisks;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.CellMethod;
import org.rumbench.result.Phase;
import org.rumbench.result.SteadyWindow;
import org.rumbench.result.VariantCells;

/// A part of the measurement method, and the metrics that it affects. Those are compared only between cells that agree
/// in it, unless the experiment varies it.
public enum MethodPart {
  PREPARED_START("workload.prepared", "only one started from a prepared store"),
  FORCED_FLUSHES("workload.forcedFlushes", "only one was counted with forced flushes"),
  WINDOW("counted window", "only one had an amplification phase"),
  AGE("uncounted overwrites", "the stores were aged differently"),
  PEAK_WINDOW("peak of the counted window", "only one peak includes the timed phases"),
  REPLICA_PEAK("peak of a replica", "only one peak is that of a replica"),
  LOAD_PAUSES("pauses in the load", "only one load paused for compaction"),
  SETTLING("timed settling of the load", "only one load includes its settling"),
  MEAN_MEMORY("mean memory of the ageing", "only one memory is a mean"),
  STAGGERING("staggered clones", "only one had staggered clones"),
  /// Older scale models shrank it.
  REQUEST_BURST("the disk's burst of requests", "the disks have different bursts"),
  JIT_WARM_UP("jvm.jitWarmUpSeconds", "only one had a JIT warm-up"),
  PRIORITY("requestsFirst", "only one had idle priority for compaction");

  /// Its name in a `SetupDifference`: the setting, if one decides it.
  public final String label;
  private final String obstacle;

  MethodPart(String label, String obstacle) {
    this.label = label;
    this.obstacle = obstacle;
  }

  public static Optional<MethodPart> named(String label) {
    return Stream.of(values()).filter(part -> part.label.equals(label)).findFirst();
  }

  /// Why two summaries of one run cannot be compared in a metric.
  static Optional<String> obstacle(Metric metric, CellSummary subject, CellSummary reference) {
    if (ReplayedParts.areUnequal(subject, reference)) {
      return Optional.of(ReplayedParts.UNEQUAL);
    }
    boolean isOfOnePoint =
        VariantCells.defaultPoint(subject.sweep()).equals(VariantCells.defaultPoint(reference.sweep()));
    return Stream.of(values())
        .filter(part -> part.differs(subject, reference) && part.affects(metric, subject.shown()))
        .filter(part -> isOfOnePoint || !(part.mayBeVaried(subject.shown()) || part.mayBeVaried(reference.shown())))
        .map(part -> part.obstacle)
        .findFirst();
  }

  public boolean differs(CellSummary first, CellSummary second) {
    return !of(first).isEmpty() && !of(second).isEmpty() && !of(first).equals(of(second));
  }

  /// What the repeats had; empty if it does not apply, or was not recorded.
  public String of(CellSummary summary) {
    return summary.cells().stream().filter(Cell::isComplete).flatMap(cell -> of(cell).stream())
        .map(Object::toString).distinct().sorted().collect(Collectors.joining(" and "));
  }

  /// Older runs have no [CellMethod], so this reads what it can from the measurements.
  private Optional<?> of(Cell cell) {
    Optional<CellMethod> method = Optional.ofNullable(cell.workload().method());
    boolean hasWarmUp = cell.phase(Phase.WARM_UP).isPresent();
    return switch (this) {
      case PREPARED_START -> Optional.of(AgedStore.isPrepared(cell) || AgedStore.isAgeing(cell));
      case FORCED_FLUSHES -> method.filter(_ -> hasWarmUp).map(CellMethod::hasForcedFlushes);
      case WINDOW -> Optional.of(hasWarmUp ? "warm-up" : "all phases");
      case AGE -> method.map(each -> each.ageingOverwrites() + each.preconditioningOverwrites())
          .or(() -> cell.steadyWindow().map(SteadyWindow::agedOverwrites))
          .map(Math::round);
      case PEAK_WINDOW -> Optional.ofNullable(cell.space()).map(space -> space.countedPeakBytes() != null);
      case REPLICA_PEAK -> Optional.ofNullable(cell.space()).map(space -> space.replicaPeak() != null);
      case LOAD_PAUSES -> Optional.of(method.map(CellMethod::hasLoadPauses).orElse(false));
      case SETTLING -> cell.phase(Phase.LOAD).map(load -> load.settleSeconds() != null);
      case MEAN_MEMORY -> Optional.of(method.map(CellMethod::hasMeanMemory).isPresent());
      case STAGGERING -> Optional.of(method.map(CellMethod::isStaggered).isPresent())
          .filter(_ -> AgedStore.isPrepared(cell));
      case REQUEST_BURST -> SimulatedDisks.burstMillis(cell).map(millis -> Units.number(millis) + " ms");
      case JIT_WARM_UP -> Optional.of(cell.phase(Phase.JIT_WARM_UP).isPresent() ? "on" : "off")
          .filter(_ -> !cell.isSimulated());
      case PRIORITY -> cell.phases().stream().filter(phase -> !phase.isClosedLoop() && !cell.isSimulated())
          .findFirst().map(Phase::hadRequestsFirst);
    };
  }

  /// `cell` shows which phases are closed loops. Timed phases follow the counted writes, which age any store unless
  /// the workload hardly writes.
  public boolean affects(Metric metric, Cell cell) {
    return switch (this) {
      case PREPARED_START, FORCED_FLUSHES -> true;
      case WINDOW -> !metric.isTimed() && Metric.core().contains(metric);
      case AGE -> WINDOW.affects(metric, cell) || (metric.isTimed() && AgedStore.hardlyWritesInRun(cell));
      case PEAK_WINDOW, REPLICA_PEAK -> metric.family() == MetricFamily.PEAK_SPACE;
      case LOAD_PAUSES -> metric.family() == MetricFamily.LOAD_WRITE || metric.family() == MetricFamily.LOAD_THROUGHPUT;
      // An older simulation also waited for the limit on deletions whenever it settled.
      case SETTLING -> metric.family() == MetricFamily.LOAD_THROUGHPUT || (cell.isSimulated()
          && (metric.family() == MetricFamily.DRAINED_THROUGHPUT || metric.equals(Metric.DRAIN_TIME)));
      case MEAN_MEMORY -> metric.family().has(MetricFamily.Trait.MEMORY) && metric.family() != MetricFamily.PEAK_MEMORY;
      case STAGGERING -> metric.isLatency() && metric.family() != MetricFamily.MEDIAN_LATENCY;
      case REQUEST_BURST -> metric.isTimed();
      case JIT_WARM_UP -> metric.isTimed() || metric.isRateDependent(cell);
      case PRIORITY -> JIT_WARM_UP.affects(metric, cell)
          && Optional.ofNullable(metric.spec().phase()).flatMap(cell::phase).filter(Phase::isClosedLoop).isEmpty();
    };
  }

  /// An older run does not say what its points set.
  private boolean mayBeVaried(Cell cell) {
    CellMethod method = cell.workload().method();
    return this == REQUEST_BURST || this == STAGGERING || method == null
        || method.variedSettings().stream().anyMatch(this::followsFrom);
  }

  public boolean followsFrom(String key) {
    boolean setsWindow = key.endsWith(".overwrites") || key.endsWith(".operations");
    return key.equals(label) || switch (this) {
      case WINDOW, PEAK_WINDOW -> setsWindow;
      case AGE -> setsWindow || key.matches("workload\\.(ageing|fitWarmUp|preconditioning|forcedFlushes|prepared)");
      case REQUEST_BURST -> key.equals("device.burstMillis");
      case STAGGERING -> key.equals("cluster.jitterPercent");
      case PREPARED_START, FORCED_FLUSHES, REPLICA_PEAK, LOAD_PAUSES, SETTLING, MEAN_MEMORY, JIT_WARM_UP, PRIORITY ->
          false;
    };
  }
}
