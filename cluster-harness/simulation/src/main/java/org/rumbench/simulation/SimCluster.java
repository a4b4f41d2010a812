package org.rumbench.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.antientropy.RepairReport;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.node.ChangeTracker;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.cluster.replica.ReplicaLatencyListener;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.cluster.topology.ChangeRequest;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.trace.ThreadTimeline;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.cluster.trace.Tracer;
import org.rumbench.engine.EngineListener;
import org.rumbench.engine.budget.BudgetedFactory;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.sim.SimOptions;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.Storage;
import org.rumbench.storage.sim.HostModel;
import org.rumbench.storage.sim.MemoryMedium;
import org.rumbench.storage.sim.SimPageCache;
import org.rumbench.storage.sim.SimulatedDisk;

/// A cluster of real [Node]s in a simulation: each with a loop, workers and a disk of its own, over a [SimNetwork].
///
/// Nodes are owners `node-0`, `node-1` and so on. A node's disk outlives it; a power cut loses what was not synced.
/// Single-threaded; called from outside the simulation or from its tasks.
public final class SimCluster {
  private static final String NODE = "node-";
  private static final int PORT = 7000;

  /// Everything that determines what happens in a simulated cluster, except faults.
  ///
  /// @param seed        seed of every random draw
  /// @param nodes       number of nodes, 1 or more
  /// @param config      the cluster's settings; storage threads become simulated lanes, and each node has a loop
  /// @param replica     the design and its use
  /// @param link        how every link behaves
  /// @param disk        how every disk behaves
  /// @param options     of the simulated runtime
  /// @param noticeNanos time after which a node's peers notice that its power was cut
  public record Spec(
      long seed,
      int nodes,
      ClusterConfig config,
      ReplicaSpec replica,
      LinkModel link,
      SimulatedDisk disk,
      SimOptions options,
      long noticeNanos) {
    /// Checks the bounds.
    public Spec {
      if (nodes < config.quorums().replicas()) {
        throw new IllegalArgumentException(
            nodes + " nodes are fewer than " + config.quorums().replicas() + " replicas");
      }
    }

    /// A rack with solid-state disks, where a power cut is noticed after 300 ms.
    public static Spec of(long seed, int nodes, ClusterConfig config, ReplicaSpec replica) {
      return new Spec(seed, nodes, config, replica, LinkModel.steady(), SimulatedDisk.solidState(), SimOptions.DEFAULT,
          300_000_000);
    }

    /// This spec with other links.
    public Spec withLink(LinkModel other) {
      return new Spec(seed, nodes, config, replica, other, disk, options, noticeNanos);
    }

    /// This spec with other disks.
    public Spec withDisk(SimulatedDisk other) {
      return new Spec(seed, nodes, config, replica, link, other, options, noticeNanos);
    }

    /// This spec with another simulated runtime.
    public Spec withOptions(SimOptions other) {
      return new Spec(seed, nodes, config, replica, link, disk, other, noticeNanos);
    }
  }

  /// One node's place: its disk, and the node's present life if the power is on.
  private static final class Place {
    final String owner;
    SimDisk disk;
    Site site = Site.DEFAULT;
    /// Its join, if it is not one of the first members.
    @Nullable MembershipChange join;
    int replacedId = Layout.NOBODY;
    List<Integer> seedIds = List.of();
    /// The changes that its present life was asked for.
    final List<MembershipChange> asked = new ArrayList<>();
    @Nullable Node node;
    @Nullable TraceEndpoint tracing;

    Place(String owner, SimDisk disk) {
      this.owner = owner;
      this.disk = disk;
    }
  }

  private final Spec spec;
  private final SimRuntime runtime;
  private final SimNetwork network;
  private @Nullable ChangeTracker tracker;
  private final List<Place> places = new ArrayList<>();
  private final IntFunction<ReplicaSpec> replicas;
  private final @Nullable HostModel host;
  private @Nullable Tracer tracer;

  /// A cluster whose power is off.
  public SimCluster(Spec spec) {
    this(spec, id -> spec.replica().listener());
  }

  /// As [#SimCluster(Spec)], with a listener for the engine events of each node in place of the one in `spec`.
  public SimCluster(Spec spec, IntFunction<EngineListener> listeners) {
    this(spec, listeners, null);
  }

