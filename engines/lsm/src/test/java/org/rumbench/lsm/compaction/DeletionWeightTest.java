package org.rumbench.lsm.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.lsm.compaction.Shapes.busy;
import static org.rumbench.lsm.compaction.Shapes.numbers;
import static org.rumbench.lsm.compaction.Shapes.shape;
import static org.rumbench.lsm.compaction.Shapes.table;
import static org.rumbench.lsm.compaction.Shapes.withTombstones;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.rumbench.lsm.compaction.CompactionDecision.Kind;

/// What deletions change in the decisions of the policies that weigh them.
class DeletionWeightTest {
  private static final LeveledPolicy LEVELED = new LeveledPolicy(
      4, 10_000, 10, 5_000, true, 10_000, false, TablePick.LEAST_OVERLAP);
  private static final UniversalPolicy UNIVERSAL = new UniversalPolicy(2, 4, 0.01, 2, 2, 100, 2, 1_000);

  /// `records` records of one byte each, all of them deletions.
  private static TableSummary deletions(long number, int level, long records, String from, String to) {
    return withTombstones(table(number, level, records, from, to), records);
  }

  @Test
  void onlyDeletionsAboveHalfOfATableWeigh() {
    // 500 values in 1,000 bytes.
    TableSummary data = withTombstones(table(1, 6, 1_000, "a", "z"), 500);
    DeletionWeight weight = DeletionWeight.in(shape(data));
    TableSummary mixed = table(3, 0, 100, "a", "z");
    assertThat(weight.bytesOf(withTombstones(mixed, 50))).isZero();
    assertThat(weight.bytesOf(withTombstones(mixed, 60))).isEqualTo(80);
    assertThat(weight.bytesOf(withTombstones(mixed, 100))).isEqualTo(400);
    assertThat(weight.shareOf(List.of(withTombstones(mixed, 60), withTombstones(mixed, 100)))).isEqualTo(0.48);
    assertThat(DeletionWeight.in(shape(deletions(1, 0, 10, "a", "z"))).bytesOf(mixed)).as("nothing to hide").isZero();
  }

  @Test
  void leveledTakesDeletionsDownBeforeAnyLevelIsFull() {
    TableSummary data = table(1, 6, 1_000, "a", "z");
    assertThat(LEVELED.pick(shape(data, deletions(2, 0, 50, "a", "z")))).as("a tenth of the data").isEmpty();
    TreeShape due = shape(data, deletions(2, 0, 51, "a", "z"));
    assertThat(numbers(LEVELED.pick(due))).containsExactly(1L, 2L);
    assertThat(LEVELED.debtBytes(due)).isEqualTo(1_051);
    assertThat(LEVELED.pick(shape(busy(data), deletions(2, 0, 51, "a", "z")))).isEmpty();
  }

  @Test
  void leveledPrefersATableOfDeletionsWhereALevelIsOverItsTarget() {
    // Both overlap as much; the second is shorter, but hides more.
    TreeShape shape =
        shape(
            table(1, 5, 20_000, "a", "c"), deletions(2, 5, 12_000, "d", "f"), table(3, 6, 50_000, "a", "c"),
            table(4, 6, 50_000, "d", "f"));
    assertThat(numbers(LEVELED.pick(shape))).containsExactly(2L, 4L);
  }

  @Test
  void theDeepestLevelIsRidOfDeletionsThatNobodyNeeds() {
    TableSummary table = withTombstones(table(5, 6, 1_000, "a", "k"), 101);
    assertThat(LEVELED.pick(shape(List.of(table), 4, 0))).as("still needed").isEmpty();
    CompactionDecision decision = LEVELED.pick(shape(List.of(table), 5, 0)).orElseThrow();
    assertThat(decision.kind()).isEqualTo(Kind.MERGE);
    assertThat(decision.inputs()).containsExactly(table);
    assertThat(decision.outputLevel()).isEqualTo(6);
    assertThat(LEVELED.pick(shape(List.of(withTombstones(table, 100)), 5, 0))).as("a tenth").isEmpty();
    // What they may hide comes down first.
    TableSummary older = table(4, 5, 10, "c", "d");
    assertThat(numbers(LEVELED.pick(shape(List.of(table, older), 5, 0)))).containsExactly(4L, 5L);
    TableSummary newer = table(6, 5, 10, "c", "d");
    assertThat(numbers(LEVELED.pick(shape(List.of(table, newer), 5, 0)))).containsExactly(5L);
  }

  @Test
  void universalWeighsDeletionsOfNewerRuns() {
    TableSummary data = table(1, 0, 1_000, "a", "z");
    assertThat(UNIVERSAL.pick(shape(data, table(2, 0, 400, "a", "z")))).isEmpty();
    assertThat(numbers(UNIVERSAL.pick(shape(data, deletions(2, 0, 400, "a", "z"))))).containsExactly(1L, 2L);
  }

  /// Random trees of several levels: there is a debt exactly where something is due.
  @Test
  void whatIsNotDueIsNoDebt() {
    long seed = 11;
    Random random = new Random(seed);
    int due = 0;
    for (int trial = 0; trial < 2_000; trial++) {
      List<TableSummary> tables = new ArrayList<>();
      for (int level = 0; level < LeveledPolicy.MAX_LEVELS; level = level == 0 ? 4 : level + 1) {
        for (char first = 'a'; first < 'y'; first = (char) (first + 4)) {
          if (random.nextBoolean()) {
            long bytes = 1L << random.nextInt(14);
            String from = String.valueOf(first);
            String to = String.valueOf((char) (first + random.nextInt(4)));
            TableSummary table = table(tables.size() + 1L, level, bytes, from, to);
            tables.add(withTombstones(table, random.nextInt(3) * bytes / 2));
          }
        }
      }
      TreeShape shape = shape(tables, random.nextInt(2 * tables.size() + 1), 0);
      Optional<CompactionDecision> decision = LEVELED.pick(shape);
      due += decision.isPresent() ? 1 : 0;
      assertThat(LEVELED.debtBytes(shape) > 0).as("seed %d: %s", seed, shape).isEqualTo(decision.isPresent());
    }
    assertThat(due).isBetween(500, 1_990);
  }
}
