package org.rumbench.cluster.change;

import java.util.BitSet;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.antientropy.RepairReport;
import org.rumbench.cluster.topology.Layout;

/// What membership changes need from their node. All calls and callbacks are on its loop.
public interface ChangeHost extends VoteHost {
  /// Whether a member is this node, or is connected and responsive; it need not serve yet.
  boolean reaches(int nodeId);

  /// Whether the replica serves and has finished all requests that it admitted before the present move began.
  boolean hasPassedBarrier();

  /// Whether the coordinator has no request in flight and no hint.
  boolean isDrained();

  /// Copies partitions from their sources and syncs; `done` gets the outcome.
  void transfer(Map<Integer, BitSet> partitionsBySource, Consumer<RepairReport> done);

  /// Ends the transfer in progress, if any.
  void cancelTransfer();

  /// The epoch with which this node would move the purge fence; null if there is none.
  @Nullable Layout nextFence();
}
