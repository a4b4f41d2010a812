package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.cluster.TestCluster.Result;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.PageReader;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.replica.LaneTask;
import org.rumbench.cluster.replica.Lanes;

/// Requests whose answers exceed what a node may hold.
@Tag("deep")
class BackpressureTest {
  private static final long SECOND = 1_000_000_000L;
  private static final String VALUE = "v".repeat(10_000);
  private static final UnsafeBuffer KEY = TestCluster.buffer("key0");

  private static void scan(ClientOperation operation) {
    operation.scan(KEY, 0, 0, 50);
  }

  private static void get(ClientOperation operation) {
    operation.get(KEY, 0, KEY.capacity());
  }

  private static int running(TestCluster cluster) {
    return cluster.nodes.getFirst().metrics().coordinator().inFlight();
  }

  private static TestCluster loaded(int nodes) {
    TestCluster cluster = TestCluster.start(ClusterConfig.defaults().withQuorums(nodes, nodes, nodes), nodes);
    IntStream.range(0, 50).forEach(i -> assertThat(cluster.put("key" + i, VALUE).outcome()).isEqualTo(Outcome.OK));
    return cluster;
  }

  private static List<List<Result>> submit(TestCluster cluster, int count, Consumer<ClientOperation> request) {
    return IntStream.range(0, count).mapToObj(_ -> cluster.submit(request)).toList();
  }

  @Test
  void aClientThatDoesNotReadGetsOneWindowAndDelaysNoOther() {
    TestCluster cluster = loaded(1);
    ClusterClient other = cluster.clientOf(0, 7);
    cluster.network.congest("node-0", "client");

    submit(cluster, 1_000, BackpressureTest::scan);
    submit(cluster, 10_000, BackpressureTest::get);
    cluster.runtime.runFor(SECOND / 10);
    List<ClientOperation> ended = cluster.submitTo(0, other, BackpressureTest::scan);
    cluster.runtime.runFor(SECOND / 1_000);

    assertThat(ended).singleElement().extracting(ClientOperation::recordCount).isEqualTo(50);
    cluster.runtime.runFor(3 * SECOND);
    assertThat(cluster.network.mostUnreadBytes)
        .isBetween((long) Connection.CONGESTED_BYTES, Connection.CONGESTED_BYTES + (2L << 20));
  }

  @Test
  void scansBeyondTheWindowWaitAndThenSucceed() {
    TestCluster cluster = loaded(2);

    List<List<Result>> scans = submit(cluster, 200, BackpressureTest::scan);
    int[] mostRunning = new int[1];
    cluster.runtime.runUntil(() -> {
      mostRunning[0] = Math.max(mostRunning[0], running(cluster));
      return scans.stream().noneMatch(List::isEmpty);
    }, SECOND);

    assertThat(mostRunning[0]).isBetween(60, 70);
    assertThat(scans).allSatisfy(scan -> assertThat(scan.getFirst().records()).hasSize(50));
  }

  @Test
  void shortGetsDoNotAdmitMoreLargeScans() {
    TestCluster cluster = loaded(2);
    cluster.put("short", "v");
    UnsafeBuffer shortKey = TestCluster.buffer("short");
    IntStream.range(0, 50).forEach(_ -> cluster.await(operation -> operation.get(shortKey, 0, 5).via(0)));
    cluster.network.lose("node-0", "node-1");

    submit(cluster, 1_000, operation -> operation.scan(KEY, 0, 0, 50).via(0));
    cluster.runtime.runFor(SECOND / 1_000);

    assertThat(running(cluster)).as("pages of 500 kB in 32 MiB").isBetween(60, 70);
  }

  @Test
  void aScanTakesTheBufferThatAnotherReleased() {
    TestCluster cluster = loaded(1);
    ClientOperation first = ended(cluster, new ClientOperation().scan(KEY, 0, 0, 50));
    PageReader firstRecords = first.records();
    assertThat(firstRecords.next()).isTrue();
    byte[] buffer = firstRecords.buffer().byteArray();

    first.releaseRecords();
    ClientOperation second = ended(cluster, new ClientOperation().scan(KEY, 0, 0, 3));

    assertThat(first.records().next()).isFalse();
    assertThat(second.recordCount()).isEqualTo(3);
    assertThat(second.records().buffer().byteArray()).isSameAs(buffer);
    assertThat(ended(cluster, first.scan(KEY, 0, 0, 7)).recordCount()).isEqualTo(7);
    assertThat(second.recordCount()).isEqualTo(3);
  }

