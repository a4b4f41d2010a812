package org.rumbench.cluster.detector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.NodeStatus;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

class GossipTest {
  private static final List<Member> MEMBERS =
      IntStream.range(0, 4).mapToObj(id -> Member.of(id, new NodeAddress("node-" + id, 1))).toList();

  private record Observer(Gossip gossip, Suspicions suspicions) {
    static Observer of(int id, long incarnation, boolean reachesLast) {
      Suspicions suspicions = new Suspicions(id, new ClusterView(1, MEMBERS));
      suspicions.observe(3, reachesLast);
      return new Observer(
          new Gossip(id, incarnation, new FailureDetector(4, 0), suspicions, new RandomStream(id)), suspicions);
    }

    ByteRegion round() {
      ByteRegion table = new ByteRegion();
      NodeStatus status = new NodeStatus();
      gossip.startRound(MEMBERS, _ -> false);
      gossip.send(MEMBERS, status, _ -> table.wrap(status.gossip));
      return table;
    }
  }

  @Test
  void aReportIsRelayedAndARestartSupersedesIt() {
    Observer local = Observer.of(0, 1, false);
    Observer relay = Observer.of(1, 1, true);
    Observer witness = Observer.of(2, 1, false);
    local.gossip.merge(relay.round());
    assertThat(local.suspicions.health(3)).isEqualTo(Health.SUSPECT);

    relay.gossip.merge(witness.round());
    local.gossip.merge(relay.round());
    assertThat(local.suspicions.health(3)).isEqualTo(Health.DOWN);

    local.gossip.merge(Observer.of(2, 2, true).round());
    local.gossip.merge(witness.round());
    assertThat(local.suspicions.health(3)).isEqualTo(Health.SUSPECT);
  }

  @Test
  void noCorruptTableOverridesTheOwnLink() {
    long seed = Seeds.one(1);
    RandomStream random = new RandomStream(seed);
    Observer local = Observer.of(0, 1, true);
    Observer peer = Observer.of(1, 1, false);
    for (int i = 0; i < 10_000; i++) {
      ByteRegion table = peer.round();
      byte[] bytes = new byte[1 + random.nextInt(table.length())];
      table.buffer().getBytes(0, bytes);
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      assertThat(local.gossip.merge(table.wrap(new UnsafeBuffer(bytes), 0, bytes.length))).as("seed " + seed).isFalse();
    }
  }
}
