package org.rumbench.harness.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// Shrinks replicas and quorums to fit the nodes or the replicas of the command line.
final class ClusterSize {
  static final String NODES = "cluster.nodes";
  static final String REPLICAS = "cluster.replicas";
  static final String READ = "cluster.readQuorum";
  static final String WRITE = "cluster.writeQuorum";

  private ClusterSize() {}

  /// `given` are the keys of the command line, and `kept` also those of the point, whose values stand.
  static Configuration effective(Configuration settings, Set<String> given, Set<String> kept) {
    Configuration fitted = settings;
    for (String key : List.of(REPLICAS, READ, WRITE)) {
      String bound = key.equals(REPLICAS) ? NODES : REPLICAS;
      boolean mayShrink = !kept.contains(key) && given.stream().anyMatch(each -> bounds(each, key));
      if (mayShrink && fitted.longOf(key) > fitted.longOf(bound) && !TopologySettings.hasDataCentres(settings)) {
        fitted = fitted.with(Map.of(key, fitted.text(bound)));
      }
    }
    return fitted;
  }

  /// Whether giving one key may shrink another.
  static boolean bounds(String given, String key) {
    return List.of(NODES, REPLICAS).contains(given) && List.of(REPLICAS, READ, WRITE).contains(key);
  }
}
