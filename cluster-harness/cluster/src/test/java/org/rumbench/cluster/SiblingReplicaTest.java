package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.replica.AnswerSink;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.version.Actor;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.Sibling;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VectorClock;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionsCodec;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.sim.MemoryMedium;

/// A replica whose keys can have siblings, with an engine on demand.
class SiblingReplicaTest {
  private static final VersionMode MODE = VersionMode.DOTTED_VERSION_VECTORS;

  private final SimRuntime runtime = new SimRuntime(1);
  private final TestEngine.Factory factory = new TestEngine.Factory();
  private final Answers answers = new Answers();
  private Replica replica = open(7);
  private long version;

  /// Keeps what a replica answers to writes.
  private static final class Answers implements AnswerSink {
    final List<ReplicaStatus> statuses = new ArrayList<>();
    final List<String> texts = new ArrayList<>();
    @Nullable DottedVersions state;

    @Override
    public void onValue(ReplicaValue message) {
      throw new AssertionError("nobody reads");
    }

    @Override
    public void onAck(ReplicaAck message) {
      statuses.add(message.status);
      texts.add(message.text.text());
      state = VersionsCodec.decode(MODE, message.state.buffer(), message.state.offset(), message.state.length());
    }

    @Override
    public void onPage(ReplicaPage message) {
      throw new AssertionError("nobody scans");
    }
  }

  private Replica open(long life) {
    Environment environment = runtime.environment("node");
    Replica opened = new Replica(
        factory.spec(), environment, new MemoryMedium().open(environment), Lanes.inline(),
        ClusterConfig.defaults().withVersionMode(MODE), new VersionHorizon(environment.clock()), 3);
    opened.open(life, failure -> assertThat(failure).isNull());
    assertThat(runtime.runUntil(opened::isOpen, 1_000_000_000L)).isTrue();
    return opened;
  }


  private void put(String value, VectorClock context) {
    ReplicaWrite write = write();
    write.isEvent = true;
    write.version = ++version;
    UnsafeBuffer clock = VersionsCodec.encode(context);
    write.clock.wrap(clock, 0, clock.capacity());
    UnsafeBuffer bytes = TestCluster.buffer(" " + value);
    bytes.putByte(0, StoredValue.header(MODE));
    write.value.wrap(bytes, 0, bytes.capacity());
    replica.write(write, answers);
  }

  private static ReplicaWrite write() {
    ReplicaWrite write = new ReplicaWrite();
    write.versionMode = MODE.code();
    write.budgetMillis = 1_000;
    write.key.wrapText("key");
    return write;
  }

  private DottedVersions state() {
    return Objects.requireNonNull(answers.state);
  }

  @Test
  void eachPutIsAnEventAndTheAnswerHasTheWholeState() {
    put("milk", VectorClock.NONE);
    assertThat(state()).hasToString("([3,1])[milk]");
    VectorClock seen = state().clock();
    put("eggs", VectorClock.NONE);
    assertThat(state()).hasToString("([3,2])[milk, eggs]");
    put("bread", seen);
    assertThat(state()).hasToString("([3,3])[eggs, bread]");
  }

  @Test
  void aStateIsMergedWithWhatIsStored() {
    put("milk", VectorClock.NONE);
    DottedVersions first = state();
    put("eggs", first.clock());
    ReplicaWrite late = write();
    UnsafeBuffer bytes = VersionsCodec.encode(MODE, first);
    late.value.wrap(bytes, 0, bytes.capacity());
    replica.write(late, answers);
    assertThat(answers.statuses).containsOnly(ReplicaStatus.OK);
    put("bread", VectorClock.NONE);
    assertThat(state()).hasToString("([3,3])[eggs, bread]");
  }

  /// What was read before the engine stalled is old when it goes on.
  @Test
  void aPutThatWaitsForTheEngineIsMergedWithWhatIsStoredThen() {
    TestEngine engine = Objects.requireNonNull(factory.engine);
    engine.isStalled = true;
    put("milk", VectorClock.NONE);
    put("eggs", VectorClock.NONE);
    assertThat(answers.statuses).isEmpty();
    engine.unstall();
    assertThat(runtime.runUntil(() -> answers.statuses.size() == 2, 1_000_000_000L)).isTrue();
    assertThat(state()).hasToString("([3,2])[milk, eggs]");
  }

  @Test
  void aKeyWithTooManySiblingsTakesOnlyPutsThatResolveThem() {
    for (int i = 0; i < DottedVersions.MOST_SIBLINGS; i++) {
      put("value " + i, VectorClock.NONE);
    }
    VectorClock seen = state().clock();
    put("one more", VectorClock.NONE);
    assertThat(answers.statuses.getLast()).isEqualTo(ReplicaStatus.TOO_LARGE);
    assertThat(answers.texts.getLast()).contains("100 siblings");
    put("resolved", seen);
    assertThat(state()).hasToString("([3,101])[resolved]");
  }

  /// Two replicas that did not reach each other have taken a large value each. The put of one comes again.
  @Test
  void aPutThatIsThereAlreadyIsNotTooLarge() {
    DottedVersions both = DottedVersions.NONE;
    for (int node = 0; node < 2; node++) {
      both = both.merge(DottedVersions.NONE.put(MODE, new Actor(node, 1), VectorClock.NONE,
          Sibling.put(1 + node, 5, new UnsafeBuffer(new byte[1_000_000]))));
    }
    ReplicaWrite merged = write();
    UnsafeBuffer state = VersionsCodec.encode(MODE, both);
    merged.value.wrap(state, 0, state.capacity());
    replica.write(merged, answers);
    ReplicaWrite again = write();
    again.isEvent = true;
    again.version = 1;
    again.nonce = 5;
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[1_000_001]);
    bytes.putByte(0, StoredValue.header(MODE));
    again.value.wrap(bytes, 0, bytes.capacity());
    replica.write(again, answers);
    assertThat(answers.statuses).as("%s", answers.texts).containsOnly(ReplicaStatus.OK);
  }

  @Test
  void whatIsInNoFormOfTheModeIsRefused() {
    ReplicaWrite damaged = write();
    damaged.value.wrap(TestCluster.buffer("\u0003state"), 0, 6);
    replica.write(damaged, answers);
    ReplicaWrite other = write();
    other.versionMode = VersionMode.LAST_WRITE_WINS.code();
    replica.write(other, answers);
    assertThat(answers.statuses).containsExactly(ReplicaStatus.FAILED, ReplicaStatus.FAILED);
  }

  /// The engine is empty after a loss of data, and the node counts from 1 again: but in another life.
  @Test
  void aNewLifeCountsForItself() {
    put("lost here, kept elsewhere", VectorClock.NONE);
    DottedVersions kept = state();
    replica = open(8);
    put("new", VectorClock.NONE);
    assertThat(state()).hasToString("([3,1])[new]");
    assertThat(state().merge(kept).siblings()).hasSize(2);
  }
}
