package org.rumbench.analysis.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.rumbench.analysis.history.HistoryBuilder.KEY;
import static org.rumbench.analysis.history.HistoryBuilder.MILLI;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.rumbench.analysis.history.Operation.Fate;
import org.rumbench.analysis.history.Operation.Kind;
import org.rumbench.runtime.Seeds;

class RegisterCheckTest {
  private static final int HISTORIES = 10_000;

  private static HistoryBuilder of() {
    return new HistoryBuilder();
  }

  private static List<Violation> check(HistoryBuilder builder) {
    return RegisterCheck.check(builder.history());
  }

  /// Three replicas, quorums of two and no write-back: the first read meets the only replica that has the new value.
  @Test
  void quorumReadsWithoutWriteBackAreNoRegister() {
    HistoryBuilder writes = of().put(1, 0, 1, "old").put(1, 2, 9, "new");
    assertThat(check(writes.get(2, 3, 4, "new"))).isEmpty();
    assertThat(check(writes.get(3, 5, 6, "old"))).singleElement().satisfies(violation -> {
      assertThat(violation.text()).contains("old", "new");
      assertThat(violation.witness()).hasSizeBetween(2, 4).extracting(Operation::value).contains("old", "new");
    });
  }

  @Test
  void aWriteWithoutAKnownOutcomeIsSeenLaterOrNeverButNotLost() {
    HistoryBuilder writes = of().put(1, 0, 1, "a").put(1, 2, 3, "b", Fate.UNKNOWN);
    assertThat(check(writes.get(2, 4, 5, "a"))).as("not yet").isEmpty();
    assertThat(check(writes.get(2, 6, 7, "b"))).as("now").isEmpty();
    assertThat(check(writes.get(2, 8, 9, "a"))).as("seen and unseen").hasSize(1);
  }

  @Test
  void aDeleteIsAWriteOfItsOwn() {
    HistoryBuilder builder = of().put(1, 0, 1, "a").delete(1, 2, 3).put(1, 4, 5, "b").delete(1, 6, 9);
    assertThat(checkNothing(builder, 2)).as("the read names the first delete").hasSize(1);
    assertThat(checkNothing(builder, 4)).as("it names the second one").isEmpty();
    assertThat(checkNothing(builder, 0)).as("it names none").isEmpty();
    assertThat(checkNothing(builder, 5)).singleElement()
        .satisfies(violation -> assertThat(violation.text()).contains("nobody made"));
  }

  /// With a read from 7 to 8 ms that shows nothing, and this version.
  private static List<Violation> checkNothing(HistoryBuilder builder, long version) {
    List<Operation> operations = new ArrayList<>(builder.history().operations());
    operations.add(nothing(7, 8, version));
    return RegisterCheck.check(new History(operations));
  }

  private static Operation nothing(long from, long to, long version) {
    return new Operation(3, Kind.GET, KEY, Operation.ABSENT, from * MILLI, to * MILLI, Fate.DONE, 2, version, "ok");
  }

  /// Small random histories of a register, most of them damaged afterwards. Where at most one read shows nothing
  /// without naming a delete the check is exact, elsewhere it refuses nothing that is right.
  @Test
  void agreesWithASearchThroughAllOrders() {
    int right = 0;
    int wrong = 0;
    int missed = 0;
    long first = Seeds.one(1);
    for (long seed = first; seed < first + HISTORIES; seed++) {
      List<Operation> operations = new RandomRegister(seed).draw();
      boolean isRight = RegisterSearch.isLinearizable(operations);
      List<Violation> found = RegisterCheck.check(new History(operations));
      boolean isMissed = !isRight && found.isEmpty() && unnamed(operations) > 1;
      if (found.isEmpty() != isRight && !isMissed) {
        fail("seed %d is %s, but the check found %s in %s", seed, isRight ? "right" : "wrong", found, operations);
      }
      right += isRight ? 1 : 0;
      wrong += isRight ? 0 : 1;
      missed += isMissed ? 1 : 0;
    }
    assertThat(right).isGreaterThan(HISTORIES / 4);
    assertThat(wrong).isGreaterThan(HISTORIES / 4);
    assertThat(missed).isLessThan(HISTORIES / 1_000);
  }