  private static ClientOperation ended(TestCluster cluster, ClientOperation operation) {
    boolean[] isDone = new boolean[1];
    cluster.runtime.deliver("client", 0, "submit", () -> cluster.client().submit(operation, _ -> isDone[0] = true));
    assertThat(cluster.runtime.runUntil(() -> isDone[0], SECOND)).isTrue();
    return operation;
  }

  @Test
  void aHighRecordLimitDoesNotThrottleShortRecords() {
    ClusterConfig.Limits limits = new ClusterConfig.Limits(2_000, 4_096, 65_536, 1 << 20, SlowReplicas.WAIT);
    TestCluster cluster = TestCluster.start(ClusterConfig.defaults().withQuorums(2, 2, 2).withLimits(limits), 2);
    cluster.put("key0", "short");
    Consumer<ClientOperation> ofBoth = operation -> operation.get(KEY, 0, KEY.capacity()).via(0);
    IntStream.range(0, 200).forEach(_ -> cluster.await(ofBoth));
    IntStream.range(0, 200).forEach(_ -> cluster.await(operation -> operation.scan(KEY, 0, 0, 50).via(0)));
    cluster.network.lose("node-0", "node-1");

    submit(cluster, 1_000, ofBoth);
    submit(cluster, 200, operation -> operation.scan(KEY, 0, 0, 50).via(0));
    cluster.runtime.runFor(SECOND / 1_000);

    assertThat(running(cluster)).isEqualTo(1_200);
  }

  @Test
  void aNewRequestDoesNotPassAClientThatWaitsForRoom() {
    TestCluster cluster = loaded(2);
    ClusterClient other = cluster.clientOf(0, 7);
    submit(cluster, 200, operation -> operation.scan(KEY, 0, 0, 50).via(0));
    cluster.runtime.runFor(SECOND / 2_000);

    List<ClientOperation> ended = cluster.submitTo(0, other, BackpressureTest::get);
    cluster.runtime.runFor(SECOND / 2_000);

    assertThat(ended).isEmpty();
    cluster.runtime.runFor(SECOND / 1_000);
    assertThat(ended).singleElement().matches(ClientOperation::isFound);
  }

  @Test
  void anotherCoordinatorServesWhatACongestedOneCannot() {
    TestCluster cluster = loaded(3);
    cluster.network.congest("node-0", "node-1");
    submit(cluster, 3_400, TestCluster.put("key0", VALUE, 1).andThen(operation -> operation.via(0)));
    cluster.runtime.runFor(SECOND / 100);

    for (int i = 0; i < 6; i++) {
      assertThat(cluster.get("key1").outcome()).isEqualTo(Outcome.OK);
    }
  }

  @Test
  void aRequestThatWaitsForMostOfItsTimeoutIsShedWithTheReason() {
    TestCluster cluster = TestCluster.create(ClusterConfig.defaults().withQuorums(1, 1, 1), 1, 1);
    cluster.lanes = (_, _) -> new Lanes() {
      @Override
      public void submit(long keyHash, LaneTask task) {}

      @Override
      public void close() {}
    };
    cluster.startAll();
    cluster.runtime.runFor(SECOND);

    Result last = cluster.await(submit(cluster, 100, BackpressureTest::scan).getLast());

    assertThat(last.outcome()).isEqualTo(Outcome.OVERLOADED);
    assertThat(last.text()).contains("32 MiB of answers");
    cluster.runtime.runFor(SECOND);
    cluster.submit(BackpressureTest::scan);
    cluster.runtime.runFor(SECOND / 1_000);
    assertThat(running(cluster)).as("the window is free again").isOne();
  }

  @ParameterizedTest
  @CsvSource({"node-0, node-1, replicas", "client, node-0, nodes"})
  void aCongestedConnectionIsOverloadAndNoOutage(String from, String to, String named) {
    TestCluster cluster = loaded(2);
    cluster.network.congest(from, to);
    submit(cluster, 3_400, TestCluster.put("key0", VALUE, 1).andThen(operation -> operation.via(0)));
    cluster.runtime.runFor(SECOND / 100);

    for (Consumer<ClientOperation> request : List.<Consumer<ClientOperation>>of(
        BackpressureTest::get, BackpressureTest::scan, TestCluster.put("key0", VALUE, 0))) {
      Result result = cluster.await(request.andThen(operation -> operation.via(0)));
      assertThat(result.outcome()).isEqualTo(Outcome.OVERLOADED);
      assertThat(result.text()).contains(named + " are congested");
    }
  }
}
