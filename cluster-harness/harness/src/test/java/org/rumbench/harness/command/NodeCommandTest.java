package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.system.ClusterException;
import org.rumbench.cluster.client.system.RemoteCluster;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.MessageType;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

/// `node` and `client` over real sockets and files, in this JVM.
class NodeCommandTest {
  private final List<String> ports = TestNodes.freePorts(4);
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
    return nodes.thread("client -c " + ports.getFirst() + " " + request);
  }

  @Test
  void aRefusedFirstStartLeavesNothingBehind() {
    String port = ports.getFirst();
    String first = " --listen " + port + " --new " + port;
    Map.of("", "is empty; check the path",
        " --new " + port, "add --listen",
        first + "," + port, "every node once",
        first + " --set cluster.replicas=2", "lists only 1",
        first + " --set cluster.readQuorum=2", "above cluster.replicas (N) = 1",
        first + " --set durability=none", "would lose writes",
        first + " --set workload.records=5", "not to a node",
        first + " --tls ~/none", "ca.pem cannot be read")
        .forEach((options, reason) -> nodes.thread("node ~/n0" + options).expectOneLine(2, reason));
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aLockedForeignOrEmptiedDirectoryIsRefused() throws IOException {
    TestNodes.Started node = nodes.cluster(ports.subList(0, 1), "").getFirst();
    client("put k v").expect(0);
    nodes.thread("node ~/n0").expectOneLine(2, "is locked by a running node");
    node.stop();

    nodes.thread("node ~ --listen 0 --new 0").expectOneLine(2, "neither empty nor the directory of a node");
    nodes.thread("node ~/n0 --engine bitcask").expectOneLine(2, "was created with leveled");
    nodes.thread("node ~/n0 --listen 0 --new 0").expectOneLine(2, "was created with 127.0.0.1:" + ports.getFirst());
    Files.move(directory.resolve("n0/data/engine"), directory.resolve("away"));
    nodes.thread("node ~/n0").expectOneLine(2, "is unexpectedly empty");
    Files.move(directory.resolve("away"), directory.resolve("n0/data/engine"));

    nodes.thread("node ~/n0").awaitServing();
    assertThat(client("get k").expect(0)).isEqualTo("v");
  }

  @Test
  @Tag("deep")
  void aDirectoryOfAnEarlierClusterOnTheSameAddressesIsRefused() throws IOException {
    nodes.cluster(ports.subList(0, 2), "").forEach(TestNodes.Started::stop);
    Files.move(directory.resolve("n0"), directory.resolve("old0"));
    Files.move(directory.resolve("n1"), directory.resolve("old1"));
    TestNodes.Started second = nodes.cluster(ports.subList(0, 2), "").getLast();
    client("status --wait 60").expect(0);
    client("put k v").expect(0);
    second.stop();
    nodes.thread("node ~/old1").expectOneLine(2, "belongs to another cluster");

    // At another address it runs, and dials node 0 in vain. The real member can move too.
    nodes.thread("node ~/old1 --listen " + ports.get(2)).awaitServing();
    nodes.thread("node ~/n1 --listen " + ports.get(3)).awaitServing();
    assertThat(client("status --wait 60").expect(0)).contains(":" + ports.get(3));
    assertThat(client("get k --level all").expect(0)).isEqualTo("v");
    assertThat(nodes.thread("client status -c " + ports.get(2)).expect(1)).containsPattern("\n0 .* down ");
  }

  /// The join cannot finish while node 2 is down.
  @Test
  @Tag("deep")
  void anInterruptedJoinResumesAtANewAddress() {
    TestNodes.Started last = nodes.cluster(ports.subList(0, 3), "").getLast();
    client("status --wait 60").expect(0);
    client("put k v").expect(0);
    last.stop();
    TestNodes.Started joining = nodes.thread("node ~/n3 --listen 0 --join " + ports.getFirst());
    Waiting.until(() -> client("status").expect(1).contains("node 3 is joining"), "the join to begin");
    joining.stop();
    nodes.thread("node ~/n2");
    nodes.thread("node ~/n3 --listen " + ports.get(3)).awaitServing();
    assertThat(client("status --wait 60").expect(0)).containsPattern("\n3 .*:" + ports.get(3) + " +up ");
    assertThat(client("get k --level all").expect(0)).isEqualTo("v");
  }

  @Test
  void aFounderCanBeStoppedWhileItWaitsForTheFirst() {
    nodes.thread("node ~/n1 --listen " + ports.get(1) + " --new " + String.join(",", ports))
        .awaitOutput("waiting for the first founder").stop();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void keysAndValuesStayTextAndScansSpanPages() {
    nodes.cluster(ports.subList(0, 1), " --set durability=buffered");
    List<String> keys = IntStream.range(1000, 1201).mapToObj(i -> "k" + i).toList();
    try (RemoteCluster cluster = RemoteCluster.connect(ports.getFirst())) {
      keys.forEach(key -> cluster.put(key.getBytes(UTF_8), new byte[] {'\\', 27, -1}, ConsistencyLevel.ONE));
    }
    client("put --level STRONG k v").expectOneLine(1, "durability=synced");
    client("put --level QUORUM -- -é @pom.xml").expect(0);

    assertThat(client("scan --limit 1").expect(0)).isEqualTo("-é\t@pom.xml");
    assertThat(client("scan k").expect(0).lines()).isEqualTo(keys.stream().map(key -> key + "\t\\\\\\x1b\\xff").toList());
    client("delete k1000").expect(0);
    client("get k1000").expectOneLine(5, "not found");
    client("put brief v --ttl 3600").expect(0);
    client("get brief").expect(0);
    client("put brief v --ttl 0.001").expect(0);
    client("get brief --ttl 1").expectOneLine(2, "only put");
    client("put brief v --ttl 0").expectOneLine(2, "number of seconds");
    client("get brief").expectOneLine(5, "not found");
    client("put k " + "x".repeat(20_000)).expectOneLine(2, "cluster.maxRecordBytes");
    client("get k --level two").expectOneLine(2, "one of one, quorum");
    client("leave 7").expectOneLine(2, "not a member");
  }

  @Test
  void aRequestThatCannotBeSentThrowsInItsCaller() {
    nodes.cluster(ports.subList(0, 1), " --set durability=buffered");
    try (RemoteCluster cluster = RemoteCluster.connect(ports.getFirst())) {
      ClientOperation beyondItsBuffer = new ClientOperation().get(new UnsafeBuffer(new byte[1]), 0, 2);

      assertThat(CompletableFuture.supplyAsync(() -> cluster.execute(beyondItsBuffer, ClientOperation::isFound)))
          .failsWithin(Duration.ofSeconds(20))
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(IndexOutOfBoundsException.class);
      assertThat(cluster.get(new byte[1], ConsistencyLevel.ONE)).isEmpty();
    }
  }

  @Test
  void clientsGetDistinctVersionTagsAlsoAfterARestart() {
    TestNodes.Started node = nodes.cluster(ports.subList(0, 1), "").getFirst();
    List<NodeAddress> contact = NodeAddress.parseAll(ports.getFirst());
    try (RemoteCluster first = new RemoteCluster(contact, null, 7)) {
      node.stop();
      nodes.thread("node ~/n0").awaitServing();
      Waiting.until(() -> tagOf(first) == 7, "the client to reconnect");
      try (RemoteCluster second = new RemoteCluster(contact, null, 7)) {
        assertThat(tagOf(second)).isEqualTo(8);
      }
    }
    Waiting.until(() -> {
      try (RemoteCluster third = new RemoteCluster(contact, null, 7)) {
        return tagOf(third) == 7;
      }
    }, "the tag to be free again");
  }

  /// The tag in the version of a write; -1 if that fails.
  private static long tagOf(RemoteCluster cluster) {
    try {
      ClientOperation write = new ClientOperation().delete(new UnsafeBuffer(new byte[1]), 0, 1);
      return cluster.execute(write, ClientOperation::version) % (1 << HybridTime.TAG_BITS);
    } catch (ClusterException e) {
      return -1;
    }
  }

  /// Noise, control frames with random bodies, and oversized lengths, while another client stays connected.
  @Test
  void malformedFramesCloseOnlyTheirConnection() throws IOException {
    nodes.cluster(ports.subList(0, 1), " --set durability=buffered");
    try (RemoteCluster cluster = RemoteCluster.connect(ports.getFirst())) {
      for (long seed : Seeds.of(100).toArray()) {
        RandomStream random = new RandomStream(seed);
        byte[] frame = new byte[random.nextInt(14, 26)];
        random.nextBytes(frame);
        ByteBuffer header = ByteBuffer.wrap(frame).order(ByteOrder.LITTLE_ENDIAN)
            .putInt(random.nextInt(5) == 0 ? Connection.MAX_FRAME_BYTES + 1 : frame.length - Integer.BYTES);
        if (random.nextInt(3) > 0) {
          header.put((byte) MessageType.CONTROL).putInt(MessageType.MAGIC).putInt(MessageType.PROTOCOL_VERSION)
              .put((byte) random.nextInt(10));
        }
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(ports.getFirst()))) {
          socket.setSoTimeout(30_000);
          socket.getOutputStream().write(frame);
          socket.getInputStream().readAllBytes();
        }
        cluster.put(frame, frame, ConsistencyLevel.ALL);
        assertThat(cluster.get(frame, ConsistencyLevel.ALL)).as("seed %d", seed).contains(frame);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"bitcask, last-write-wins", "wisckey, dotted-version-vectors"})
  @Tag("deep")
  void aNodeIsRepairedReplacedAndLeaves(String engine, String mode) {
    boolean isPurging = mode.equals("last-write-wins");
    String options = " --engine " + engine + " --set cluster.hintMiB=0 --set version.mode=" + mode
        + " --set cluster.purgeGraceSeconds=0";
    TestNodes.Started last = nodes.cluster(ports.subList(0, 3), options).getLast();
    client("status --wait 60").expect(0);
    String join = " --join " + ports.getFirst() + " --listen ";
    nodes.thread("node ~/new" + join + "0 --replace 2").expectOneLine(2, "node 2 is running");
    nodes.thread("node ~/new" + join + "0 --set cluster.replicas=2").expectOneLine(2, "was created with 3");
    last.stop();
    client("put k v").expect(0);
    client("get k --level all").expectOneLine(1, "unavailable");
    assertThat(client("status").expect(1)).containsPattern("\n2 .* down ")
        .contains(isPurging ? "held back: node 2 is unreachable" : "purge fence: none");
    client("repair").expectOneLine(1, "repair incomplete");

    last = nodes.thread("node ~/n2").awaitServing();
    client("status --wait 60").expect(0);
    assertThat(client("repair").expect(0)).startsWith("repair complete: 1 record");
    assertThat(client("purge").expect(isPurging ? 0 : 1)).contains(isPurging ? "purge 1 reached" : "last-write-wins");
    last.stop();

    nodes.thread("node ~/new --listen " + ports.get(2) + " --new " + String.join(",", ports.subList(0, 3)) + options)
        .expectOneLine(2, "is unexpectedly empty");
    nodes.thread("node ~/new" + join + ports.get(2)).expectOneLine(2, "add --replace 2");
    TestNodes.Started replacement = nodes.thread("node ~/new" + join + ports.get(2) + " --replace 2").awaitServing();
    client("status --wait 60").expect(0);
    assertThat(client("repair").expect(0)).startsWith("repair complete: 0 records");

    nodes.thread("node ~/n4" + join + ports.get(3)).awaitServing();
    client("status --wait 60").expect(0);
    assertThat(client("leave 3").expect(0)).endsWith("nodes [0, 1, 4]");
    assertThat(replacement.expect(0)).contains("has left the cluster");
    assertThat(client("get k --level all").expect(0)).isEqualTo("v");
    assertThat(nodes.thread("node ~/new").expect(2)).doesNotContain("is serving");

    TestNodes.Started lost = nodes.thread("node ~/n5" + join + "0").awaitServing();
    client("status --wait 60").expect(0);
    client("remove 5").expectOneLine(2, "is running");
    lost.stop();
    assertThat(client("remove 5").expect(0)).endsWith("nodes [0, 1, 4]");
    client("abort").expectOneLine(1, "no membership change");
    assertThat(client("get k --level all").expect(0)).isEqualTo("v");
  }

  @Test
  @Tag("deep")
  void theJavaExampleOfTheManualRuns() throws IOException {
    nodes.cluster(ports.subList(0, 1), "");
    Files.writeString(directory.resolve("Example.java"),
        TestNodes.manual("java", "RemoteCluster").replaceAll("700\\d", ports.getFirst()));
    assertThat(nodes.process(TestNodes.java("Example.java")).expect(0)).isEqualTo("Lisbon");
  }
}