  private static long unnamed(List<Operation> operations) {
    return operations.stream()
        .filter(each -> !each.isWrite() && each.value().equals(Operation.ABSENT) && each.version() == 0)
        .count();
  }

  /// Each of the two reads may have followed the only delete, but not both.
  @Test
  void readsThatNameNoDeleteAreJudgedOneByOne() {
    HistoryBuilder writes = of().delete(1, 0, 9).put(2, 0, 1, "a").put(2, 4, 5, "b");
    List<Operation> operations = new ArrayList<>(writes.history().operations());
    operations.add(nothing(2, 3, 0));
    operations.add(nothing(6, 7, 0));
    assertThat(RegisterSearch.isLinearizable(operations)).isFalse();
    assertThat(RegisterCheck.check(new History(operations))).isEmpty();
    operations.set(3, nothing(2, 3, 1));
    operations.set(4, nothing(6, 7, 1));
    assertThat(RegisterCheck.check(new History(operations))).as("they name it").hasSize(1);
  }

  /// Draws a history: operations that took effect one after the other, each at a moment between its two ends.
  private static final class RandomRegister {
    private static final int MOST_OPERATIONS = 8;
    private static final int MOST_NANOS = 6;

    private final SplittableRandom random;
    private final List<Operation> operations = new ArrayList<>();
    private String value = Operation.ABSENT;
    private long version;

    RandomRegister(long seed) {
      random = new SplittableRandom(seed);
    }

    List<Operation> draw() {
      int count = 2 + random.nextInt(MOST_OPERATIONS - 1);
      long nanos = 0;
      for (int i = 1; i <= count; i++) {
        nanos += random.nextInt(MOST_NANOS);
        add(i, nanos);
      }
      for (int damages = random.nextInt(5); damages > 0; damages--) {
        damage(random.nextInt(count));
      }
      Collections.shuffle(operations, new Random(random.nextLong()));
      return operations;
    }

    private void add(int number, long nanos) {
      int drawn = random.nextInt(10);
      Kind kind = drawn < 3 ? Kind.PUT : drawn < 4 ? Kind.DELETE : Kind.GET;
      boolean isDone = kind == Kind.GET || random.nextInt(5) != 0;
      Fate fate = isDone ? Fate.DONE : random.nextInt(5) == 0 ? Fate.FAILED : Fate.UNKNOWN;
      boolean isApplied = isDone || (fate == Fate.UNKNOWN && random.nextBoolean());
      String own = kind == Kind.PUT ? "v" + number : Operation.ABSENT;
      if (kind != Kind.GET && isApplied) {
        value = own;
        version = number;
      }
      boolean isForgotten = random.nextInt(8) == 0;
      long seen = value.equals(Operation.ABSENT) && isForgotten ? 0 : version;
      long begin = nanos - random.nextInt(MOST_NANOS / 2);
      long end = isDone ? nanos + random.nextInt(MOST_NANOS / 2) : begin + random.nextInt(MOST_NANOS);
      operations.add(new Operation(number, kind, KEY, kind == Kind.GET ? value : own, begin, end, fate, 2,
          kind == Kind.GET ? seen : number, "ok"));
    }

    /// Has a read show what another operation wrote or saw, or moves a write.
    private void damage(int index) {
      Operation hit = operations.get(index);
      Operation other = operations.get(random.nextInt(operations.size()));
      long shift = hit.isWrite() ? random.nextInt(8 * MOST_NANOS) - 4 * MOST_NANOS : 0;
      Operation shown = hit.isWrite() ? hit : other;
      operations.set(index, new Operation(hit.client(), hit.kind(), KEY, shown.value(), hit.beginNanos() + shift,
          hit.endNanos() + shift, hit.fate(), 2, shown.version(), "ok"));
    }
  }
}
