package org.rumbench.simulation.scenario;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.analysis.history.Copy;
import org.rumbench.analysis.history.ExpiryCheck;
import org.rumbench.analysis.history.Violation;
import org.rumbench.cluster.ReadPolicy;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.cluster.replica.AnswerSink;
import org.rumbench.cluster.replica.KeyRange;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.version.Fence;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.simulation.LinkModel;
import org.rumbench.simulation.ScaledOptions;
import org.rumbench.simulation.SimCluster;
import org.rumbench.simulation.scenario.Coverage.Event;
import org.rumbench.storage.sim.DeviceModel;
import org.rumbench.storage.sim.HostModel;

/// The simulated cluster of a scenario, with what its engines executed and store.
final class ScenarioNodes {
  /// No client uses such keys, and they sort before all that a scan reaches.
  private static final String FUTURE_PREFIX = "ahead-";
  static final long YEAR_MILLIS = 365L * 24 * 3_600_000;

  private final Scenario scenario;
  private final Coverage coverage;
  private final SimCluster cluster;
  private final Map<Integer, WatchedEngine> engines = new HashMap<>();
  private final Map<Integer, EngineFaults> engineFaults = new HashMap<>();
  private final List<ExpiryCheck.Execution> executions = new ArrayList<>();
  private final List<Site> sites = new ArrayList<>();
  private final SortedMap<Integer, String> layouts = new TreeMap<>();
  private final List<Violation> violations = new ArrayList<>();
  private List<KeyRange> corruptAtClosing = List.of();
  private boolean wasClosing;
  private long purges;
  private Consumer<Layout> onEpoch = _ -> {};

  ScenarioNodes(Scenario scenario, EngineFactory design, Coverage coverage) {
    this.scenario = scenario;
    this.coverage = coverage;
    EngineOptions options = scenario.options().isMiniature()
        ? EngineOptions.of(design.options(), design.miniature())
        : ScaledOptions.scaledDown(design);
    ReplicaSpec replica = new ReplicaSpec(design, options, scenario.durability(), this::count);
    SimCluster.Spec spec = SimCluster.Spec.of(scenario.seed(), scenario.nodes(), scenario.config(), replica);
    this.cluster = new SimCluster(
        id -> new ReplicaSpec(watched(id, design), options, replica.durability(), replica.listener()),
        scenario.isLossy() ? spec.withLink(LinkModel.lossy()) : spec,
        scenario.options().hasDevice() ? HostModel.of(DeviceModel.CLOUD, 32 << 10) : null);
    Deployment deployment = scenario.options().deployment();
    IntStream.range(0, scenario.nodes()).mapToObj(deployment::siteOf).forEach(sites::add);
    cluster.setSites(sites::get);
    if (deployment.latencyMillis() > 0) {
      cluster.network().setLatency(
          (from, to) -> centreOf(from).equals(centreOf(to)) ? 0 : deployment.latencyMillis() * 1_000_000L);
    }
  }

  private String centreOf(String owner) {
    int id = FaultPlayer.idOf(owner);
    boolean isPlaced = SimCluster.isNode(owner) && id < sites.size();
    return (isPlaced ? sites.get(id) : scenario.options().deployment().siteOf(id)).dataCentre();
  }

  /// Starts a new node at the site of `neighbourId`, in place of `replacedId` unless that is [Layout#NOBODY].
  MembershipChange join(int neighbourId, int replacedId) {
    MembershipChange change = cluster.join(sites.get(neighbourId), replacedId, List.of(neighbourId));
    sites.add(sites.get(neighbourId));
    return change;
  }

  /// Runs `listener` whenever the first node reaches a new epoch.
  void onEpoch(Consumer<Layout> listener) {
    onEpoch = listener;
  }

  private void onOpened(int id, WatchedEngine engine) {
    WatchedEngine former = engines.put(id, engine);
    Node node = cluster.node(id);
    if (node != null && (former == null || !former.engine().equals(engine.engine()))) {
      node.removed().onDone(_ -> count(node));
      node.topology().onChange(() -> compare(id, node.topology().layout()));
    }
  }

  private void compare(int id, Layout layout) {
    String own = layout.describe() + ", table " + Arrays.deepHashCode(layout.next().table());
    String first = layouts.putIfAbsent(layout.epoch(), own);
    if (first == null) {
      checkPurge(layout.fence());
      onEpoch.accept(layout);
    } else if (!first.equals(own)) {
      violations.add(new Violation("view", "node " + id + " has " + own + "; another has " + first, List.of()));
    }
  }

  /// A range that was corrupt when a fence closed must be refilled before that purge.
  private void checkPurge(Fence fence) {
    List<KeyRange> open = running().stream().flatMap(node -> node.replica().corrupt().open().stream()).toList();
    if (fence.purges() > purges) {
      open.stream().filter(corruptAtClosing::contains).forEach(
          range -> violations.add(new Violation("purge", "purge " + fence.purges() + " passed the corrupt " + range, List.of())));
    }
    corruptAtClosing = !fence.isClosing() ? List.of() : wasClosing ? corruptAtClosing : open;
    wasClosing = fence.isClosing();
    purges = fence.purges();
  }

  /// Epochs for which two nodes had different views, and purges that came too early.
  List<Violation> violations() {
    return violations;
  }

  private EngineFactory watched(int id, EngineFactory design) {
    return new WatchedFactory(
        design, engineFaults(id),
        (key, version, nanos) -> {
          if (key.startsWith(FUTURE_PREFIX)) {
            coverage.add(Event.FUTURE_RECORDS, 1);
          } else {
            executions.add(new ExpiryCheck.Execution(id, key, version, nanos));
          }
        },
        engine -> onOpened(id, engine));
  }

  SimCluster cluster() {
    return cluster;
  }

