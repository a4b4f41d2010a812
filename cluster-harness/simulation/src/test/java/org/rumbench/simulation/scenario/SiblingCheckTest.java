package org.rumbench.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.rumbench.analysis.history.Operation;
import org.rumbench.analysis.history.Span;
import org.rumbench.analysis.history.Violation;
import org.rumbench.cluster.version.Actor;
import org.rumbench.cluster.version.Dot;
import org.rumbench.cluster.version.VectorClock;

/// Histories of one key with three replicas and quorums of two, an operation a second.
class SiblingCheckTest {
  private final SiblingCheck check = new SiblingCheck(3, true);
  private long seconds;
  private VectorClock context = VectorClock.NONE;

  private Operation next(Operation.Kind kind, String value, Operation.Fate fate, int quorum) {
    seconds++;
    return new Operation(0, kind, "key", value, seconds * 10, seconds * 10 + 5, fate, quorum, 0, "");
  }

  private void put(String name, Operation.Fate fate, String... seen) {
    check.wrote(new SiblingCheck.Write(next(Operation.Kind.PUT, name, fate, 2), name, events(seen)));
  }

  private void put(String name, String... seen) {
    put(name, Operation.Fate.DONE, seen);
  }

  private void read(int quorum, String... siblings) {
    Map<String, List<Dot>> shown = events(siblings);
    shown.values().forEach(dots -> dots.forEach(dot -> context = context.with(dot, 0)));
    check.read(new SiblingCheck.Read(next(Operation.Kind.GET, "", Operation.Fate.DONE, quorum), shown, context));
  }

  /// `a` is the first event of write a, and `a'` the event of its retry.
  private static Map<String, List<Dot>> events(String... names) {
    return Stream.of(names).collect(Collectors.groupingBy(name -> name.substring(0, 1),
        Collectors.mapping(name -> new Dot(new Actor(name.charAt(0), name.length()), 1), Collectors.toList())));
  }

  private List<String> broken() {
    return check.violations(0).stream().map(Violation::text).toList();
  }

  @Test
  void concurrentPutsStayUntilOneReplacesThem() {
    put("a");
    put("b");
    read(2, "a", "b");
    put("c", "a", "b");
    read(2, "c");
    assertThat(broken()).isEmpty();
  }

  @Test
  void anAcknowledgedPutThatNobodyReplacedIsLost() {
    put("a");
    put("b");
    read(2, "b");
    assertThat(broken()).containsExactly("key does not show a, which was acknowledged and which nobody replaced");
  }

  @Test
  void whatWasReplacedReturns() {
    put("a");
    put("b", "a");
    read(2, "a", "b");
    assertThat(broken()).containsExactly("key shows a, which b had replaced");
  }

  /// The put that replaced it is not known to be done; but once all replicas say that it is gone, it is.
  @Test
  void whatWasGoneReturns() {
    put("a");
    put("b", Operation.Fate.UNKNOWN, "a");
    read(2, "a");
    read(3, "b");
    read(3, "a", "b");
    assertThat(broken()).containsExactly("key shows a again, which was gone");
  }

  @Test
  void whatOnlyAnUnacknowledgedWriteReplacedReturnsIfADiskIsLostBetweenTheReads() {
    put("a");
    put("b", Operation.Fate.UNKNOWN, "a");
    read(2, "a");
    read(3, "b");
    read(3, "a");
    check.lostDisks(List.of(new Span(46, 48)));
    assertThat(broken()).isEmpty();
    check.lostDisks(List.of(new Span(1, 25)));
    assertThat(broken()).containsExactly("key shows a again, which was gone");
  }

  @Test
  void aReadThatNeedNotMeetAWriteMissesIt() {
    put("a");
    read(1);
    assertThat(broken()).isEmpty();
  }

  @Test
  void aRetriedPutMayReturnOnlyUnderADotThatWasNotReplaced() {
    put("a");
    put("b", "a");
    read(3, "b");
    read(3, "a'", "b");
    assertThat(broken()).isEmpty();
    assertThat(check.excusedReturns()).isEqualTo(1);
    read(3, "a", "a'", "b");
    assertThat(broken()).containsExactly("key shows a, which b had replaced");
  }

  @Test
  void anUnacknowledgedPutExplainsALossOnlyIfItOrASuccessorIsShown() {
    put("a");
    put("b", Operation.Fate.UNKNOWN, "a");
    put("c", Operation.Fate.UNKNOWN, "b");
    read(2, "c");
    assertThat(broken()).isEmpty();
    read(2);
    assertThat(broken()).containsExactly("key does not show a, which was acknowledged and which nobody replaced");
  }
}
