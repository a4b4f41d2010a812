package org.rumbench.simulation.scenario;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.membership.Site;

/// Where the nodes of a scenario stand, and whether they may change.
///
/// @param isElastic         whether nodes join and leave
/// @param virtualNodes      partitions per founding node
/// @param racks             racks per data centre
/// @param isWeighted        whether every third node has twice the weight
/// @param replicasPerCentre empty for one data centre
/// @param latencyMillis     one way between data centres
/// @param readsLocally      whether clients write at each-quorum and read at local-quorum
public record Deployment(
    boolean isElastic, int virtualNodes, int racks, boolean isWeighted, List<Integer> replicasPerCentre,
    int latencyMillis, boolean readsLocally) {
  /// Fixed members in one rack.
  static final Deployment FIXED = new Deployment(false, 8, 1, false, List.of(), 0, false);
  /// The same, but nodes may join.
  static final Deployment ELASTIC = new Deployment(true, 8, 1, false, List.of(), 0, false);

  /// Copies and checks the list.
  public Deployment {
    replicasPerCentre = List.copyOf(replicasPerCentre);
    if (replicasPerCentre.stream().anyMatch(count -> count < 1)) {
      throw new IllegalArgumentException("each data centre needs a replica");
    }
  }

  /// The site of a founding node or a client: they alternate between the data centres.
  Site siteOf(int id) {
    int centres = Math.max(1, replicasPerCentre.size());
    return new Site("rack-" + (1 + id / centres % racks), "dc-" + (1 + id % centres), isWeighted && id % 3 == 0 ? 2 : 1);
  }

  ClusterConfig applyTo(ClusterConfig config) {
    Map<String, Integer> replicas = new TreeMap<>();
    for (int centre = 0; centre < replicasPerCentre.size(); centre++) {
      replicas.put(siteOf(centre).dataCentre(), replicasPerCentre.get(centre));
    }
    return (replicas.isEmpty() ? config : config.withReplicasPerDataCentre(replicas)).withVirtualNodes(virtualNodes);
  }
}
