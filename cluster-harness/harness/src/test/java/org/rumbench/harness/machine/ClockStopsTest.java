package org.rumbench.harness.machine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.rumbench.harness.machine.GcPauses.Pause;

class ClockStopsTest {
  @Test
  void aGcPauseLosesTheStopsBeforeAndInIt() {
    ClockStops stops = new ClockStops();
    stops.add(1_000, 500);
    stops.add(2_000, 1_200);

    assertThat(stops.inOwnTime(new Pause(900, 910))).isEqualTo(new Pause(900, 910));
    assertThat(stops.inOwnTime(new Pause(1_600, 1_610))).isEqualTo(new Pause(1_100, 1_110));
    assertThat(stops.inOwnTime(new Pause(1_995, 2_704))).isEqualTo(new Pause(1_495, 1_504));
  }
}
