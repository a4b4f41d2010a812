package org.rumbench.cluster.node;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.change.Changes;
import org.rumbench.cluster.change.ViewFile;
import org.rumbench.cluster.change.ViewStore;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.membership.NodeLife;
import org.rumbench.cluster.message.Hello;
import org.rumbench.cluster.message.MembershipMessage;
import org.rumbench.cluster.message.MembershipMessage.Kind;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.topology.ChangeRequest;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.LayoutCodec;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.RandomStream;
import org.rumbench.storage.Storage;

/// A node's place in the cluster: gets its directory admitted, and learns, stores and passes on views and addresses.
///
/// A new directory is admitted once every other member has stored its life, or once a view names it as joining. So
/// whoever it meets later can tell if the node comes back without that directory.
final class Membership {
  /// Heartbeats after which a joining node gives up on its seeds: 30 s.
  private static final int SEED_TICKS = 120;

  final Completion admitted = new Completion();
  final Completion joined = new Completion();
  final Completion removed = new Completion();
  private final Node node;
  private final ClusterConfig config;
  private final ClusterView given;
  private final Member self;
  private final Topology topology;
  private final PeerLinks links;
  final ViewStore store;
  final Changes changes;
  private final SeedProbe probe;
  private final BitSet witnesses = new BitSet();
  private List<NodeAddress> seeds = List.of();
  private int replacedId = Layout.NOBODY;
  private boolean isStopped;

  Membership(
      Node node, ClusterConfig config, ClusterView given, Environment environment, Network network, Storage directory,
      PeerLinks links) {
    this.node = node;
    this.config = config;
    this.given = given;
    this.self = given.member(node.id());
    this.topology = node.topology();
    this.links = links;
    RandomStream random = environment.entropy().stream("membership");
    // Runs repeat their seeds, so the id depends on time and place too.
    long directoryId =
        Entropy.mix(random.nextLong() + environment.clock().wallMicros()) + self.address().toString().hashCode();
    this.store = new ViewStore(directory, new ViewFile(directoryId, topology.layout()), failure -> {
      if (!admitted.isDone()) {
        node.fail(failure);
      }
    });
    this.changes = new Changes(new NodeChangeHost(node, links, this, environment.scheduler()), topology, store, random);
    this.probe = new SeedProbe(config, network, this::onProbed, this::refuse);
  }

  void joinThrough(List<NodeAddress> addresses, int replaced) {
    seeds = List.copyOf(addresses);
    replacedId = replaced;
  }

  /// Reads the stored view, or computes the first, and stores it with this life.
  Completion open(long life, boolean hasOlderRecords) {
    store.load();
    ViewFile file = store.file();
    if (!file.isAdmitted) {
      if (hasOlderRecords && !seeds.isEmpty()) {
        throw new IllegalArgumentException("node " + self.id() + " already has data; join with an empty directory");
      }
      file.setLayout(seeds.isEmpty() ? Layout.initial(config, given) : topology.layout());
    } else if (file.layout().isGone(self.id())) {
      throw new IllegalArgumentException(removal());
    } else if (!file.layout().conflictWith(config).isEmpty()) {
      throw new IllegalArgumentException(file.layout().conflictWith(config));
    }
    if (hasOlderRecords) {
      file.lives.add(NodeLife.UNRECORDED);
      given.members().forEach(member -> file.peerLives.putIfAbsent(member.id(), NodeLife.UNRECORDED));
    }
    file.lives.add(life);
    take(file.layout().withAddresses(given.members()));
    if (file.layout().endedMoves() > 0) {
      node.gate.fenceReads(file.layout().epoch()); // An earlier life may have cleaned up under this view.
    }
    Completion stored = new Completion();
    store.save(stored::complete);
    return stored;
  }

  /// The node listens and dials.
  void begin() {
    if (store.file().isAdmitted) {
      onAdmitted();
    } else if (isOutside()) {
      probe.call(seeds);
    } else {
      admitIfWitnessed();
    }
  }

  private boolean isOutside() {
    return topology.epoch() == 0;
  }

  private boolean isActive() {
    return admitted.isDone() && !isStopped && topology.layout().isActive(self.id());
  }

  private void admitIfWitnessed() {
    witnesses.set(self.id());
    List<Integer> voters = topology.layout().voters();
    // A directory with records is not empty; a majority confirms its settings, and can then replace a lost node.
    int needed = store.file().lives.contains(NodeLife.UNRECORDED) ? voters.size() / 2 + 1 : voters.size();
    if (!store.file().isAdmitted && voters.stream().filter(witnesses::get).count() >= needed) {
      admit();
    }
  }

