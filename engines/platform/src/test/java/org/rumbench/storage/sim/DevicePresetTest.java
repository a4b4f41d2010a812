package org.rumbench.storage.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.IoPurpose;

/// Measures each preset on the simulated device against the ratings that `docs/internals/devices.md` cites.
class DevicePresetTest {
  private static final int REQUESTS = 10_000;
  private static final double HALF_TURN_MICROS = 4_160;

  /// `depth` is the queue depth at which the IOPS are rated.
  record Rating(DeviceModel model, boolean isWrite, double loneMicros, int depth, double iops, double megabytes) {}

  private final SimRuntime runtime = new SimRuntime(1);
  private int issued;

  static Stream<Rating> ratings() {
    return Stream.of(
        new Rating(DeviceModel.NVME, false, 1e6 / 19_000, 4 * 32, 620_000, 3_500),
        new Rating(DeviceModel.NVME, true, 1e6 / 62_000, 4 * 32, 420_000, 1_750),
        new Rating(DeviceModel.SATA, false, 1e6 / 13_000, 32, 98_000, 560),
        new Rating(DeviceModel.SATA, true, 1e6 / 36_000, 32, 88_000, 530),
        new Rating(DeviceModel.HDD, false, 7_400 + HALF_TURN_MICROS, 16, 168, 285),
        new Rating(DeviceModel.HDD, true, 8_200 + HALF_TURN_MICROS, 16, 550, 285),
        // The volume's latency is an assumption, not a rating.
        new Rating(DeviceModel.CLOUD, false, 633, 32, 3_000, 125 * 1.048576),
        new Rating(DeviceModel.CLOUD, true, 633, 32, 3_000, 125 * 1.048576));
  }

  @ParameterizedTest
  @MethodSource("ratings")
  void aLoneRandomRequestTakesTheRatedTime(Rating rating) {
    assertThat(1e6 / requestsPerSecond(rating, 1, 1, 1)).isCloseTo(rating.loneMicros(), withinPercentage(1));
  }

  @ParameterizedTest
  @MethodSource("ratings")
  void aFullQueueReachesTheRatedIops(Rating rating) {
    assertThat(requestsPerSecond(rating, rating.depth(), 1, 1)).isCloseTo(rating.iops(), withinPercentage(1));
  }

  /// A hard disk streams even with one request in flight.
  @ParameterizedTest
  @MethodSource("ratings")
  void sequentialRequestsReachTheRatedBandwidth(Rating rating) {
    int depth = rating.model().cost() == DeviceModel.Cost.ROTATIONAL ? 1 : rating.depth();
    double requests = requestsPerSecond(rating, depth, Device.MAX_REQUEST_PAGES, 0);

    assertThat(requests * Device.MAX_REQUEST_PAGES * Device.PAGE_BYTES / 1e6)
        .isCloseTo(rating.megabytes(), withinPercentage(1));
  }

  private double requestsPerSecond(Rating rating, int depth, int pages, int gapPages) {
    Device device = new Device(runtime, rating.model(), false);
    long startNanos = runtime.nanos();
    for (int slot = 0; slot < depth; slot++) {
      issue(device, rating.isWrite(), pages, gapPages);
    }
    runtime.runUntilIdle();
    return 1e9 * issued / (runtime.nanos() - startNanos);
  }

  private void issue(Device device, boolean isWrite, int pages, int gapPages) {
    if (issued < REQUESTS) {
      long page = (long) issued++ * (pages + gapPages);
      (isWrite ? device.write(1, page, pages, IoPurpose.FLUSH) : device.read(1, page, pages, IoPurpose.USER_READ))
          .onDone(() -> issue(device, isWrite, pages, gapPages));
    }
  }
}
