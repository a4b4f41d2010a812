package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.version.VectorClock;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineListener;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.JobHandle;
import org.rumbench.simulation.ScaledOptions;
import org.rumbench.simulation.SimCluster;

/// A simulated cluster with one client that does one thing at a time and reports in lines of text what happened.
///
/// A step that changes something lasts [#STEP_NANOS] of virtual time, or as long as its request if that is longer, so
/// that all nodes have noticed it before the next step; queries take no time. Equal seeds and calls give equal lines.
/// Single-threaded.
public final class StoryCluster {
  /// How long each step lasts: a second.
  public static final long STEP_NANOS = 1_000_000_000;

  private static final long LIMIT_NANOS = 600 * STEP_NANOS;
  /// Others dial a restarted node again within this time.
  private static final long MOST_STARTING_NANOS = 5 * STEP_NANOS;
  private static final String CLIENT = "client";

  private final SimCluster cluster;
  private final MembershipSteps membership;
  private final Conversation conversation;
  private final Environment environment;
  private final long startNanos;
  private final long startMillis;
  /// What gets have shown, by key and text: two keys, or two lives of a node, can have clocks that look the same.
  private final Map<Shown, VectorClock> contexts = new HashMap<>();
  private final Map<Integer, EngineHistory> histories = new HashMap<>();
  private final SiblingCauses causes = new SiblingCauses();
  private final RandomGenerator fillOrder;
  private @Nullable ClusterClient client;

  private record Shown(String key, String text) {}

  /// A cluster whose nodes all serve.
  public StoryCluster(long seed, int nodes, ClusterConfig config, EngineFactory design) {
    ReplicaSpec replica = new ReplicaSpec(
        design, ScaledOptions.scaledDown(design), Durability.BUFFERED, EngineListener.NONE);
    cluster = new SimCluster(SimCluster.Spec.of(seed, nodes, config, replica), id -> {
      history(id).onRestart();
      return history(id);
    });
    fillOrder = Entropy.of(seed).stream("fill");
    conversation = new Conversation(cluster.runtime()::nanos);
    membership = new MembershipSteps(cluster, id -> node(id).listen(conversation.at(id)));
    environment = cluster.runtime().environment(CLIENT);
    IntStream.range(0, nodes).forEach(this::powerOn);
    cluster.awaitWhole(LIMIT_NANOS);
    environment.scheduler().execute(() -> client =
        new ClusterClient(config, cluster.view(), environment, cluster.network().endpoint(CLIENT)));
    cluster.runtime().runUntil(() -> client != null && client.isConnected(), LIMIT_NANOS);
    passUntil((nanos() / STEP_NANOS + 1) * STEP_NANOS);
    startNanos = nanos();
    startMillis = environment.clock().wallMillis();
  }

  private EngineHistory history(int id) {
    return histories.computeIfAbsent(id, _ -> new EngineHistory());
  }

  private void powerOn(int id) {
    cluster.powerOn(id);
    node(id).listen(conversation.at(id));
  }

  private Node node(int id) {
    Node node = cluster.node(id);
    if (node == null) {
      throw new IllegalStateException("node " + id + " is down");
    }
    return node;
  }

  /// Number of node ids ever used; they start at 0.
  public int nodes() {
    return cluster.idBound();
  }

  /// Whether a node belongs to the present view.
  boolean isMember(int id) {
    return cluster.view().contains(id);
  }

  /// Runs a membership command, and a step after it.
  List<String> change(Function<MembershipSteps, List<String>> command) {
    long beginNanos = nanos();
    List<String> lines = new ArrayList<>(command.apply(membership));
    passUntil(nanos() + STEP_NANOS);
    lines.addAll(HandbackTale.tell(conversation.take(), beginNanos));
    return lines;
  }

  /// The storage engine of a running node.
  EngineView engine(int id) {
    return new EngineView(cluster.runtime(), id, node(id).replica(), history(id));
  }

  /// Runs a job of a node's engine, and a step after it.
  List<String> run(int id, Function<Replica, JobHandle> job) {
    return change(_ -> engine(id).run(job));
  }

