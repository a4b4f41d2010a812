package org.rumbench.storage.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Clock;
import org.rumbench.runtime.sim.SimRuntime;

class ReadAheadTest {
  /// A task's time runs ahead of the others', and a slow disk once multiplied that lead into a wait of 25 s.
  @Test
  void aReadDoesNotWaitForAFetchToBeginInItsFuture() {
    Clock clock = new SimRuntime(1).environment("reader").clock();
    ReadAhead ahead = new ReadAhead();

    ahead.begin(0, 4_096, clock.nanos() + 25_000_000_000L, 1_000);

    assertThat(ahead.readyNanos(0, 100, clock)).isEqualTo(clock.nanos() + 1_000);
  }
}
