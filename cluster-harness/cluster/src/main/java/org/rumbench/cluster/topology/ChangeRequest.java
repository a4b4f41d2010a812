package org.rumbench.cluster.topology;

import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.membership.Member;

/// A membership change that somebody asks for. With nobody to join or leave, it aborts the change in progress.
///
/// @param joining     the new member; null for none
/// @param directoryId the random id of the new member's directory
/// @param leavingId   the member that goes, or [Layout#NOBODY]
/// @param isLost      whether that member is stopped for good, so that nothing is copied from it
public record ChangeRequest(@Nullable Member joining, long directoryId, int leavingId, boolean isLost) {
  /// A node joins, in place of the stopped node `replacedId` unless that is [Layout#NOBODY].
  public static ChangeRequest join(Member member, long directoryId, int replacedId) {
    return new ChangeRequest(member, directoryId, replacedId, replacedId != Layout.NOBODY);
  }

  /// A running node hands its partitions and hints to the others.
  public static ChangeRequest leave(int nodeId) {
    return new ChangeRequest(null, 0, checked(nodeId), false);
  }

  /// A stopped node is declared lost, and the others take over its partitions.
  public static ChangeRequest remove(int nodeId) {
    return new ChangeRequest(null, 0, checked(nodeId), true);
  }

  /// The cluster returns to the table that it had before the change in progress.
  public static ChangeRequest abort() {
    return new ChangeRequest(null, 0, Layout.NOBODY, false);
  }

  private static int checked(int nodeId) {
    if (nodeId < 0) {
      throw new IllegalArgumentException("node " + nodeId + " is not a member");
    }
    return nodeId;
  }

  /// Whether it is an [#abort].
  public boolean isAbort() {
    return joining == null && leavingId == Layout.NOBODY;
  }

  /// The id of the new member, or [Layout#NOBODY].
  public int joiningId() {
    return joining == null ? Layout.NOBODY : joining.id();
  }
}