  /// Writes many keys, lets a step pass, and lists the background work of the first running node.
  List<String> fill(int count) {
    int shown = cluster.layout().activeIds().stream().filter(this::isOn).findFirst().orElse(0);
    int before = history(shown).jobs().size();
    List<String> lines = change(_ -> List.of(Fill.run(count, fillOrder, this::complete)));
    lines.addAll(Fill.backgroundWork(shown, history(shown).jobs().stream().skip(before).toList()));
    return lines;
  }

  /// How membership changes ended in the background since the last call.
  List<String> takeOutcomes() {
    return membership.takeOutcomes();
  }

  /// Whether a node's process runs.
  public boolean isOn(int id) {
    return cluster.node(id) != null;
  }

  /// How long it has served, in virtual time.
  public long ageNanos() {
    return nanos() - startNanos;
  }

  private long nanos() {
    return cluster.runtime().nanos();
  }

  private void passUntil(long nanos) {
    cluster.runtime().runFor(Math.max(0, nanos - nanos()));
  }

  /// Writes a value.
  public List<String> put(String key, String value) {
    return put(key, value, Way.ANY);
  }

  List<String> put(String key, String value, Way way) {
    ByteRegion keyBytes = new ByteRegion().wrapText(key);
    ByteRegion valueBytes = new ByteRegion().wrapText(value);
    return ask(key, new ClientOperation().put(
        keyBytes.buffer(), 0, keyBytes.length(), valueBytes.buffer(), 0, valueBytes.length())
        .ttlMillis(way.ttlMillis()).via(way.via()).after(context(key, way.after())), way);
  }

  /// Deletes a key.
  List<String> delete(String key, Way way) {
    ByteRegion keyBytes = new ByteRegion().wrapText(key);
    return ask(key, new ClientOperation().delete(keyBytes.buffer(), 0, keyBytes.length())
        .via(way.via()).after(context(key, way.after())), way);
  }

  /// The clock that the latest get of a key has shown as this text.
  private VectorClock context(String key, String shown) {
    VectorClock context = shown.isEmpty() ? VectorClock.NONE : contexts.get(new Shown(key, shown));
    if (context == null) {
      throw new Mistake("no get has shown the context " + Words.shown(shown) + " of " + Words.shown(key));
    }
    return context;
  }

  /// Reads a key with the cluster's own quorum.
  List<String> get(String key, Way way) {
    ByteRegion keyBytes = new ByteRegion().wrapText(key);
    return ask(key, new ClientOperation().get(keyBytes.buffer(), 0, keyBytes.length()).via(way.via()), way);
  }

  /// Reads a key and waits for `quorum` replicas; 0 is the cluster's own.
  public List<String> get(String key, int quorum) {
    ByteRegion keyBytes = new ByteRegion().wrapText(key);
    return ask(key, new ClientOperation().get(keyBytes.buffer(), 0, keyBytes.length()).quorum(quorum), Way.ANY);
  }

  private List<String> ask(String key, ClientOperation operation, Way way) {
    Opinions before = Opinions.of(cluster);
    long beginNanos = nanos();
    Request.End end = complete(operation);
    if (operation.kind() == ClientOperation.Kind.GET) {
      VectorClock context = end.siblings().context();
      contexts.put(new Shown(key, context.toString()), context);
    }
    passUntil(beginNanos + STEP_NANOS);
    List<Conversation.Step> said = conversation.take();
    Request request = new Request(operation.kind(), key, way.via(), owners(key), before, beginNanos, end);
    List<String> lines = new RequestTale(request, said, this::time, cluster.spec().config()).tell();
    long version = said.stream().map(Conversation.Step::exchange)
        .filter(each -> each.purpose == Exchange.Purpose.WRITE && each.nanos >= beginNanos)
        .mapToLong(each -> each.version).findFirst().orElse(-1);
    if (request.isRead()) {
      causes.explain(key, end.siblings().siblings()).ifPresent(lines::add);
    } else {
      causes.onWrite(key, version, way.after());
    }
    hints().stream().filter(hint -> hint.version == version)
        .forEach(hint -> lines.add("node " + hint.keeper + " keeps a hint for node " + hint.absent));
    lines.addAll(HandbackTale.tell(said, beginNanos));
    return lines;
  }

