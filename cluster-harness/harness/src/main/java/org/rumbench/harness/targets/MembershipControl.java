package org.rumbench.harness.targets;

import java.util.List;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.node.NodeMetrics;

/// Changes the members of a running cluster. Called from tasks of the target's
/// [org.rumbench.simulation.scenario.FaultTarget], because calls may block; none waits for its change to finish.
public interface MembershipControl {
  /// The present members.
  ClusterView view();

  /// Starts a new node.
  MembershipChange join(Site site);

  /// Moves a node's partitions to the other members. If it has lost its disk, they come from the other replicas.
  MembershipChange leave(int id);

  /// Kills a node, if it still runs, and starts a new one that rebuilds its partitions.
  MembershipChange replace(int id);

  /// Stops a node for good.
  void loseDisk(int id);

  /// The counters of the running nodes.
  List<NodeMetrics> metrics();
}
