package org.rumbench.cassandra;

import java.util.List;
import java.util.Map;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Levels;

/// Which settings of our cluster Cassandra can honour. Those that it cannot are refused when someone asked for them, so
/// that no record claims what did not happen.
final class SettingsMapping {
  private static final String READ_REPAIR = "cluster.readRepair";
  private static final String OURS = "this applies only to Rumbench's nodes; leave it out";

  /// Texts that have no counterpart, with the reason.
  private static final Map<String, Map<String, String>> REFUSED = Map.of(
      "cluster.quorum", Map.of("sloppy", "it has only strict quorums; leave it out"),
      Levels.KEY, Map.of("strong", "its lightweight transactions are not supported here; set quorum",
          "local-quorum", "data centres are not supported here; set quorum",
          "each-quorum", "data centres are not supported here; set quorum"),
      "cluster.coordinator", Map.of("any", "its driver uses token-aware routing; leave it out",
          "home", "its driver uses token-aware routing; leave it out"),
      "cluster.slowReplicas", Map.of("refuse", "its nodes manage backpressure themselves; leave it out"),
      "cluster.heartbeats", Map.of("all-to-all", "its nodes always gossip; leave it out"),
      READ_REPAIR, Map.of("async", "it has no asynchronous read repair; set blocking or off"),
      "cache", Map.of("cold", "the page cache of its nodes cannot be dropped; set cache=warm"));

  /// What only our own nodes have, with the default, which asks for nothing.
  private static final Map<String, String> OURS_ONLY = Map.of(
      "storage", "channel", "faults", "none", "data.limitMiB", "0", "cluster.eventLoops", "0", "cluster.storageThreads", "0",
      "cluster.basePort", "0", "cluster.session", "false", "version.mode", "last-write-wins",
      "cluster.jitterPercent", "0");

  /// What nodes have from their own configuration, so that nobody can set it for a cluster that runs already.
  private static final List<String> OF_NODES = List.of(
      "cluster.virtualNodes", "cluster.backgroundThreads", "cluster.hintMiB", "cluster.hintMinutes");

  /// What concerns only nodes that are started here, with the default, which says nothing of a cluster that runs already.
  private static final Map<String, String> OF_STARTED =
      Map.of(CassandraSettings.HEAP, "1024", CassandraSettings.MEMTABLES, "0");

  private SettingsMapping() {}

  /// The settings as Cassandra will have them. `given` are the ones that someone set.
  static Configuration effective(Configuration settings, Map<String, String> given) {
    for (String key : given.keySet()) {
      String text = settings.texts().getOrDefault(key, "");
      String reason = REFUSED.getOrDefault(key, Map.of()).get(text);
      if (reason != null) {
        throw refused(key, text, reason);
      }
      if (key.matches("engine\\..*|cluster\\.(readPolicy|speculative.*)")
          || (key.matches("cluster\\.(repair|purge|cleanup).*") && !text.equals("0"))
          || !OURS_ONLY.getOrDefault(key, text).equals(text)) {
        throw refused(key, text, OURS);
      }
      if (CassandraSettings.isRunning(settings) && OF_NODES.contains(key)) {
        throw refused(key, text, "the nodes of " + CassandraSettings.CONTACT_POINTS
            + " take it from their configuration files; leave it out");
      }
    }
    Quorum.check(settings);
    Configuration effective = CassandraSettings.isRunning(settings) ? settings.with(OF_STARTED) : settings;
    return given.containsKey(READ_REPAIR) ? effective : effective.with(Map.of(READ_REPAIR, "blocking"));
  }

  private static UserException refused(String key, String text, String reason) {
    return new UserException(key + " is " + text + ", but target is cassandra: " + reason);
  }
}
