package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.PurgeConfig;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.replica.AnswerSink;
import org.rumbench.cluster.replica.RecordCursor;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Seeds;

/// A [ChangingCluster] without a grace period, with deletes and a look into the engines.
final class PurgeRig {
  static final ClusterConfig PLAIN = ChangingCluster.PLAIN.withPurge(new PurgeConfig(0, 0, true));
  static final ClusterConfig HINTED = PLAIN.withHints(ClusterConfig.defaults().hints());

  final ChangingCluster store;
  final SimCluster cluster;
  private final List<String> deleted = new ArrayList<>();

  PurgeRig(ClusterConfig config, int nodes) {
    this(config, nodes, Designs.named("leveled"));
  }

  PurgeRig(ClusterConfig config, int nodes, EngineFactory design) {
    store = new ChangingCluster(config, nodes, Seeds.one(1), design);
    cluster = store.cluster;
    store.load(40);
  }

  void deleteHalf() {
    store.expected.keySet().stream().limit(store.expected.size() / 2).toList().forEach(key -> delete(key, op -> op));
  }

  void delete(String key, UnaryOperator<ClientOperation> options) {
    store.ask(options.apply(new ClientOperation().delete(new ByteRegion().wrapText(key).buffer(), 0, key.length())),
        ClientOperation::outcome);
    store.expected.remove(key);
    deleted.add(key);
  }

  void stop(int... ids) {
    IntStream.of(ids).forEach(cluster::powerCut);
    store.runSeconds(2);
  }

  void start(int... ids) {
    IntStream.of(ids).forEach(cluster::powerOn);
    store.awaitWhole();
  }

  void on(int id, Consumer<Node> action) {
    Completion ran = new Completion();
    cluster.runtime().deliver(SimCluster.owner(id), 0, "test", () -> {
      action.accept(store.node(id));
      ran.complete();
    });
    store.until(ran::isDone);
  }

  private List<Integer> running() {
    return cluster.layout().activeIds().stream().filter(id -> cluster.node(id) != null).toList();
  }

  void compactAll() {
    List<JobHandle> jobs = new ArrayList<>();
    running().forEach(id -> on(id, node -> jobs.add(node.replica().compactAll())));
    store.until(() -> jobs.stream().allMatch(JobHandle::isDone));
    jobs.forEach(job -> job.completion().throwIfFailed());
  }

  void purgeAndCompact() {
    assertThat(cluster.purge()).isEmpty();
    compactAll();
    assertThat(tombstones()).isZero();
  }

  void awaitCleanup() {
    store.awaitWhole();
    store.until(() -> running().stream().allMatch(id -> store.node(id).isSettled()));
  }

  int tombstones() {
    return count((_, record) -> record.isTombstone());
  }

  int leftovers() {
    Layout layout = cluster.layout();
    return count((id, record) -> !layout.holds(id, layout.ring().partitionOf(record.token())));
  }

  private int count(BiPredicate<Integer, RecordCursor> isCounted) {
    int[] count = {0};
    running().forEach(id -> on(id, node -> {
      try (Cursor cursor = node.replica().entries(KeyPredicate.ALL)) {
        for (RecordCursor record = new RecordCursor(cursor); record.next(); ) {
          count[0] += isCounted.test(id, record) ? 1 : 0;
        }
      }
    }));
    return count[0];
  }

  boolean isFound(String key, int quorum) {
    return store.ask(ChangingCluster.get(key).quorum(quorum), ClientOperation::isFound);
  }

  /// No deleted key is back, and the engines hold exactly three copies of every other.
  void assertExact() {
    assertThat(deleted).noneMatch(key -> isFound(key, 3));
    assertThat(store.expected.keySet()).allMatch(key -> isFound(key, 1));
    assertThat(leftovers()).isZero();
    assertThat(count((_, record) -> !record.isTombstone())).isEqualTo(3 * store.expected.size());
  }

  /// Gives a replica a write of a key as if it had been delayed in the network, and returns the answer.
  ReplicaStatus deliver(int id, String key, long version, Consumer<ReplicaWrite> options) {
    ReplicaWrite write = new ReplicaWrite();
    write.key.wrapText(key);
    write.keyHash = KeyHash.of(write.key.buffer(), 0, key.length());
    write.value.wrap(new UnsafeBuffer(new byte[] {StoredValue.header(VersionMode.LAST_WRITE_WINS), 1}), 0, 2);
    write.version = version;
    write.budgetMillis = 1_000;
    options.accept(write);
    List<ReplicaStatus> answers = new ArrayList<>();
    on(id, node -> node.replica().write(write, new AnswerSink() {
      @Override
      public void onAck(ReplicaAck ack) {
        answers.add(ack.status);
      }

      @Override
      public void onValue(ReplicaValue value) {}

      @Override
      public void onPage(ReplicaPage page) {}
    }));
    store.until(() -> !answers.isEmpty());
    return answers.getFirst();
  }
}
