package org.rumbench.storage.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.IoPurpose;

/// The device against queueing theory. Waits are in units of the service time S of one page.
@Tag("deep")
class DeviceTest {
  private static final long SERVICE_NANOS = 100_000;
  private static final DeviceModel MODEL =
      new DeviceModel(DeviceModel.Cost.LINEAR, 40_960_000, 40_960_000, 10_000, 10_000, 0, 0);

  private final SimRuntime runtime = new SimRuntime(Seeds.one(1));
  private int done;

  @ParameterizedTest
  @CsvSource({"0.5, 0.5, 3, 3.336, 5", "0.8, 2, 5, 10.356, 10"})
  void poissonReadsWaitAsInAnMd1Queue(double load, double mean, double meanPercent, double p99, double p99Percent) {
    double[] waits = waits(new Device(runtime, MODEL, false), load, 1_000_000);

    Arrays.sort(waits);
    assertThat(Arrays.stream(waits).average().orElseThrow()).isCloseTo(mean, withinPercentage(meanPercent));
    assertThat(waits[990_000]).isCloseTo(p99, withinPercentage(p99Percent));
  }

  @Test
  void readsFirstAddsHalfABackgroundRequest() {
    Device device = new Device(runtime, MODEL, true);
    for (int i = 0; i < 4; i++) {
      writeEndlessly(device);
    }

    assertThat(Arrays.stream(waits(device, 0.5, 1_000_000)).average().orElseThrow())
        .isCloseTo(3.5, withinPercentage(2));
  }

  @Test
  void busyTimesByPurposeAddUpToEachWait() {
    Device device = new Device(runtime, MODEL, false);
    writeEndlessly(device);
    RandomStream random = runtime.entropy().stream("arrivals");
    for (int i = 0; i < 1_000; i++) {
      runtime.runFor(random.nextLong(4 * SERVICE_NANOS));
      long idleNanos = idleNanos(device);
      device.read(1, 0, 1, IoPurpose.USER_READ).onDone(() -> {
        assertThat(idleNanos(device)).isEqualTo(idleNanos);
        done++;
      });
    }
    runtime.runUntil(() -> done == 1_000);

    assertThat(device.busyNanos(IoPurpose.USER_READ)).isEqualTo(1_000 * SERVICE_NANOS);
  }

  @Test
  void aHardDiskSeeksOnlyBetweenRequestsThatAreNotAdjacent() {
    Device device = new Device(runtime, DeviceModel.HDD, false);
    device.read(1, 0, 1, IoPurpose.USER_READ);
    device.read(1, 1, 1, IoPurpose.SCAN);
    device.read(2, 2, 1, IoPurpose.REPAIR);
    runtime.runUntilIdle();

    assertThat(device.busyNanos(IoPurpose.SCAN)).isEqualTo(Math.round(4096 * 1e9 / 285e6));
    assertThat(device.busyNanos(IoPurpose.REPAIR)).isEqualTo(Math.round(1e9 / 168));
  }

  @Test
  void aCloudVolumeIsBoundByIopsOrByBandwidth() {
    assertThat(DeviceModel.CLOUD.serviceNanos(false, 8, true)).isEqualTo(333_333);
    assertThat(DeviceModel.CLOUD.serviceNanos(true, 64, false)).isEqualTo(2_000_000);
  }

  private long idleNanos(Device device) {
    return runtime.nanos() - Arrays.stream(IoPurpose.values()).mapToLong(device::busyNanos).sum();
  }

  private static void writeEndlessly(Device device) {
    device.write(2, 0, 6, IoPurpose.COMPACTION).onDone(() -> writeEndlessly(device));
  }

  private double[] waits(Device device, double load, int count) {
    RandomStream random = runtime.entropy().stream("arrivals");
    double[] waits = new double[count];
    for (int i = 0; i < count; i++) {
      runtime.runFor(Math.round(random.nextExponential() * SERVICE_NANOS / load));
      long arrivalNanos = runtime.nanos();
      device.read(1, 0, 1, IoPurpose.USER_READ)
          .onDone(() -> waits[done++] = (double) (runtime.nanos() - arrivalNanos) / SERVICE_NANOS - 1);
    }
    runtime.runUntil(() -> done == count);
    return waits;
  }
}
