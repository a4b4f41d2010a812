package org.rumbench.harness.plan.store;

import static java.lang.Integer.MAX_VALUE;
import static org.rumbench.harness.plan.Key.Trait.FIXED_PER_CLUSTER;
import static org.rumbench.harness.plan.Key.Trait.FIXED_PER_DIRECTORY;
import static org.rumbench.harness.plan.Key.Trait.NODE;
import static org.rumbench.harness.plan.Key.Trait.YCSB;
import static org.rumbench.harness.plan.Key.bool;
import static org.rumbench.harness.plan.Key.choice;
import static org.rumbench.harness.plan.Key.count;
import static org.rumbench.harness.plan.Key.positive;
import static org.rumbench.harness.plan.Key.text;

import java.util.List;
import java.util.stream.Stream;
import org.rumbench.cluster.Heartbeats;
import org.rumbench.cluster.PurgeConfig;
import org.rumbench.cluster.ReadPolicy;
import org.rumbench.cluster.RepairConfig;
import org.rumbench.cluster.SizeJitter;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.Levels;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.StudyPlan.Need;

/// The keys that describe a store rather than a run.
public final class StoreKeys {
  private static final String HOME = "home";
  /// The value of `storage` whose reads bypass the page cache.
  public static final String DIRECT_READS = "direct-reads";

  public static final Key<Long> REPAIR_INTERVAL =
      count("cluster.repairSeconds", 0, "pause between two rounds of anti-entropy; 0: off");
  public static final Key<Long> PURGE_INTERVAL =
      count("cluster.purgeIntervalSeconds", 0, "pause between two purges of tombstones; 0: off");
  public static final Key<Long> PURGE_GRACE = count("cluster.purgeGraceSeconds", PurgeConfig.DEFAULT.graceMillis() / 1_000,
      "how far the purge fence stays behind the slowest node's clock; older client writes are refused")
      .onlyIf(StoreKeys::purges, PURGE_INTERVAL + " is 0");
  static final Key<Boolean> CLEANUP = bool("cluster.cleanup", true,
      "whether former owners discard moved partitions after a move; false: only before a purge")
      .onlyIf(PlannedChanges::mayChange, "the membership does not change");
  static final Key<Long> REPAIR_RATE = ofRepairs("cluster.repairBytesPerSecond", RepairConfig.DEFAULT.bytesPerSecond(),
      "how fast a node may read for repairs and transfers");
  static final Key<Long> REPAIR_LEAVES = ofRepairs("cluster.repairLeaves", RepairConfig.DEFAULT.leaves(),
      "limit on the leaves of a node's Merkle trees; 48 bytes each").atMost(MAX_VALUE);
  static final Key<Long> REPAIR_LISTING = ofRepairs("cluster.repairListingBytes", RepairConfig.DEFAULT.listingBytes(),
      "keys and versions that two nodes compare in one pass");
  public static final Key<String> VERSION_MODE =
      choice("version.mode", "last-write-wins", List.of("last-write-wins", "vector-clocks", "dotted-version-vectors"),
          "conflict resolution. last-write-wins: by timestamp; the others: by logical clocks, "
              + "so each replica reads before it writes, and concurrent writes become siblings")
          .with(FIXED_PER_CLUSTER);
  public static final Key<Long> TIMEOUT =
      positive("cluster.timeoutMillis", 2000, "timeout of an operation").atMost(MAX_VALUE);
  static final Key<Long> HINT_MIB = count("cluster.hintMiB", 1024,
      "limit on the hints that a coordinator stores for one replica; 0: no hinted handoff");
  public static final Key<String> READ_POLICY = choice("cluster.readPolicy", ReadPolicy.Kind.ASK_R.text(),
      Stream.of(ReadPolicy.Kind.values()).map(ReadPolicy.Kind::text).toList(),
      "which replicas a read asks. ask-r: R of them; ask-all: all N, and the first R responses count; speculative: "
          + "R, and another if they are late; fastest: the R with the lowest recent latency");
  static final Key<Long> SPECULATIVE_MICROS = count("cluster.speculativeMicros", 0,
      "fixed time after which a speculative retry asks another replica; 0: at cluster.speculativePercentile")
      .onlyIf(StoreKeys::speculates, READ_POLICY + " is not speculative");
  static final Key<Double> SPECULATIVE_PERCENTILE = Key.decimal("cluster.speculativePercentile",
      Integer.toString(ReadPolicy.DEFAULT_PERCENTILE),
      "percentile of recent read latency (50 to 99.9) at which a speculative retry asks another replica")
      .onlyIf(settings -> !SPECULATIVE_MICROS.isOn(settings), SPECULATIVE_MICROS + " is set")
      .onlyIf(StoreKeys::speculates, READ_POLICY + " is not speculative");
  public static final Key<Long> JITTER = count("cluster.jitterPercent", 0,
      "how far each node's memtableBytes and segmentBytes may be from the configured size, so that replicas do "
          + "not flush and compact together").atMost(SizeJitter.MAX_PERCENT);

