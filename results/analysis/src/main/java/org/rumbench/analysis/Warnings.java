package org.rumbench.analysis;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.MetricFamily.Trait;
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
    boolean isOfRun = metric.equals(Metric.STALE_READS) && cell.phase(Phase.RUN).isPresent();
    String phase = isOfRun ? Phase.RUN : metric.spec().phase();
    Optional<Phase> inTurns = metric.pairedValue(cell).flatMap(_ -> cell.phase(Objects.requireNonNull(phase)));
    return cell.marks().stream().filter(mark -> affects(mark.scoped(), metric, phase, cell))
        .filter(mark -> inTurns.filter(each -> each.hasDroppedCauseOf(mark)).isEmpty())
        .map(Mark::kind).distinct().toList();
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
  static boolean failsGate(MarkKind kind) {
    return isDoubt(kind) && !ADVISORY.contains(kind);
  }

  /// The names of warnings, each once: `overloaded, not steady`.
  public static String words(Collection<MarkKind> kinds) {
    return kinds.stream().distinct().map(kind -> kind.name().toLowerCase(Locale.ROOT).replace('_', ' '))
        .map(words -> words.replace("jvm", "JVM"))
        .collect(Collectors.joining(", "));
  }

  /// A warning of a run as the start of a sentence, for readers who do not know its name.
  static String explanation(RunRecord run, MarkKind kind) {
    return switch (kind) {
      case OVERLOADED -> "Overloaded, the offered rate was not sustained";
      case DISTURBED -> disturbance(run);
      case NOT_STEADY -> "Not steady, a longer run may differ";
      case UNSETTLED -> "Unsettled, more writes or a lower rate may change it";
      case TOO_SHORT -> "Too short, a longer phase may differ";
      case NOT_DURABLE -> "Not durable, fsync did not reach a disk";
      case OVER_BUDGET -> "Over budget, with more memory than the others";
      case EMPTY_STORE -> "Measured on a nearly empty store";
      case MISSED_WRITES -> "Missed writes, so less work was done";
      case COPIES_DIFFER -> "Replicas differed at the end";
      case UNCOUNTED_WRITES -> "May be too low, the kernel's count does not confirm it";
      case CACHED_READS -> "Cached, reads did not reach the device";
      case COLD_JVM -> "Cold JVM, the JIT compiler took over a tenth of the CPU time";
      case GROWING_BACKLOG -> "Growing backlog, compaction did not keep up";
      case LATE_DRIVER -> "Late driver, its wait for a CPU may set the tail";
      case HARNESS_LIMIT -> harnessLimit(run);
      case LOCKSTEP -> "Some tails are not ranked, since copies of one store tend to merge in lockstep";
      case CACHED_DATA -> "The cache can hold most of the data, so a larger database may rank differently";
      case ENGINE_ERRORS -> "Some calls of the engine failed";
      case PARTIAL -> "Interrupted";
      case FAILED -> "Failed";
      case NO_BACKGROUND, OWN_COUNTERS, PROFILED, SHARE, NOT_APPLICABLE, SIDE_BY_SIDE ->
          "Warning, " + words(List.of(kind));
    };
  }

  /// With the first cause, which names its setting.
  private static String harnessLimit(RunRecord run) {
    return run.cells().stream().flatMap(cell -> cell.marks().stream())
        .filter(mark -> mark.kind() == MarkKind.HARNESS_LIMIT).findFirst()
        .map(mark -> "Limited by the harness (" + mark.reason().replaceFirst("^phase \\S+: ", "") + ")")
        .orElse("Limited by the harness");
  }

  private static String disturbance(RunRecord run) {
    List<Mark> marks = run.cells().stream()
        .flatMap(cell -> cell.marks().stream())
        .filter(mark -> mark.kind() == MarkKind.DISTURBED)
        .toList();
    if (!marks.isEmpty() && marks.stream().allMatch(mark -> mark.cause() == MarkCause.SLOW_HOST)) {
      return "Slow host, the emulated disk answered late";
    }
    if (marks.stream().noneMatch(mark -> mark.scoped().cause() == MarkCause.HOST_PAUSE)) {
      return "Disturbed by other load on the machine";
    }
    // A pause also makes every thread late, which is then no sign of other load.
    boolean hasOtherCause = marks.stream().map(mark -> mark.scoped().cause())
        .anyMatch(cause -> cause != MarkCause.HOST_PAUSE && cause != MarkCause.SCHEDULING_DELAY);
    return (hasOtherCause ? "Paused, and disturbed by other load" : "Paused") + "; repeat the run";
  }

  private static boolean isOfWarmUp(Metric metric, Cell cell) {
    return metric.family().has(Trait.NEEDS_OVERWRITES) && cell.phase(Phase.WARM_UP).isPresent()
        && !SampleSelection.RATE_DEPENDENT.contains(metric);
  }

  private static boolean affects(Mark mark, Metric metric, @Nullable String phase, Cell cell) {
    if (mark.study() != null) {
      return metric.key().startsWith(mark.study() + ".");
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
