package org.rumbench.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.runtime.Clock;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

class WriteVersionsTest {
  private static final long ORIGIN_MILLIS = 1_700_000_000_000L;

  private long elapsedMillis;
  private long tickMillis;
  private final Clock clock = new Clock() {
    @Override
    public long nanos() {
      elapsedMillis += tickMillis;
      return elapsedMillis * 1_000_000;
    }

    @Override
    public long wallMillis() {
      return ORIGIN_MILLIS + elapsedMillis;
    }
  };

  private static ByteRegion key(int number) {
    ByteRegion key = new ByteRegion();
    key.wrapText("key" + number);
    return key;
  }

  private long versionAhead(long millis) {
    return (clock.wallMillis() + millis) << (HybridTime.TAG_BITS + HybridTime.COUNTER_BITS);
  }

  @Test
  void aKeyFarAheadDoesNotDragAnotherAlong() {
    WriteVersions versions = new WriteVersions(new HybridTime(clock, 1));
    versions.next(key(0), versionAhead(600_000));
    assertThat(versions.next(key(1), versionAhead(58_000))).isBetween(versionAhead(58_000), versionAhead(58_001));
  }

  /// Only the 2,000 keys of the last two seconds are ahead at any time.
  @Test
  void keysThatAreNoLongerAheadDoNotCountTowardsTheLimit() {
    WriteVersions versions = new WriteVersions(new HybridTime(clock, 1));
    long far = versionAhead(600_000);
    versions.observe(key(-1), far);
    for (int number = 0; number < 140_000; number++) {
      elapsedMillis++;
      versions.observe(key(number), versionAhead(59_000));
    }
    assertThat(versions.next(key(-2), 0)).isLessThan(versionAhead(57_001));
    assertThat(versions.next(key(0), 0)).isGreaterThan(versionAhead(59_000 - 139_999));
    assertThat(versions.next(key(100_000), 0)).isGreaterThan(versionAhead(59_000 - 39_999));
    assertThat(versions.next(key(139_999), 0)).isGreaterThan(versionAhead(59_000));
    assertThat(versions.next(key(-1), 0)).isGreaterThan(far);
  }

  @Test
  void aClientThatFindsTooManyKeysAheadFollowsThem() {
    WriteVersions versions = new WriteVersions(new HybridTime(clock, 1));
    for (int number = 0; number <= 65_536; number++) {
      versions.observe(key(number), versionAhead(600_000));
    }
    assertThat(versions.next(key(-1), 0)).isGreaterThan(versionAhead(600_000));
  }

  /// Time also passes inside a call, and so takes a version across the threshold.
  @Test
  void eachWriteOfAKeyExceedsAllThatWasReadOrWritten() {
    tickMillis = 1;
    for (long seed : Seeds.of(200).toArray()) {
      RandomStream random = new RandomStream(seed);
      WriteVersions versions = new WriteVersions(new HybridTime(clock, 1));
      Map<Integer, Long> highest = new HashMap<>();
      long floor = versionAhead(57_000 + random.nextInt(50));
      for (int step = 0; step < 100; step++) {
        int number = random.nextInt(3);
        if (random.nextInt(20) == 0) {
          long read = versionAhead(56_990 + random.nextInt(100));
          versions.observe(key(number), read);
          highest.merge(number, read, Math::max);
        }
        long version = versions.next(key(number), floor);
        assertThat(version).as("seed %d", seed).isGreaterThan(highest.getOrDefault(number, floor));
        highest.put(number, version);
      }
    }
  }
}
