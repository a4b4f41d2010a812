package org.rumbench.cluster.detector;

import java.util.Arrays;
import java.util.BitSet;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;

/// Which nodes cannot reach which others, and what one observer concludes from it. A node that the observer reaches is
/// up, whatever others say. One that it does not reach is down if another observer does not reach it either, else
/// suspect.
///
/// If the observer reaches nodes on other racks, only one of those can confirm that a node is down: two observers on
/// one rack may be behind the same broken switch. One owner.
public final class Suspicions {
  private final int localId;
  private ClusterView view;
  /// By observer: the nodes that it does not reach.
  private BitSet[] unreached = {};
  private Health[] healths = {};

  /// For the observer `localId`, which reaches every node so far.
  public Suspicions(int localId, ClusterView view) {
    this.localId = localId;
    this.view = view;
    setView(view);
  }

  /// Takes other members, among which this observer is; it reaches the new ones so far.
  public void setView(ClusterView members) {
    view = members;
    int known = unreached.length;
    unreached = Arrays.copyOf(unreached, Math.max(known, view.idBound()));
    healths = Arrays.copyOf(healths, unreached.length);
    for (int id = known; id < unreached.length; id++) {
      unreached[id] = new BitSet();
      healths[id] = Health.UP;
    }
    judge();
  }

  /// Records whether this observer reaches a node now. Returns whether its view of any node has changed.
  public boolean observe(int nodeId, boolean isReached) {
    if (unreached[localId].get(nodeId) != isReached) {
      return false;
    }
    unreached[localId].set(nodeId, !isReached);
    if (!isReached) {
      unreached[nodeId].clear(); // What it said of others is out of date.
    }
    return judge();
  }

  /// Takes another observer's report of the nodes that it does not reach: a bit for each id. Returns as [#observe]
  /// does.
  public boolean heard(int observer, DirectBuffer bits, int offset, int lengthBytes) {
    if (observer >= unreached.length || (lengthBytes == 0 && unreached[observer].isEmpty())) {
      return false;
    }
    byte[] bytes = new byte[lengthBytes];
    bits.getBytes(offset, bytes);
    BitSet former = unreached[observer];
    unreached[observer] = BitSet.valueOf(bytes);
    return !former.equals(unreached[observer]) && judge();
  }

  /// Writes the nodes that this observer does not reach, in the form that [#heard] reads, and returns the length in
  /// bytes: 0 if it reaches all. `target` has room for a bit for each id.
  public int write(MutableDirectBuffer target) {
    byte[] bytes = unreached[localId].toByteArray();
    target.putBytes(0, bytes);
    return bytes.length;
  }

  /// This observer's view of a node.
  public Health health(int nodeId) {
    return nodeId < healths.length ? healths[nodeId] : Health.UP;
  }

  private boolean judge() {
    boolean isChanged = false;
    for (Member member : view.members()) {
      int id = member.id();
      Health health = !unreached[localId].get(id) ? Health.UP : isConfirmed(id) ? Health.DOWN : Health.SUSPECT;
      isChanged |= health != healths[id];
      healths[id] = health;
    }
    return isChanged;
  }

  private boolean isConfirmed(int nodeId) {
    Member local = view.member(localId);
    boolean isAnyConfirming = false;
    boolean isOtherRackConfirming = false;
    boolean isOtherRackReached = false;
    for (Member observer : view.members()) {
      int id = observer.id();
      if (id != localId && id != nodeId && !unreached[localId].get(id)) {
        boolean isElsewhere = !observer.isOnRackOf(local);
        boolean isConfirming = unreached[id].get(nodeId);
        isOtherRackReached |= isElsewhere;
        isAnyConfirming |= isConfirming;
        isOtherRackConfirming |= isConfirming && isElsewhere;
      }
    }
    return isOtherRackReached ? isOtherRackConfirming : isAnyConfirming;
  }
}
