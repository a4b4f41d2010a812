package org.rumbench.cluster.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.ring.Placement;
import org.rumbench.cluster.ring.Ring;

/// The layouts that can follow a layout.
public final class Transitions {
  private Transitions() {}

  /// The next epoch on the way to a request that has not begun; null while it has to wait for the change in progress.
  /// An impossible request is an [IllegalArgumentException] with one line for users.
  public static @Nullable Layout towards(Layout layout, ChangeRequest request) {
    if (request.isAbort()) {
      require(layout.isChanging(), "no membership change is in progress");
      return end(layout, false);
    }
    int joiningId = request.joiningId();
    int leavingId = request.leavingId();
    require(!layout.view().contains(joiningId) && !layout.isGone(joiningId),
        "node id " + joiningId + " was already used by another directory; start on an empty one, to join as node "
            + layout.idBound());
    require(leavingId == Layout.NOBODY || layout.view().contains(leavingId),
        "node " + leavingId + " is not a member; the members are " + layout.activeIds());
    if (!layout.isChanging()) {
      return begin(layout, request);
    }
    if (!request.isLost() || layout.lost().contains(leavingId)) {
      return null;
    }
    // The move in progress may be waiting for the lost node, so the loss cannot wait for the move.
    require(leavingId != layout.joiningId(), "node " + leavingId + " has not finished joining; abort its join instead");
    Layout aborted = end(layout, false);
    nextRing(aborted, request);
    if (leavingId == layout.leavingId() || receives(layout, leavingId)) {
      return aborted;
    }
    Layout.History past = layout.history();
    return successor(layout, layout.view().members(), layout.ring(), layout.move(), new Layout.History(
        past.fenceEpoch(), with(past.lost(), leavingId), past.retired(), past.directories(), past.finished(),
        past.aborted()));
  }

  private static Layout begin(Layout layout, ChangeRequest request) {
    Layout.History past = layout.history();
    List<Member> members = new ArrayList<>(layout.view().members());
    Map<Integer, Long> directories = new TreeMap<>(past.directories());
    Member joining = request.joining();
    if (joining != null) {
      members.add(joining);
      directories.put(joining.id(), request.directoryId());
    }
    Set<Integer> lost = request.isLost() ? with(past.lost(), request.leavingId()) : past.lost();
    Layout joint = successor(
        layout, members, layout.ring(),
        new Layout.Move(request.joiningId(), request.leavingId(), nextRing(layout, request)),
        new Layout.History(layout.epoch() + 1, lost, past.retired(), directories, past.finished(), past.aborted()));
    require(!joint.voters().isEmpty(), "node " + request.leavingId() + " is the only member and cannot be replaced");
    for (int lostId : lost) {
      require(!receives(joint, lostId), "node " + lostId + " is lost; replace or remove it first");
    }
    return joint;
  }

  private static Ring nextRing(Layout layout, ChangeRequest request) {
    int[][] table = layout.ring().table();
    List<Member> members = layout.view().members();
    Member joining = request.joining();
    if (joining == null) {
      return Ring.of(Placement.leave(table, members, request.leavingId(), layout.replication()));
    }
    return Ring.of(request.leavingId() == Layout.NOBODY
        ? Placement.join(table, members, joining, layout.replication())
        : Placement.replace(table, members, request.leavingId(), joining, layout.replication()));
  }

  /// Whether a node is to take over a copy that still exists.
  private static boolean receives(Layout joint, int nodeId) {
    for (int partition = 0; partition < joint.ring().partitionCount(); partition++) {
      if (joint.newOwner(partition) == nodeId
          && joint.isActive(joint.ring().preference(partition, joint.next().rankOf(partition, nodeId)))) {
        return true;
      }
    }
    return false;
  }

  /// The epoch that ends a move: with the new table if it `isFinished`, else with the old one.
  public static Layout end(Layout joint, boolean isFinished) {
    int goneId = isFinished ? joint.leavingId() : joint.joiningId();
    Layout.History past = joint.history();
    Set<Integer> lost = new TreeSet<>(past.lost());
    lost.remove(goneId);
    return successor(
        joint, joint.view().members().stream().filter(member -> member.id() != goneId).toList(),
        isFinished ? joint.next() : joint.ring(), null,
        new Layout.History(past.fenceEpoch(), lost, with(past.retired(), goneId), past.directories(),
            past.finished() + (isFinished ? 1 : 0), past.aborted() + (isFinished ? 0 : 1)));
  }

  private static Layout successor(
      Layout layout, List<Member> members, Ring ring, Layout.@Nullable Move move, Layout.History history) {
    ClusterView view = new ClusterView(layout.epoch() + 1L, members);
    return new Layout(
        layout.clusterId(), view, layout.versionMode(), layout.replication(), ring, move, history, layout.fence());
  }

  private static Set<Integer> with(Set<Integer> ids, int id) {
    Set<Integer> all = new TreeSet<>(ids);
    if (id != Layout.NOBODY) {
      all.add(id);
    }
    return all;
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