  EngineFaults engineFaults(int id) {
    return engineFaults.computeIfAbsent(
        id, _ -> new EngineFaults(cluster.runtime().entropy().child("corruption").stream(SimCluster.owner(id))));
  }

  List<ExpiryCheck.Execution> executions() {
    return executions;
  }

  /// The members whose power is on.
  List<Node> running() {
    return cluster.layout().activeIds().stream().map(cluster::node).filter(Objects::nonNull).toList();
  }

  WatchedEngine engine(int id) {
    return Objects.requireNonNull(engines.get(id));
  }

  /// What each owner stores of each key.
  Map<String, List<Copy>> copies(Collection<String> keys) {
    Ring ring = cluster.layout().ring();
    Map<String, List<Copy>> copies = new LinkedHashMap<>();
    for (String key : keys) {
      long hash = KeyHash.of(new UnsafeBuffer(key.getBytes(StandardCharsets.US_ASCII)), 0, key.length());
      copies.put(key, Arrays.stream(ring.preferences(ring.partitionOf(hash)))
          .mapToObj(id -> engine(id).copy(id, key, cluster.layout().fence())).toList());
    }
    return copies;
  }

  /// Has a serving node take a record while `setClock` has put its clock a year ahead.
  void writeFromFuture(int id, LongConsumer setClock) {
    Node node = cluster.node(id);
    if (node == null || node.state() != NodeState.SERVING) {
      return;
    }
    cluster.runtime().deliver(SimCluster.owner(id), 0, "future version", () -> {
      Ring ring = node.topology().layout().ring();
      ReplicaWrite write = new ReplicaWrite();
      for (int i = 0; i < 1_000; i++) {
        write.key.wrapText(FUTURE_PREFIX + i);
        write.keyHash = KeyHash.of(write.key.buffer(), 0, write.key.length());
        if (ring.rankOf(ring.partitionOf(write.keyHash), id) >= 0) {
          setClock.accept(YEAR_MILLIS);
          write.version = new HybridTime(cluster.runtime().environment(SimCluster.owner(id)).clock(), 0).next();
          write.value.wrap(new UnsafeBuffer(new byte[] {StoredValue.header(scenario.versionMode())}), 0, 1);
          write.budgetMillis = scenario.timeoutMillis();
          node.replica().write(write, new IgnoredAnswers());
          setClock.accept(0);
          return;
        }
      }
    });
  }

  private static final class IgnoredAnswers implements AnswerSink {
    @Override
    public void onValue(ReplicaValue message) {}

    @Override
    public void onAck(ReplicaAck message) {}

    @Override
    public void onPage(ReplicaPage message) {}
  }

  /// Cuts a running node's power, or kills it.
  void stop(int id, boolean isPowerCut) {
    count(Objects.requireNonNull(cluster.node(id)));
    coverage.add(Event.STOPS_DURING_CHANGES, cluster.layout().isChanging() ? 1 : 0);
    if (isPowerCut) {
      cluster.powerCut(id);
    } else {
      cluster.kill(id);
    }
  }

  private void count(EngineEvent event) {
    switch (event) {
      case EngineEvent.FlushEnded _ -> coverage.add(Event.FLUSHES, 1);
      case EngineEvent.CompactionEnded _, EngineEvent.MergeEnded _, EngineEvent.CollectionEnded _ ->
          coverage.add(Event.COMPACTIONS, 1);
      case EngineEvent.Failed _ -> coverage.add(Event.ENGINE_FAILURES, 1);
      default -> {}
    }
  }

  /// Counts what a node has done since it started.
  private void count(Node node) {
    NodeMetrics metrics = node.metrics();
    coverage.add(Event.INCOMPLETE_TRANSFERS, metrics.transfer().incompleteRounds());
    coverage.add(Event.TRANSFERRED_RECORDS, metrics.transfer().recordsSent());
    coverage.add(Event.CLEANUPS, metrics.purge().cleanups());
    coverage.add(Event.FENCED_WRITES, metrics.purge().tooOldWrites() + metrics.purge().droppedWrites());
    coverage.add(Event.TIMEOUTS, metrics.coordinator().timedOut());
    ReadPolicy.Kind policy = scenario.config().reads().policy().kind();
    // The other policies make extra reads even if no replica fails or is late.
    if (policy == ReadPolicy.Kind.ASK_R || policy == ReadPolicy.Kind.SPECULATIVE) {
      coverage.add(Event.EXTRA_READS, metrics.coordinator().extraReads());
    }
    coverage.add(Event.READ_REPAIRS, metrics.coordinator().repairWrites());
    coverage.add(Event.SLOW_REPLICA_WAITS, metrics.coordinator().slowReplicaWaits());
    coverage.add(Event.HINTS_STORED, metrics.hints().kept());
    coverage.add(Event.HINTS_REPLAYED, metrics.hints().handedBack());
    coverage.add(Event.HINTS_DROPPED, scenario.keepsHints() ? metrics.hints().dropped() : 0);
    coverage.add(Event.COMPLETE_REPAIRS, metrics.repair().completeRounds());
    coverage.add(Event.INCOMPLETE_REPAIRS, metrics.repair().incompleteRounds());
    coverage.add(Event.REPAIRED_RECORDS, metrics.repair().recordsSent());
    coverage.add(Event.STALLED_WRITES, metrics.replica().parkedEver());
    coverage.add(Event.FULL_QUEUES, metrics.replica().overloaded());
    coverage.add(Event.EXPIRED_REQUESTS, metrics.replica().expired());
    coverage.add(Event.FAILED_READS, metrics.replica().failed() - metrics.replica().failedWrites());
    coverage.add(Event.FAILED_WRITES, metrics.replica().failedWrites());
  }
}