  /// As [#SimCluster(Spec, IntFunction)], on modelled machines in place of the disks in `spec` unless `host` is null.
  public SimCluster(Spec spec, IntFunction<EngineListener> listeners, @Nullable HostModel host) {
    this(id -> {
      ReplicaSpec used = spec.replica();
      return new ReplicaSpec(used.factory(), used.options(), used.durability(), listeners.apply(id), used.latencies());
    }, spec, host);
  }

  /// As [#SimCluster(Spec)], with a design and its use for each life of each node in place of those in `spec`.
  public static SimCluster withReplicas(Spec spec, IntFunction<ReplicaSpec> replicas) {
    return new SimCluster(replicas, spec, null);
  }

  /// The same on modelled machines, unless `host` is null.
  public SimCluster(IntFunction<ReplicaSpec> replicas, Spec spec, @Nullable HostModel host) {
    this.host = host;
    this.spec = spec;
    this.replicas = replicas;
    this.runtime = new SimRuntime(spec.seed(), spec.options());
    this.network = new SimNetwork(runtime, spec.link());
    for (int id = 0; id < spec.nodes(); id++) {
      places.add(new Place(owner(id), newDisk(id)));
    }
  }

  private SimDisk newDisk(int id) {
    return new SimDisk(runtime, owner(id), spec.disk(), host);
  }

  private static NodeAddress addressOf(int id) {
    return new NodeAddress(owner(id), PORT);
  }

  private ClusterView viewOf(IntStream ids) {
    return new ClusterView(1, ids.mapToObj(id -> places.get(id).site.member(id, addressOf(id))).toList());
  }

  private ChangeTracker tracker() {
    if (tracker == null) {
      tracker = new ChangeTracker(Layout.initial(spec.config(), viewOf(IntStream.range(0, spec.nodes()))));
    }
    return tracker;
  }

  /// Sets rack, data centre and weight of the first members; call it before any is switched on.
  public void setSites(IntFunction<Site> sites) {
    IntStream.range(0, spec.nodes()).forEach(id -> places.get(id).site = sites.apply(id));
    tracker = null;
  }

  /// The owner's name of a node.
  public static String owner(int id) {
    return NODE + id;
  }

  /// Whether an owner is a node and no client.
  public static boolean isNode(String owner) {
    return owner.startsWith(NODE);
  }

  /// The simulation it runs in.
  public SimRuntime runtime() {
    return runtime;
  }

  /// The network between its owners.
  public SimNetwork network() {
    return network;
  }

  /// Its present members.
  public ClusterView view() {
    return layout().view();
  }

  /// The newest view that any node has had, with its partition tables.
  public Layout layout() {
    return tracker().layout();
  }

  /// Whether a membership change is in progress or waiting.
  public boolean isChanging() {
    return tracker().isChanging();
  }

  /// The id that the next node gets.
  public int idBound() {
    return places.size();
  }

  /// Switches on a node that joins. Like the other changes it returns at once, and throws [IllegalArgumentException]
  /// with one line if the change is impossible.
  public MembershipChange join() {
    return join(Site.DEFAULT);
  }

  /// As [#join()], at a site.
  public MembershipChange join(Site site) {
    return join(site, Layout.NOBODY, List.of());
  }

  /// As [#join(Site)], in place of a stopped node unless `replacedId` is -1. The node calls `seedIds` first.
  public MembershipChange join(Site site, int replacedId, List<Integer> seedIds) {
    int id = places.size();
    MembershipChange change = tracker().expect(ChangeRequest.join(site.member(id, addressOf(id)), 0, replacedId));
    Place place = new Place(owner(id), newDisk(id));
    place.site = site;
    place.join = change;
    place.replacedId = replacedId;
    place.seedIds = seedIds;
    places.add(place);
    powerOn(id);
    return change;
  }

  /// Kills a node if it is on, and has a new one at its site take over its partitions.
  public MembershipChange replace(int id) {
    tracker().checkMajorityWithout(id, other -> node(other) != null);
    MembershipChange change = join(Site.of(view().member(id)), id, List.of());
    if (node(id) != null) {
      kill(id);
    }
    return change;
  }

  /// Has a node hand its partitions to the others and stop.
  public MembershipChange leave(int id) {
    return change(ChangeRequest.leave(id));
  }

  /// Declares a stopped node lost; the others take over its partitions.
  public MembershipChange remove(int id) {
    return change(ChangeRequest.remove(id));
  }

  /// Aborts the change in progress.
  public MembershipChange abort() {
    return change(ChangeRequest.abort());
  }

