package org.rumbench.cluster.coordinator;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.QuorumCode;
import org.rumbench.cluster.topology.Layout;

/// The nodes that requests for one partition go to at one epoch: its N replicas, its new owner while it moves, and in
/// a sloppy quorum stand-ins that take the places of those that are down. Masks have bit i for the i-th target.
final class Targets {
  static final Targets NONE = new Targets(0, new int[0], 0, -1, new int[0], new int[1]);

  final int epoch;
  /// The replicas, the new owner and the stand-ins, in this order; not to be changed.
  final int[] nodes;
  private final int replicas;
  /// The replica that hands the partition over; -1 at rest.
  private final int outgoing;
  /// For each stand-in the node whose place it has.
  private final int[] absent;
  /// The owners in each data centre, as masks; first those in the coordinator's, which may be none.
  private final int[] centres;
  private final int places;
  private final @Nullable Quorum[] quorums;
  private @Nullable Quorum localQuorum;
  private @Nullable Quorum eachQuorum;

  private Targets(int epoch, int[] nodes, int replicas, int outgoing, int[] absent, int[] centres) {
    this.epoch = epoch;
    this.nodes = nodes;
    this.replicas = replicas;
    this.outgoing = outgoing;
    this.absent = absent;
    this.centres = centres;
    int taken = 0;
    for (int nodeId : absent) {
      taken |= 1 << indexOf(nodeId);
    }
    this.places = first(nodes.length) & ~taken;
    this.quorums = new @Nullable Quorum[replicas + 1];
  }

  /// The owners of a partition, without stand-ins, for a coordinator in the data centre `home`.
  static Targets of(Layout layout, int partition, String home, IntFunction<String> centreOf) {
    int outgoing = layout.next().rankOf(partition, layout.newOwner(partition));
    int[] owners = layout.owners(partition);
    Map<String, Integer> centres = new LinkedHashMap<>(Map.of(home, 0));
    for (int i = 0; i < owners.length; i++) {
      centres.merge(centreOf.apply(owners[i]), 1 << i, Integer::sum);
    }
    return new Targets(layout.epoch(), owners, layout.ring().replicas(), outgoing, NONE.absent,
        centres.values().stream().mapToInt(Integer::intValue).toArray());
  }

  /// With stand-ins for the `down` nodes; `all` has these targets and then the stand-ins.
  Targets withStandIns(int[] all, int[] down) {
    return new Targets(epoch, all, replicas, outgoing, down, centres);
  }

  private static int first(int count) {
    return (int) ((1L << count) - 1);
  }

  /// `needed` of the old owners and as many of the new ones, or what a [QuorumCode] asks of both.
  Quorum quorum(int needed) {
    if (needed == QuorumCode.LOCAL) {
      if (localQuorum == null) {
        localQuorum = majority(majority(Quorum.NONE, centres[0] & oldOwners()), centres[0] & newOwners());
      }
      return localQuorum;
    }
    if (needed == QuorumCode.EACH) {
      if (eachQuorum == null) {
        eachQuorum = majorityInEachCentre(majorityInEachCentre(Quorum.NONE, oldOwners()), newOwners());
      }
      return eachQuorum;
    }
    if (needed > replicas) {
      return joint(needed);
    }
    Quorum quorum = quorums[needed];
    if (quorum == null) {
      quorum = joint(needed);
      quorums[needed] = quorum;
    }
    return quorum;
  }

  private Quorum joint(int needed) {
    Quorum old = Quorum.NONE.and(placesOf(oldOwners()), needed);
    return outgoing < 0 ? old : old.and(placesOf(newOwners()), needed);
  }

  private Quorum majority(Quorum quorum, int owners) {
    return quorum.and(placesOf(owners), Integer.bitCount(owners) / 2 + 1);
  }

  private Quorum majorityInEachCentre(Quorum quorum, int owners) {
    Quorum all = quorum;
    for (int centre : centres) {
      all = (centre & owners) == 0 ? all : majority(all, centre & owners);
    }
    return all;
  }

  private int newOwners() {
    return outgoing < 0 ? oldOwners() : first(replicas + 1) & ~(1 << outgoing);
  }

  /// The targets in the coordinator's data centre, as a mask.
  int nearby() {
    return placesOf(centres[0]);
  }

  /// The targets whose replies a request with this quorum may wait for, as a mask.
  int scope(int needed) {
    return needed == QuorumCode.LOCAL ? nearby() : places;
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

  /// The `preferred` ones among `targets`, or all if there is none.
  static int prefer(int targets, int preferred) {
    return (targets & preferred) == 0 ? targets : targets & preferred;
  }
}
