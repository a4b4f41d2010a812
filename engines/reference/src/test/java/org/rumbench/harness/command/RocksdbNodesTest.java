package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.client.system.RemoteCluster;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.engine.Cursor;
import org.rumbench.reference.rocksdb.RocksdbLeveledFactory;
import org.rumbench.storage.IoPurpose;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.kill.system.RealStore;
import org.rumbench.testkit.store.system.Backend;

/// The kills of [NodeProcessesTest], and a purge, with RocksDB as every node's engine.
class RocksdbNodesTest extends NodeProcessesTest {
  private static final int KEYS = 60;

  @Override
  String design() {
    return "rocksdb-leveled";
  }

  /// A node misses the deletes and gets no hint, so it still has the values when the purge begins.
  @Test
  void noKeyReturnsAfterAPurgeAndAKill() throws IOException {
    List<TestNodes.Started> running = new ArrayList<>();
    for (int id = 0; id < ports.size(); id++) {
      running.add(nodes.process("node n" + id + " --listen " + ports.get(id) + " --new " + String.join(",", ports) + " --engine "
          + design() + " --set cluster.hintMiB=0 --set cluster.readRepair=off --set cluster.purgeGraceSeconds=1"));
    }
    running.forEach(TestNodes.Started::awaitServing);
    String client = "client -c " + ports.getFirst();
    nodes.thread(client + " status --wait 60").expect(0);
    try (RemoteCluster cluster = RemoteCluster.connect(ports.getFirst())) {
      IntStream.range(0, KEYS).forEach(i -> cluster.put(key(i), key(i), ConsistencyLevel.ALL));
      running.get(2).killAndWait();
      IntStream.range(0, KEYS / 2).forEach(i -> cluster.delete(key(i), ConsistencyLevel.QUORUM));
    }
    long deletedMillis = System.currentTimeMillis();
    running.set(2, nodes.process("node n2").awaitServing());
    nodes.thread(client + " status --wait 60").expect(0);
    Waiting.until(() -> System.currentTimeMillis() > deletedMillis + 2_000, "the grace period");
    nodes.thread(client + " purge").expect(0);
    running.forEach(TestNodes.Started::killAndWait);

    for (int id = 0; id < ports.size(); id++) {
      running.set(id, nodes.process("node n" + id));
    }
    running.forEach(TestNodes.Started::awaitServing);
    nodes.thread(client + " status --wait 60").expect(0);
    nodes.thread(client + " repair").expect(0);
    assertThat(nodes.thread(client + " scan --level all").expect(0)).hasLineCount(KEYS / 2).doesNotContain("key0", "key29");
    running.forEach(TestNodes.Started::stop);
    for (int id = 0; id < ports.size(); id++) {
      Design replica = new Design(new RocksdbLeveledFactory().forReplica(), new TreeMap<>());
      try (RealStore store = RealStore.open(replica, Backend.CHANNEL, directory.resolve("n" + id + "/data/engine"));
          Cursor cursor = store.engine().scan(null, null, IoPurpose.SCAN, 0, null)) {
        assertThat(Stream.generate(cursor::next).takeWhile(Boolean::booleanValue))
            .as("records of node %d, with tombstones", id).hasSize(KEYS / 2);
      }
    }
  }

  private static byte[] key(int number) {
    return ("key" + number).getBytes(UTF_8);
  }
}
