package org.rumbench.ycsb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.node.system.EmbeddedCluster;
import org.rumbench.cluster.node.system.NodeSpec;
import org.rumbench.cluster.node.system.Surroundings;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.EngineListener;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.store.NodeDirectories;
import site.ycsb.StringByteIterator;

/// Writes the data directory of five nodes that were shut down during an outage of one, and knows what it must hold.
///
/// A key's number modulo 8 decides its history. Stored archives depend on these histories: do not change them.
final class GoldenCluster {
  static final int NODES = 5;
  static final int KEYS = 160;
  static final int STOPPED_NODE = 4;
  static final String FIELD = "field0";
  static final String TOMBSTONE = "tombstone";

  private GoldenCluster() {}

  static Properties properties(String engine, String mode, Path directory) {
    Properties properties = new Properties();
    properties.setProperty("rumbench.engine", engine);
    properties.setProperty("rumbench.version.mode", mode);
    properties.setProperty("rumbench.data.dir", directory.toString());
    properties.setProperty("rumbench.cluster.nodes", Integer.toString(NODES));
    properties.setProperty("rumbench.cluster.timeoutMillis", "30000");
    // Hints expire by the wall clock, and those of an archive only get older.
    properties.setProperty("rumbench.cluster.hintMinutes", "100000000");
    return properties;
  }

  static EmbeddedCluster start(Properties properties, SystemRuntime runtime, Surroundings surroundings) {
    StoreSetup setup = StoreProperties.setup(properties);
    Path given = Path.of(setup.settings().text(StoreProperties.DIRECTORY));
    // The binding's checks of an existing directory would hide those of the nodes.
    Path directory = Files.exists(given.resolve(DataDirectory.FILE)) ? given : DataDirectory.of(setup, true);
    List<NodeSpec> nodes = NodeDirectories.of(setup, directory, true).stream().map(own -> node(setup, own)).toList();
    return EmbeddedCluster.start(setup.cluster(), nodes, runtime, Entropy.of(1), 0, surroundings);
  }

  static NodeSpec node(StoreSetup setup, Path own) {
    ReplicaSpec replica = new ReplicaSpec(setup.factory(), setup.options(), setup.durability(), EngineListener.NONE);
    return new NodeSpec(environment -> setup.storage(own, environment), replica);
  }

  static String key(int number) {
    return "key" + number;
  }

  /// The siblings of a key, oldest first; just one under last-write-wins.
  static List<String> expected(int number, VersionMode mode) {
    List<String> siblings = switch (number % 8) {
      case 0 -> List.of("loaded " + number);
      case 1, 4 -> List.of(TOMBSTONE);
      case 2, 5 -> List.of("loaded " + number, "concurrent " + number);
      default -> List.of("hinted " + number);
    };
    return mode.hasSiblings() ? siblings : List.of(siblings.getLast());
  }

  static void write(Properties properties) {
    try (SystemRuntime runtime = SystemRuntime.start(1);
        TcpLoop loop = TcpLoop.start("client-loop");
        EmbeddedCluster cluster = start(properties, runtime, Surroundings.NONE)) {
      ClusterClient client = cluster.connect(loop);
      forKeys(number -> send(client, put(number, "loaded")), 0, 1, 2, 3, 4, 5, 6);
      cluster.awaitReplicas();
      cluster.flushAll();
      forKeys(number -> send(client, delete(number)), 1, 6);
      forKeys(number -> send(client, put(number, "concurrent")), 2);
      cluster.awaitReplicas();
      cluster.stop(STOPPED_NODE);
      while (!cluster.allMatch(node -> !node.isLive(STOPPED_NODE))) {
        Thread.onSpinWait();
      }
      forKeys(number -> send(client, put(number, "hinted").overwriting()), 3, 6, 7);
      forKeys(number -> send(client, delete(number)), 4);
      forKeys(number -> send(client, put(number, "concurrent")), 5);
      while (!cluster.allMatch(node -> node.metrics().coordinator().unansweredReplicaWrites() == 0)) {
        Thread.onSpinWait();
      }
    }
  }

  private static void forKeys(IntConsumer action, int... remainders) {
    for (int remainder : remainders) {
      for (int number = remainder; number < KEYS; number += 8) {
        action.accept(number);
      }
    }
  }

  private static ClientOperation put(int number, String label) {
    byte[] key = key(number).getBytes(UTF_8);
    byte[] value = NamedFields.encode(Map.of(FIELD, new StringByteIterator(label + " " + number)));
    return new ClientOperation().put(new UnsafeBuffer(key), 0, key.length, new UnsafeBuffer(value), 0, value.length);
  }

  private static ClientOperation delete(int number) {
    byte[] key = key(number).getBytes(UTF_8);
    return new ClientOperation().delete(new UnsafeBuffer(key), 0, key.length).overwriting();
  }

  private static void send(ClusterClient client, ClientOperation operation) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    client.submitFromOutside(operation, ended -> outcome.complete(ended.outcome()));
    assertThat(outcome.join()).isEqualTo(Outcome.OK);
  }
}
