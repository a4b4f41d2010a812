package org.rumbench.cluster.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.MembershipMessage;
import org.rumbench.cluster.topology.ChangeRequest;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Transitions;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.Storage;
import org.rumbench.storage.sim.MemoryMedium;

/// Five proposers with different values, over a network that loses, repeats and reorders, while nodes restart.
class PaxosTest {
  private static final int NODES = 5;
  private static final long TICK_NANOS = 1_000_000;
  private static final Layout FIRST = Layout.initial(ClusterConfig.defaults().withVirtualNodes(1), new ClusterView(
      1, IntStream.range(0, NODES).mapToObj(id -> Member.of(id, new NodeAddress("node-" + id, 1))).toList()));

  /// Nobody is told of a decision, so all go on proposing after it.
  @Test
  void everyDecisionIsTheSame() {
    Seeds.of(10).forEach(seed -> {
      SimRuntime runtime = new SimRuntime(seed);
      RandomStream random = runtime.entropy().stream("faults");
      List<Integer> decisions = new ArrayList<>();
      List<Voter> voters = new ArrayList<>();
      for (int id = 0; id < NODES; id++) {
        voters.add(new Voter(id, runtime.environment("all"), random, voters, decisions));
      }
      for (int tick = 0; tick < 5_000 && decisions.size() < 8; tick++) {
        for (Voter voter : voters) {
          if (random.nextInt(40) == 0) {
            voter.paxos = voter.restart();
          }
          voter.paxos.tick();
          voter.paxos.propose();
        }
        runtime.runFor(TICK_NANOS);
      }
      assertThat(decisions).as("seed %d", seed).hasSizeGreaterThan(7).containsOnly(decisions.getFirst());
    });
  }

  private static final class Voter implements VoteHost {
    private final int id;
    private final Environment environment;
    private final RandomStream random;
    private final List<Voter> all;
    private final List<Integer> decisions;
    private final Storage storage;
    private @Nullable ViewStore store;
    Paxos paxos;

    Voter(int id, Environment environment, RandomStream random, List<Voter> all, List<Integer> decisions) {
      this.id = id;
      this.environment = environment;
      this.random = random;
      this.all = all;
      this.decisions = decisions;
      this.storage = new MemoryMedium().open(environment);
      this.paxos = restart();
    }

    /// Keeps only what is stored, and wants another value than before.
    Paxos restart() {
      if (store != null) {
        store.stop();
      }
      store = new ViewStore(storage, new ViewFile(id, FIRST), failure -> assertThat(failure).isNull());
      store.load();
      Layout wanted = Transitions.towards(FIRST, ChangeRequest.leave(random.nextInt(NODES)));
      return new Paxos(this, store, random, () -> wanted);
    }

    @Override
    public void send(int nodeId, MembershipMessage message) {
      for (int copies = random.nextInt(3); copies > 0; copies--) {
        environment.scheduler().schedule(random.nextLong(TICK_NANOS << random.nextInt(3)),
            () -> all.get(nodeId).paxos.onMessage(id, message));
      }
    }

    @Override
    public void onDecided(Layout layout) {
      decisions.add(layout.leavingId());
    }

    @Override
    public int localId() {
      return id;
    }
  }
}
