package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.replica.LaneTask;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.VersionMode;

/// Read-before-write on one node with a write lane and 16 read lanes. A task on a read lane takes 10 ms.
class ConcurrentMergesTest {
  private static final long READ_NANOS = 10_000_000;
  private static final int READ_LANES = 16;

  private final TestCluster cluster = TestCluster.create(
      ClusterConfig.defaults().withQuorums(1, 1, 1).withVersionMode(VersionMode.DOTTED_VERSION_VECTORS), 1, 1);
  private int aheadReads;

  private final class SlowReadLanes implements Lanes {
    private final List<LoopLanes> lanes;

    SlowReadLanes(List<LoopLanes> lanes) {
      this.lanes = lanes;
    }

    @Override
    public void submit(long keyHash, LaneTask task) {
      int lane = task.isWrite() ? 0 : 1 + Math.floorMod(keyHash, READ_LANES);
      if (lane > 0) {
        aheadReads++;
        cluster.runtime.deliver("node-0/lane-" + lane, READ_NANOS, "read", () -> lanes.get(lane).submit(keyHash, task));
      } else {
        lanes.getFirst().submit(keyHash, task);
      }
    }

    @Override
    public boolean hasReadLanes() {
      return true;
    }

    @Override
    public void close() {}
  }

  ConcurrentMergesTest() {
    cluster.lanes = (_, node) -> new SlowReadLanes(IntStream.rangeClosed(0, READ_LANES)
        .mapToObj(lane -> new LoopLanes(cluster.runtime.environment("node-0/lane-" + lane).scheduler(), node))
        .toList());
    cluster.startAll();
    assertThat(cluster.runtime.runUntil(() -> cluster.client().isConnected(), 100 * READ_NANOS)).isTrue();
    cluster.runtime.runFor(100 * READ_NANOS);
  }

  private List<List<TestCluster.Result>> submit(int count, IntFunction<String> keys) {
    return IntStream.range(0, count).mapToObj(i -> cluster.submit(TestCluster.put(keys.apply(i), "value" + i, 0)))
        .toList();
  }

  private void await(List<List<TestCluster.Result>> puts) {
    puts.forEach(put -> assertThat(cluster.await(put).outcome()).isEqualTo(Outcome.OK));
  }

  @Test
  void writesOfDifferentKeysReadConcurrently() {
    long beginNanos = cluster.runtime.nanos();
    await(submit(12, i -> "key" + i));
    assertThat(aheadReads).isEqualTo(12);
    assertThat(cluster.runtime.nanos() - beginNanos).isLessThan(2 * READ_NANOS);
  }

  /// The puts have no context, so each is a sibling of the others.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void concurrentWritesOfOneKeyAllSurvive(boolean isStalled) {
    cluster.engine(0).isStalled = isStalled;
    List<List<TestCluster.Result>> puts = submit(DottedVersions.MANY_SIBLINGS, _ -> "cart");
    cluster.runtime.runFor(3 * READ_NANOS);
    cluster.engine(0).unstall();
    await(puts);
    assertThat(cluster.get("cart").text()).contains(DottedVersions.MANY_SIBLINGS + " siblings");
  }
}