  private Request.End complete(ClientOperation operation) {
    Request.End[] end = new Request.End[1];
    environment.scheduler().execute(
        () -> client().submit(operation, ended -> end[0] = Request.End.of(ended, nanos())));
    if (!cluster.runtime().runUntil(() -> end[0] != null, LIMIT_NANOS)) {
      throw new IllegalStateException("a request has not ended after " + LIMIT_NANOS + " ns of virtual time");
    }
    return end[0];
  }

  private ClusterClient client() {
    ClusterClient begun = client;
    if (begun == null) {
      throw new IllegalStateException("the client has not begun");
    }
    return begun;
  }

  /// A wall time, counted from the same start as [#ageNanos].
  private String time(long millis) {
    return String.format(Locale.ROOT, "%.3f s", (millis - startMillis) / 1e3);
  }

  /// The nodes that a key belongs to, in the order of the ring; during a move, its new owner too.
  List<Integer> owners(String key) {
    Layout layout = cluster.layout();
    return IntStream.of(layout.owners(layout.ring().partitionOf(token(key)))).boxed().toList();
  }

  private static long token(String key) {
    ByteRegion bytes = new ByteRegion().wrapText(key);
    return KeyHash.of(bytes.buffer(), 0, bytes.length());
  }

  /// Ends a node's process as `kill -9` does. Its disk stays.
  public List<String> kill(int id) {
    cluster.kill(id);
    return step("node " + id + " is killed; its disk is kept");
  }

  /// Starts a node that was killed. The step begins when the other nodes have reached it, if they can.
  public List<String> start(int id) {
    if (membership.isLost(id)) {
      throw new Mistake("node " + id + " has lost its data and cannot return; use replace " + id + " or leave " + id);
    }
    long beginNanos = nanos();
    powerOn(id);
    Node node = node(id);
    cluster.runtime().runUntil(() -> node.state() == NodeState.SERVING, MOST_STARTING_NANOS);
    String state = node.state() == NodeState.SERVING ? "serves" : "is not serving yet";
    String time = Plain.millis(nanos() - beginNanos);
    boolean isReached = cluster.runtime().runUntil(() -> isReachedByAll(id), MOST_STARTING_NANOS);
    return pass(beginNanos, nanos() - beginNanos + STEP_NANOS, "node " + id + " " + state + " after " + time
        + (isReached ? ", and the others reach it after " + Plain.millis(nanos() - beginNanos)
            : "; not all others reach it"));
  }

  private boolean isReachedByAll(int id) {
    return cluster.layout().activeIds().stream().map(cluster::node).allMatch(node -> node == null || node.isLive(id));
  }

  /// Cuts the network between two nodes.
  public List<String> cut(int one, int other) {
    bothWays(one, other, cluster.network()::cut);
    return step(Plain.nodes(List.of(one, other)) + " are partitioned");
  }

  /// Restores the network between two nodes.
  public List<String> mend(int one, int other) {
    bothWays(one, other, cluster.network()::heal);
    return step(Plain.nodes(List.of(one, other)) + " can reach each other");
  }

  /// Partitions a node from all others. The client still reaches it.
  List<String> isolate(int id) {
    others(id).forEach(other -> bothWays(id, other, cluster.network()::cut));
    return step("node " + id + " is partitioned from the other nodes; it runs, and the client still reaches it");
  }

  /// Heals the partitions of one node.
  List<String> heal(int id) {
    reconnect(id);
    return step("node " + id + " is no longer partitioned");
  }

  /// Heals all partitions.
  List<String> healAll() {
    IntStream.range(0, nodes()).forEach(this::reconnect);
    return step("all partitions are healed");
  }

  private void reconnect(int id) {
    others(id).forEach(other -> bothWays(id, other, cluster.network()::heal));
  }

