package org.rumbench.cluster.coordinator;

import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.topology.Layout;

/// The nodes that requests for one partition go to at one epoch: its N replicas, its new owner while it moves, and in
/// a sloppy quorum stand-ins that take the places of those that are down. Masks have bit i for the i-th target.
final class Targets {
  static final Targets NONE = new Targets(0, new int[0], 0, -1, new int[0]);

  final int epoch;
  /// The replicas, the new owner and the stand-ins, in this order; not to be changed.
  final int[] nodes;
  private final int replicas;
  /// The replica that hands the partition over; -1 at rest.
  private final int outgoing;
  /// For each stand-in the node whose place it has.
  private final int[] absent;
  private final int places;
  private final @Nullable Quorum[] quorums;

  private Targets(int epoch, int[] nodes, int replicas, int outgoing, int[] absent) {
    this.epoch = epoch;
    this.nodes = nodes;
    this.replicas = replicas;
    this.outgoing = outgoing;
    this.absent = absent;
    int taken = 0;
    for (int nodeId : absent) {
      taken |= 1 << indexOf(nodeId);
    }
    this.places = first(nodes.length) & ~taken;
    this.quorums = new @Nullable Quorum[replicas + 1];
  }

  /// The owners of a partition, without stand-ins.
  static Targets of(Layout layout, int partition) {
    int outgoing = layout.next().rankOf(partition, layout.newOwner(partition));
    return new Targets(layout.epoch(), layout.owners(partition), layout.ring().replicas(), outgoing, NONE.absent);
  }

  /// With stand-ins for the `down` nodes; `all` has these targets and then the stand-ins.
  Targets withStandIns(int[] all, int[] down) {
    return new Targets(epoch, all, replicas, outgoing, down);
  }

  private static int first(int count) {
    return (int) ((1L << count) - 1);
  }

  /// `needed` of the old owners and as many of the new ones.
  Quorum quorum(int needed) {
    if (needed > replicas) {
      return among(Quorum.NONE, -1, needed);
    }
    Quorum quorum = quorums[needed];
    if (quorum == null) {
      quorum = among(Quorum.NONE, -1, needed);
      quorums[needed] = quorum;
    }
    return quorum;
  }

  /// Adds to a quorum `needed` of the old owners in `mask`, and as many of the new ones.
  private Quorum among(Quorum quorum, int mask, int needed) {
    Quorum old = quorum.and(placesOf(oldOwners() & mask), needed);
    return outgoing < 0 ? old : old.and(placesOf(first(replicas + 1) & ~(1 << outgoing) & mask), needed);
  }

  private int placesOf(int owners) {
    int mask = owners;
    for (int target = nodes.length - absent.length; target < nodes.length; target++) {
      mask |= (owners >>> indexOf(standsInFor(target)) & 1) << target;
    }
    return mask & places;
  }

  /// N.
  int replicas() {
    return replicas;
  }

  /// The N replicas, as a mask. Only they are sure to have the partition's older records.
  int oldOwners() {
    return first(replicas);
  }

  /// Those who have a place, as a mask.
  int places() {
    return places;
  }

  /// The stand-ins among the targets, as a mask.
  int standIns() {
    return first(nodes.length) & ~first(nodes.length - absent.length);
  }

  /// Whose place a target has: -1 for an owner, which has its own.
  int standsInFor(int target) {
    int owners = nodes.length - absent.length;
    return target < owners ? -1 : absent[target - owners];
  }

  /// The place of a node among the targets, -1 when it is none.
  int indexOf(int nodeId) {
    for (int i = 0; i < nodes.length; i++) {
      if (nodes[i] == nodeId) {
        return i;
      }
    }
    return -1;
  }
}
