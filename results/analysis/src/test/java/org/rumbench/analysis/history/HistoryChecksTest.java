package org.rumbench.analysis.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.analysis.history.HistoryBuilder.KEY;
import static org.rumbench.analysis.history.HistoryBuilder.MILLI;
import static org.rumbench.analysis.history.HistoryBuilder.promises;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.rumbench.analysis.history.Operation.Fate;

/// Each check with a bad history and good ones close to it.
class HistoryChecksTest {
  private static HistoryBuilder of() {
    return new HistoryBuilder();
  }

  private static LossCheck.Result loss(HistoryBuilder history) {
    return LossCheck.check(history.history(), promises());
  }

  private static List<Violation> monotonic(HistoryBuilder history) {
    return MonotonicCheck.check(history.history(), promises());
  }

  @Test
  void aClientsLaterWriteBeatsItsEarlierOne() {
    assertThat(loss(of().put(1, 0, 1, "a").put(1, 2, 3, "b").get(2, 4, 5, "a")).violations())
        .singleElement()
        .satisfies(lost -> assertThat(lost.witness()).extracting(Operation::value).containsExactly("a", "b", "a"));
    assertThat(loss(of().put(1, 0, 1, "a").put(1, 2, 3, "b").get(2, 4, 5, "b")).violations()).isEmpty();
    assertThat(loss(of().put(1, 0, 1, "a").put(1, 2, 6, "b").get(2, 4, 5, "a")).violations())
        .as("not acknowledged when the read began").isEmpty();
    assertThat(loss(of().put(1, 0, 1, "a", Fate.UNKNOWN).put(1, 2, 3, "b").get(2, 4, 5, "a")).violations())
        .as("whenever a write without an answer is done, its version is the older one").hasSize(1);
  }

  @Test
  void aWriteBeatsWhatItsClientHadSeen() {
    HistoryBuilder writes = of().put(1, 0, 1, "a").put(2, 6, 7, "b").get(1, 8, 9, "a");
    assertThat(loss(writes).violations()).isEmpty();
    assertThat(loss(writes.get(2, 2, 3, "a")).violations()).hasSize(1);
    assertThat(loss(of().put(1, 0, 1, "a").put(2, 6, 7, "b").get(2, 2, 6, "a").get(1, 8, 9, "a")).violations())
        .as("seen only after the write had begun").isEmpty();
  }

  @Test
  void anotherClientsWriteIsBeatenByMoreThanTheClocksDiffer() {
    HistoryBuilder close = of().put(1, 0, 1, "a").put(2, 90, 91, "b").get(1, 100, 101, "a");
    assertThat(loss(close).violations()).isEmpty();
    assertThat(loss(close).overwrittenByClocks()).isEqualTo(1);
    HistoryBuilder far = of().put(1, 0, 1, "a").put(2, 102, 103, "b").get(1, 110, 111, "a");
    assertThat(loss(far).violations()).hasSize(1);
    assertThat(loss(far).overwrittenByClocks()).isZero();
    Promises slow = new Promises(3, 100 * MILLI, List.of(new Span(103 * MILLI, 200 * MILLI)), true);
    assertThat(LossCheck.check(far.history(), slow).violations()).isEmpty();
  }

  @Test
  void quorumsThatDoNotMeetPromiseNothing() {
    HistoryBuilder lost = of().put(1, 0, 1, "a").put(1, 2, 3, "b").get(2, 4, 5, "a");
    Promises four = new Promises(4, 0, List.of(), false);
    assertThat(LossCheck.check(lost.history(), four).violations()).isEmpty();
  }

  @Test
  void nothingIsSeenOnlyBeforeTheFirstPutOrAfterADelete() {
    assertThat(loss(of().put(1, 0, 1, "a").get(1, 2, 3, "")).violations()).hasSize(1);
    assertThat(loss(of().put(1, 0, 2, "a").get(2, 1, 3, "")).violations()).isEmpty();
    assertThat(loss(of().put(1, 0, 1, "a").delete(1, 2, 3).get(1, 4, 5, "")).violations()).isEmpty();
    assertThat(loss(of().delete(1, 0, 1).put(1, 2, 3, "a").get(2, 4, 5, "")).violations()).hasSize(1);
    assertThat(loss(of().delete(2, 0, 1).put(1, 2, 3, "a").get(2, 4, 5, "")).violations()).isEmpty();
  }

