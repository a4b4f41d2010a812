package org.rumbench.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.TestEngine;
import org.rumbench.cluster.handoff.Hints;
import org.rumbench.cluster.handoff.StandIn;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaRead;
import org.rumbench.cluster.message.ReplicaScan;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.replica.AnswerSink;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.Storage;
import org.rumbench.storage.sim.MemoryMedium;

/// The fence and the barrier in front of a real replica.
class ReplicaGateTest implements AnswerSink {
  private final SimRuntime runtime = new SimRuntime(1);
  private final TestEngine.Factory factory = new TestEngine.Factory();
  private final List<ReplicaStatus> answers = new ArrayList<>();
  private final ReplicaRead read = new ReplicaRead();
  private final ReplicaWrite write = new ReplicaWrite();
  private final Replica replica;
  private final ReplicaGate gate;
  private int barriers;
  private int sharedViews;

  ReplicaGateTest() {
    ClusterConfig config = ClusterConfig.defaults();
    Environment environment = runtime.environment("node");
    Storage storage = new MemoryMedium().open(environment);
    VersionHorizon versions = new VersionHorizon(environment.clock());
    replica = new Replica(factory.spec(), environment, storage, Lanes.inline(), config, versions, 0);
    replica.open(1, _ -> {});
    runtime.runUntil(replica::isOpen);
    Layout layout = Layout.unknown(config, new ClusterView(1, List.of(Member.of(0, new NodeAddress("node", 1)))));
    Hints hints = new Hints(config, new Topology(layout), environment, storage.sub("hints"), (_, _) -> false, 0, versions);
    gate = new ReplicaGate(
        replica, new StandIn(hints, versions, false, config.versionMode()), _ -> sharedViews++, () -> barriers++,
        _ -> ReplicaStatus.OK);
    read.key.wrapText("key");
    read.budgetMillis = 1_000;
    read.epoch = 1;
    write.key.wrapText("key");
    write.isDelete = true;
    write.version = 1;
    write.budgetMillis = 1_000;
    write.epoch = 1;
  }

  @Test
  void readsWritesAndScansOfOlderEpochsAreRefused() {
    gate.fence(2);
    gate.read(read, this);
    gate.write(write, this);
    gate.scan(new ReplicaScan(), this);
    write.standsInFor = 1;
    gate.write(write, this);
    assertThat(answers).hasSize(4).containsOnly(ReplicaStatus.WRONG_EPOCH);
    assertThat(sharedViews).isEqualTo(4);
  }

  @Test
  void theBarrierWaitsForParkedWritesButNotForLaterOnes() {
    TestEngine engine = Objects.requireNonNull(factory.engine);
    engine.isStalled = true;
    gate.write(write, this);
    gate.fence(2);
    read.epoch = 2;
    gate.read(read, this);
    assertThat(gate.hasPassedBarrier()).isFalse();
    engine.unstall();
    runtime.runFor(1_000_000);
    engine.isStalled = true;
    write.epoch = 2;
    gate.write(write, this);
    assertThat(answers).containsExactly(ReplicaStatus.OK, ReplicaStatus.OK);
    assertThat(gate.hasPassedBarrier()).isTrue();
    assertThat(barriers).isOne();
  }

  @Test
  void theGateAllocatesNothing() {
    long direct = bytesPerCall(() -> replica.read(read, this));
    assertThat(bytesPerCall(() -> gate.read(read, this))).isLessThanOrEqualTo(direct + 1);
  }

  private long bytesPerCall(Runnable call) {
    com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    call.run();
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < 2_000; i++) {
      answers.clear();
      call.run();
    }
    return (threads.getCurrentThreadAllocatedBytes() - before) / 2_000;
  }

  @Override
  public int coordinatorId() {
    return 1;
  }

  @Override
  public void onValue(ReplicaValue message) {
    answers.add(message.status);
  }

  @Override
  public void onAck(ReplicaAck message) {
    answers.add(message.status);
  }

  @Override
  public void onPage(ReplicaPage message) {
    answers.add(message.status);
  }
}
