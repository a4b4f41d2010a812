package org.rumbench.cluster.change;

import org.rumbench.cluster.message.MembershipMessage;
import org.rumbench.cluster.topology.Layout;

/// What a vote needs from its node. All calls are on its loop.
public interface VoteHost {
  /// The node's id.
  int localId();

  /// Sends a message to a member, or to this node in a later turn. It may get lost.
  void send(int nodeId, MembershipMessage message);

  /// A majority has accepted this layout.
  void onDecided(Layout layout);
}