  @Test
  void whatWasDeletedDoesNotComeBack() {
    assertThat(loss(of().put(1, 0, 1, "a").delete(1, 2, 3).get(1, 4, 5, "a")).violations()).hasSize(1);
    assertThat(loss(of().put(1, 0, 1, "a").delete(1, 2, 3).scan(1, 4, 5, "a")).violations()).hasSize(1);
  }

  @Test
  void aReadShowsOnlyWhatSomebodyPutThereAndMayHaveDone() {
    assertThat(SourceCheck.check(of().put(1, 0, 5, "a").get(2, 1, 2, "a").history())).isEmpty();
    assertThat(SourceCheck.check(of().put(1, 0, 1, "a", Fate.UNKNOWN).get(2, 2, 3, "a").history())).isEmpty();
    assertThat(SourceCheck.check(of().put(1, 0, 1, "a", Fate.FAILED).get(2, 2, 3, "a").history())).hasSize(1);
    assertThat(SourceCheck.check(of().put(1, 5, 6, "a").get(2, 1, 2, "a").history())).hasSize(1);
    assertThat(SourceCheck.check(of().get(2, 1, 2, "b").history())).hasSize(1);
    Operation elsewhere = new Operation(1, Operation.Kind.PUT, "other", "a", 0, 1, Fate.DONE, 2, 1, "ok");
    Operation read = new Operation(1, Operation.Kind.GET, KEY, "a", 2, 3, Fate.DONE, 2, 1, "ok");
    assertThat(SourceCheck.check(new History(List.of(elsewhere, read)))).singleElement()
        .satisfies(violation -> assertThat(violation.text()).contains("under other"));
  }

  @Test
  void aValueThatWasReplacedIsNotSeenAgain() {
    HistoryBuilder writes = of().put(1, 0, 1, "a").put(2, 0, 9, "b", Fate.UNKNOWN);
    assertThat(monotonic(writes.get(1, 2, 3, "a").get(1, 4, 5, "b"))).isEmpty();
    assertThat(monotonic(writes.get(1, 4, 7, "a"))).as("at the same time").isEmpty();
    assertThat(monotonic(writes.get(1, 6, 7, "a"))).hasSize(1);
  }

  @Test
  void afterANewerWriteNoOlderOneIsSeenUnlessOnlyAScanSawTheNewer() {
    HistoryBuilder bad = of().put(1, 0, 1, "a").put(1, 2, 3, "b", Fate.UNKNOWN).get(2, 4, 5, "b").get(2, 6, 7, "a");
    assertThat(monotonic(bad)).hasSize(1);
    assertThat(MonotonicCheck.check(bad.history(), new Promises(3, 0, List.of(), false))).isEmpty();
    assertThat(monotonic(
        of().put(1, 0, 1, "a").put(1, 2, 3, "b", Fate.UNKNOWN).scan(2, 4, 5, "b").get(2, 6, 7, "a"))).isEmpty();
  }

  @Test
  void whatBeginsAndEndsInCalmTimesIsDoneInTime() {
    List<Span> calm = List.of(new Span(10 * MILLI, 100 * MILLI));
    History bad = of().put(1, 20, 30, "a", Fate.UNKNOWN).put(1, 40, 95, "b").history();
    assertThat(LivenessCheck.check(bad, calm, 50 * MILLI)).hasSize(2);
    History good = of().put(1, 9, 30, "a", Fate.UNKNOWN).put(1, 90, 101, "b", Fate.FAILED).put(1, 40, 80, "c").history();
    assertThat(LivenessCheck.check(good, calm, 50 * MILLI)).isEmpty();
  }

  @Test
  void allOwnersHoldTheSame() {
    Copy one = new Copy(0, KEY, 7, "a");
    assertThat(ConvergenceCheck.check(Map.of(KEY, List.of(one, new Copy(1, KEY, 7, "a"))), "repair")).isEmpty();
    for (Copy other : List.of(new Copy(1, KEY, 8, "a"), new Copy(1, KEY, 7, ""), new Copy(1, KEY, 0, ""))) {
      assertThat(ConvergenceCheck.check(Map.of(KEY, List.of(one, other)), "repair")).hasSize(1);
    }
  }