  private void admit() {
    store.file().isAdmitted = true;
    store.save(this::onAdmitted);
  }

  private void onAdmitted() {
    admitted.complete();
    changes.onEpoch();
  }

  /// The node serves, or its replica has passed the barrier.
  void advance() {
    if (isActive()) {
      changes.advance();
      node.purges().advance();
      if (node.state() == NodeState.SERVING && topology.layout().joiningId() != self.id() && !joined.isDone()) {
        joined.complete();
      }
    }
  }

  String progress() {
    return changes.progress();
  }

  long lifeOf(int peerId) {
    return store.file().peerLives.getOrDefault(peerId, 0L);
  }

  /// Whether a peer belongs to this cluster. Fails the node if the peer knows it with another directory.
  boolean accepts(Hello hello) {
    boolean isSameCluster = hello.clusterId == topology.layout().clusterId();
    if (isOutside() || hello.epoch == 0 || (!isSameCluster && store.file().isAdmitted)) {
      return false;
    }
    if (hello.receiverLife != 0 && !store.file().lives.contains(hello.receiverLife)) {
      refuse("node " + self.id() + " starts with an older or empty directory: node " + hello.senderId
          + " has met it with a later one; start it with that, or replace it");
    } else if (!isSameCluster) {
      refuse("node " + self.id() + " and node " + hello.senderId + " differ in their first members, cluster.replicas, "
          + "cluster.virtualNodes or version.mode; start them with the same");
    }
    return !isStopped;
  }

  private void refuse(String line) {
    node.fail(new IllegalStateException(line));
  }

  /// The handshake of a peer or client is over.
  void onGreeted(Link link) {
    link.share(topology.layout());
    if (!link.isClient()) {
      link.send(announcement());
    }
  }

  private MembershipMessage announcement() {
    return MembershipMessage.of(Kind.ANNOUNCE, topology.epoch())
        .with(LayoutCodec.bytesOf(out -> LayoutCodec.writeMember(self, out)));
  }

  /// Returns false if the message is malformed, or not for this sender to send.
  boolean onMessage(Link link, MembershipMessage message) {
    if (message.kind == Kind.ANNOUNCE) {
      return onAnnounce(link, LayoutCodec.parse(message.payload, LayoutCodec::readMember));
    }
    if (link.isClient()) {
      return message.kind == Kind.JOIN && onJoin(link, LayoutCodec.parse(
          message.payload, in -> ChangeRequest.join(LayoutCodec.readMember(in), in.readLong(), in.readInt())));
    }
    link.viewEpoch = Math.max(link.viewEpoch, message.epoch);
    link.share(topology.layout());
    if (message.kind == Kind.VIEW) {
      Layout layout = LayoutCodec.decode(message.payload);
      if (layout == null) {
        return false;
      }
      learn(layout);
    } else if (message.kind == Kind.WITNESSED) {
      witnesses.set(link.peerId);
      admitIfWitnessed();
    } else {
      onChangeMessage(link.peerId, message);
    }
    return true;
  }

  void onChangeMessage(int from, MembershipMessage message) {
    if (!isActive()) {
      return;
    }
    if (message.kind == Kind.PURGE_POLL || message.kind == Kind.PURGE_REPORT) {
      node.purges().onMessage(from, message);
    } else {
      changes.onMessage(from, message);
    }
  }

  private boolean onAnnounce(Link link, @Nullable Member member) {
    if (member == null) {
      return false;
    }
    boolean isOwnWord = link.isClient() ? !isLinked(member.id()) : member.id() == link.peerId;
    Layout moved = topology.layout().withAddresses(List.of(member));
    if (isOwnWord && !moved.view().equals(topology.view())) {
      take(moved);
      links.forEach(other -> other.sendView(moved));
    }
    if (!link.isClient()) {
      store.file().peerLives.put(link.peerId, link.life);
      store.save(() -> link.send(MembershipMessage.of(Kind.WITNESSED, link.viewEpoch)));
      advance();
    }
    return true;
  }

  private boolean isLinked(int nodeId) {
    return nodeId == self.id() || links.reaches(nodeId);
  }

