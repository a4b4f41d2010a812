package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.rumbench.analysis.history.History;
import org.rumbench.analysis.history.Operation;
import org.rumbench.analysis.history.RegisterCheck;
import org.rumbench.analysis.history.Violation;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.CoordinatorChoice;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineListener;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.sim.SimulatedDisk;

/// One client writes a key and others read it, all with quorums of two out of three, over links that delay much: a
/// register if reads write back what they answer, and none if they do not.
///
/// One of the four nodes has no copy. Were all coordinators replicas, reads would hardly ever go backwards: what a
/// replica sends to another after a write that it coordinates arrives after that write, so two have it by the time of
/// the first answer that shows it.
class RegisterTest {
  private static final long SECOND = 1_000_000_000;
  private static final long LOAD_NANOS = 3 * SECOND;
  private static final double MEAN_PAUSE_NANOS = 1_000_000;
  private static final int CLIENTS = 8;
  private static final String KEY = "key";
  private static final long SLOW_SYNC_NANOS = 2_000_000;

  private static List<Violation> violations(long seed, ReadRepair repair) {
    EngineFactory design = Designs.named("bitcask");
    ReplicaSpec replica = new ReplicaSpec(
        design, ScaledOptions.scaledDown(design), Durability.BUFFERED, EngineListener.NONE);
    ClusterConfig config = ClusterConfig.defaults()
        .withReads(repair, false).withCoordinatorChoice(CoordinatorChoice.ROUND_ROBIN);
    SimCluster cluster = new SimCluster(SimCluster.Spec.of(seed, 4, config, replica).withLink(LinkModel.lossy()));
    cluster.powerOnAll();
    cluster.awaitWhole(60 * SECOND);
    List<Operation> operations = new ArrayList<>();
    for (int id = 0; id < CLIENTS; id++) {
      new Client(id, cluster, operations, null, LOAD_NANOS).begin();
    }
    cluster.runtime().runFor(LOAD_NANOS + 10 * SECOND);
    return RegisterCheck.check(new History(operations));
  }

  /// All nodes lose their power again and again, while syncs take long enough for reads to see what is not on a disk yet.
  private static List<Violation> violationsAfterPowerCuts(long seed) {
    EngineFactory design = Designs.named("leveled");
    ReplicaSpec replica =
        new ReplicaSpec(design, ScaledOptions.scaledDown(design), Durability.SYNCED, EngineListener.NONE);
    SimCluster.Spec spec = SimCluster.Spec.of(seed, 3, ClusterConfig.defaults(), replica)
        .withDisk(new SimulatedDisk(1_000, 2_000, SLOW_SYNC_NANOS, 0, 1_000_000_000, Long.MAX_VALUE));
    SimCluster cluster = new SimCluster(spec);
    cluster.powerOnAll();
    cluster.awaitWhole(60 * SECOND);
    List<Operation> operations = new ArrayList<>();
    for (int id = 0; id < 3; id++) {
      new Client(id, cluster, operations, ConsistencyLevel.STRONG, Long.MAX_VALUE).begin();
    }
    cluster.runtime().runFor(2 * SECOND);
    for (int cut = 0; cut < 25; cut++) {
      cluster.runtime().runFor(10_000_000L + 137_000L * cut);
      for (int id = 0; id < 3; id++) {
        cluster.powerCut(id);
      }
      cluster.runtime().runFor(SECOND);
      cluster.powerOnAll();
      cluster.awaitWhole(60 * SECOND);
      cluster.runtime().runFor(SECOND / 2);
    }
    assertThat(operations).filteredOn(Operation::isDone).hasSizeGreaterThan(500);
    return RegisterCheck.check(new History(operations));
  }

  @Test
  void whatAStrongReadHasShownOutlivesThePower() {
    Seeds.of(3).forEach(seed -> assertThat(violationsAfterPowerCuts(seed)).as("seed %d", seed).isEmpty());
  }

