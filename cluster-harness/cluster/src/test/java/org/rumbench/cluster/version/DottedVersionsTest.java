package org.rumbench.cluster.version;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.cluster.version.VersionMode.DOTTED_VERSION_VECTORS;
import static org.rumbench.cluster.version.VersionMode.VECTOR_CLOCKS;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/// What puts and merges leave of the values of one key: the published examples, and writers that take turns.
class DottedVersionsTest {
  private static final Actor SX = new Actor(0, 1);
  private static final Actor SY = new Actor(1, 1);
  private static final Actor SZ = new Actor(2, 1);
  private static final List<VersionMode> MODES = List.of(VECTOR_CLOCKS, DOTTED_VERSION_VECTORS);

  private long version;

  private Sibling value(String text) {
    return Sibling.put(++version, 0, new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static List<String> texts(DottedVersions state) {
    return state.siblings().stream().map(Sibling::text).toList();
  }

  @Test
  void dynamosStoryFromD1ToD5() {
    for (VersionMode mode : MODES) {
      DottedVersions d1 = DottedVersions.NONE.put(mode, SX, VectorClock.NONE, value("D1"));
      assertThat(d1).hasToString("([0,1])[D1]");
      DottedVersions d2 = d1.put(mode, SX, d1.clock(), value("D2"));
      assertThat(d2).hasToString("([0,2])[D2]");
      DottedVersions d3 = d2.put(mode, SY, d2.clock(), value("D3"));
      assertThat(d3).hasToString("([0,2],[1,1])[D3]");
      DottedVersions d4 = d2.put(mode, SZ, d2.clock(), value("D4"));
      assertThat(d4).hasToString("([0,2],[2,1])[D4]");
      assertThat(d3.clock().conflictsWith(d4.clock())).isTrue();
      DottedVersions both = d3.merge(d4);
      assertThat(both).hasToString("([0,2],[1,1],[2,1])[D3, D4]");
      DottedVersions d5 = both.put(mode, SX, both.clock(), value("D5"));
      assertThat(d5).hasToString("([0,3],[1,1],[2,1])[D5]");
    }
  }

  /// A hundred writers follow each other so closely that each has read before the one ahead of it wrote.
  @Test
  void interleavedWritersPileUpSiblingsWithPlainClocksOnly() {
    assertThat(siblingsAfterPuts(VECTOR_CLOCKS, 100, 2)).isEqualTo(100);
    assertThat(siblingsAfterPuts(DOTTED_VERSION_VECTORS, 100, 2)).isEqualTo(2);
    assertThat(siblingsAfterPuts(DOTTED_VERSION_VECTORS, 100, 7)).isEqualTo(7);
  }

  @Test
  void writersInTurnLeaveOneValue() {
    for (VersionMode mode : MODES) {
      assertThat(siblingsAfterPuts(mode, 100, 1)).isEqualTo(1);
    }
  }

  /// At any time `concurrent` writers have read and not yet written.
  private int siblingsAfterPuts(VersionMode mode, int puts, int concurrent) {
    DottedVersions state = DottedVersions.NONE;
    ArrayDeque<VectorClock> contexts = new ArrayDeque<>(Collections.nCopies(concurrent, VectorClock.NONE));
    for (int put = 0; put < puts; put++) {
      state = state.put(mode, SX, contexts.removeFirst(), value("put " + put));
      contexts.addLast(state.context());
    }
    return state.siblings().size();
  }

  @Test
  void aPutThatIsSentAgainLeavesOneSibling() {
    for (VersionMode mode : MODES) {
      Sibling put = value("milk");
      DottedVersions first = DottedVersions.NONE.put(mode, SX, VectorClock.NONE, put);
      assertThat(first.put(mode, SX, VectorClock.NONE, put)).isSameAs(first);
      DottedVersions again = DottedVersions.NONE.put(mode, SY, VectorClock.NONE, put);
      DottedVersions both = first.merge(again);
      assertThat(both).hasToString("([0,1],[1,1])[milk]");
      assertThat(both.put(mode, SX, both.clock(), value("eggs"))).hasToString("([0,2],[1,1])[eggs]");
    }
  }

  /// A replica that knows a put by one event holds the same as one that knows it by two.
  @Test
  void theDigestTellsValuesApartAndNotEvents() {
    Sibling put = value("milk");
    DottedVersions one = DottedVersions.NONE.overwrite(SX, put);
    DottedVersions two = one.merge(DottedVersions.NONE.overwrite(SY, put));
    assertThat(two).isNotEqualTo(one);
    assertThat(two.digest()).isEqualTo(one.digest());
    DottedVersions both = one.merge(DottedVersions.NONE.overwrite(SY, value("eggs")));
    List<DottedVersions> others = List.of(
        both,
        DottedVersions.NONE.overwrite(SX, Sibling.put(put.version(), put.nonce(), new UnsafeBuffer(new byte[4]))),
        DottedVersions.NONE.overwrite(SX, Sibling.put(put.version() + 1, put.nonce(), put.value())),
        DottedVersions.NONE.overwrite(SX, Sibling.put(put.version(), put.nonce() + 1, put.value())),
        DottedVersions.NONE.overwrite(SX, Sibling.delete(put.version(), put.nonce())));
    assertThat(others).extracting(DottedVersions::digest).doesNotHaveDuplicates().doesNotContain(one.digest());
  }

  /// Two clients have written the same value with the same version, and somebody replaces one of the two.
  @Test
  void equalValuesOfTheSameVersionAreTwoWrites() {
    UnsafeBuffer one = new UnsafeBuffer("1".getBytes(StandardCharsets.UTF_8));
    for (VersionMode mode : MODES) {
      DottedVersions ann = DottedVersions.NONE.put(mode, SX, VectorClock.NONE, Sibling.put(1_000, 7, one));
      DottedVersions cas = ann.put(mode, SX, ann.context(), value("2"));
      DottedVersions bob = cas.put(mode, SX, VectorClock.NONE, Sibling.put(1_000, 8, one));
      assertThat(texts(bob)).as(mode.text()).containsExactlyInAnyOrder("1", "2");
    }
  }

  @Test
  void anOverwritingPutReplacesWhatIsOlder() {
    Sibling late = value("late");
    DottedVersions state = DottedVersions.NONE
        .put(VECTOR_CLOCKS, SX, VectorClock.NONE, value("a"))
        .put(VECTOR_CLOCKS, SX, VectorClock.NONE, value("b"));
    assertThat(state.overwrite(SX, value("new"))).hasToString("([0,3])[new]");
    assertThat(state.overwrite(SX, late)).hasToString("([0,3])[late, a, b]");
  }

  @Test
  void aDeletionIsASiblingOfAConcurrentPut() {
    for (VersionMode mode : MODES) {
      DottedVersions milk = DottedVersions.NONE.put(mode, SX, VectorClock.NONE, value("milk"));
      DottedVersions eggs = milk.put(mode, SX, milk.clock(), value("eggs"));
      DottedVersions deleted = milk.put(mode, SY, milk.clock(), Sibling.delete(++version, 0));
      assertThat(eggs.merge(deleted)).hasToString("([0,2],[1,1])[eggs, deleted]");
    }
  }

  /// A node writes in each of many lives, days apart, and a client replaces all of it at once. A replica that was away
  /// comes back with the oldest value.
  @Test
  void whatIsReplacedStaysSoWhenTheClockIsPruned() {
    long day = 86_400_000L << (HybridTime.TAG_BITS + HybridTime.COUNTER_BITS);
    DottedVersions state = DottedVersions.NONE;
    DottedVersions away = state;
    for (int life = 1; life <= 2 * ClockPruning.MOST_ENTRIES; life++) {
      Sibling written = Sibling.put(life * day, 0, new UnsafeBuffer(("life " + life).getBytes(StandardCharsets.UTF_8)));
      state = state.put(DOTTED_VERSION_VECTORS, new Actor(0, life), VectorClock.NONE, written);
      away = life == 1 ? state : away;
    }
    Sibling deletion = Sibling.delete(100 * day, 0);
    DottedVersions deleted = state.put(DOTTED_VERSION_VECTORS, new Actor(0, 100), state.context(), deletion);
    assertThat(deleted.merge(away)).isEqualTo(deleted);
    assertThat(away.merge(deleted)).isEqualTo(deleted);
    assertThat(deleted.siblings()).singleElement().returns(true, Sibling::isDelete);
  }

  /// The two values have the same number, as after a loss of data that nobody noticed.
  @Test
  void twoLiveValuesWithTheSameDotBothStay() {
    DottedVersions one = DottedVersions.NONE.put(VECTOR_CLOCKS, SX, VectorClock.NONE, value("one"));
    DottedVersions other = DottedVersions.NONE.put(VECTOR_CLOCKS, SX, VectorClock.NONE, value("other"));
    assertThat(texts(one.merge(other))).containsExactly("one", "other");
    assertThat(other.merge(one)).isEqualTo(one.merge(other));
  }

  @Test
  void aReplicaInANewLifeHidesNothingThatItLost() {
    DottedVersions kept = DottedVersions.NONE.put(VECTOR_CLOCKS, SX, VectorClock.NONE, value("kept elsewhere"));
    DottedVersions anew = DottedVersions.NONE.put(VECTOR_CLOCKS, new Actor(0, 2), VectorClock.NONE, value("new"));
    assertThat(texts(anew.merge(kept))).containsExactly("kept elsewhere", "new");
  }
}
