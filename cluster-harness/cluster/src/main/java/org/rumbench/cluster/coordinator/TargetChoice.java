package org.rumbench.cluster.coordinator;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.topology.Topology;

/// Chooses the targets of each partition: always its replicas in a strict quorum. In a sloppy one the next node of the ring
/// that is up stands in for each replica that is down, from the same data centre and if possible from a rack that has no copy.
///
/// Only nodes that are down get a stand-in, on which most coordinators agree; a suspect is reached by others, who would look
/// for its records there. One owner; choices are kept until the health of a node changes.
final class TargetChoice {
  private final Topology topology;
  private final Peers peers;
  private final boolean isSloppy;
  private Targets[] replicas = {};
  private @Nullable Targets[] chosen = {};
  private long epoch = -1;
  private boolean isAnyDown;

  TargetChoice(Topology topology, Peers peers, boolean isSloppy) {
    this.topology = topology;
    this.peers = peers;
    this.isSloppy = isSloppy;
    topology.onChange(this::rebuild);
    rebuild();
  }

  private void rebuild() {
    replicas = new Targets[topology.ring().partitionCount()];
    String[] centres = new String[Topology.ID_BOUND];
    Arrays.fill(centres, "");
    topology.view().members().forEach(member -> centres[member.id()] = member.dataCentre());
    Arrays.setAll(
        replicas, partition -> Targets.of(topology.layout(), partition, centres[peers.localId()], id -> centres[id]));
    chosen = new @Nullable Targets[isSloppy ? replicas.length : 0];
    epoch = -1;
  }

  /// The targets without stand-ins.
  Targets ownersOf(int partition) {
    return replicas[partition];
  }

  Targets of(int partition) {
    if (!isSloppy || !isAnyDown()) {
      return replicas[partition];
    }
    Targets targets = chosen[partition];
    if (targets == null) {
      targets = choose(partition);
      chosen[partition] = targets;
    }
    return targets;
  }

  private boolean isAnyDown() {
    if (epoch != peers.livenessEpoch()) {
      epoch = peers.livenessEpoch();
      Arrays.fill(chosen, null);
      isAnyDown = topology.view().members().stream().anyMatch(member -> peers.health(member.id()) == Health.DOWN);
    }
    return isAnyDown;
  }

  private Targets choose(int partition) {
    int[] owners = replicas[partition].nodes;
    int[] nodes = Arrays.copyOf(owners, 2 * owners.length);
    int[] absent = new int[owners.length];
    int count = 0;
    for (int owner : owners) {
      int standIn = peers.health(owner) == Health.DOWN ? standIn(partition, owner, nodes, owners.length + count) : -1;
      if (standIn >= 0 && owners.length + count < Integer.SIZE - 1) {
        nodes[owners.length + count] = standIn;
        absent[count++] = owner;
      }
    }
    return count == 0
        ? replicas[partition]
        : replicas[partition].withStandIns(Arrays.copyOf(nodes, owners.length + count), Arrays.copyOf(absent, count));
  }

  /// The next node after the partition's own that is up and not among the first `count` of `nodes`; -1 when there is none.
  private int standIn(int partition, int absent, int[] nodes, int count) {
    Ring ring = topology.ring();
    String centre = topology.view().member(absent).dataCentre();
    int next = -1;
    for (int step = 1; step < ring.partitionCount(); step++) {
      int candidate = Arrays.stream(ring.preferences((partition + step) % ring.partitionCount()))
          .filter(node -> topology.view().member(node).dataCentre().equals(centre)).findFirst().orElse(absent);
      boolean isFree = peers.health(candidate) == Health.UP && !topology.layout().isInTransit(candidate)
          && Arrays.stream(nodes, 0, count).noneMatch(node -> node == candidate);
      if (isFree && isOnAnotherRack(candidate, nodes, count)) {
        return candidate;
      }
      next = isFree && next < 0 ? candidate : next;
    }
    return next;
  }

  private boolean isOnAnotherRack(int candidate, int[] nodes, int count) {
    ClusterView view = topology.view();
    Member member = view.member(candidate);
    return Arrays.stream(nodes, 0, count)
        .noneMatch(node -> peers.health(node) == Health.UP && view.member(node).isOnRackOf(member));
  }
}
