package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.Sibling;
import org.rumbench.cluster.version.VectorClock;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionsCodec;
import org.rumbench.engine.ReadResult;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.IoPurpose;

/// Clients add to one set while links are cut, engines hang, clocks are wrong and one node keeps losing all its data:
/// with siblings no acknowledged add is lost, and no value returns that an acknowledged write has replaced.
@Tag("deep")
class SiblingLossTest {
  private static final long SECOND = 1_000_000_000L;
  private static final int NODES = 3;
  private static final int ROUNDS = 40;
  private static final UnsafeBuffer KEY = TestCluster.buffer("set");

  private final Set<String> acknowledged = new TreeSet<>();
  private final Set<String> replaced = new TreeSet<>();
  private int lives;

  @ParameterizedTest
  @EnumSource(names = "LAST_WRITE_WINS", mode = EnumSource.Mode.EXCLUDE)
  void noAcknowledgedAddIsLost(VersionMode mode) {
    Seeds.of(mode == VersionMode.VECTOR_CLOCKS ? 20 : 80).forEach(seed -> {
      acknowledged.clear();
      replaced.clear();
      lives = 1;
      TestCluster cluster = TestCluster.create(ClusterConfig.defaults().withVersionMode(mode), NODES, seed);
      cluster.startAll();
      assertThat(cluster.runtime.runUntil(() -> cluster.client().isConnected(), 60 * SECOND)).isTrue();
      RandomStream random = new RandomStream(seed);
      List<ClusterClient> clients = new ArrayList<>();
      for (int id = 0; id < NODES; id++) {
        clients.add(cluster.clientOf(id));
        cluster.runtime.setWallClock("client of node-" + id, random.nextInt(-600_000, 20_000), 0);
        cluster.runtime.setWallClock("node-" + id, random.nextInt(-5_000, 5_000), 0);
      }
      for (int round = 0; round < ROUNDS; round++) {
        disturb(cluster, random);
        addAll(cluster, clients, round, random);
      }
      cluster.heal();
      for (int id = 0; id < NODES; id++) {
        cluster.engine(id).unstall();
      }
      cluster.runtime.runFor(30 * SECOND);
      assertThat(acknowledged).as("seed %d", seed).hasSizeGreaterThan(ROUNDS / 8);
      assertThat(elements(readAll(cluster))).as("seed %d", seed).containsAll(acknowledged);
      cluster.runtime.runFor(SECOND);
      for (int id = 1; id < NODES; id++) {
        assertThat(held(cluster, id, mode)).as("seed %d, node %d", seed, id).isEqualTo(held(cluster, 0, mode));
      }
      // With plain clocks a put replaces nothing of what is there if its client has not seen everything.
      if (mode == VersionMode.DOTTED_VERSION_VECTORS) {
        assertThat(events(held(cluster, 0, mode).siblings())).as("seed %d", seed).doesNotContainAnyElementsOf(replaced);
      }
    });
  }

  private void disturb(TestCluster cluster, RandomStream random) {
    switch (random.nextInt(10)) {
      case 0, 1 -> cluster.network.lose("node-" + random.nextInt(NODES), "node-" + random.nextInt(NODES));
      case 2, 5 -> cluster.network.healAll();
      case 3 -> {
        // The engine of a test keeps nothing when it is closed.
        cluster.stop(0);
        cluster.nodes.set(0, cluster.startNode(0, ++lives, cluster.media.get(0)));
      }
      case 4 -> cluster.runtime.runFor(3 * SECOND);
      case 6 -> cluster.engine(random.nextInt(NODES)).isStalled = true;
      case 7 -> {
        for (int id = 0; id < NODES; id++) {
          cluster.engine(id).unstall();
        }
      }
      default -> {
        // All goes on as it is.
      }
    }
  }

  /// Each client reads the set and writes it with one more, all at the same time. Now and then one writes as if it had
  /// read nothing.
  private void addAll(TestCluster cluster, List<ClusterClient> clients, int round, RandomStream random) {
    List<List<ClientOperation>> reads = new ArrayList<>();
    for (int id = 0; id < NODES; id++) {
      reads.add(cluster.submitTo(id, clients.get(id), operation -> operation.get(KEY, 0, KEY.capacity())));
    }
    await(cluster, reads);
    List<List<ClientOperation>> writes = new ArrayList<>();
    List<String> added = new ArrayList<>();
    List<List<String>> seen = new ArrayList<>();
    for (int id = 0; id < NODES; id++) {
      ClientOperation read = reads.get(id).getFirst();
      if (read.outcome() == Outcome.OK) {
        boolean isBlind = random.nextInt(4) == 0;
        String element = id + "-" + round;
        Set<String> elements = isBlind ? new TreeSet<>() : elements(read);
        elements.add(element);
        UnsafeBuffer value = TestCluster.buffer(String.join(",", elements));
        added.add(element);
        seen.add(isBlind ? List.of() : events(read.siblings()));
        VectorClock context = isBlind ? VectorClock.NONE : read.context();
        writes.add(cluster.submitTo(id, clients.get(id), operation ->
            operation.put(KEY, 0, KEY.capacity(), value, 0, value.capacity()).after(context)));
      }
    }
    await(cluster, writes);
    for (int i = 0; i < writes.size(); i++) {
      if (writes.get(i).getFirst().outcome() == Outcome.OK) {
        acknowledged.add(added.get(i));
        replaced.addAll(seen.get(i));
      }
    }
  }

  private static void await(TestCluster cluster, List<List<ClientOperation>> operations) {
    assertThat(cluster.runtime.runUntil(() -> operations.stream().noneMatch(List::isEmpty), 60 * SECOND)).isTrue();
  }

  /// Only a retried put has a second dot, under which it may return after it was replaced.
  private static List<String> events(List<Sibling> siblings) {
    return siblings.stream().flatMap(each -> each.dots().stream().map(dot -> each.text() + " at " + dot)).toList();
  }

  private static Set<String> elements(ClientOperation read) {
    Set<String> elements = new TreeSet<>();
    read.siblings().forEach(sibling -> elements.addAll(List.of(sibling.text().split(","))));
    return elements;
  }

  private static ClientOperation readAll(TestCluster cluster) {
    ClientOperation[] read = new ClientOperation[1];
    assertThat(cluster.await(operation -> {
      read[0] = operation;
      operation.get(KEY, 0, KEY.capacity()).quorum(NODES);
    }).outcome()).isEqualTo(Outcome.OK);
    return read[0];
  }

  private static DottedVersions held(TestCluster cluster, int id, VersionMode mode) {
    ReadResult result = new ReadResult(new UnsafeBuffer(new byte[100_000]));
    cluster.engine(id).get(KEY, 0, KEY.capacity(), IoPurpose.HARNESS, 0, result);
    return Objects.requireNonNull(VersionsCodec.decode(mode, result.buffer(), 0, result.valueLength()));
  }
}
