package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.client.system.ClusterException;
import org.rumbench.cluster.client.system.RemoteCluster;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.harness.Main;

/// Lasting faults and long requests, as the operator of standalone nodes meets them.
@Tag("deep")
class NodeFaultsTest {
  private final List<String> ports = TestNodes.freePorts(6);
  @TempDir
  private Path directory;
  private TestNodes nodes;

  @BeforeEach
  void open() {
    nodes = new TestNodes(directory);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private TestNodes.Started client(String request) {
    return nodes.thread("client -c " + String.join(",", ports) + " " + request);
  }

  private void load(int keys, int valueBytes) {
    try (RemoteCluster cluster = RemoteCluster.connect("127.0.0.1:" + ports.getFirst())) {
      IntStream.range(0, keys).forEach(i ->
          cluster.put(("key" + i).getBytes(StandardCharsets.UTF_8), new byte[valueBytes], ConsistencyLevel.ALL));
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  @Test
  void aRepairThatOutlastsTheIdleTimeoutShowsProgressAndItsResult() {
    nodes.cluster(ports.subList(0, 2), " --set cluster.repairBytesPerSecond=1500");
    client("status --wait 60").expect(0);
    load(1_500, 1_000);

    assertThat(client("repair").expect(0)).contains("nodes are reading their records", "repair complete");
  }

  /// The node runs in a mount namespace, on a small file system whose filler goes once the file `free` exists.
  /// Buffered writes go through a mapping.
  @ParameterizedTest
  @CsvSource({"leveled, synced", "leveled, buffered", "bitcask, buffered", "wisckey, buffered"})
  void aNodeOnAFullDiskIsFailedServesReadsAndRecoversWithRoom(String engine, String durability) throws IOException {
    String mount = "mkdir -p disk && mount -t tmpfs -o size=64m tmpfs disk";
    Assumptions.assumeTrue(Files.isExecutable(Path.of("/usr/bin/unshare"))
        && nodes.process(List.of("unshare", "-rm", "sh", "-c", mount)).exit().join() == 0, "mounts are not permitted");
    List<String> command = new ArrayList<>(List.of("unshare", "-rm", "sh", "-c", mount
        + " && head -c 40000000 /dev/zero >disk/filler; "
        + "(until [ -e free ] || ! kill -0 $$; do sleep 0.1; done; rm disk/filler) >/dev/null 2>&1"
        + " & exec \"$@\"", "sh"));
    command.addAll(TestNodes.java(Main.class.getName()));
    command.addAll(List.of("node", "disk/n0", "--listen", ports.getFirst(), "--new", ports.getFirst()));
    command.addAll(List.of("--engine", engine, "--set", "durability=" + durability));
    TestNodes.Started node = nodes.process(command).awaitServing();

    assertThatThrownBy(() -> load(3_000, 10_000)).isInstanceOf(ClusterException.class);

    assertThat(client("status").expect(1)).contains(" failed ", "has a full disk");
    client("get key0").expect(0);
    Files.createFile(directory.resolve("free"));
    node.awaitOutput("restarts, because its disk was full");
    Waiting.until(() -> client("put k v").exit().join() == 0, "a write; " + node.output());
    client("status").expect(0);
  }

  /// A copy may have turned the file into a hole, which has its length but holds no space.
  @Test
  void aNodeMakesItsReserveAnew() throws IOException {
    nodes.cluster(ports.subList(0, 1), "").getFirst().stop();
    Path reserve = directory.resolve("n0/reserve");
    Path former = Files.createLink(directory.resolve("former"), reserve);

    nodes.thread("node ~/n0").awaitServing();

    assertThat(Files.isSameFile(reserve, former)).isFalse();
    assertThat(reserve).hasSize(Files.size(former));
  }

  @Test
  void aDirectoryFromBeforeAPurgeIsRefused() throws IOException {
    TestNodes.Started last = nodes.cluster(ports.subList(0, 3), " --set cluster.purgeGraceSeconds=0").getLast();
    client("status --wait 60").expect(0);
    client("put k v --level all").expect(0);
    copy(directory.resolve("n2"), directory.resolve("copy"));
    client("delete k --level all").expect(0);
    client("purge").expect(0);
    last.stop();

    assertThat(nodes.thread("node ~/copy").expect(2)).contains("from before a purge");
    client("get k").expect(5);
  }

  @Test
  void foundersThatAllChangeTheirAddressMeetThroughAContactPoint() {
    nodes.cluster(ports.subList(0, 3), "").forEach(TestNodes.Started::stop);

    IntStream.range(0, 3).forEach(id ->
        nodes.thread("node ~/n" + id + " --listen " + ports.get(3 + id) + " --join " + ports.get(3 + (id + 1) % 3)));

    Waiting.until(() -> client("status").exit().join() == 0, "a healthy cluster");
  }
}
