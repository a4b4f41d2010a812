package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.cell.TurnSample;
import org.rumbench.harness.plan.sizing.Turns;
import org.rumbench.harness.run.TurnMember.Observed;
import org.rumbench.result.PairedError;
import org.rumbench.result.PairedValue;
import org.rumbench.result.PhaseTurns;
import org.rumbench.study.TurnVerdict;

final class PhaseRoundsTest {
  private static final int PLANNED = 32;
  private static final List<String> CELLS = List.of("slow", "fast");

  /// `slow` does 100 operations in a turn and `fast` 200; a disturbance leaves `fast` only 10.
  private static Map<String, PhaseTurns> run(IntPredicate isDisturbed, IntPredicate isPaused) {
    PhaseRounds rounds = new PhaseRounds(false, 0);
    CELLS.forEach(cell -> rounds.join(cell, PLANNED));
    for (int round = 0; !rounds.isComplete("slow"); round++) {
      rounds.onTurn("slow", turn(1, 100, false), new Observed(isPaused.test(round), 0));
      rounds.onTurn("fast", turn(1, isDisturbed.test(round) ? 10 : 200, false), Observed.NOTHING);
      rounds.onRoundEnded(isDisturbed.test(round));
    }
    return rounds.records(CELLS, CELLS);
  }

  /// With 30 disturbed rounds the machine is busy, and only the lost rounds are dropped.
  @ParameterizedTest
  @ValueSource(ints = {0, 3, 30})
  void theVerdictsDropTheSameTurnsAsTheRecord(int disturbedRounds) {
    PhaseRounds rounds = new PhaseRounds(true, 0);
    rounds.join("only", PLANNED);
    Map<Integer, TurnVerdict.Round> told = new TreeMap<>();
    for (int round = 0; !rounds.isComplete("only"); round++) {
      boolean isSkipped = round > 2 && round < 7;
      rounds.onTurn("only", isSkipped ? TurnSample.NONE : turn(round == 2 ? 5 : 1, 100, false),
          new Observed(round == 2, 0));
      rounds.onRoundEnded(round >= 10 && round < 10 + disturbedRounds);
      told.put(isSkipped ? 2 : round, rounds.verdict("only").round());
    }

    List<Integer> dropped =
        Objects.requireNonNull(rounds.records(List.of("only"), List.of()).get("only")).droppedRounds();
    assertThat(dropped).contains(2);
    assertThat(dropped.contains(10)).isEqualTo(disturbedRounds == 3);
    assertThat(told).allSatisfy((round, kind) ->
        assertThat(rounds.verdict("only").keeps(kind)).as("round %d", round).isEqualTo(!dropped.contains(round)));
  }

  private static TurnSample turn(int rounds, long operations, boolean hasBacklog) {
    return new TurnSample(rounds * Turns.TURN_NANOS, operations, hasBacklog, Map.of());
  }

  /// The cell's third turn lasts three rounds, and leaves a backlog for its next.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPauseLastsUntilItsBacklogIsGoneButAnOwnStallIsKept(boolean wasPaused) {
    PhaseRounds rounds = new PhaseRounds(true, 0);
    rounds.join("only", PLANNED);
    for (int round = 0; !rounds.isComplete("only"); round++) {
      TurnSample sample = switch (round) {
        case 2 -> turn(3, 1, true);
        case 3, 4 -> TurnSample.NONE;
        default -> turn(1, 100, false);
      };
      rounds.onTurn("only", sample, new Observed(wasPaused && round == 2, 0));
      rounds.onRoundEnded(false);
    }

    assertThat(rounds.records(List.of("only"), List.of()).values()).singleElement()
        .extracting(PhaseTurns::droppedRounds).isEqualTo(wasPaused ? List.of(2, 3, 4, 5) : List.of());
  }

  /// Two equal cells in a closed loop; the machine pauses once, on the clock of `slow`.
  private static PhaseTurns runWithPause(int pausedRound, int pauseSeconds) {
    PhaseRounds rounds = new PhaseRounds(false, 0);
    CELLS.forEach(cell -> rounds.join(cell, PLANNED));
    int skipped = 4 * pauseSeconds;
    for (int round = 0; !rounds.isComplete("slow"); round++) {
      boolean isPaused = round == pausedRound;
      boolean isSkipped = round > pausedRound && round <= pausedRound + skipped;
      TurnSample sample = isSkipped ? TurnSample.NONE : turn(isPaused ? 1 + skipped : 1, 100, false);
      rounds.onTurn("slow", sample, new Observed(isPaused, 0));
      rounds.onTurn("fast", turn(1, 100, false), Observed.NOTHING);
      rounds.onRoundEnded(false);
    }
    return Objects.requireNonNull(rounds.records(CELLS, CELLS).get("slow"));
  }

  @ParameterizedTest
  @CsvSource({"1, 32", "9, 32", "15, 32", "300, 20"})
  void aLongPauseIsDroppedAndIsNoBusyMachine(int pauseSeconds, int keptRounds) {
    PhaseTurns turns = runWithPause(20, pauseSeconds);

    assertThat(turns.isBusy()).isFalse();
    assertThat(turns.rounds()).isLessThanOrEqualTo(3 * PLANNED);
    assertThat(turns.rounds() - turns.droppedRounds().size()).isEqualTo(keptRounds);
    assertThat(turns.values()).singleElement().extracting(PairedValue::value).isEqualTo(400.0);
  }

  @Test
  void aPauseThatLeavesTooFewRoundsLeavesNoValues() {
    PhaseTurns turns = runWithPause(3, 300);

    assertThat(turns.isBusy()).isFalse();
    assertThat(turns.values()).isEmpty();
    assertThat(turns.droppedRounds()).isEmpty();
  }

  @Test
  void disturbedRoundsAreDroppedForAllAndReplaced() {
    Map<String, PhaseTurns> records = run(round -> round == 3 || round == 4, round -> round == 9);

    assertThat(records.values()).hasSize(2).allSatisfy(turns -> {
      assertThat(turns.droppedRounds()).containsExactly(3, 4, 9);
      assertThat(turns.rounds()).isEqualTo(PLANNED + 3);
    });
    assertThat(Objects.requireNonNull(records.get("fast")).values()).singleElement().satisfies(value -> {
      assertThat(value.value()).isEqualTo(800);
      assertThat(value.errors()).extracting(PairedError::cell).containsExactly("slow");
    });
  }

  @Test
  void replacingRoundsTakesAtMostHalfAsLongAgain() {
    assertThat(run(round -> round % 5 < 2, _ -> false).values()).hasSize(2).allSatisfy(turns -> {
      assertThat(turns.rounds()).isEqualTo(48);
      assertThat(turns.droppedRounds()).hasSize(20);
    });
  }

  @Test
  void aBusyMachineKeepsAllRounds() {
    assertThat(run(round -> round % 8 != 0, _ -> false).values()).hasSize(2).allSatisfy(turns -> {
      assertThat(turns.isBusy()).isTrue();
      assertThat(turns.rounds()).isEqualTo(PLANNED);
      assertThat(turns.droppedRounds()).isEmpty();
    });
  }
}
