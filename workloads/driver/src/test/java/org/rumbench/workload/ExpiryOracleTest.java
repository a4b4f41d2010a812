package org.rumbench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Seeds;

class ExpiryOracleTest extends DriverFixture {
  private static final int RECORDS = 40;

  private long nowNanos = -5 * SECOND;

  /// A model store stamps each write at some time between its start and its end, and may lose an indeterminate one.
  @Test
  void theIntervalContainsTheLiveRecordsAndIsTight() {
    Seeds.of(20).forEach(seed -> {
      RandomGenerator random = Entropy.of(seed).stream("writes");
      LiveBytes oracle = new LiveBytes(1, true, () -> nowNanos);
      Map<Integer, Long> expiries = new HashMap<>();
      int exact = 0;
      for (int step = 0; step < 500; step++) {
        int record = random.nextInt(RECORDS);
        int bytes = random.nextInt(5) == 0 ? 0 : 10;
        OperationOutcome.Effect effect = OperationOutcome.Effect.values()[random.nextInt(step < 250 ? 3 : 2)];
        long ttlMillis = random.nextInt(step < 250 ? 1 : 0, 4) * 300L;
        oracle.onWriteBegun(record, bytes, ttlMillis);
        nowNanos += random.nextLong(3 * MILLI);
        if (effect == OperationOutcome.Effect.APPLIED
            || (effect == OperationOutcome.Effect.UNKNOWN && random.nextBoolean())) {
          expiries.put(record, bytes == 0 ? nowNanos : ttlMillis == 0 ? Long.MAX_VALUE : nowNanos + ttlMillis * MILLI);
        }
        assertContains(oracle.extent(), expiries, seed);
        nowNanos += random.nextLong(3 * MILLI);
        oracle.onWriteEnded(record, bytes, effect);
        nowNanos += random.nextLong(100 * MILLI);
        assertContains(oracle.extent(), expiries, seed);
        exact += oracle.extent().isExact() ? 1 : 0;
      }
      assertThat(exact).as("seed %d", seed).isGreaterThan(150);
    });
  }

  private void assertContains(LiveBytes.Extent extent, Map<Integer, Long> expiries, long seed) {
    long records = expiries.values().stream().filter(expiry -> expiry > nowNanos).count();
    assertThat(10 * records).as("seed %d", seed).isBetween(extent.lowBytes(), extent.highBytes());
  }

  @Test
  void aRecordIsMissingOnlyUntilItsTtlHasPassed() {
    WorkloadSpec spec = spec("c", "workload.ycsb.ttlseconds", "2");
    Driver driver = new Driver(spec, Entropy.of(1), target, loop, DriverSettings.defaults(),
        new LiveBytes(spec.records(), spec.hasTtls(), loop::nanos));
    loop.run(driver, new DrivenPhase.Load("load", 64));
    target.records.clear();
    PhaseResult result = loop.run(driver, DrivenPhase.Run.forNanos("run", 8, new Arrivals.Uniform(100), 5 * SECOND));

    assertConsistent(result);
    assertThat(result.totals().missing()).isBetween(199L, 200L);
    assertThat(result.correctNotFound(OperationType.READ)).isBetween(299L, 301L);
    assertThat(driver.liveExtent().highBytes()).isZero();
  }
}