  private boolean onJoin(Link link, @Nullable ChangeRequest request) {
    if (request == null || !isActive()) {
      return false;
    }
    changes.request(request, link.connection()::isOpen).onDone(failure -> {
      if (failure != null && !isStopped) {
        link.send(MembershipMessage.of(Kind.REFUSED, topology.epoch())
            .with(String.valueOf(failure.getMessage()).getBytes(StandardCharsets.UTF_8)));
      }
    });
    return true;
  }

  Completion request(ChangeRequest request) {
    if (isActive()) {
      return changes.request(request, () -> true);
    }
    Completion refused = new Completion();
    refused.fail(new IllegalStateException("node " + self.id() + " is not a running member; ask another node"));
    return refused;
  }

  private void onProbed(Layout layout) {
    if (!isOutside()) {
      if (layout.clusterId() == topology.layout().clusterId()) {
        probe.ask(announcement());
        learn(layout);
      }
      probe.hangUp();
    } else if (!layout.conflictWith(config).isEmpty()) {
      refuse(layout.conflictWith(config));
    } else if (layout.hasAdmitted(self.id(), store.file().directoryId)) {
      probe.hangUp();
      learn(layout);
      admit();
    } else {
      probe.ask(MembershipMessage.of(Kind.JOIN, 0).with(LayoutCodec.bytesOf(out -> {
        LayoutCodec.writeMember(self, out);
        out.writeLong(store.file().directoryId);
        out.writeInt(replacedId);
      })));
    }
  }

  /// Takes a decided layout if it is newer, and its addresses of the members that this node does not reach.
  void learn(Layout heard) {
    Layout former = topology.layout();
    Layout layout =
        heard.withAddresses(former.view().members().stream().filter(member -> isLinked(member.id())).toList());
    if (layout.epoch() < former.epoch() || layout.view().equals(former.view()) || former.isGone(self.id())) {
      return;
    }
    boolean isRemoved = layout.isGone(self.id());
    // Every member has stored a closed fence before the purge that follows it.
    if (!isRemoved && former.epoch() > 0
        && layout.fence().purges() > former.fence().purges() + (former.fence().isClosing() ? 1 : 0)) {
      refuse("node " + self.id() + " starts with a directory from before a purge, which would bring deleted keys back; replace it");
      return;
    }
    links.forEach(link -> {
      if (isRemoved || link.isClient() || layout.isGone(link.peerId)) {
        link.share(layout);
      }
    });
    take(layout);
    if (isRemoved) {
      links.announce(false);
    }
    store.save(isRemoved ? this::onRemoved : this::advance);
    if (layout.epoch() > former.epoch() && admitted.isDone()) {
      changes.onEpoch();
    }
  }

  private void take(Layout layout) {
    node.cleanup().beforeView(layout);
    store.file().setLayout(layout);
    node.gate.fence(layout.history().fenceEpoch());
    node.gate.fenceReads(layout.fence().epoch());
    node.replica().onView(layout.fence());
    topology.set(layout);
  }

  boolean drainReads(int epoch) {
    node.gate.fenceReads(epoch);
    return node.gate.hasPassedBarrier();
  }

  private void onRemoved() {
    if (node.state() == NodeState.STARTING) {
      refuse(removal());
    } else {
      stop(new IllegalStateException("the join of node " + self.id() + " was aborted"));
      node.stop();
    }
    removed.complete();
  }

  private String removal() {
    return "node " + self.id() + " was removed from the cluster; join with an empty directory and a new id";
  }

  /// Called with each heartbeat.
  void tick() {
    store.flush();
    probe.tick(this::unlinkedAddresses);
    if (isActive()) {
      node.cleanup().tick();
      node.purges().tick();
      changes.tick();
    } else if (!isOutside()) {
      admitIfWitnessed();
    } else if (probe.silentTicks() > SEED_TICKS) {
      refuse("no member of cluster " + config.name() + " answers at " + seeds + "; give the address of one that runs");
    } else if (!probe.isCalling()) {
      probe.call(seeds);
    }
  }

  private List<NodeAddress> unlinkedAddresses() {
    List<NodeAddress> addresses = new ArrayList<>();
    for (int id : topology.layout().activeIds()) {
      if (id != self.id() && links.peer(id) == null) {
        addresses.add(topology.view().member(id).address());
      }
    }
    if (isOutside() || !addresses.isEmpty()) {
      addresses.addAll(seeds);
    }
    return addresses;
  }

  void stop(RuntimeException cause) {
    isStopped = true;
    store.stop();
    probe.hangUp();
    changes.stop();
    if (!joined.isDone()) {
      joined.fail(cause);
    }
  }
}
