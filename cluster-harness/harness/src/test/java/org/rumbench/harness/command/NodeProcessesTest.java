package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.history.History;
import org.rumbench.analysis.history.LossCheck;
import org.rumbench.analysis.history.Operation;
import org.rumbench.analysis.history.Promises;
import org.rumbench.analysis.history.RegisterCheck;
import org.rumbench.analysis.history.SourceCheck;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.client.system.ClusterException;
import org.rumbench.cluster.client.system.RemoteCluster;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

/// Nodes as processes that get real signals.
@Tag("deep")
class NodeProcessesTest {
  private static final int ROUNDS = Seeds.scaled(20);
  private static final int CLIENTS = 4;

  final List<String> ports = TestNodes.freePorts(3);
  private final Queue<Operation> history = new ConcurrentLinkedQueue<>();
  private final AtomicLong acknowledged = new AtomicLong();
  private volatile boolean isOver;
  @TempDir
  Path directory;
  TestNodes nodes;

  String design() {
    return "leveled";
  }

  @BeforeEach
  void open() {
    nodes = new TestNodes(directory);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  /// Hints and read repair are off and most keys are written once, so nothing mends what a recovery loses. The
  /// memtable is small, so that kills hit flushes and compactions.
  @Test
  void killsUnderLoadLoseNoAcknowledgedWrite() throws IOException {
    long seed = Seeds.one(1);
    RandomStream random = new RandomStream(seed);
    List<TestNodes.Started> running = new ArrayList<>();
    for (int id = 0; id < ports.size(); id++) {
      running.add(nodes.process("node n" + id + " --listen " + ports.get(id) + " --new " + String.join(",", ports)
          + " --set cluster.hintMiB=0 --set cluster.readRepair=off --engine " + design() + " --set engine." + design()
          + ".memtableBytes=65536"));
    }
    running.forEach(TestNodes.Started::awaitServing);
    Semaphore budget = new Semaphore(0);
    List<CompletableFuture<Void>> clients = IntStream.range(0, CLIENTS).mapToObj(client -> CompletableFuture.runAsync(
        () -> load(client, new RandomStream(seed + 1 + client), budget), Thread.ofPlatform().daemon()::start)).toList();
    try {
      for (int round = 0; round < ROUNDS; round++) {
        int victim = random.nextInt(ports.size());
        awaitWrites(random.nextInt(50, 200), budget);
        running.get(victim).killAndWait();
        awaitWrites(50, budget);
        running.set(victim, nodes.process("node n" + victim).awaitServing());
      }
      // Two intact replicas hide what the third has lost, so the load ends with a kill of all three.
      awaitWrites(200, budget);
      running.forEach(node -> node.kill().run());
      running.forEach(TestNodes.Started::killAndWait);
    } finally {
      isOver = true;
      budget.release(CLIENTS);
    }
    clients.forEach(CompletableFuture::join);

    // With a node down, each acknowledged write must still be on one of the other two.
    int first = random.nextInt(ports.size());
    List.of(nodes.process("node n" + first), nodes.process("node n" + (first + 1) % ports.size()))
        .forEach(TestNodes.Started::awaitServing);
    try (RemoteCluster cluster = RemoteCluster.connect(String.join(",", ports))) {
      for (String key : history.stream().map(Operation::key).distinct().toList()) {
        Waiting.until(() -> request(cluster, CLIENTS, Operation.Kind.GET, key, ""), "a read of " + key);
      }
    }

    History quorum = new History(history.stream().filter(each -> !isShared(each.key())).toList());
    History strong = new History(history.stream().filter(each -> isShared(each.key())).toList());
    assertThat(LossCheck.check(quorum, new Promises(3, 0, List.of(), false)).violations()).as("seed %d", seed).isEmpty();
    assertThat(SourceCheck.check(new History(List.copyOf(history)))).as("seed %d", seed).isEmpty();
    assertThat(RegisterCheck.check(strong)).as("seed %d", seed).isEmpty();
  }

  /// The clients are still busy on return. The budget keeps them from starving a starting JVM on a small machine.
  private void awaitWrites(int count, Semaphore budget) {
    long target = acknowledged.get() + count;
    Waiting.untilZero(() -> {
      budget.release(Math.max(0, 200 - budget.availablePermits()));
      return target - acknowledged.get();
    }, "acknowledged writes");
  }

  private void load(int client, RandomStream random, Semaphore budget) {
    try (RemoteCluster cluster = RemoteCluster.connect(String.join(",", ports))) {
      for (int i = 0; !isOver; i++) {
        budget.acquireUninterruptibly();
        String value = client + "-" + i + "-" + "v".repeat(100);
        String own = client + "-" + random.nextInt(i + 1);
        switch (random.nextInt(10)) {
          case 0 -> request(cluster, client, Operation.Kind.PUT, "shared-" + random.nextInt(3), value);
          case 1 -> request(cluster, client, Operation.Kind.GET, "shared-" + random.nextInt(3), "");
          case 2 -> request(cluster, client, Operation.Kind.DELETE, own, "");
          case 3 -> request(cluster, client, Operation.Kind.PUT, own, value);
          case 4, 5 -> request(cluster, client, Operation.Kind.GET, own, "");
          default -> request(cluster, client, Operation.Kind.PUT, client + "-" + i, value);
        }
      }
    }
  }

  private static boolean isShared(String key) {
    return key.startsWith("shared");
  }

  private boolean request(RemoteCluster cluster, int client, Operation.Kind kind, String key, String written) {
    ConsistencyLevel level = isShared(key) ? ConsistencyLevel.STRONG : ConsistencyLevel.QUORUM;
    long beginNanos = System.nanoTime();
    String value = written;
    Operation.Fate fate = Operation.Fate.DONE;
    try {
      switch (kind) {
        case PUT -> cluster.put(key.getBytes(UTF_8), written.getBytes(UTF_8), level);
        case DELETE -> cluster.delete(key.getBytes(UTF_8), level);
        case GET, SCAN -> value = new String(cluster.get(key.getBytes(UTF_8), level).orElse(new byte[0]), UTF_8);
      }
      acknowledged.addAndGet(kind == Operation.Kind.GET ? 0 : 1);
    } catch (ClusterException e) {
      fate = e.isIndeterminate() ? Operation.Fate.UNKNOWN : Operation.Fate.FAILED;
    }
    history.add(new Operation(client, kind, key, value, beginNanos, System.nanoTime(), fate, 2, 0, fate.name()));
    return fate == Operation.Fate.DONE;
  }
}
