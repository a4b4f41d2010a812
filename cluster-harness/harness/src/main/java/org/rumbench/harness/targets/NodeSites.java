package org.rumbench.harness.targets;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.rumbench.cluster.membership.Site;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.TopologySettings;
import org.rumbench.simulation.SimCluster;

/// Where each node of a cell is, and the latency between nodes. Any thread.
final class NodeSites {
  private final Configuration settings;
  private final Map<String, Site> byOwner = new ConcurrentHashMap<>();

  NodeSites(Configuration settings) {
    this.settings = settings;
  }

  /// The site of a node. Ask for it before the node starts.
  Site of(int id) {
    return byOwner.computeIfAbsent(SimCluster.owner(id), _ -> TopologySettings.siteOf(settings, id));
  }

  /// Places a node that joins later, before it starts.
  void place(int id, Site site) {
    byOwner.put(SimCluster.owner(id), site);
  }

  /// The one-way latency to add between two nodes, or a node and the client.
  long latencyNanos(String from, String to) {
    return dataCentre(from).equals(dataCentre(to)) ? 0 : Math.round(1e6 * settings.doubleOf(TopologySettings.LATENCY));
  }

  private String dataCentre(String owner) {
    Site site = byOwner.get(owner);
    return site == null ? TopologySettings.HOME : site.dataCentre();
  }
}
