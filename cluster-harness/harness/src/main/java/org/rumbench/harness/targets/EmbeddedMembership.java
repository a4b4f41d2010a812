package org.rumbench.harness.targets;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.node.system.EmbeddedCluster;
import org.rumbench.cluster.node.system.NodeSpec;

/// Membership changes of an embedded cluster. The directory of a departed node is never opened again.
final class EmbeddedMembership implements MembershipControl {
  private final EmbeddedCluster cluster;
  private final EmbeddedFaults faults;
  private final BiFunction<Integer, Site, NodeSpec> specs;
  private final Map<Integer, NodeMetrics> lost = new ConcurrentSkipListMap<>();
  private volatile @Nullable MembershipChange latest;

  EmbeddedMembership(EmbeddedCluster cluster, EmbeddedFaults faults, BiFunction<Integer, Site, NodeSpec> specs) {
    this.cluster = cluster;
    this.faults = faults;
    this.specs = specs;
  }

  @Override
  public ClusterView view() {
    return cluster.view();
  }

  @Override
  public MembershipChange join(Site site) {
    return started(cluster.join(nextSpec(site)));
  }

  @Override
  public MembershipChange leave(int id) {
    return started(lost.containsKey(id) ? cluster.remove(id) : cluster.leave(id));
  }

  @Override
  public MembershipChange replace(int id) {
    loseDisk(id);
    return started(cluster.replace(id, nextSpec(Site.of(view().member(id)))));
  }

  @Override
  public void loseDisk(int id) {
    if (cluster.isOn(id)) {
      // On the node's loop, so that no sample is newer than these final counters.
      cluster.on(id, node -> lost.put(id, node.metrics()));
      faults.kill(id);
    }
  }

  @Override
  public List<NodeMetrics> metrics() {
    return cluster.metrics();
  }

  /// The final counters of the nodes that have left or lost their disk. Any thread.
  List<NodeMetrics> departed() {
    return Stream.concat(lost.values().stream(), cluster.departedMetrics().stream()).toList();
  }

  /// Returns when every node has the final view of the latest change.
  void awaitView() {
    Optional.ofNullable(latest).ifPresent(cluster::await);
  }

  private NodeSpec nextSpec(Site site) {
    faults.growTo(cluster.idBound() + 1);
    return specs.apply(cluster.idBound(), site);
  }

  private MembershipChange started(MembershipChange change) {
    latest = change;
    return change;
  }
}
