package org.rumbench.storage.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.IoPurpose;

/// A device with token buckets of 10 ms. A read costs 1 ms and a page 0.1 ms; writes cost twice as much.
class DeviceBurstTest {
  private static final DeviceModel MODEL =
      new DeviceModel(DeviceModel.Cost.THROTTLED, 40_960_000, 20_480_000, 1000, 500, 100_000, 200_000, 0, 10_000_000);

  private final SimRuntime runtime = new SimRuntime(1);
  private Device device = new Device(runtime, MODEL, false);

  @ParameterizedTest
  @CsvSource({"false, 10, 1, 100", "false, 30, 1, 20100", "true, 30, 1, 50200", "false, 4, 50, 10737",
      "true, 4, 50, 30837", "true, 1, 64, 3819"})
  void onlyWhatExceedsTheTighterBucketWaits(boolean isWrite, int requests, int pages, long micros) {
    assertThat(microsOf(isWrite, requests, pages)).isEqualTo(micros);
    assertThat(microsOf(isWrite, requests, pages)).as("after a long pause").isEqualTo(micros);
  }

  @Test
  void aSmallerBucketForBytesLeavesThatForRequests() {
    DeviceModel scaled = new DeviceModel(
        MODEL.cost(), 40_960_000, 20_480_000, 1000, 500, 100_000, 200_000, 0, 10_000_000, 1_000_000);
    device = new Device(runtime, scaled, false);

    assertThat(microsOf(false, 10, 1)).isEqualTo(100);
    assertThat(microsOf(false, 1, 50)).isEqualTo(4_000 + 737);
  }

  @Test
  void aReadWaitsBehindAThrottledWrite() {
    device.write(1, 0, 64, IoPurpose.FLUSH);

    assertThat(microsOf(false, 1, 1)).isEqualTo(2_800 + 100 + 100);
  }

  @Test
  void requestsThatDoNotWaitUseTheLimitsToo() {
    microsOf(false, 3, 2);

    assertThat(device.usedIopsNanos(IoPurpose.USER_READ)).isEqualTo(3_000_000);
    assertThat(device.usedBandwidthNanos(IoPurpose.USER_READ)).isEqualTo(600_000);
  }

  @Test
  void abortedRequestsTakeNoTokens() {
    device.write(1, 0, 64, IoPurpose.FLUSH);
    device.write(1, 64, 64, IoPurpose.FLUSH);
    device.abortAll();

    assertThat(microsOf(false, 1, 1)).isEqualTo(100);
  }

  @Test
  void aSlowDiskHasLowerLimits() {
    device.setSlowness(3);

    assertThat(microsOf(false, 10, 1)).isEqualTo(20_300);
  }

  private long microsOf(boolean isWrite, int requests, int pages) {
    long startNanos = runtime.nanos();
    long[] endNanos = new long[1];
    for (int i = 0; i < requests; i++) {
      Device.Request request =
          isWrite ? device.write(1, 0, pages, IoPurpose.FLUSH) : device.read(1, 0, pages, IoPurpose.USER_READ);
      request.onDone(() -> endNanos[0] = runtime.nanos());
    }
    runtime.runFor(1_000_000_000);
    return (endNanos[0] - startNanos) / 1000;
  }
}
