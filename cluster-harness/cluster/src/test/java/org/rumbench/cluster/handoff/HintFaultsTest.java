package org.rumbench.cluster.handoff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.fault.FaultPlan;
import org.rumbench.storage.fault.FaultStorage;
import org.rumbench.storage.fault.StorageCall;
import org.rumbench.storage.sim.MemoryMedium;

/// The storage of the node that keeps hints fails once while it hands them back.
class HintFaultsTest {
  private static final ClusterConfig CONFIG = ClusterConfig.defaults();
  private static final int COUNT = 100;
  private static final int ABSENT = 2;

  private final Environment environment = new SimRuntime(1).environment("node");
  private final HybridTime time = new HybridTime(environment.clock(), 1);
  private final ArrayDeque<ReplicaAck> answers = new ArrayDeque<>();
  private final Set<Long> refused = new TreeSet<>();
  private final Set<Long> written = new TreeSet<>();

  /// The node that is back refuses every seventh hint at first.
  private boolean send(int nodeId, ReplicaWrite hint) {
    assertThat(nodeId).isEqualTo(ABSENT);
    boolean isRefused = hint.version % 7 == 0 && refused.add(hint.version);
    if (!isRefused) {
      written.add(hint.version);
    }
    ReplicaAck answer = new ReplicaAck();
    answer.requestId = hint.requestId;
    answer.status = isRefused ? ReplicaStatus.OVERLOADED : ReplicaStatus.OK;
    answers.add(answer);
    return true;
  }

  @ParameterizedTest
  @EnumSource
  void everyHintArrivesThoughOneCallFails(StorageCall failing) {
    List<Member> members = new ArrayList<>();
    for (int id = 0; id <= ABSENT; id++) {
      members.add(Member.of(id, new NodeAddress("node-" + id, 1)));
    }
    Topology topology = new Topology(Layout.initial(CONFIG, new ClusterView(1, members)));
    for (int nth = 1; nth <= 12; nth++) {
      FaultStorage storage = new FaultStorage(new MemoryMedium().open(environment), environment, FaultPlan.NONE);
      Hints hints = new Hints(
          CONFIG, topology, environment, storage, this::send);
      hints.open(1);
      Set<Long> kept = new TreeSet<>();
      for (int i = 0; i < COUNT; i++) {
        ReplicaWrite write = new ReplicaWrite();
        write.key.wrapText("key" + i);
        write.value.wrapText("value");
        write.version = time.next();
        assertThat(hints.append(ABSENT, write)).isNotNull();
        kept.add(write.version);
      }
      storage.follow(FaultPlan.nth(failing, nth, FaultPlan.Fate.DEVICE_ERROR));
      written.clear();
      for (int heartbeat = 0; heartbeat < 100; heartbeat++) {
        hints.tick(id -> true);
        while (!answers.isEmpty()) {
          hints.onAck(ABSENT, answers.removeFirst());
        }
      }
      assertThat(written).as("call %d to %s fails", nth, failing).containsAll(kept);
      assertThat(hints.metrics().dropped()).isZero();
      assertThat(hints.metrics().waitingBytes()).isZero();
    }
  }
}