  @Test
  void aQuorumOfOwnersStoresAnAcknowledgedWriteOrAHigherVersion() {
    History history = of().put(1, 0, 1, "a").put(1, 2, 3, "b", Fate.UNKNOWN).history();
    Copy one = new Copy(0, KEY, 1, "a");
    assertThat(ConvergenceCheck.durability(history, Map.of(KEY, List.of(one, new Copy(1, KEY, 2, "b"))), 0)).isEmpty();
    assertThat(ConvergenceCheck.durability(history, Map.of(KEY, List.of(one, new Copy(1, KEY, 0, ""))), 0)).hasSize(1);
  }

  /// The builder numbers versions in the order of its calls.
  @Test
  void onlyAHigherVersionReplacesAnAcknowledgedWrite() {
    History lost = of().put(1, 0, 1, "a").put(2, 0, 1, "b").get(1, 2, 3, "a").history();
    assertThat(VersionCheck.survival(lost, 3)).hasSize(1);
    assertThat(VersionCheck.survival(lost, 4)).as("the quorums do not overlap").isEmpty();
    assertThat(VersionCheck.survival(of().put(1, 2, 3, "a").put(2, 0, 1, "b").get(1, 4, 5, "b").history(), 3))
        .isEmpty();
    assertThat(VersionCheck.survival(of().delete(2, 0, 1).put(1, 0, 1, "a").get(1, 2, 3, "").history(), 3)).hasSize(1);
    assertThat(VersionCheck.survival(of().put(1, 0, 1, "a").delete(2, 3, 9).get(1, 2, 3, "").history(), 3)).isEmpty();
    assertThat(VersionCheck.survival(of().put(1, 0, 1, "a").delete(2, 4, 9).get(1, 2, 3, "").history(), 3)).hasSize(1);
  }

  @Test
  void theLaterOfTwoWritesThatDoNotOverlapHasTheHigherVersion() {
    assertThat(VersionCheck.order(of().put(1, 0, 1, "a").put(2, 2, 3, "b").history())).isEmpty();
    assertThat(VersionCheck.order(of().put(1, 2, 3, "a").put(2, 0, 1, "b").history())).hasSize(1);
    assertThat(VersionCheck.order(of().put(1, 1, 3, "a").put(2, 0, 2, "b").history())).isEmpty();
  }

  @Test
  void aWriteIsNotExecutedAfterItsClientWasToldThatItsTimeIsOver() {
    History history = of().put(1, 0, 10, "a", Fate.UNKNOWN).history();
    ExpiryCheck.Execution inTime = new ExpiryCheck.Execution(0, KEY, 1, 9 * MILLI);
    ExpiryCheck.Execution late = new ExpiryCheck.Execution(1, KEY, 1, 20 * MILLI);
    assertThat(ExpiryCheck.check(history, List.of(inTime), "timed out", MILLI, true)).isEmpty();
    assertThat(ExpiryCheck.check(history, List.of(late), "timed out", MILLI, true)).hasSize(1);
    assertThat(ExpiryCheck.check(history, List.of(inTime, late), "timed out", MILLI, true)).as("a repair").isEmpty();
    assertThat(ExpiryCheck.check(history, List.of(inTime, late), "timed out", MILLI, false)).hasSize(1);
    assertThat(ExpiryCheck.check(history, List.of(late), "timed out", 10 * MILLI, false)).isEmpty();
  }

  @Test
  void anAcknowledgedWriteHasReachedItsQuorum() {
    History history = of().put(1, 0, 10, "a").history();
    ExpiryCheck.Execution first = new ExpiryCheck.Execution(0, KEY, 1, 5 * MILLI);
    ExpiryCheck.Execution second = new ExpiryCheck.Execution(1, KEY, 1, 9 * MILLI);
    ExpiryCheck.Execution late = new ExpiryCheck.Execution(1, KEY, 1, 11 * MILLI);
    assertThat(QuorumCheck.check(history, List.of(first, second))).isEmpty();
    assertThat(QuorumCheck.check(history, List.of(first, first))).as("twice at one replica").hasSize(1);
    assertThat(QuorumCheck.check(history, List.of(first, late))).hasSize(1);
    assertThat(QuorumCheck.check(of().put(1, 0, 10, "a", Fate.UNKNOWN).history(), List.of())).isEmpty();
  }
}
