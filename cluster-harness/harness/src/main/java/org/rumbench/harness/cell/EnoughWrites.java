package org.rumbench.harness.cell;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.SteadyWindow;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseResult;
import org.rumbench.workload.WorkloadSpec;

/// Judges whether what was written after loading is enough for an amplification, the same for every design, and slow
/// enough for compaction to keep up.
final class EnoughWrites {
  private static final int ENOUGH_TIMES = AgedStore.SETTLED_OVERWRITES;
  /// Share of the writes that may come from phases that ended by time: a faster design writes more in them.
  private static final double MOST_TIMED_SHARE = 0.1;
  /// A store that keeps up can owe one full compaction, which reads over twice its data and writes them once.
  private static final double MAX_BACKLOG_OVER_LIVE = 4;
  private static final double MAX_BACKLOG_FRACTION = 0.25;
  private static final double MAX_MEAN_DEBT_OVER_LIVE = 0.5;

  private EnoughWrites() {}

  /// The mark on what was written after loading, where it is due: by the warm-up, or by all phases where there was
  /// none.
  static Optional<Mark> mark(List<PhaseResult> results, WorkloadSpec spec, CellScript script) {
    if (script.countedGrowth() > 0) {
      return tooLittleGrowth(script.countedGrowth());
    }
    List<PhaseResult> after = results.subList(1, results.size());
    if (after.isEmpty()) {
      return Optional.empty(); // The cell is about its load.
    }
    List<PhaseResult> warmUp = after.stream().filter(each -> each.phase().name().equals(Phase.WARM_UP)).toList();
    boolean isWarmedUp = !warmUp.isEmpty();
    long written = bytes(isWarmedUp ? warmUp : after);
    boolean isTrace = spec.replay() != null;
    double times = written / (double) Math.max(1, isTrace ? spec.loadedBytes() : insertedBytes(results.getFirst()));
    times = Math.max(0, times - script.overwrites(CellScript.Kind.PRECONDITIONING));
    if (times < ENOUGH_TIMES) {
      String what = String.format(Locale.ROOT, "amplification: %s wrote %.1f times the data, fewer than %d; ",
          isWarmedUp ? "its phase" : "the phases", times, ENOUGH_TIMES);
      return Optional.of(new Mark(MarkKind.UNSETTLED, MarkCause.TOO_FEW_WRITES, what + (isWarmedUp
          ? remedy(script, spec)
          : isTrace ? "replay a longer trace" : "let a phase write more, the same for every design")));
    }
    List<PhaseResult> timed = after.stream().filter(each -> !hasDoneItsOperations(each)).toList();
    return isWarmedUp || bytes(timed) <= MOST_TIMED_SHARE * written
        ? Optional.empty()
        : Optional.of(new Mark(MarkKind.UNSETTLED, MarkCause.UNEQUAL_WRITES,
            "amplification: phase " + timed.getFirst().phase().name()
                + " ended by time, so a faster design wrote more; limit it by operations, and allow enough seconds"));
  }

  /// More inserts would only measure a larger store, so a fixed growth is enough.
  private static Optional<Mark> tooLittleGrowth(double growth) {
    String reason = String.format(Locale.ROOT,
        "amplification: its phase grew the data by %.0f %%, less than %.0f %%; set workload.overwrites to %s",
        100 * growth, 100 * AgedStore.COUNTED_GROWTH, AgedStore.COUNTED_GROWTH);
    return Optional.of(new Mark(MarkKind.UNSETTLED, MarkCause.TOO_FEW_WRITES, reason))
        .filter(_ -> growth < AgedStore.COUNTED_GROWTH);
  }

  private static String remedy(CellScript script, WorkloadSpec spec) {
    if (script.overwrites(CellScript.Kind.COUNTED) == 0) {
      return "compare amplifications under a workload that writes more";
    }
    return "raise workload.overwrites" + (script.growth(spec) > 0 ? ", which also makes the store larger" : "");
  }

  /// The warning for a window that is shorter than the cycle of the largest compaction.
  /// Only a user's engine may lack compaction; ours reclaim nothing while their data are smaller than a file.
  static Optional<Mark> drift(SteadyWindow window, boolean mayLackCompaction) {
    boolean reclaimsNothing = mayLackCompaction && window.reclaimsNothing();
    MarkCause cause = reclaimsNothing ? MarkCause.UNRECLAIMED_SPACE : MarkCause.DRIFT;
    String reason = reclaimsNothing
        ? "the store reclaimed no space during the counted overwrites; more of them help only if it compacts later"
        : "the files still grew throughout the counted overwrites; raise workload.overwrites";
    return Optional.of(new Mark(MarkKind.UNSETTLED, cause, "amplification: " + reason))
        .filter(_ -> window.isDrifting());
  }

  /// The warning for a window without a warm-up in which compaction fell behind. A small backlog at the end proves
  /// nothing, since one compaction may clear a large one. Nor does a small estimate: RocksDB makes none under universal
  /// compaction.
  static Optional<Mark> backlog(SpaceMeter.Result window) {
    double liveBytes = Math.max(1, window.space().meanLiveBytes());
    double fraction = window.backlogBytes() / (double) Math.max(1, window.ioBytes());
    String reason;
    if (window.backlogBytes() > MAX_BACKLOG_OVER_LIVE * liveBytes || fraction > MAX_BACKLOG_FRACTION) {
      reason = String.format(Locale.ROOT, "the writes ended with a compaction backlog whose I/O was %.1f times the live "
          + "data, %.0f %% of the total", window.backlogBytes() / liveBytes, 100 * fraction);
    } else if (window.meanDebtBytes() > MAX_MEAN_DEBT_OVER_LIVE * liveBytes) {
      reason = String.format(Locale.ROOT, "the compaction backlog averaged %.1f times the live data",
          window.meanDebtBytes() / liveBytes);
    } else {
      return Optional.empty();
    }
    return Optional.of(
        new Mark(MarkKind.UNSETTLED, MarkCause.BACKLOG, "amplification: " + reason + "; write at a lower rate"));
  }

  private static boolean hasDoneItsOperations(PhaseResult result) {
    long bound = switch (result.phase()) {
      case DrivenPhase.Load _ -> 0;
      case DrivenPhase.Max max -> max.operations();
      case DrivenPhase.Run run -> run.operations();
    };
    return result.totals().offered() >= bound;
  }

  /// A load may end with overwrites of the same size.
  private static long insertedBytes(PhaseResult load) {
    long overwrites = load.count(OperationType.UPDATE, OperationOutcome.OK);
    return Math.round(bytes(List.of(load)) * (1 - overwrites / (double) Math.max(1, load.totals().acceptedWrites())));
  }

  private static long bytes(List<PhaseResult> results) {
    return results.stream()
        .mapToLong(each -> each.totals().acceptedKeyBytes() + each.totals().acceptedValueBytes()).sum();
  }
}
