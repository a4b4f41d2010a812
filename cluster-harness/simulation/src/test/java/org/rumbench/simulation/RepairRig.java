package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.antientropy.RepairReport;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.replica.AnswerSink;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.version.Actor;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.Sibling;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VectorClock;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionsCodec;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineListener;
import org.rumbench.engine.KeyPredicate;

/// A simulated cluster without clients whose replicas are written one by one, so no hint or read repair interferes.
final class RepairRig implements AnswerSink {
  static final long SECOND = 1_000_000_000;

  final SimCluster cluster;
  final Ring ring;
  private final VersionMode mode;
  private final int minValueBytes;
  private int unanswered;

  RepairRig(long seed, String design, int nodes, ClusterConfig config, Durability durability) {
    this(seed, new ReplicaSpec(Designs.named(design), ScaledOptions.scaledDown(Designs.named(design)), durability, EngineListener.NONE),
        nodes, config, 0);
  }

  RepairRig(long seed, ReplicaSpec replica, int nodes, ClusterConfig config, int minValueBytes) {
    this.minValueBytes = minValueBytes;
    cluster = new SimCluster(SimCluster.Spec.of(seed, nodes, config.withHints(ClusterConfig.Hints.NONE), replica));
    ring = Ring.of(cluster.view(), config.virtualNodes(), config.quorums().replicas());
    mode = config.versionMode();
    cluster.powerOnAll();
    cluster.awaitWhole(60 * SECOND);
  }

  static String key(int number) {
    return "user" + (1_000_000 + number);
  }

  Node node(int id) {
    return Objects.requireNonNull(cluster.node(id));
  }

  void on(int id, Consumer<Node> action) {
    cluster.runtime().deliver(SimCluster.owner(id), 0, "test", () -> action.accept(node(id)));
  }

  void await(BooleanSupplier condition) {
    assertThat(cluster.runtime().runUntil(condition, 600 * SECOND)).as("it ends").isTrue();
  }

  int[] owners(int number) {
    ByteRegion key = new ByteRegion().wrapText(key(number));
    return ring.preferences(ring.partitionOf(KeyHash.of(key.buffer(), 0, key.length())));
  }

  /// Gives nodes a version of a key, which replaces the lower versions.
  void write(int number, int version, boolean isDelete, int... nodeIds) {
    ReplicaWrite write = message(number, version);
    if (mode.hasSiblings()) {
      DottedVersions state = DottedVersions.NONE;
      for (int each = 1; each <= version; each++) {
        state = state.overwrite(
            new Actor(0, 1), isDelete ? Sibling.delete(each, 1) : Sibling.put(each, 1, value(number, each)));
      }
      wrap(write, VersionsCodec.encode(mode, state));
    } else if (isDelete) {
      write.isDelete = true;
    } else {
      wrap(write, value(number, version));
    }
    IntStream.of(nodeIds).forEach(id -> submit(id, write));
  }

  /// A put without a context; with siblings, an event of the node that gets it.
  ReplicaWrite put(int number, long version) {
    ReplicaWrite write = message(number, version);
    UnsafeBuffer context = VersionsCodec.encode(VectorClock.NONE);
    write.isEvent = mode.hasSiblings();
    write.clock.wrap(context, 0, context.capacity());
    wrap(write, value(number, version));
    return write;
  }

  private ReplicaWrite message(int number, long version) {
    ReplicaWrite write = new ReplicaWrite();
    write.key.wrapText(key(number));
    write.version = version;
    write.versionMode = mode.code();
    write.budgetMillis = 600_000;
    return write;
  }

  private static void wrap(ReplicaWrite write, UnsafeBuffer value) {
    write.value.wrap(value, 0, value.capacity());
  }

  private UnsafeBuffer value(int number, long version) {
    byte[] text = (" " + number + " in version " + version).getBytes(StandardCharsets.UTF_8);
    UnsafeBuffer value = new UnsafeBuffer(Arrays.copyOf(text, Math.max(text.length, minValueBytes)));
    value.putByte(0, StoredValue.header(mode));
    return value;
  }

  void submit(int id, ReplicaWrite write) {
    on(id, node -> node.replica().write(write, this));
    if (++unanswered >= Math.min(64, cluster.spec().config().limits().maxQueuedRequests())) {
      drain();
    }
  }

  void drain() {
    await(() -> unanswered == 0);
  }

  RepairReport repair() {
    drain();
    return cluster.repair();
  }

  /// Starts a transfer of all partitions; the list gets its report.
  List<RepairReport> transfer(int receiverId, int... sourceIds) {
    drain();
    BitSet all = new BitSet();
    all.set(0, ring.partitionCount());
    Map<Integer, BitSet> sources = IntStream.of(sourceIds).boxed().collect(Collectors.toMap(id -> id, _ -> all));
    List<RepairReport> reports = new ArrayList<>();
    on(receiverId, node -> node.antiEntropy().transfer(sources, reports::add));
    return reports;
  }

  RepairReport end(List<RepairReport> reports) {
    await(() -> !reports.isEmpty());
    return reports.getFirst();
  }

  /// Everything that a node's engine holds, read without the hashes under test.
  Map<String, String> records(int id) {
    drain();
    Map<String, String> records = new HashMap<>();
    try (Cursor cursor = node(id).replica().entries(KeyPredicate.ALL)) {
      while (cursor.next()) {
        records.put(cursor.keyBuffer().getStringWithoutLengthAscii(cursor.keyOffset(), cursor.keyLength()),
            cursor.version() + " " + cursor.outcome() + " " + cursor.expiryMillis() + " "
                + cursor.valueBuffer().getStringWithoutLengthAscii(cursor.valueOffset(), cursor.valueLength()));
      }
    }
    return records;
  }

  long sum(ToLongFunction<NodeMetrics> metric) {
    return IntStream.range(0, cluster.spec().nodes()).mapToObj(id -> node(id).metrics()).mapToLong(metric).sum();
  }

  @Override
  public void onAck(ReplicaAck ack) {
    if (ack.status != ReplicaStatus.OK) {
      throw new AssertionError(ack.status + " " + ack.text.text());
    }
    unanswered--;
  }

  @Override
  public void onValue(ReplicaValue message) {}

  @Override
  public void onPage(ReplicaPage message) {}
}
