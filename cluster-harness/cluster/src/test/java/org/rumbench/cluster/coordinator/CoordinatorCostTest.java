package org.rumbench.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.TestCluster;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.ClientAnswer;
import org.rumbench.cluster.message.ClientPage;
import org.rumbench.cluster.message.ClientRead;
import org.rumbench.cluster.message.ClientWrite;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.RecordState;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaRead;
import org.rumbench.cluster.message.ReplicaScan;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.sim.MemoryMedium;

/// What a request costs beside its engines: frames, their bytes, and memory on the coordinator's path.
class CoordinatorCostTest {
  private static final ClusterConfig CONFIG = ClusterConfig.defaults();

  private record Traffic(long frames, long bytes) {
    static Traffic of(TestCluster cluster) {
      long frames = 0;
      long bytes = 0;
      for (Node node : cluster.nodes) {
        NodeMetrics.Traffic traffic = node.metrics().traffic();
        frames += traffic.framesSent() + traffic.framesReceived();
        bytes += traffic.bytesSent() + traffic.bytesReceived();
      }
      return new Traffic(frames, bytes);
    }

    Traffic since(Traffic before) {
      return new Traffic(frames - before.frames, bytes - before.bytes);
    }
  }

  /// Traffic of 100 operations between two heartbeats.
  private static Traffic ofHundred(TestCluster cluster, Runnable operation) {
    Traffic before = Traffic.of(cluster);
    for (int i = 0; i < 100; i++) {
      operation.run();
    }
    cluster.runtime.runFor(1_000_000);
    return Traffic.of(cluster).since(before);
  }

  /// Frames between nodes count at both ends, those of the client at one.
  @Test
  void aRequestTakesAsFewFramesAsItsQuorumNeeds() {
    TestCluster cluster = TestCluster.start(CONFIG, 5);
    cluster.runtime.runFor(3_000_000_000L);
    Traffic puts = ofHundred(cluster, () -> cluster.put("key000", "v".repeat(100)));
    assertThat(puts.frames).as("request, answer, two writes, two acknowledgements").isEqualTo(100 * (2 + 2 * 4));
    assertThat(puts.bytes).isEqualTo(100 * 806);
    Traffic gets = ofHundred(cluster, () -> cluster.get("key000"));
    assertThat(gets.frames).as("request, answer, one read, one value").isEqualTo(100 * (2 + 2 * 2));
    assertThat(gets.bytes).isEqualTo(100 * 473);
  }

  /// Replicas that answer when they are told to.
  private static final class Replicas implements Peers {
    private final List<Integer> asked = new ArrayList<>();
    private final ReplicaValue value = new ReplicaValue();
    private final ReplicaAck ack = new ReplicaAck();
    private final byte[] stored = new byte[1_001];

    Replicas() {
      stored[0] = 1;
      value.state = RecordState.VALUE;
      value.version = 1;
      value.value.wrap(new org.agrona.concurrent.UnsafeBuffer(stored), 0, stored.length);
    }

    @Override
    public boolean supportsExpiry() {
      return true;
    }

    @Override
    public int localId() {
      return 0;
    }

    @Override
    public boolean isLive(int nodeId) {
      return true;
    }

    @Override
    public Health health(int nodeId) {
      return Health.UP;
    }

    @Override
    public long livenessEpoch() {
      return 0;
    }

    @Override
    public boolean send(int nodeId, ReplicaRead message) {
      value.requestId = message.requestId;
      asked.add(nodeId);
      return true;
    }

    @Override
    public boolean send(int nodeId, ReplicaWrite message) {
      ack.requestId = message.requestId;
      asked.add(nodeId);
      return true;
    }

    @Override
    public boolean send(int nodeId, ReplicaScan message) {
      return false;
    }
  }

  /// Counts the answers that went well.
  private static final class Client implements ClientSink {
    int ok;

    @Override
    public void onAnswer(ClientAnswer message) {
      ok += message.outcome == Outcome.OK ? 1 : 0;
    }

    @Override
    public void onPage(ClientPage message) {}
  }

  @Test
  void theCoordinatorAllocatesNothingPerRequest() {
    List<Member> members = new ArrayList<>();
    for (int id = 0; id < 3; id++) {
      members.add(Member.of(id, new NodeAddress("node", id + 1)));
    }
    ClusterView view = new ClusterView(1, members);
    Replicas replicas = new Replicas();
    Environment environment = new SimRuntime(1).environment("node-0");
    Coordinator coordinator = new Coordinator(
        CONFIG, new Topology(Layout.initial(CONFIG, view)), environment, replicas,
        new VersionHorizon(environment.clock()),
        new MemoryMedium().open(environment));
    Client client = new Client();
    ClientRead read = new ClientRead();
    read.budgetMillis = 2_000;
    read.key.wrapText("key");
    ClientWrite write = new ClientWrite();
    write.budgetMillis = 2_000;
    write.version = 1;
    write.key.wrapText("key");
    write.value.wrapText("v".repeat(1_000));
    Runnable both = () -> {
      coordinator.read(read, client);
      for (int i = 0; i < replicas.asked.size(); i++) {
        coordinator.onValue(replicas.asked.get(i), replicas.value);
      }
      replicas.asked.clear();
      coordinator.write(write, client);
      for (int i = 0; i < replicas.asked.size(); i++) {
        coordinator.onAck(replicas.asked.get(i), replicas.ack);
      }
      replicas.asked.clear();
    };
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    int rounds = 20_000;
    long allocated = 0;
    for (int attempt = 0; attempt < 2; attempt++) {
      // The first attempt fills pools and loads classes.
      long before = threads.getCurrentThreadAllocatedBytes();
      for (int i = 0; i < rounds; i++) {
        both.run();
      }
      allocated = threads.getCurrentThreadAllocatedBytes() - before;
    }
    assertThat(client.ok).isEqualTo(2 * 2 * rounds);
    assertThat(allocated / rounds).as("bytes a read and a write").isZero();
  }
}
