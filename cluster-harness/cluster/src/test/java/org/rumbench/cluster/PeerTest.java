package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.TestCluster.Result;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.ClientAnswer;
import org.rumbench.cluster.message.ClientWrite;
import org.rumbench.cluster.message.Hello;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.MessageReader;
import org.rumbench.cluster.message.MessageWriter;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.net.FrameHandler;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.runtime.Environment;
import org.rumbench.storage.sim.MemoryMedium;

/// Nodes that come back, and clients that are not ours.
class PeerTest {
  private static final long SECOND = 1_000_000_000L;

  /// A node's power is gone and back before anybody has noticed: what it was asked is asked elsewhere at once.
  @Test
  void replacedConnectionIsALostPeer() {
    TestCluster cluster = TestCluster.start(ClusterConfig.defaults(), 3);
    cluster.put("key", "value");
    cluster.runtime.runFor(SECOND);
    cluster.network.lose("node-2", "node-0");
    cluster.network.lose("node-2", "node-1");
    cluster.network.lose("node-2", "client");
    List<List<Result>> reads = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      reads.add(cluster.submit(operation -> {
        UnsafeBuffer key = TestCluster.buffer("key");
        operation.get(key, 0, key.capacity());
      }));
    }
    cluster.runtime.runFor(SECOND / 1_000);
    long before = cluster.runtime.nanos();
    cluster.runtime.kill("node-2");
    cluster.network.forget("node-2");
    Node again = cluster.startNode(2, 2, cluster.media.get(2));
    cluster.nodes.set(2, again);
    for (List<Result> read : reads) {
      assertThat(cluster.await(read)).matches(result -> result.outcome() == Outcome.OK);
    }
    assertThat(cluster.runtime.nanos() - before).isLessThan(SECOND / 5);
  }

  @Test
  void nodeWithoutWhatItHadDoesNotServe() {
    TestCluster cluster = TestCluster.start(ClusterConfig.defaults(), 3);
    cluster.put("key", "value");
    cluster.stop(1);
    Node empty = cluster.startNode(1, 2, new MemoryMedium());
    cluster.nodes.set(1, empty);
    cluster.runtime.runFor(2 * SECOND);
    assertThat(empty.state()).isEqualTo(NodeState.FAILED);
    assertThat(empty.failure()).hasMessageMatching(
        "node 1 starts with an older or empty directory: node [02] has met it with a later one; start it with that.*");
    assertThat(cluster.get("key").value()).isEqualTo("value");
  }

  /// A client of somebody else's, which checks nothing.
  private static final class Stranger implements FrameHandler {
    final List<Outcome> outcomes = new ArrayList<>();
    boolean isClosed;
    private final MessageWriter writer = new MessageWriter();
    private final MessageReader reader = new MessageReader();
    private final @Nullable Message request;

    /// Without a request it does not even greet.
    Stranger(@Nullable Message request) {
      this.request = request;
    }

    private void send(Connection connection, Message message) {
      int offset = connection.claim(message.boundBytes());
      connection.commit(writer.write(message, connection.buffer(), offset));
    }

    @Override
    public void onOpened(Connection connection) {
      if (request == null) {
        return;
      }
      Hello hello = new Hello();
      hello.clusterName.wrapText("rumbench");
      hello.senderId = Hello.CLIENT_ID;
      send(connection, hello);
      send(connection, request);
    }

    @Override
    public void onFrame(Connection connection, UnsafeBuffer buffer, int offset, int length) {
      if (reader.read(buffer, offset, length) instanceof ClientAnswer answer) {
        outcomes.add(answer.outcome);
      }
    }

    @Override
    public void onClosed(Connection connection, String cause) {
      isClosed = true;
    }
  }

  private static Stranger ask(TestCluster cluster, long version, String value) {
    ClientWrite write = new ClientWrite();
    write.budgetMillis = 1_000;
    write.version = version;
    write.key.wrapText("key");
    write.value.wrapText(value);
    return dial(cluster, new Stranger(write));
  }

  private static Stranger dial(TestCluster cluster, Stranger stranger) {
    cluster.runtime.environment("stranger");
    cluster.runtime.deliver("stranger", 0, "dial",
        () -> cluster.network.of("stranger").connect(new NodeAddress("node-0", 1), stranger, "stranger"));
    return stranger;
  }

  /// Where keys can have siblings, nobody could read the key again.
  @Test
  void writeWithoutAVersionIsRefused() {
    TestCluster cluster = TestCluster.start(ClusterConfig.defaults(), 3);
    Stranger stranger = ask(cluster, 0, "value");
    cluster.runtime.runFor(SECOND);
    assertThat(stranger.outcomes).containsExactly(Outcome.FAILED);
    assertThat(cluster.get("key", 3).value()).isNull();
  }

  @Test
  void recordOverTheLimitIsRefusedByTheCoordinatorToo() {
    TestCluster cluster = TestCluster.start(ClusterConfig.defaults(), 3);
    Stranger stranger = ask(cluster, 1, "v".repeat(3_000_000));
    cluster.runtime.runFor(SECOND);
    assertThat(stranger.outcomes).containsExactly(Outcome.TOO_LARGE);
    assertThat(cluster.scan("", 10, 0).records()).isEmpty();
  }

  @Test
  void nodeThatStopsClosesConnectionsThatNeverGreeted() {
    TestCluster cluster = TestCluster.start(ClusterConfig.defaults(), 3);
    Stranger stranger = dial(cluster, new Stranger(null));
    cluster.runtime.runFor(SECOND);
    assertThat(stranger.isClosed).isFalse();
    cluster.stop(0);
    cluster.runtime.runFor(SECOND);
    assertThat(stranger.isClosed).isTrue();
  }

  /// It asks, and reads none of the answers.
  @Test
  void clientThatDoesNotReadItsAnswersIsDropped() {
    TestCluster cluster = TestCluster.start(ClusterConfig.defaults(), 3);
    cluster.network.congest("node-0", "stranger");
    Stranger stranger = ask(cluster, 1, "value");
    cluster.runtime.runFor(9 * SECOND);
    assertThat(stranger.isClosed).isFalse();
    cluster.runtime.runFor(2 * SECOND);
    assertThat(stranger.isClosed).isTrue();
    assertThat(stranger.outcomes).isEmpty();
  }

  @Test
  void nodeThatDoesNotServeYetCoordinatesNothing() {
    TestCluster cluster = TestCluster.create(ClusterConfig.defaults(), 3, 1);
    cluster.factories.getFirst().isSlow = true;
    cluster.startAll();
    cluster.runtime.runFor(SECOND);
    Stranger stranger = ask(cluster, 1, "value");
    cluster.runtime.runFor(SECOND);
    assertThat(stranger.outcomes).containsExactly(Outcome.UNAVAILABLE);
  }

  /// Node 1 loses the other nodes, not the clients.
  @Test
  void nodeCutOffFromItsPeersAloneFailsNothing() {
    TestCluster cluster = TestCluster.start(ClusterConfig.defaults(), 3);
    cluster.put("key", "value");
    for (int other : new int[] {0, 2}) {
      cluster.network.lose("node-" + other, "node-1");
      cluster.network.lose("node-1", "node-" + other);
    }
    Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
    List<Long> millis = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      long begin = cluster.runtime.nanos();
      outcomes.merge(cluster.get("key").outcome(), 1, Integer::sum);
      outcomes.merge(cluster.put("key", "v" + i).outcome(), 1, Integer::sum);
      millis.add((cluster.runtime.nanos() - begin) / 1_000_000);
    }
    assertThat(outcomes).as("%s", millis).containsOnlyKeys(Outcome.OK);
  }

  /// A client is closed while it connects: the nodes keep its connections, and it goes on to be served.
  @Test
  void clientClosedWhileItConnectsLeavesNoConnections() {
    TestCluster cluster = TestCluster.start(ClusterConfig.defaults(), 3);
    List<Member> members = new ArrayList<>();
    for (int id = 0; id < 3; id++) {
      members.add(Member.of(id, new NodeAddress("node-" + id, 1)));
    }
    ClusterClient[] client = new ClusterClient[1];
    Environment environment = cluster.runtime.environment("other");
    cluster.runtime.deliver("other", 0, "client", () -> client[0] = new ClusterClient(
        ClusterConfig.defaults(), new ClusterView(1, members), environment, cluster.network.of("other")));
    cluster.runtime.runFor(150_000);
    cluster.runtime.deliver("other", 0, "close", () -> client[0].close());
    cluster.runtime.runFor(10 * SECOND);
    assertThat(client[0].metrics().connected()).isZero();
  }
}