  private MembershipChange change(ChangeRequest request) {
    return change(tracker().memberToAsk(request, this::serves), request);
  }

  /// Asks a running node for a leave, a removal or an abort.
  public MembershipChange change(int viaId, ChangeRequest request) {
    Node node = Objects.requireNonNull(node(viaId), () -> owner(viaId) + " is off");
    MembershipChange change = tracker().expect(request);
    places.get(viaId).asked.add(change);
    runtime.deliver(
        owner(viaId), 0, "change", () -> node.change(request).onDone(cause -> tracker().onOutcome(change, cause)));
    return change;
  }

  /// Kills a node if it is on, and gives it an empty disk.
  public void loseDisk(int id) {
    if (places.get(id).node != null) {
      kill(id);
    }
    places.get(id).disk = newDisk(id);
  }

  /// What it was made from.
  public Spec spec() {
    return spec;
  }

  /// Returns a tracer in virtual time, to which the nodes report that are switched on from now on.
  public Tracer trace() {
    tracer = new Tracer(runtime::nanos, runtime::nanos, host == null ? null : runtime::timestamp);
    return tracer;
  }

  /// Switches one node on. It starts serving some time later.
  public void powerOn(int id) {
    Place place = places.get(id);
    if (node(id) != null) {
      throw new IllegalStateException(place.owner + " is on");
    } else if (place.node != null) {
      return; // It was removed.
    }
    Environment environment = runtime.environment(place.owner);
    ThreadTimeline loop = tracer == null ? null : tracer.newTimeline();
    Network endpoint = network.endpoint(place.owner, loop == null ? () -> {} : loop::onFlush);
    Storage storage = place.disk.open(environment);
    int laneCount = spec.config().threads().storageThreads();
    Lanes lanes = laneCount == 0 ? Lanes.inline() : new SimLanes(runtime, place.owner, laneCount);
    MembershipChange join = place.join;
    ClusterView view = viewOf(join == null ? IntStream.range(0, spec.nodes()) : IntStream.of(id));
    Node node = new Node(id, spec.config(), view, environment, endpoint, storage, replicaOf(id), lanes);
    place.node = node;
    tracker().watch(node);
    if (join != null) {
      node.joinThrough(Stream.concat(place.seedIds.stream(), layout().voters().stream())
          .filter(seed -> seed != id && seed != place.replacedId).map(SimCluster::addressOf).toList(), place.replacedId);
      node.joined().onDone(cause -> tracker().onOutcome(join, cause));
    }
    if (tracer != null && loop != null) {
      place.tracing = tracer.addNode(id, loop);
      node.trace(place.tracing);
      place.disk.traceWaits(tracer, place.tracing);
    }
    environment.scheduler().execute(node::start);
  }

  /// What an engine leaves of its memory budget goes to the page cache, unless reads bypass that.
  private ReplicaSpec replicaOf(int id) {
    ReplicaSpec used = replicas.apply(id);
    if (host != null && spec.config().threads().storageThreads() == 0) {
      // While a task runs, its clock lacks its waits for the device.
      ReplicaLatencyListener latencies = used.latencies();
      used = new ReplicaSpec(used.factory(), used.options(), used.durability(), used.listener(), (type, nanos) -> {
        long arrivalNanos = runtime.nanos() - nanos;
        runtime.timestamp(replyNanos -> latencies.onReply(type, replyNanos - arrivalNanos));
      });
    }
    SimPageCache cache = host == null || host.isDirectReads() ? null : places.get(id).disk.pageCache();
    return cache != null && used.factory() instanceof BudgetedFactory budgeted
        ? new ReplicaSpec(new BudgetedFactory(budgeted.design(), budgeted.budgetBytes(), cache::resize),
            used.options(), used.durability(), used.listener(), used.latencies())
        : used;
  }

  /// The files of a node.
  public MemoryMedium medium(int id) {
    return places.get(id).disk.medium();
  }

  /// The page cache of each node, by id; empty without modelled devices.
  public List<SimPageCache> pageCaches() {
    return places.stream().map(place -> place.disk.pageCache()).filter(Objects::nonNull).toList();
  }

  /// Switches all nodes on.
  public void powerOnAll() {
    layout().activeIds().forEach(this::powerOn);
  }

