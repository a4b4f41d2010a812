package org.rumbench.harness.targets;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.simulation.SimCluster;

/// Membership changes of a simulated cluster.
final class SimulatedMembership implements MembershipControl {
  private final SimCluster cluster;
  private final NodeSites sites;
  private final List<NodeMetrics> departed = new ArrayList<>();

  SimulatedMembership(SimCluster cluster, NodeSites sites) {
    this.sites = sites;
    this.cluster = cluster;
  }

  @Override
  public ClusterView view() {
    return cluster.view();
  }

  @Override
  public MembershipChange join(Site site) {
    sites.place(cluster.idBound(), site);
    return cluster.join(site);
  }

  @Override
  public MembershipChange leave(int id) {
    Node node = cluster.node(id);
    if (node == null) {
      return cluster.remove(id);
    }
    node.removed().onDone(_ -> departed.add(node.metrics()));
    return cluster.leave(id);
  }

  @Override
  public MembershipChange replace(int id) {
    loseDisk(id);
    sites.place(cluster.idBound(), sites.of(id));
    return cluster.replace(id);
  }

  @Override
  public void loseDisk(int id) {
    Node node = cluster.node(id);
    if (node != null) {
      departed.add(node.metrics());
      cluster.loseDisk(id);
    }
  }

  @Override
  public List<NodeMetrics> metrics() {
    return IntStream.range(0, cluster.idBound()).mapToObj(cluster::node).filter(Objects::nonNull).map(Node::metrics)
        .toList();
  }

  /// The final counters of the nodes that have left or lost their disk.
  List<NodeMetrics> departed() {
    return departed;
  }
}
