package org.rumbench.cluster.change;

import java.util.BitSet;
import java.util.Map;
import java.util.function.Consumer;
import org.rumbench.cluster.message.MembershipMessage;
import org.rumbench.cluster.topology.Layout;

/// What membership changes need from their node. All calls and callbacks are on its loop.
public interface ChangeHost {
  /// The node's id.
  int localId();

  /// Whether a member is this node, or is connected and responsive; it need not serve yet.
  boolean reaches(int nodeId);

  /// Sends a message to a member, or to this node in a later turn. It may get lost.
  void send(int nodeId, MembershipMessage message);

  /// A majority has accepted this layout.
  void onDecided(Layout layout);

  /// Whether the replica serves and has finished all requests that it admitted before the present move began.
  boolean hasPassedBarrier();

  /// Whether the coordinator has no request in flight and no hint.
  boolean isDrained();

  /// Copies partitions from their sources and syncs; `done` learns whether all of it succeeded.
  void transfer(Map<Integer, BitSet> partitionsBySource, Consumer<Boolean> done);

  /// Ends the transfer in progress, if any.
  void cancelTransfer();
}
