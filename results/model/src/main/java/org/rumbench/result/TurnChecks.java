package org.rumbench.result;

import java.util.List;
import java.util.Optional;

/// The turns of a run's cells, against their phases and against each other.
final class TurnChecks {
  /// The turns omit the end of a phase, and their histograms are coarser.
  private static final double MAX_EXCESS_RATIO = 1.01;

  private TurnChecks() {}

  static void check(List<Cell> cells, Findings findings) {
    for (Cell cell : cells) {
      for (Phase phase : cell.phases()) {
        PhaseTurns turns = phase.turns();
        if (turns == null) {
          continue;
        }
        String place = "cells " + cell.id() + " phases " + phase.name() + " turns";
        findings.check(turns.droppedRounds().stream().allMatch(round -> round < turns.rounds())
                && turns.droppedRounds().size() < Math.max(1, turns.rounds()),
            Relation.RANGE, place, "droppedRounds must be some of the rounds, but not all");
        for (PairedValue value : turns.values()) {
          String where = place + " " + value.statistic();
          findings.check(isPartOf(value, phase), Relation.RANGE, where, "a part is more than the whole");
          findings.check(isOfKeptResponses(value, turns), Relation.RANGE, where, "keptResponses gives another value");
          for (PairedError error : value.errors()) {
            PairedError expected = new PairedError(cell.id(), error.logRatioError(), error.swapProbability());
            findings.check(counterpart(cells, error.cell(), phase, value).filter(
                    other -> other.errors().contains(expected)).isPresent(),
                Relation.REFERENCE, where, "cell " + error.cell() + " does not have the same error");
          }
        }
      }
    }
  }

  private static boolean isOfKeptResponses(PairedValue value, PhaseTurns turns) {
    String operation = value.operation();
    return turns.keptResponses() == null || operation == null || turns.keptResponse(operation)
        .filter(kept -> kept.getTotalCount() == value.samples()
            && kept.getValueAtPercentile(100 * value.statistic().fraction()) == Math.round(value.value()))
        .isPresent();
  }

  private static boolean isPartOf(PairedValue value, Phase phase) {
    String operation = value.operation();
    if (operation == null) {
      return value.samples() <= phase.okOperations();
    }
    return phase.latency(operation, LatencyKind.RESPONSE)
        .filter(all -> value.samples() <= all.count() && value.value() <= MAX_EXCESS_RATIO * (double) all.maxNanos())
        .isPresent();
  }

  private static Optional<PairedValue> counterpart(List<Cell> cells, String id, Phase phase, PairedValue value) {
    return cells.stream().filter(cell -> cell.id().equals(id)).findFirst()
        .flatMap(cell -> cell.phase(phase.name()))
        .map(Phase::turns)
        .flatMap(turns -> turns.value(value.statistic(), value.operation()));
  }
}
