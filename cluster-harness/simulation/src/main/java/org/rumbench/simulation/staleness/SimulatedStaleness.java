package org.rumbench.simulation.staleness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.SlowReplicas;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineListener;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.sim.SimOptions;
import org.rumbench.simulation.LinkModel;
import org.rumbench.simulation.ScaledOptions;
import org.rumbench.simulation.SimCluster;
import org.rumbench.storage.sim.SimulatedDisk;

/// The set-up of the [WarsModel] as a simulated cluster of real nodes, and how many of its reads see a write.
///
/// N nodes are the replicas of all keys that are used. For each of them there is a coordinator near it for writes and
/// another one for reads, none of which has a copy. Messages between coordinators and replicas take the times of the
/// setting, each drawn by itself; everything else takes none. All replicas are asked, none is repaired, and nothing is
/// kept for later. Each write has a key of its own, so a read that finds the key sees the write.
public final class SimulatedStaleness {
  private static final long SECOND = 1_000_000_000;
  /// Writes begin this far apart on average: close enough that the cluster has few idle heartbeats.
  private static final long PAUSE_NANOS = 200_000;
  private static final LinkModel INSTANT = LinkModel.ofLegs(random -> 0);
  private static final int TIMEOUT_MILLIS = 600_000;

  private final Setting setting;
  private final long[] afterNanos;
  private final SimCluster cluster;
  private final Ring ring;
  private final int[] replicas;
  private final List<CoordinatedClient> writers = new ArrayList<>();
  private final List<CoordinatedClient> readers = new ArrayList<>();
  private final RandomStream random;
  private final int[] seen;
  private int keys;
  private int ended;

  private SimulatedStaleness(Setting setting, long[] afterNanos, EngineFactory design, long seed) {
    this.setting = setting;
    this.afterNanos = afterNanos;
    this.seen = new int[afterNanos.length];
    ReplicaSpec replica = new ReplicaSpec(
        design, ScaledOptions.scaledDown(design), Durability.BUFFERED, EngineListener.NONE);
    ClusterConfig config = config(setting);
    int nodes = 3 * setting.replicas();
    cluster = new SimCluster(new SimCluster.Spec(
        seed, nodes, config, replica, INSTANT, SimulatedDisk.free(), new SimOptions(2, 0, 1), SECOND));
    random = cluster.runtime().entropy().stream("staleness");
    ring = Ring.of(cluster.view(), config.virtualNodes(), setting.replicas());
    replicas = ring.preferences(0).clone();
    Arrays.sort(replicas);
    cluster.powerOnAll();
    cluster.awaitWhole(60 * SECOND);
    int[] others = IntStream.range(0, nodes).filter(id -> Arrays.binarySearch(replicas, id) < 0).toArray();
    for (int place = 0; place < setting.replicas(); place++) {
      writers.add(new CoordinatedClient(cluster, others[place]));
      readers.add(new CoordinatedClient(cluster, others[setting.replicas() + place]));
    }
    cluster.runtime().runUntil(() -> writers.stream().allMatch(CoordinatedClient::isConnected)
        && readers.stream().allMatch(CoordinatedClient::isConnected), 60 * SECOND);
    setTimes();
  }

  private static ClusterConfig config(Setting setting) {
    ClusterConfig defaults = ClusterConfig.defaults();
    ClusterConfig.Limits limits = defaults.limits();
    return defaults.withVirtualNodes(1)
        .withQuorums(setting.replicas(), setting.readQuorum(), setting.writeQuorum())
        .withReads(ReadRepair.NONE, true)
        .withHints(ClusterConfig.Hints.NONE)
        .withLimits(new ClusterConfig.Limits(
            TIMEOUT_MILLIS, limits.maxQueuedRequests(), limits.maxRequestsInFlight(), limits.maxRecordBytes(),
            SlowReplicas.REFUSE));
  }

  private void setTimes() {
    for (int place = 0; place < setting.replicas(); place++) {
      for (int i = 0; i < setting.replicas(); i++) {
        boolean isLocal = i == place;
        String replica = SimCluster.owner(replicas[i]);
        String writer = SimCluster.owner(writers.get(place).coordinator());
        String reader = SimCluster.owner(readers.get(place).coordinator());
        LinkModel other = LinkModel.ofLegs(setting.times().other(isLocal));
        cluster.network().setModel(writer, replica, LinkModel.ofLegs(setting.times().write(isLocal)));
        cluster.network().setModel(replica, writer, other);
        cluster.network().setModel(reader, replica, other);
        cluster.network().setModel(replica, reader, other);
      }
    }
  }

  /// For each time of `afterNanos` the share of reads, begun that long after a write returned, that see it: one read of
  /// each of `writes` writes.
  public static List<Double> seen(Setting setting, long[] afterNanos, int writes, EngineFactory design, long seed) {
    SimulatedStaleness run = new SimulatedStaleness(setting, afterNanos, design, seed);
    run.write(writes);
    return Arrays.stream(run.seen).mapToObj(count -> (double) count / writes).toList();
  }

  private void write(int writes) {
    long beginNanos = 0;
    for (int i = 0; i < writes; i++) {
      beginNanos += (long) (PAUSE_NANOS * random.nextExponential());
      cluster.runtime().schedule(beginNanos, "write", this::writeOne);
    }
    int expected = writes * afterNanos.length;
    if (!cluster.runtime().runUntil(() -> ended == expected, beginNanos + 2L * TIMEOUT_MILLIS * 1_000_000)) {
      throw new IllegalStateException("only " + ended + " of " + expected + " reads have ended");
    }
  }

  private void writeOne() {
    ByteRegion key = nextKey();
    writers.get(random.nextInt(setting.replicas())).put(key, () -> {
      CoordinatedClient reader = readers.get(random.nextInt(setting.replicas()));
      for (int i = 0; i < afterNanos.length; i++) {
        int index = i;
        reader.getLater(afterNanos[i], key, isFound -> {
          seen[index] += isFound ? 1 : 0;
          ended++;
        });
      }
    });
  }

  /// A new key that belongs to the replicas.
  private ByteRegion nextKey() {
    while (true) {
      ByteRegion key = new ByteRegion().wrapText("key-" + keys++);
      int[] owners = ring.preferences(ring.partitionOf(KeyHash.of(key.buffer(), key.offset(), key.length()))).clone();
      Arrays.sort(owners);
      if (Arrays.equals(owners, replicas)) {
        return key;
      }
    }
  }
}