  public static final Key<Long> NODES = positive("cluster.nodes", 3, "nodes").atMost(MAX_VALUE);
  public static final Key<Long> EVENT_LOOPS =
      count("cluster.eventLoops", 0, "event loops that the nodes of one JVM share; 0: one for each node")
          .atMost(MAX_VALUE).onlyOn(kind -> !kind.hasVirtualTime());
  public static final Key<Long> STORAGE_THREADS =
      count("cluster.storageThreads", 0, "threads for the engine calls of a node; 0: on its event loop")
          .atMost(MAX_VALUE);
  public static final int MAX_STORAGE_THREADS = 256;

  /// Those of clients, or of a JVM that hosts all nodes.
  private static final List<Key<?>> OF_HOST = List.of(
      NODES,
      choice(Levels.KEY, Levels.NUMBERS, Levels.NAMES,
          "consistency level, which sets R and W. one: 1 and 1; quorum: majorities; all: N and N; read-one: 1 and N; "
              + "write-one: N and 1; local-quorum, each-quorum: majorities in the client's data centre, or in each; "
              + "strong: majorities, and a linearizable register for each key, which needs synced writes, "
              + "strict quorums and last-write-wins. A level that conflicts with R or W is an error, but --set "
              + "overrides the experiment file"),
      bool("cluster.session", false,
          "session guarantees: a get is retried on other replicas if it is older than what the client has "
              + "seen. Needs strict quorums and last-write-wins"),
      EVENT_LOOPS,
      count("cluster.basePort", 0, "port of node 0, the others follow; 0: the system chooses free ones")
          .onlyOn(kind -> !kind.hasVirtualTime()),
      bool("cluster.ownBackgroundThreads", true,
          "give each node a separate pool of cluster.backgroundThreads").onlyOn(kind -> !kind.hasVirtualTime()));

