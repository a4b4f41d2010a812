package org.rumbench.cluster.topology;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.ring.Placement;
import org.rumbench.cluster.ring.Replication;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.version.Fence;
import org.rumbench.cluster.version.VersionMode;

/// One epoch of the cluster, as every node stores it. Immutable. Addresses are no part of what nodes agree on.
///
/// @param clusterId   hash of the first epoch: equal on nodes that were founded with the same members and settings
/// @param view        the epoch and the members, including those that join, leave or are lost
/// @param versionMode how values are stored
/// @param replication N, and the replicas per data centre
/// @param ring        the present owners
/// @param move        the change in progress; null if there is none
/// @param history     what earlier epochs decided
/// @param fence       how far tombstones are purged
public record Layout(
    long clusterId, ClusterView view, VersionMode versionMode, Replication replication, Ring ring, @Nullable Move move,
    History history, Fence fence) {
  /// Stands for no node.
  public static final int NOBODY = -1;
  /// Limit of partitions times N, so that a layout with two tables fits in one frame.
  static final int MAX_COPIES = 1_000_000;

  /// A join, a leave or, with both ids, a replacement.
  ///
  /// @param joiningId the new member, or [#NOBODY]
  /// @param leavingId the member that goes, or [#NOBODY]
  /// @param next      the owners afterwards; each row differs from the present one in at most one slot
  public record Move(int joiningId, int leavingId, Ring next) {}

  /// What earlier epochs decided.
  ///
  /// @param fenceEpoch  the epoch at which the latest move began; replicas refuse requests of older epochs
  /// @param lost        members that will never return
  /// @param retired     ids of former members, which are never used again
  /// @param directories for each member that joined, the random id of its directory
  /// @param finished    moves that finished
  /// @param aborted     moves that were aborted
  public record History(
      int fenceEpoch, Set<Integer> lost, Set<Integer> retired, Map<Integer, Long> directories, int finished,
      int aborted) {
    static final History NONE = new History(0, Set.of(), Set.of(), Map.of(), 0, 0);

    /// Copies and sorts.
    public History {
      lost = Collections.unmodifiableSet(new TreeSet<>(lost));
      retired = Collections.unmodifiableSet(new TreeSet<>(retired));
      directories = Collections.unmodifiableMap(new TreeMap<>(directories));
    }
  }

  /// Epoch 1 of a new cluster, or of directories that were written before views were stored.
  public static Layout initial(ClusterConfig config, ClusterView founders) {
    Replication replication = new Replication(config.quorums().replicas(), config.quorums().perDataCentre());
    if ((long) founders.size() * config.virtualNodes() * replication.replicas() > MAX_COPIES) {
      throw new IllegalArgumentException(
          "nodes x cluster.virtualNodes x cluster.replicas is above " + MAX_COPIES + "; lower cluster.virtualNodes");
    }
    Ring ring = Ring.of(Placement.initial(founders.members(), config.virtualNodes(), replication));
    long clusterId = config.versionMode().code();
    for (int[] row : ring.table()) {
      clusterId = clusterId * 0x9E3779B97F4A7C15L + Arrays.hashCode(row);
    }
    ClusterView view = new ClusterView(1, founders.members());
    return new Layout(clusterId, view, config.versionMode(), replication, ring, null, History.NONE, Fence.NONE);
  }

  /// Epoch 0, which any real layout replaces: some members are known, their partitions are not.
  public static Layout unknown(ClusterConfig config, ClusterView known) {
    Ring ring = Ring.of(known.members().stream().map(member -> new int[] {member.id()}).toArray(int[][]::new));
    return new Layout(
        0, new ClusterView(0, known.members()), config.versionMode(), Replication.of(1), ring, null, History.NONE,
        Fence.NONE);
  }

  /// Grows by one with each decision.
  public int epoch() {
    return (int) view.epoch();
  }

  /// Whether partitions are moving, so that requests need joint quorums.
  public boolean isChanging() {
    return move != null;
  }

  /// The owners after the move; the present ones if there is none.
  public Ring next() {
    return move == null ? ring : move.next();
  }

  /// The member that is joining, or [#NOBODY].
  public int joiningId() {
    return move == null ? NOBODY : move.joiningId();
  }

  /// The member that is leaving or being replaced, or [#NOBODY].
  public int leavingId() {
    return move == null ? NOBODY : move.leavingId();
  }

  /// Whether a node is joining or leaving. It may soon be gone, so it takes on no work that could leave it with hints.
  public boolean isInTransit(int nodeId) {
    return nodeId == joiningId() || nodeId == leavingId();
  }

  /// Members that will never return.
  public Set<Integer> lost() {
    return history.lost();
  }

  /// Ids of former members.
  public Set<Integer> retired() {
    return history.retired();
  }

  /// Moves that finished since the cluster was founded.
  public int finished() {
    return history.finished();
  }

  /// Moves that were aborted since the cluster was founded.
  public int aborted() {
    return history.aborted();
  }

  /// Moves that finished or were aborted.
  public int endedMoves() {
    return finished() + aborted();
  }

  /// Whether a node owns a partition or is receiving it.
  public boolean holds(int nodeId, int partition) {
    return ring.rankOf(partition, nodeId) >= 0 || next().rankOf(partition, nodeId) >= 0;
  }

  /// The next epoch, which only moves the fence.
  public Layout withFence(Fence moved) {
    return new Layout(
        clusterId, new ClusterView(epoch() + 1L, view.members()), versionMode, replication, ring, move, history, moved);
  }

  /// Whether a node is a member and not lost.
  public boolean isActive(int nodeId) {
    return view.placeOf(nodeId) >= 0 && !lost().contains(nodeId);
  }

  /// Whether a node was a member and can never serve again.
  public boolean isGone(int nodeId) {
    return lost().contains(nodeId) || retired().contains(nodeId);
  }

  /// Whether a node has joined, or begun to, with this directory.
  public boolean hasAdmitted(int nodeId, long directoryId) {
    return Long.valueOf(directoryId).equals(history.directories().get(nodeId));
  }

  /// Ids of the members that are not lost, ascending.
  public List<Integer> activeIds() {
    return view.members().stream().map(Member::id).filter(id -> !lost().contains(id)).toList();
  }

  /// The members of which a majority decides the next epoch. A leaving node stops once it knows the final view, so
  /// the others must be a majority without it.
  public List<Integer> voters() {
    List<Integer> members = activeIds().stream().filter(id -> id != joiningId()).toList();
    return members.size() == 2 ? members.stream().filter(id -> id != leavingId()).toList() : members;
  }

  /// One more than the highest id ever used.
  public int idBound() {
    return retired().stream().mapToInt(id -> id + 1).reduce(view.idBound(), Math::max);
  }

  /// The node that a partition is moving to, or [#NOBODY].
  public int newOwner(int partition) {
    if (move != null) {
      for (int nodeId : move.next().preferences(partition)) {
        if (ring.rankOf(partition, nodeId) < 0) {
          return nodeId;
        }
      }
    }
    return NOBODY;
  }

  /// The present owners of a partition, followed by its new owner if it is moving; not to be changed.
  public int[] owners(int partition) {
    int newOwner = newOwner(partition);
    if (newOwner == NOBODY) {
      return ring.preferences(partition);
    }
    int[] owners = Arrays.copyOf(ring.preferences(partition), ring.replicas() + 1);
    owners[ring.replicas()] = newOwner;
    return owners;
  }

  /// This layout with the addresses of those of `known` that are members.
  public Layout withAddresses(List<Member> known) {
    List<Member> members = new ArrayList<>(view.members());
    for (Member member : known) {
      int place = view.placeOf(member.id());
      if (place >= 0) {
        members.set(place, Site.of(members.get(place)).member(member.id(), member.address()));
      }
    }
    return new Layout(
        clusterId, new ClusterView(epoch(), members), versionMode, replication, ring, move, history, fence);
  }

  /// One line on the setting with which a node would misread this cluster's data; empty if there is none.
  public String conflictWith(ClusterConfig config) {
    if (config.versionMode() != versionMode) {
      return conflict("version.mode", config.versionMode().text(), versionMode.text());
    }
    int replicas = config.quorums().replicas();
    return replicas == ring.replicas() ? "" : conflict("cluster.replicas", replicas, ring.replicas());
  }

  /// The line for a setting that differs from the stored one.
  public static String conflict(String key, Object given, Object stored) {
    return key + " is " + given + ", but the cluster was created with " + stored + "; set " + key + "=" + stored;
  }

  /// One line for people.
  public String describe() {
    return "epoch " + epoch() + ", nodes " + activeIds() + (lost().isEmpty() ? "" : ", lost " + lost())
        + (joiningId() == NOBODY ? "" : ", node " + joiningId() + " is joining")
        + (leavingId() == NOBODY ? "" : ", node " + leavingId() + " is leaving");
  }
}