  private IntStream others(int id) {
    return IntStream.range(0, nodes()).filter(other -> other != id);
  }

  private static void bothWays(int one, int other, BiConsumer<String, String> change) {
    change.accept(SimCluster.owner(one), SimCluster.owner(other));
    change.accept(SimCluster.owner(other), SimCluster.owner(one));
  }

  /// Shows the Merkle trees of two running nodes.
  List<String> merkle(int one, int other) {
    return new MerkleDrawing(cluster.spec().config(), cluster.layout().ring(), node(one), node(other)).draw();
  }

  /// Runs a round of anti-entropy.
  List<String> repair() {
    if (cluster.layout().activeIds().stream().noneMatch(this::isOn)) {
      throw new Mistake("no node is running; start one");
    }
    long beginNanos = nanos();
    List<String> lines = RepairNarration.of(cluster.repair());
    passUntil(beginNanos + STEP_NANOS);
    lines.addAll(HandbackTale.tell(conversation.take(), beginNanos));
    return lines;
  }

  /// Purges tombstones.
  List<String> purge() {
    long beginNanos = nanos();
    List<String> lines = new ArrayList<>(PurgeNarration.purge(cluster));
    passUntil(beginNanos + STEP_NANOS);
    lines.addAll(HandbackTale.tell(conversation.take(), beginNanos));
    return lines;
  }

  /// The view, the purge fence and the tombstones.
  List<String> status() {
    return PurgeNarration.status(cluster);
  }

  /// Lets time pass.
  public List<String> pass(long nanos) {
    return pass(nanos(), nanos, String.format(Locale.ROOT, "%.1f s pass", nanos / 1e9));
  }

  private List<String> step(String what) {
    return pass(nanos(), STEP_NANOS, what);
  }

  private List<String> pass(long beginNanos, long nanos, String what) {
    passUntil(beginNanos + nanos);
    List<String> lines = new ArrayList<>(List.of(what));
    lines.addAll(HandbackTale.tell(conversation.take(), beginNanos));
    return lines;
  }

  /// What each node does, and how the others see it.
  public List<String> members() {
    Layout layout = cluster.layout();
    return Stream.concat(Opinions.of(cluster).lines().stream(),
        layout.epoch() == 1 ? Stream.empty() : Stream.of(layout.describe())).toList();
  }

  /// Which node keeps how many writes for which other.
  public List<String> keepers() {
    Map<String, List<String>> keys = new TreeMap<>();
    for (Hint hint : hints()) {
      String pair = "node " + hint.keeper + " keeps hints for node " + hint.absent;
      keys.computeIfAbsent(pair, _ -> new ArrayList<>()).add(hint.key);
    }
    List<String> lines = new ArrayList<>();
    keys.forEach((pair, kept) -> lines.add(pair + ": " + Plain.count(kept.size(), "hint") + ", " + Plain.keys(kept)));
    return lines.isEmpty() ? List.of("no running node keeps a hint") : lines;
  }

  /// A write that a node keeps for another.
  private record Hint(int keeper, int absent, String key, long version) {}

  private List<Hint> hints() {
    List<Hint> hints = new ArrayList<>();
    for (int keeper = 0; keeper < nodes(); keeper++) {
      Node node = cluster.node(keeper);
      for (int absent = 0; node != null && absent < nodes(); absent++) {
        int target = absent;
        node.readHints(target, write -> hints.add(new Hint(node.id(), target, write.key.text(), write.version)));
      }
    }
    return hints;
  }

  /// Where a key is on the ring, and which nodes it therefore belongs to.
  public List<String> place(String key) {
    long token = token(key);
    Ring ring = cluster.layout().ring();
    return List.of(String.format(Locale.ROOT, "%s has token %016x, in partition %d of %d of the ring",
        Words.shown(key), token, ring.partitionOf(token), ring.partitionCount()),
        (cluster.layout().epoch() == 1
            ? "the first " + ring.replicas() + " nodes from there are its replicas: "
            : "its replicas in epoch " + cluster.layout().epoch() + " are ") + Plain.nodes(owners(key)));
  }
}