  private static final List<Key<?>> OF_NODE = List.of(
      REPAIR_INTERVAL, REPAIR_RATE, REPAIR_LEAVES, REPAIR_LISTING, PURGE_INTERVAL, PURGE_GRACE, CLEANUP,
      READ_POLICY, SPECULATIVE_PERCENTILE, SPECULATIVE_MICROS, JITTER,
      positive("cluster.replicas", 3, "N: replication factor").atMost(MAX_VALUE).with(FIXED_PER_CLUSTER),
      positive("cluster.readQuorum", 2, "R: responses a read waits for").atMost(MAX_VALUE),
      positive("cluster.writeQuorum", 2, "W: acknowledgements a write waits for; it is sent to all N")
          .atMost(MAX_VALUE),
      choice("cluster.quorum", "strict", List.of("strict", "sloppy"),
          "which nodes count for R and W: the key's replicas, or also fallback nodes for replicas that are down")
          .with(FIXED_PER_CLUSTER),
      positive("cluster.virtualNodes", 64, "tokens of a node on the ring").atMost(MAX_VALUE).with(FIXED_PER_CLUSTER),
      STORAGE_THREADS,
      positive("cluster.backgroundThreads", 2, "threads for flushes, compactions, merges and value-log GC; of two or "
          + "more, a quarter (at least one) only flush, as in RocksDB")
          .atMost(MAX_VALUE),
      choice("cluster.coordinator", "replica", List.of("replica", "any", HOME),
          "coordinator of a request: a replica of the key, or all nodes in turn; home: each node has "
              + "separate clients, which take turns and never fail over"),
      choice("cluster.readRepair", "async", List.of("async", "blocking", "off"),
          "when stale replicas are repaired; blocking needs max(R, N-R+1) live ones"),
      choice("cluster.heartbeats", "all-to-all", List.of("all-to-all", "gossip"),
          "whether a node sends its heartbeat to every peer, or gossips all heartbeat counters to three random ones")
          .with(FIXED_PER_CLUSTER),
      choice("cluster.slowReplicas", "wait", List.of("wait", "refuse"),
          "when a replica falls behind. wait: backpressure delays responses until it catches up or until the "
              + "timeout, so each design does all its work; refuse: it rejects writes once its queue is full, and "
              + "these are counted"),
      HINT_MIB,
      positive("cluster.hintMinutes", 180, "age, counted from the write, at which strict quorums drop hints")
          .onlyIf(HINT_MIB)
          .onlyIf(settings -> !isSloppy(settings), "hints never expire with cluster.quorum=sloppy"),
      TIMEOUT,
      positive("cluster.maxRecordBytes", 10240,
          "longest key plus value that a client may send, up to 1 MiB; unless set, a run raises it for its workload")
          .atMost(MAX_VALUE).with(FIXED_PER_CLUSTER),
      VERSION_MODE,
      choice("durability", "buffered", List.of("none", "buffered", "synced"),
          "when a replica acknowledges a write. none: in memory; buffered: in the page cache; synced: after fsync"),
      choice("storage", "channel", List.of("channel", "direct", "direct-reads", "mapped", "memory"),
          "how files are read and written").with(FIXED_PER_DIRECTORY),
      bool("mappedLog", true, "append to the WAL, value log or data log through a mapping, on ext4, XFS and tmpfs")
          .onlyIf(
              settings -> settings.text("storage").equals("channel") && !settings.text("durability").equals("synced"),
              "it needs storage=channel, and writes that are not synced").with(Key.Trait.SWITCH),
      count("data.limitMiB", 0, "disk quota for the data files of each node; 0: unlimited"));

  public static final List<Key<?>> ALL = Stream.concat(OF_HOST.stream(), OF_NODE.stream()).toList();

  static {
    OF_NODE.forEach(key -> key.with(NODE));
    ALL.forEach(key -> key.with(YCSB));
    ALL.stream().filter(key -> key.name().startsWith("cluster.") && !key.name().equals("cluster.backgroundThreads"))
        .forEach(key -> key.onlyOn(kind -> !kind.isBare()));
  }

  private StoreKeys() {}

  /// Whether a write is acknowledged only after its fsync.
  public static boolean isSynced(Configuration settings) {
    return settings.text("durability").equals("synced");
  }

  private static Key<Long> ofRepairs(String name, long value, String description) {
    return positive(name, value, description).onlyIf(
        settings -> REPAIR_INTERVAL.isOn(settings) || purges(settings) || PlannedChanges.mayChange(settings)
            || StudyPlan.needing(Need.REPAIR, settings).isPresent(),
        REPAIR_INTERVAL + " is 0, and nothing else repairs or transfers records");
  }

  private static boolean speculates(Configuration settings) {
    return READ_POLICY.in(settings).equals(ReadPolicy.Kind.SPECULATIVE.text());
  }

  private static boolean purges(Configuration settings) {
    return PURGE_INTERVAL.isOn(settings) || StudyPlan.needing(Need.PURGE, settings).isPresent();
  }

  /// Whether rounds of anti-entropy run in the background, on their own or as a step of each purge.
  public static boolean repairsPeriodically(Configuration settings) {
    return REPAIR_INTERVAL.isOn(settings) || PURGE_INTERVAL.isOn(settings);
  }

  static boolean isSloppy(Configuration settings) {
    return settings.text("cluster.quorum").equals("sloppy");
  }

  public static boolean hasFiles(Configuration settings) {
    return !settings.text("storage").equals("memory");
  }

  /// Whether each client belongs to one node and asks no other.
  public static boolean hasHomes(Configuration configuration) {
    return configuration.text("cluster.coordinator").equals(HOME);
  }

  /// The value of `cluster.heartbeats`.
  public static Heartbeats heartbeats(Configuration settings) {
    return settings.text("cluster.heartbeats").equals("gossip") ? Heartbeats.GOSSIP : Heartbeats.ALL_TO_ALL;
  }
}