  /// Puts over links on which each step takes 1.8 of the 2 s that coordinators have.
  private static List<Operation> slowPuts(ConsistencyLevel level) {
    EngineFactory design = Designs.named("bitcask");
    SimCluster cluster = new SimCluster(SimCluster.Spec.of(1, 3, ClusterConfig.defaults(), new ReplicaSpec(
        design, ScaledOptions.scaledDown(design), Durability.SYNCED, EngineListener.NONE)));
    cluster.powerOnAll();
    cluster.awaitWhole(60 * SECOND);
    for (int from = 0; from < 3; from++) {
      for (int to = 0; to < 3; to++) {
        if (from != to) {
          cluster.network().setModel(
              SimCluster.owner(from), SimCluster.owner(to), new LinkModel(9 * SECOND / 10, 0, 0, 0, SECOND, 0));
        }
      }
    }
    cluster.runtime().runFor(5 * SECOND);
    List<Operation> operations = new ArrayList<>();
    new Client(0, cluster, operations, level, Long.MAX_VALUE).begin();
    cluster.runtime().runFor(20 * SECOND);
    assertThat(operations).isNotEmpty();
    return operations;
  }

  @Test
  void theTwoStepsOfAStrongWriteShareTheTimeOfOne() {
    assertThat(slowPuts(ConsistencyLevel.QUORUM)).allMatch(Operation::isDone);
    assertThat(slowPuts(ConsistencyLevel.STRONG)).allMatch(put -> put.endNanos() - put.beginNanos() < 27 * SECOND / 10);
  }

  @Test
  void readsThatWriteBackMakeARegister() {
    Seeds.of(5).forEach(seed -> assertThat(violations(seed, ReadRepair.BLOCKING)).as("seed %d", seed).isEmpty());
  }

  @Test
  void withoutWriteBackReadsGoBackwards() {
    assertThat(Seeds.pinned(5).mapToObj(seed -> violations(seed, ReadRepair.NONE)).flatMap(List::stream)).isNotEmpty();
  }

  /// Client 0 puts, the others get, one operation after the other.
  private static final class Client {
    private final int id;
    private final SimCluster cluster;
    private final List<Operation> operations;
    private final Environment environment;
    private final RandomStream random;
    private final ClientOperation request = new ClientOperation();
    private final @Nullable ConsistencyLevel level;
    private final long endNanos;
    private int writes;

    Client(int id, SimCluster cluster, List<Operation> operations, @Nullable ConsistencyLevel level, long endNanos) {
      this.id = id;
      this.level = level;
      this.endNanos = endNanos;
      this.cluster = cluster;
      this.operations = operations;
      this.environment = cluster.runtime().environment("client-" + id);
      this.random = environment.entropy().stream("pauses");
    }

    void begin() {
      environment.scheduler().execute(() -> {
        ClusterClient client = new ClusterClient(
            cluster.spec().config(), cluster.view(), environment, cluster.network().endpoint("client-" + id), id);
        environment.scheduler().schedule(SECOND, () -> next(client));
      });
    }

    private void next(ClusterClient client) {
      if (cluster.runtime().nanos() > endNanos) {
        return;
      }
      UnsafeBuffer key = new UnsafeBuffer(KEY.getBytes(StandardCharsets.US_ASCII));
      String written = "v" + ++writes;
      UnsafeBuffer value = new UnsafeBuffer(written.getBytes(StandardCharsets.US_ASCII));
      boolean isPut = id == 0;
      if (isPut) {
        request.put(key, 0, key.capacity(), value, 0, value.capacity());
      } else {
        request.get(key, 0, key.capacity());
      }
      if (level != null) {
        request.at(level);
      }
      long beginNanos = cluster.runtime().nanos();
      client.submit(request, ended -> {
        String seen = ended.valueBuffer().getStringWithoutLengthAscii(ended.valueOffset(), ended.valueLength());
        Operation.Fate fate = ended.outcome() == Outcome.OK ? Operation.Fate.DONE
            : ended.isIndeterminate() ? Operation.Fate.UNKNOWN : Operation.Fate.FAILED;
        operations.add(new Operation(id, isPut ? Operation.Kind.PUT : Operation.Kind.GET, KEY, isPut ? written : seen,
            beginNanos, cluster.runtime().nanos(), fate, 2, ended.version(), ended.outcome().name()));
        environment.scheduler().schedule((long) (MEAN_PAUSE_NANOS * random.nextExponential()), () -> next(client));
      });
    }
  }
}
