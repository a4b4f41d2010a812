package org.rumbench.harness.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.client.system.RemoteCluster;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.harness.UserException;

/// The memory budget of a standalone node.
final class NodeBudgetTest {
  @TempDir
  private Path directory;

  private StandaloneNode node(Map<String, String> settings, Consumer<String> log) {
    NodeAddress anyPort = NodeAddress.parse("0");
    return new StandaloneNode(
        new NodeOptions(directory, anyPort, List.of(anyPort), List.of(), Layout.NOBODY, site -> site, null, settings),
        log);
  }

  @Test
  void aBudgetAboveTheMemoryOfTheMachineIsRefused() {
    StandaloneNode node = node(Map.of("memory.budgetMiB", "10000000"), _ -> {});
    node.stop();

    assertThatThrownBy(node::run).isInstanceOf(UserException.class)
        .hasMessageStartingWith("memory.budgetMiB gives the engine 10,000,000 MiB, but this machine has ");
    assertThat(StandaloneNode.storedSettings(directory)).isEmpty();
  }

  @Test
  @Tag("deep")
  void aNodeSaysOnceThatItsEngineExceedsTheBudget() {
    List<String> log = new CopyOnWriteArrayList<>();
    StandaloneNode node =
        node(Map.of("engine", "bitcask", "memory.budgetMiB", "1", "durability", "buffered"), log::add);
    CompletableFuture<Void> ended = CompletableFuture.runAsync(node::run, Thread.ofPlatform()::start);
    try {
      Waiting.until(() -> log.stream().anyMatch(line -> line.contains("serving at")), "the node's start");
      try (RemoteCluster cluster = RemoteCluster.connect(log.getLast().replaceAll(".*serving at (\\S+).*", "$1"))) {
        putLongKeys(cluster);
        Waiting.until(() -> log.stream().anyMatch(line -> line.contains("memory.budgetMiB")), "the notice");
        putLongKeys(cluster);
      }
    } finally {
      node.stop();
      ended.join();
    }

    assertThat(log).filteredOn(line -> line.contains("memory.budgetMiB")).singleElement().asString()
        .matches("node 0: its engine needs \\d\\.\\d+ MiB of memory, but memory.budgetMiB is 1; .*");
  }

  private static void putLongKeys(RemoteCluster cluster) {
    for (int i = 0; i < 400; i++) {
      cluster.put((i + "k".repeat(4000)).getBytes(UTF_8), new byte[1], ConsistencyLevel.ONE);
    }
  }
}
