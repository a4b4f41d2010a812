package org.rumbench.lsm.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rumbench.lsm.compaction.Shapes.arrived;
import static org.rumbench.lsm.compaction.Shapes.busy;
import static org.rumbench.lsm.compaction.Shapes.numbers;
import static org.rumbench.lsm.compaction.Shapes.shape;
import static org.rumbench.lsm.compaction.Shapes.table;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.rumbench.lsm.compaction.CompactionDecision.Kind;

class CheckedPolicyTest {
  private static final TableSummary LEFT = table(5, 0, 10, "a", "c");
  private static final TableSummary RIGHT = table(6, 0, 10, "x", "z");
  private static final TableSummary WIDE = table(7, 0, 10, "c", "x");
  private static final TableSummary MIDDLE = table(1, 1, 10, "m", "n");
  private static final TreeShape TREE = shape(LEFT, RIGHT, WIDE, MIDDLE);

  private static CompactionDecision into(int level, Kind kind, TableSummary... inputs) {
    return new CompactionDecision("why", kind, 0, level, true, 1, List.of(inputs), List.of(), 100, List.of());
  }

  private static Optional<CompactionDecision> pick(TreeShape shape, CompactionDecision decision) {
    return new CheckedPolicy("mine", _ -> Optional.of(decision)).pick(shape);
  }

  private static void rejects(TreeShape shape, CompactionDecision decision, String message) {
    assertThatThrownBy(() -> pick(shape, decision)).hasMessageStartingWith("compaction policy mine breaks rule " + message)
        .hasMessageEndingWith("(decision: why)");
  }

  @Test
  void inputsAreIdleTablesOfTheShape() {
    rejects(TREE, into(2, Kind.MERGE, LEFT, LEFT), "KNOWN_INPUTS: table 5 is listed twice");
    rejects(TREE, into(2, Kind.MERGE, table(9, 0, 10, "a", "b")), "KNOWN_INPUTS: table 9 is not");
    rejects(TREE, into(1, Kind.MOVE, table(7, 0, 10, "c", "d")), "KNOWN_INPUTS: table 7 is not");
    rejects(shape(busy(LEFT)), into(2, Kind.MERGE, LEFT), "IDLE_INPUTS");
  }

  @Test
  void outputsAreInRange() {
    rejects(TREE, into(-1, Kind.MERGE, LEFT), "VALID_OUTPUT: level -1");
    rejects(TREE, into(64, Kind.MERGE, LEFT), "VALID_OUTPUT: level 64");
    rejects(TREE, CompactionDecision.ofRuns("why", -1, List.of(LEFT), 1), "VALID_OUTPUT: tier");
    rejects(TREE, CompactionDecision.ofRuns("why", 0, List.of(LEFT), 0), "VALID_OUTPUT: outputTableBytes");
  }

  @Test
  void aMergeSpansTheGapsBetweenItsInputsButAMoveDoesNot() {
    rejects(TREE, into(1, Kind.MERGE, LEFT, RIGHT), "DISJOINT_RUN: the output would overlap table 1");
    rejects(TREE, into(1, Kind.MOVE, WIDE), "DISJOINT_RUN: the output would overlap table 1");
    rejects(TREE, into(2, Kind.MOVE, LEFT, WIDE), "DISJOINT_RUN: the moved tables overlap");
    assertThat(pick(TREE, into(1, Kind.MOVE, RIGHT, LEFT))).isPresent();
    assertThat(numbers(pick(TREE, CompactionDecision.intoLevel("why", TREE, List.of(LEFT, RIGHT), 1, 100))))
        .containsExactly(1L, 5L, 6L);
  }

  @Test
  void aRunningCompactionReservesItsRangeUntilItIsInstalled() {
    List<CompactionDecision> started = List.of(into(1, Kind.MERGE, LEFT));
    TreeShape during = shape(busy(LEFT), RIGHT, WIDE).withRunning(started);
    rejects(during, into(1, Kind.MERGE, WIDE), "DISJOINT_RUN: the output would overlap that of a running");
    assertThat(pick(during, into(1, Kind.MERGE, RIGHT))).isPresent();
    TableSummary output = table(8, 1, 10, "a", "c");
    assertThat(pick(shape(output, WIDE).withRunning(started), into(1, Kind.MERGE, WIDE, output))).isPresent();
  }

  @Test
  void aDropLosesNoValueAndResurrectsNone() {
    TableSummary expiring = arrived(WIDE, 0, 50);
    CompactionDecision drop = CompactionDecision.ofDrop("why", List.of(expiring));
    rejects(shape(List.of(expiring), 7, 49), drop, "SAFE_DROP: table 7 may hold live values");
    rejects(shape(List.of(expiring), 6, 50), drop, "SAFE_DROP: deleted records");
    rejects(shape(List.of(expiring, MIDDLE), 7, 50), drop, "SAFE_DROP: deleted records");
    assertThat(pick(shape(List.of(expiring), 7, 50), drop)).isPresent();
  }

  @Test
  void lazyLevelingSurvivesThePurgeOfItsWholeLastLevel() {
    List<RunSummary> tiered = Stream.of(WIDE, LEFT).map(table -> new RunSummary(1, table.number(), List.of(
        new TableSummary(table.number(), 1, table.number(), 10, 1, 0, 0, 1, 1, table.number(), 0, Long.MAX_VALUE,
            table.smallest(), table.largest(), false)))).toList();
    CompactionDecision decision =
        new CheckedPolicy("lazy", new LazyLeveledPolicy(2, 4, 100)).pick(new TreeShape(tiered, 0, 0)).orElseThrow();
    assertThat(decision.kind()).isEqualTo(Kind.MERGE);
    assertThat(decision.outputLevel()).isEqualTo(2);
  }

  @Test
  void aFullCompactionTakesEverything() {
    record Full(Optional<CompactionDecision> answer) implements CompactionPolicy {
      @Override
      public Optional<CompactionDecision> pick(TreeShape shape) {
        return Optional.empty();
      }

      @Override
      public Optional<CompactionDecision> full(TreeShape shape, boolean isForced) {
        return answer;
      }
    }
    for (Full policy : List.of(new Full(Optional.empty()), new Full(Optional.of(into(2, Kind.MERGE, LEFT))))) {
      assertThatThrownBy(() -> new CheckedPolicy("mine", policy).full(TREE, true)).hasMessageContaining("COMPLETE_FULL");
    }
    CheckedPolicy byDefault = new CheckedPolicy("mine", _ -> Optional.empty());
    assertThat(numbers(byDefault.full(TREE))).hasSize(4);
    assertThat(byDefault.full(shape(MIDDLE))).isEmpty();
    assertThat(byDefault.full(shape(MIDDLE), true)).isPresent();
  }
}
