package org.rumbench.cluster.handoff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;
import org.rumbench.storage.fault.FaultPlan;
import org.rumbench.storage.fault.FaultStorage;
import org.rumbench.storage.fault.StorageCall;
import org.rumbench.storage.sim.MemoryMedium;

/// The storage of the node that keeps hints fails.
class HintFaultsTest {
  private static final ClusterConfig CONFIG = ClusterConfig.defaults();
  private static final int COUNT = 100;
  private static final int ABSENT = 2;

  private final SimRuntime runtime = new SimRuntime(1);
  private final Environment environment = runtime.environment("node");
  private final HybridTime time = new HybridTime(environment.clock(), 1);
  private final ArrayDeque<ReplicaAck> answers = new ArrayDeque<>();
  private final Set<Long> refused = new TreeSet<>();
  private final Set<Long> written = new TreeSet<>();

  /// The node that is back refuses every seventh hint at first.
  private boolean send(int nodeId, ReplicaWrite hint) {
    assertThat(nodeId).isEqualTo(ABSENT);
    boolean isRefused = hint.version % 7 == 0 && refused.add(hint.version);
    if (!isRefused) {
      written.add(hint.version);
    }
    ReplicaAck answer = new ReplicaAck();
    answer.requestId = hint.requestId;
    answer.status = isRefused ? ReplicaStatus.OVERLOADED : ReplicaStatus.OK;
    answers.add(answer);
    return true;
  }

  private Hints open(Storage storage, int incarnation) {
    return open(storage, incarnation, 0, new VersionHorizon(environment.clock()));
  }

  private Hints open(Storage storage, int incarnation, int localId, VersionHorizon versions) {
    List<Member> members = new ArrayList<>();
    for (int id = 0; id <= ABSENT; id++) {
      members.add(Member.of(id, new NodeAddress("node-" + id, 1)));
    }
    Topology topology = new Topology(Layout.initial(CONFIG, new ClusterView(1, members)));
    Hints hints = new Hints(CONFIG, topology, environment, storage, this::send, localId, versions);
    hints.open(incarnation);
    return hints;
  }

  private FaultStorage newStorage() {
    return new FaultStorage(new MemoryMedium().open(environment), environment, FaultPlan.NONE);
  }

  private ReplicaWrite newWrite() {
    ReplicaWrite write = new ReplicaWrite();
    write.version = time.next();
    write.key.wrapText("key" + write.version);
    write.value.wrapText("value");
    return write;
  }

  /// The versions of the hints that were stored, of [#COUNT] attempts.
  private Set<Long> store(Hints hints) {
    return Stream.generate(this::newWrite).limit(COUNT).filter(write -> hints.append(ABSENT, write) != null)
        .map(write -> write.version).collect(Collectors.toSet());
  }

  private void replay(Hints hints) {
    written.clear();
    refused.clear();
    for (int heartbeat = 0; heartbeat < 100; heartbeat++) {
      hints.tick(id -> true);
      while (!answers.isEmpty()) {
        hints.onAck(ABSENT, answers.removeFirst());
      }
    }
    assertThat(hints.metrics().waitingBytes()).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void everyHintArrivesThoughOneCallFails(StorageCall failing) {
    for (int nth = 1; nth <= 12; nth++) {
      FaultStorage storage = newStorage();
      Hints hints = open(storage, 1);
      Set<Long> kept = store(hints);
      storage.follow(FaultPlan.nth(failing, nth, FaultPlan.Fate.DEVICE_ERROR));
      replay(hints);
      assertThat(written).as("call %d to %s fails", nth, failing).hasSize(COUNT).containsAll(kept);
      assertThat(hints.metrics().dropped()).isZero();
    }
  }

  /// The node has stored a version that is this far ahead of its clock, and its replica refuses the next one.
  @ParameterizedTest
  @CsvSource({"10, 0", "525600, 1"})
  void aRefusedHintForTheLocalReplicaWaitsOnlyForAClockThatIsLittleBehind(long aheadMinutes, long dropped) {
    long millisecond = 1L << (HybridTime.TAG_BITS + HybridTime.COUNTER_BITS);
    ReplicaWrite write = newWrite();
    write.version += aheadMinutes * 60_000 * millisecond;
    VersionHorizon versions = new VersionHorizon(environment.clock());
    versions.recovered(write.version - 5_000 * millisecond);
    Hints hints = open(newStorage(), 1, ABSENT, versions);
    hints.keep(ABSENT, write);

    for (int heartbeat = 0; heartbeat < 100 && answers.isEmpty(); heartbeat++) {
      hints.tick(id -> true);
    }
    ReplicaAck refusal = answers.removeFirst();
    refusal.status = ReplicaStatus.CLOCK_AHEAD;
    hints.onAck(ABSENT, refusal);

    assertThat(hints.metrics().dropped()).isEqualTo(dropped);
  }

  @Test
  void aFullDiskLeaksNoFiles() {
    FaultStorage storage = newStorage();
    storage.follow(FaultPlan.every(StorageCall.APPEND, FaultPlan.Fate.FULL));
    assertThat(store(open(storage, 1))).isEmpty();
    assertThat(storage.list().size()).isZero();
  }

  /// A failed fsync may drop the dirty pages, although the next one succeeds.
  @Test
  void aFileIsNeverDurableAfterAFailedFsync() {
    FaultStorage storage = newStorage();
    Hints hints = open(storage, 1);
    StorageFile first = Objects.requireNonNull(hints.append(ABSENT, newWrite()));
    storage.follow(FaultPlan.nth(StorageCall.SYNC, 1, FaultPlan.Fate.DEVICE_ERROR));
    assertThat(List.of(syncs(first), syncs(first))).containsOnly(false);
    hints.tick(_ -> false);
    assertThat(syncs(Objects.requireNonNull(hints.append(ABSENT, newWrite())))).isTrue();
    replay(hints);
    assertThat(written).hasSize(2);
  }

  private boolean syncs(StorageFile file) {
    Completion synced = new Completion();
    file.sync(synced);
    return runtime.runUntil(synced::isDone, 1_000_000_000) && synced.failure() == null;
  }

  @ParameterizedTest
  @CsvSource({"1,0", "500,1"})
  void aFlippedBitCostsAtMostOneHint(int offset, int lostHints) {
    Hints before = open(newStorage(), 1);
    StorageFile file = Objects.requireNonNull(before.append(ABSENT, newWrite()));
    store(before);
    assertThat(syncs(file)).isTrue();
    store(before);
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[(int) file.lengthBytes()]);
    file.read(0, bytes, 0, bytes.capacity(), IoPurpose.HARNESS);
    bytes.putByte(offset, (byte) (bytes.getByte(offset) ^ 1));
    Storage damaged = newStorage();
    damaged.create(file.name(), IoPurpose.HARNESS).append(bytes, 0, bytes.capacity());

    replay(open(damaged, 2));
    assertThat(written.size()).isEqualTo(1 + 2 * COUNT - lostHints);
    assertThat(damaged.list()).containsExactly(file.name() + ".damaged");
  }
}
