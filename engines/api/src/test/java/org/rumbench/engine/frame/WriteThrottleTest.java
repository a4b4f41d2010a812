package org.rumbench.engine.frame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineOptions;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.StorageFile;
import org.rumbench.storage.sim.MemoryMedium;

class WriteThrottleTest {
  private static final long MILLI_NANOS = 1_000_000;
  private static final int WRITE_BYTES = 100;

  private final SimRuntime runtime = new SimRuntime(1);
  private final Environment environment = runtime.environment("node");
  private final EngineContext context = new EngineContext(
      environment, new MemoryMedium().open(environment), EngineOptions.of(List.of(), Map.of()), _ -> {});
  private final StallAccount stalls = new StallAccount(context);
  private final WriteThrottle throttle = new WriteThrottle(context, stalls);
  private final StorageFile output = context.storage().create("output", IoPurpose.MERGE);

  @Test
  void theAdmittedRateFallsWithThePressure() {
    assertThat(admittedFraction(0.1, 6_000)).isEqualTo(1);
    assertThat(stalls.metrics().count()).isZero();

    assertThat(admittedFraction(0.5, 1_000)).isCloseTo(1 / 4.0, withinPercentage(5));
    assertThat(admittedFraction(0.75, 1_000)).isCloseTo(1 / 24.0, withinPercentage(5));
    assertThat(stalls.metrics().totalNanos()).isGreaterThan(1_000 * MILLI_NANOS);
    assertThat(admittedFraction(0, 10)).isEqualTo(1);
  }

  @Test
  void aChargeDoesNotOutliveItsBacklog() {
    assertThat(admittedFraction(0.1, 100)).isEqualTo(1);
    assertThat(throttle.admits(WRITE_BYTES, 1, 0, "throttled")).isTrue();
    assertThat(admittedFraction(1, 10)).isZero();

    assertThat(admittedFraction(0.1, 10)).isEqualTo(1);
  }

  @Test
  void theTimerOfADelayThatWasCutShortDoesNotEndTheNext() {
    stalls.delay(0, "throttled", 4 * MILLI_NANOS);
    runtime.runFor(3 * MILLI_NANOS);
    stalls.end();

    stalls.delay(0, "throttled", 4 * MILLI_NANOS);
    runtime.runUntilIdle();

    assertThat(stalls.metrics().count()).isEqualTo(2);
    assertThat((double) stalls.metrics().totalNanos()).isCloseTo(7.0 * MILLI_NANOS, withinPercentage(1));
  }

  @Test
  void theTimerOfADelayDoesNotEndAStallThatReplacedIt() {
    stalls.delay(0, "throttled", MILLI_NANOS);
    assertThat(stalls.isBlocked()).isFalse();

    stalls.begin("stopped");
    runtime.runUntilIdle();

    assertThat(stalls.isBlocked()).isTrue();
    assertThat(stalls.reason()).isEqualTo("stopped");
  }

  /// A writer offers as many bytes as a merge writes.
  private double admittedFraction(double pressure, int millis) {
    int writesPerMilli = 20;
    UnsafeBuffer merged = new UnsafeBuffer(new byte[writesPerMilli * WRITE_BYTES]);
    double admitted = 0;
    for (int milli = 0; milli < millis; milli++) {
      output.append(merged, 0, merged.capacity());
      for (int i = 0; i < writesPerMilli; i++) {
        admitted += throttle.admits(WRITE_BYTES, pressure, 0, "throttled") ? 1 : 0;
      }
      runtime.runFor(MILLI_NANOS);
    }
    return admitted / millis / writesPerMilli;
  }
}
