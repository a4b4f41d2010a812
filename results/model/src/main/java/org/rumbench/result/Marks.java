package org.rumbench.result;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/// The marks that follow from a cell's own figures; the others (disturbance, failure, interruption) are the harness's.
public final class Marks {
  private Marks() {}

  /// Returns OVERLOADED, NOT_STEADY or TOO_SHORT for the rate, NO_BACKGROUND, MISSED_WRITES and COPIES_DIFFER where
  /// their conditions hold, each with its figures.
  public static List<Mark> of(Cell cell) {
    List<Mark> marks = new ArrayList<>();
    for (Phase phase : cell.phases()) {
      if (PhaseChecks.isOverloaded(cell, phase)) {
        marks.add(new Mark(MarkKind.OVERLOADED, overload(phase)).inPhase(phase.name()));
      }
    }
    ofRate(cell).ifPresent(marks::add);
    if (!cell.phases().isEmpty() && PhaseChecks.isWithoutBackground(cell)) {
      marks.add(new Mark(MarkKind.NO_BACKGROUND, "no flush, compaction, merge or value-log GC in the measured phases: "
          + "throughput and latency exclude their cost; measure longer, or write more"));
    }
    if (hasMissedWrites(cell)) {
      marks.add(new Mark(MarkKind.MISSED_WRITES, missed(cell)));
    }
    Copies.of(cell).filter(copies -> !copies.isExplained())
        .ifPresent(copies -> marks.add(new Mark(MarkKind.COPIES_DIFFER, difference(copies))));
    return List.copyOf(marks);
  }

  /// Whether [#of] makes such a mark, in the wording of this release or of an earlier one.
  public static boolean isDerived(Mark mark) {
    return switch (mark.kind()) {
      case OVERLOADED, TOO_SHORT, NO_BACKGROUND, MISSED_WRITES, COPIES_DIFFER -> true;
      case NOT_STEADY -> mark.scoped().cause() == MarkCause.DRIFT;
      default -> false;
    };
  }

  /// The warning on the phase that gives the cell's rate, if one is due; the oldest runs have no rate to judge.
  static Optional<Mark> ofRate(Cell cell) {
    Phase phase = cell.closedLoop().filter(each -> !cell.hasFaultIn(each) && !cell.ranSideBySide()).orElse(null);
    SteadyRate rate = phase == null ? null : phase.steadyRate();
    if (phase == null || rate == null) {
      return Optional.empty();
    }
    Steadiness steadiness = Steadiness.of(rate);
    String reason = "rate of phase " + phase.name() + ": " + steadiness.reason();
    if (rate.seconds() < Steadiness.LEAST_SECONDS) {
      return Optional.of(new Mark(MarkKind.TOO_SHORT, reason).inPhase(phase.name()));
    }
    return steadiness.isDrifting()
        ? Optional.of(new Mark(MarkKind.NOT_STEADY, MarkCause.DRIFT, reason).inPhase(phase.name()))
        : Optional.empty();
  }

  private static String overload(Phase phase) {
    Long inTime = phase.answeredInWindow();
    return inTime == null
        ? String.format(Locale.ROOT, "phase %s achieved %.0f of %.0f operations per second", phase.name(),
            phase.achievedOperationsPerSecond(), phase.targetOperationsPerSecond())
        : String.format(Locale.ROOT,
            "phase %s answered %,d of %,d operations before its schedule ended (%s); choose a lower rate",
            phase.name(), inTime, phase.offeredOperations(), rates(phase));
  }

  /// The offered rate of an open loop, and the rate at which it answered until its schedule ended.
  public static String rates(Phase phase) {
    double offered = Objects.requireNonNull(phase.targetOperationsPerSecond());
    double answered =
        offered * Objects.requireNonNull(phase.answeredInWindow()) / Math.max(1, phase.offeredOperations());
    return String.format(Locale.ROOT, "%,.0f op/s offered, %,.0f answered", offered, answered);
  }

  /// Whether replica writes went wrong, or client writes of unknown outcome did not reach every replica, and no declared
  /// fault was to bring that about.
  static boolean hasMissedWrites(Cell cell) {
    ReplicaWrites writes = cell.replicaWrites();
    return writes != null && cell.hasFixedReplicas() && (writes.missedWrites() > 0
        || Copies.of(cell).filter(copies -> copies.isExplained() && copies.missingWrites() > 0).isPresent());
  }

  private static String missed(Cell cell) {
    ReplicaWrites writes = cell.replicaWrites();
    String reasons = writes == null || writes.missedWrites() == 0
        ? "of failed client operations"
        : writes.reasons();
    Optional<Copies> copies = Copies.of(cell);
    if (copies.isEmpty()) {
      return "replicas missed writes (" + reasons + "): the design did less work";
    }
    Copies each = copies.get();
    long handedBack = Copies.handedBack(cell);
    if (each.missingWrites() <= 0) {
      return "replica writes failed (" + reasons + "), but every client write reached all its replicas";
    }
    return String.format(Locale.ROOT,
        "replicas missed %,d of %,d writes (%s), %.2f %% of the client's bytes: %s",
        each.missingWrites(), each.dueWrites(), reasons,
        100.0 * each.missingBytes() / Math.max(1, each.missingBytes() + each.engines().payloadBytes()),
        fate(each.missingWrites(), handedBack));
  }

  /// A coordinator also hints a write that a replica did too late to acknowledge, so the hints may be more.
  private static String fate(long missingWrites, long hints) {
    if (hints == 0) {
      return "the design did less work";
    }
    return hints >= missingWrites
        ? "at least as many were replayed as hints"
        : String.format(Locale.ROOT, "%,d were replayed as hints, and %,d never arrived", hints, missingWrites - hints);
  }

  /// The difference that nothing explains, in one sentence.
  static String difference(Copies copies) {
    return String.format(Locale.ROOT,
        "the engines accepted %.4f copies of the client's bytes instead of %d (%,d writes and %,d bytes %s), and what "
            + "was refused, lost or timed out does not explain it",
        copies.perClientByte(), copies.writes().replicas(), Math.abs(copies.missingWrites()),
        Math.abs(copies.missingBytes()), copies.missingBytes() < 0 ? "too many" : "too few");
  }
}
