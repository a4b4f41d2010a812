package org.rumbench.result;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// How a cell ran a phase in turns with other cells. In each round, every cell runs for a quarter of a second.
///
/// @param rounds number of rounds, including the dropped ones.
/// @param droppedRounds rounds, from 0, that something outside the cells disturbed, and that the values leave out.
/// @param isBusy whether too many rounds were disturbed to drop them.
/// @param stopWaitSeconds time from the ends of its turns until all its threads had stopped; its clock omits that.
/// @param baseOperationsPerSecond base rate that the cells shared; absent if none was chosen yet.
/// @param values empty unless the phase has a fixed length and a constant load.
public record PhaseTurns(
    int rounds,
    List<Integer> droppedRounds,
    boolean isBusy,
    double stopWaitSeconds,
    @Nullable Double baseOperationsPerSecond,
    List<PairedValue> values) {

  /// Copies the lists.
  public PhaseTurns {
    droppedRounds = List.copyOf(droppedRounds);
    values = List.copyOf(values);
  }

  /// A statistic of an operation type, or without a type the throughput.
  public Optional<PairedValue> value(PairedStatistic statistic, @Nullable String operation) {
    return values.stream()
        .filter(each -> each.statistic() == statistic && Objects.equals(each.operation(), operation))
        .findFirst();
  }
}
