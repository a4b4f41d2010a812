package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.replica.LaneTask;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.cluster.replica.ReplicaMetrics;
import org.rumbench.runtime.Seeds;

/// A closed loop of writes on one node, whose lane is 200 µs away from its loop in each direction.
class ParkedWritesTest {
  private static final long MILLI_NANOS = 1_000_000;
  private static final long HAND_OFF_NANOS = 200_000;
  private static final int IN_FLIGHT = 64;

  private final TestCluster cluster = TestCluster.create(ClusterConfig.defaults().withQuorums(1, 1, 1), 1, 1);
  private final List<Integer> acknowledged = new ArrayList<>();
  private final Queue<LaneTask> onLane = new ArrayDeque<>();
  private final Queue<LaneTask> returning = new ArrayDeque<>();
  private int submitted;

  ParkedWritesTest() {
    cluster.lanes = (_, node) -> new Lanes() {
      @Override
      public void submit(long keyHash, LaneTask task) {
        onLane.add(task);
        node.schedule(HAND_OFF_NANOS, () -> {
          LaneTask first = onLane.remove();
          first.run();
          returning.add(first);
          node.schedule(HAND_OFF_NANOS, () -> returning.remove().onRan());
        });
      }

      @Override
      public void close() {}
    };
    cluster.startAll();
    assertThat(cluster.runtime.runUntil(() -> cluster.client().isConnected(), 1_000 * MILLI_NANOS)).isTrue();
    for (int i = 0; i < IN_FLIGHT; i++) {
      cluster.runtime.deliver("client", i * 10_000L, "write", this::write);
    }
    cluster.runtime.runFor(10 * MILLI_NANOS);
  }

  private void write() {
    int number = submitted++;
    ClientOperation operation = new ClientOperation();
    TestCluster.put("key" + number % 7, "value" + number, 0).accept(operation);
    cluster.client().submit(operation, ended -> {
      assertThat(ended.outcome()).isEqualTo(Outcome.OK);
      acknowledged.add(number);
      write();
    });
  }

  private void stall(long nanos) {
    cluster.engine(0).isStalled = true;
    cluster.runtime.runFor(nanos);
    cluster.engine(0).unstall();
  }

  private ReplicaMetrics metrics() {
    return cluster.nodes.getFirst().metrics().replica();
  }

  @Test
  void oneShortStallParksNoMoreWritesThanWereInFlight() {
    stall(MILLI_NANOS);
    cluster.runtime.runFor(50 * MILLI_NANOS);

    assertThat(metrics().parkedEver()).isBetween(1L, (long) IN_FLIGHT);
    assertThat(metrics().parkedNow()).isZero();
  }

  @Test
  void writesKeepTheirOrderThroughAnyStalls() {
    long seed = Seeds.one(1);
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < 200; i++) {
      stall(random.nextLong(MILLI_NANOS));
      cluster.runtime.runFor(random.nextLong(MILLI_NANOS));
    }
    cluster.runtime.runFor(10 * MILLI_NANOS);

    assertThat(metrics().parkedNow()).as("seed %d", seed).isZero();
    assertThat(acknowledged).as("seed %d", seed).isEqualTo(IntStream.range(0, submitted - IN_FLIGHT).boxed().toList());
    assertThat(cluster.engine(0).applied).as("seed %d", seed).isBetween(submitted - IN_FLIGHT, submitted);
  }
}
