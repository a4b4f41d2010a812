package org.rumbench.study.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.rumbench.cluster.Heartbeats;

class DetectorTrialTest {
  private static final long ROUNDS = 4 * DetectorTrial.HEALTHY_SECONDS;

  @Test
  void withoutLossTheCountsFollowFromTheProtocol() {
    DetectorTrial.Result all = new DetectorTrial(Heartbeats.ALL_TO_ALL, 20, 0, 1).run();
    DetectorTrial.Result gossip = new DetectorTrial(Heartbeats.GOSSIP, 20, 0, 1).run();

    assertThat(all.messages()).isEqualTo(ROUNDS * 20 * 19);
    assertThat(gossip.messages()).isBetween(ROUNDS * 20 * 3, ROUNDS * 20 * 4);
    assertThat(all.falseSuspicions() + gossip.falseSuspicions()).isZero();
    assertThat(all.detectionNanos()).isBetween(750_000_000L, 1_500_000_000L);
    assertThat(gossip.detectionNanos()).isBetween(2_000_000_000L, 4_000_000_000L);
  }

  @Test
  void lossCausesFalseSuspicionsRepeatably() {
    DetectorTrial.Result lossy = new DetectorTrial(Heartbeats.ALL_TO_ALL, 20, 0.1, 1).run();

    // Three losses in a row delay a link by 1.4 s: about one message in 1,000, of 15,200.
    assertThat(lossy.falseSuspicions()).isBetween(5L, 30L);
    assertThat(new DetectorTrial(Heartbeats.ALL_TO_ALL, 20, 0.1, 1).run()).isEqualTo(lossy);
  }
}
