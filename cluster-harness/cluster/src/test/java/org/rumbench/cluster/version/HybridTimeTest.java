package org.rumbench.cluster.version;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Clock;

class HybridTimeTest {
  private long wallMillis = 1_800_000_000_000L;
  private final Clock clock =
      new Clock() {
        @Override
        public long nanos() {
          return 0;
        }

        @Override
        public long wallMillis() {
          return wallMillis;
        }
      };

  @Test
  void versionsGrowWhenTheWallClockStepsBack() {
    HybridTime time = new HybridTime(clock, 5);
    long first = time.next();
    wallMillis -= 3_600_000;
    long second = time.next();
    assertThat(second).isGreaterThan(first);
  }

  @Test
  void versionsOfOneMillisecondOverflowIntoTheNext() {
    HybridTime time = new HybridTime(clock, 5);
    long last = 0;
    for (int i = 0; i < 10_000; i++) {
      long version = time.next();
      assertThat(version).isGreaterThan(last);
      last = version;
    }
    assertThat(HybridTime.millisOf(last)).isBetween(wallMillis + 1, wallMillis + 5);
  }

  @Test
  void versionsOfTwoTagsDiffer() {
    assertThat(new HybridTime(clock, 1).next()).isNotEqualTo(new HybridTime(clock, 2).next());
  }

  @Test
  void observedVersionIsExceeded() {
    HybridTime ahead = new HybridTime(clock, 9);
    HybridTime behind = new HybridTime(clock, 1);
    for (int i = 0; i < 100; i++) {
      ahead.next();
    }
    long seen = ahead.next();
    behind.observe(seen);
    assertThat(behind.next()).isGreaterThan(seen);
  }

  @Test
  void versionsThatReplicasRefusedAreForgottenOnceTheClockIsRight() {
    HybridTime time = new HybridTime(clock, 1);
    long right = time.next();
    time.observe(right);
    wallMillis += 600_000;
    List<Long> wrong = List.of(time.next(), time.next(), time.next());
    assertThat(wrong).allMatch(version -> HybridTime.isTooFarAhead(version, wallMillis - 600_000));
    time.refused(wrong.getFirst(), false);
    wallMillis -= 599_000;
    long next = time.next();
    assertThat(next).isGreaterThan(right).isLessThan(wrong.getFirst());
    assertThat(HybridTime.isTooFarAhead(next, wallMillis)).isFalse();
    assertThat(time.next()).isGreaterThan(next);
  }

  @Test
  void aVersionThatSomebodyHoldsIsExceededWhateverWasRefused() {
    HybridTime time = new HybridTime(clock, 1);
    wallMillis += 70_000;
    long held = time.next();
    long refused = time.next();
    time.observe(held);
    time.refused(refused, false);
    wallMillis -= 70_000;
    assertThat(time.next()).isGreaterThan(held);
  }

  @Test
  void onlyOneVersionFollowsAnotherThatIsTooFarAhead() {
    HybridTime time = new HybridTime(clock, 1);
    long usual = time.next();
    long far = usual + (75_000L << (HybridTime.TAG_BITS + HybridTime.COUNTER_BITS));
    long first = time.nextAfter(far);
    assertThat(first).isGreaterThan(far);
    time.refused(first, true);
    assertThat(HybridTime.isTooFarAhead(time.next(), wallMillis - HybridTime.MAX_AHEAD_MILLIS)).isFalse();
  }

  @Test
  void aVersionNearTheLimitIsFollowedOnlyAsFarAsASlowerReplicaAccepts() {
    HybridTime time = new HybridTime(clock, 1);
    long near = time.next() + (59_900L << (HybridTime.TAG_BITS + HybridTime.COUNTER_BITS));
    time.follow(near);
    assertThat(time.nextAfter(near)).isGreaterThan(near);
    assertThat(HybridTime.millisOf(time.next()) - wallMillis).isBetween(57_000L, 57_001L);
  }

  @Test
  void versionsFollowAnotherThatReplicasAccept() {
    HybridTime time = new HybridTime(clock, 1);
    long ahead = time.next() + (50_000L << (HybridTime.TAG_BITS + HybridTime.COUNTER_BITS));
    long after = time.nextAfter(ahead);
    assertThat(after).isGreaterThan(ahead);
    assertThat(time.next()).isGreaterThan(after);
  }

  @Test
  void aMinuteAheadIsTheMostThatReplicasAccept() {
    long version = new HybridTime(clock, 1).next();
    assertThat(HybridTime.isTooFarAhead(version, wallMillis - HybridTime.MAX_AHEAD_MILLIS)).isFalse();
    assertThat(HybridTime.isTooFarAhead(version, wallMillis - HybridTime.MAX_AHEAD_MILLIS - 1)).isTrue();
  }

  @Test
  void versionsArePositiveAtTheEndsOfTime() {
    wallMillis = -5;
    assertThat(new HybridTime(clock, 0).next()).isPositive();
    wallMillis = Long.MAX_VALUE;
    assertThat(new HybridTime(clock, 1023).next()).isPositive();
  }
}
