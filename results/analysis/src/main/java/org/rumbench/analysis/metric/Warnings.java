package org.rumbench.analysis.metric;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.MetricFamily.Trait;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// Decides which warnings of a cell affect a metric: a busy machine changes no byte count, and an overloaded phase
/// changes no latency of another phase.
///
/// A warning that names no phase applies to every phase.
public final class Warnings {
  private static final Set<MarkKind> ON_TIMINGS = Set.of(MarkKind.DISTURBED, MarkKind.NOT_STEADY, MarkKind.TOO_SHORT,
      MarkKind.NO_BACKGROUND, MarkKind.COLD_JVM, MarkKind.GROWING_BACKLOG, MarkKind.LATE_DRIVER, MarkKind.LOCKSTEP,
      MarkKind.HARNESS_LIMIT);
  private static final Set<MarkKind> ADVISORY = Set.of(
      MarkKind.COLD_JVM, MarkKind.GROWING_BACKLOG, MarkKind.LATE_DRIVER, MarkKind.CACHED_DATA, MarkKind.HARNESS_LIMIT);

  private Warnings() {}

  /// The kinds of warning on a cell that affect a metric, each once.
  public static List<MarkKind> on(Cell cell, Metric metric) {
    return marks(cell, metric).map(Mark::kind).distinct().toList();
  }

  public static Stream<Mark> marks(Cell cell, Metric metric) {
    boolean isOfRun = metric.equals(Metric.STALE_READS) && cell.phase(Phase.RUN).isPresent();
    String phase = isOfRun ? Phase.RUN : metric.spec().phase();
    Optional<Phase> inTurns = metric.pairedValue(cell).flatMap(_ -> cell.phase(Objects.requireNonNull(phase)));
    return cell.marks().stream().filter(mark -> affects(mark.scoped(), metric, phase, cell))
        .filter(mark -> inTurns.filter(each -> each.hasDroppedCauseOf(mark)).isEmpty());
  }

  /// The warnings of a cell, without those on timings if the experiment shows none.
  public static List<Mark> shown(RunRecord run, Cell cell) {
    return cell.marks().stream().filter(mark -> run.experiment().showsTimings() || !ON_TIMINGS.contains(mark.kind()))
        .toList();
  }

  /// Whether a warning concerns only throughput and latency.
  public static boolean isOnTimings(MarkKind kind) {
    return ON_TIMINGS.contains(kind);
  }

  /// Whether a warning casts doubt on a value; the others only say how it was obtained.
  public static boolean isDoubt(MarkKind kind) {
    return kind != MarkKind.OWN_COUNTERS && kind != MarkKind.NO_BACKGROUND && kind != MarkKind.NOT_APPLICABLE
        && kind != MarkKind.SIDE_BY_SIDE;
  }

  /// Whether a warning on a goal's value fails `--require-goals`.
  public static boolean failsGate(MarkKind kind) {
    return isDoubt(kind) && !ADVISORY.contains(kind);
  }

  /// The names of warnings, each once: `overloaded, not steady`.
  public static String words(Collection<MarkKind> kinds) {
    return kinds.stream().distinct().map(kind -> kind.name().toLowerCase(Locale.ROOT).replace('_', ' '))
        .map(words -> words.replace("jvm", "JVM"))
        .collect(Collectors.joining(", "));
  }

  /// A warning as words that follow the names of designs, for readers who do not know its name.
  public static String predicate(MarkKind kind) {
    return switch (kind) {
      case OVERLOADED -> "did not sustain the offered rate";
      case DISTURBED -> "ran on a disturbed machine";
      case NOT_STEADY, UNSETTLED -> "did not reach a steady state";
      case TOO_SHORT -> "had too short a phase";
      case NOT_DURABLE -> "had fsyncs that reached no disk";
      case OVER_BUDGET -> "exceeded the memory budget";
      case EMPTY_STORE -> "ran on a nearly empty store";
      case UNCERTAIN_LIVE_DATA -> "had an uncertain amount of live data";
      case EXPIRED_DATA_KEPT -> "could not free expired values";
      case UNREPORTED_BACKLOG -> "did not export rumbench_pending";
      case MISSED_WRITES -> "missed writes, and so did less work";
      case COPIES_DIFFER -> "accepted an unexplained number of copies";
      case CACHED_READS -> "read from a cache instead of the device";
      case COLD_JVM -> "ran on a cold JVM";
      case GROWING_BACKLOG -> "had a growing compaction backlog";
      case LATE_DRIVER -> "had a load generator that waited for a CPU";
      case HARNESS_LIMIT -> "reached the throughput limit of the harness";
      case LOCKSTEP -> "had cloned replicas, whose simultaneous merges can distort the tail";
      case PARTIAL -> "got interrupted";
      case FAILED -> "ended with an error";
      case UNCOUNTED_WRITES, CACHED_DATA, ENGINE_ERRORS, NO_BACKGROUND, OWN_COUNTERS, PROFILED, SHARE, NOT_APPLICABLE,
          SIDE_BY_SIDE -> "got the warning '" + words(List.of(kind)) + "'";
    };
  }