  /// Cuts one node's power: everything in memory is lost, and so may be what its disk had not synced.
  public void powerCut(int id) {
    Place place = switchOff(id);
    network.powerCut(place.owner, spec.noticeNanos());
    runtime.kill(place.owner);
    place.disk.powerCut();
  }

  /// Ends one node's process as `kill -9` does: everything in its memory is lost, but not what it had handed to its
  /// operating system, and its peers learn of it at once. [#powerOn] starts it again.
  public void kill(int id) {
    Place place = switchOff(id);
    network.kill(place.owner);
    runtime.kill(place.owner);
    place.disk.kill();
  }

  private Place switchOff(int id) {
    Place place = places.get(id);
    if (place.node == null) {
      throw new IllegalStateException(place.owner + " is off");
    }
    place.node = null;
    place.asked.forEach(change -> tracker().onOutcome(change, new IllegalStateException("node " + id + " stopped")));
    place.asked.clear();
    if (place.tracing != null) {
      place.tracing.close();
    }
    return place;
  }

  /// Makes every read and write of a node's disk take `times` as long, until it is set again.
  public void setDiskSlowness(int id, long times) {
    places.get(id).disk.setSlowness(times);
  }

  /// Whether the syncs of a node's disk fail from now on.
  public void setFailingSyncs(int id, boolean isFailing) {
    places.get(id).disk.setFailingSyncs(isFailing);
  }

  /// Whether a node's disk is out of space from now on.
  public void setDiskFull(int id, boolean isFull) {
    places.get(id).disk.setFull(isFull);
  }

  /// Lets a node's files grow by only `share` of their present size; an infinite share lifts the quota.
  public void setDiskQuota(int id, double share) {
    places.get(id).disk.setQuota(share);
  }

  /// The node with the given id; null if its power is off or it has been removed.
  public @Nullable Node node(int id) {
    Node node = places.get(id).node;
    return node == null || node.removed().isDone() ? null : node;
  }

  private boolean serves(int id) {
    Node node = node(id);
    return node != null && node.state() == NodeState.SERVING;
  }

  /// Has the first running node lead a round of anti-entropy, and runs the simulation until it has ended.
  public RepairReport repair() {
    Node leader = layout().activeIds().stream().map(this::node).filter(Objects::nonNull).findFirst()
        .orElseThrow(() -> new IllegalStateException("no node is running"));
    List<RepairReport> reports = new ArrayList<>();
    runtime.deliver(owner(leader.id()), 0, "repair", () -> leader.antiEntropy().repair(reports::add));
    if (!runtime.runUntil(() -> !reports.isEmpty(), 3_600_000_000_000L)) {
      throw new IllegalStateException("the repair has not ended after an hour of virtual time");
    }
    return reports.getFirst();
  }

  /// Asks the first serving node for a purge, and runs the simulation until it has ended. Returns one line on what
  /// holds the fence back, empty on success.
  public String purge() {
    Node node = layout().activeIds().stream().filter(this::serves).findFirst().map(this::node)
        .orElseThrow(() -> new IllegalStateException("no node is running"));
    List<String> outcome = new ArrayList<>();
    runtime.deliver(owner(node.id()), 0, "purge", () -> node.purges().request()
        .onDone(failure -> outcome.add(failure == null ? "" : String.valueOf(failure.getMessage()))));
    return runtime.runUntil(() -> !outcome.isEmpty(), 3_600_000_000_000L) ? outcome.getFirst() : node.purges().status();
  }

  /// Whether every member serves, has the newest view and sees all others serve.
  public boolean isWhole() {
    List<Integer> members = layout().activeIds();
    for (int id : members) {
      Node node = node(id);
      if (node == null || node.topology().epoch() != layout().epoch() || !members.stream().allMatch(node::isLive)) {
        return false;
      }
    }
    return true;
  }

  /// Runs until [#isWhole], for at most `limitNanos`; if it is not whole by then, fails with the nodes' states.
  public void awaitWhole(long limitNanos) {
    if (!runtime.runUntil(this::isWhole, limitNanos)) {
      List<String> states = new ArrayList<>();
      for (Place place : places) {
        Node node = place.node;
        states.add(place.owner + " " + (node == null ? "off" : node.state() + failure(node)));
      }
      throw new IllegalStateException(
          "the cluster is not whole after " + limitNanos + " ns of virtual time: " + String.join(", ", states));
    }
  }

  private static String failure(Node node) {
    RuntimeException failure = node.failure();
    return failure == null ? "" : " (" + failure + ")";
  }
}