  private static boolean isOfWarmUp(Metric metric, Cell cell) {
    return metric.family().has(Trait.NEEDS_OVERWRITES) && cell.phase(Phase.WARM_UP).isPresent()
        && !metric.isRateDependent(cell);
  }

  private static boolean affects(Mark mark, Metric metric, @Nullable String phase, Cell cell) {
    if (mark.study() != null) {
      return metric.key().startsWith(mark.study() + ".")
          && (mark.kind() != MarkKind.HARNESS_LIMIT || metric.unit().equals("op/s"));
    }
    if (mark.cause() == MarkCause.FALLING_THROUGHPUT) {
      return metric.equals(Metric.DRAINED_THROUGHPUT);
    }
    MetricFamily family = metric.family();
    boolean isTail = metric.isLatency() && family != MetricFamily.MEDIAN_LATENCY;
    boolean isOfLoad = Phase.LOAD.equals(phase);
    boolean isInScope = phase == null || mark.phase() == null || phase.equals(mark.phase());
    return switch (mark.kind()) {
      case OVERLOADED -> metric.isLatency() && isInScope;
      // Loading is not checked for disturbance, so the other phases are the only evidence.
      case DISTURBED -> metric.isTimed() && (isInScope || isOfLoad);
      case NOT_STEADY, TOO_SHORT, GROWING_BACKLOG, HARNESS_LIMIT -> metric.isTimed() && phase != null && isInScope;
      case COLD_JVM -> metric.isTimed() && phase != null && isInScope && !metric.equals(Metric.STALE_READS);
      case LATE_DRIVER -> isTail && isInScope && family != MetricFamily.SERVICE_TAIL;
      case LOCKSTEP -> isTail && isInScope;
      case UNSETTLED -> family.has(Trait.NEEDS_OVERWRITES);
      case NO_BACKGROUND -> metric.isTimed() && phase != null && !isOfLoad;
      case NOT_DURABLE -> metric.isTimed() || family == MetricFamily.KERNEL_WRITE;
      // The excess memory is itself a valid result; what it bought is not.
      case OVER_BUDGET ->
          !family.has(Trait.MEMORY) && !(mark.cause() == MarkCause.AFTER_WARM_UP && isOfWarmUp(metric, cell));
      case CACHED_READS -> metric.isTimed() || family == MetricFamily.DEVICE_IO;
      case EMPTY_STORE -> isInScope;
      case UNCERTAIN_LIVE_DATA, EXPIRED_DATA_KEPT -> family.has(Trait.SPACE);
      case UNREPORTED_BACKLOG ->
          family.has(Trait.LEDGER_WRITES) || family == MetricFamily.KERNEL_WRITE || family.has(Trait.SPACE);
      case CACHED_DATA -> family.has(Trait.SAVED_BY_CACHE);
      // What it would affect has no value.
      case SIDE_BY_SIDE -> false;
      case ENGINE_ERRORS -> false;
      case UNCOUNTED_WRITES -> mark.cause() == MarkCause.UNCOUNTED_FILES || family.has(Trait.LEDGER_WRITES);
      case OWN_COUNTERS -> !metric.isTimed();
      // Only a ladder limits it to a phase, and its rates allow for it.
      case MISSED_WRITES -> mark.phase() == null
          || (isInScope && family != MetricFamily.LADDER_RATE && !isOfWarmUp(metric, cell));
      case COPIES_DIFFER, PROFILED, SHARE, PARTIAL, NOT_APPLICABLE, FAILED -> true;
    };
  }
}
