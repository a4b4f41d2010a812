package org.rumbench.harness.plan.store;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Site;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.TopologySettings;

/// One membership event of an experiment, written like a fault: `leave node=1 at=20`.
///
/// @param kind      what happens
/// @param node      the node that goes; for a join, the one whose rack and weight the newcomer has, or [#NEXT]
/// @param atSeconds when it is requested, since the start of the phase
/// @param phase     name of the phase; empty for the last one
public record PlannedChange(Kind kind, int node, double atSeconds, String phase) {
  /// The newcomer stands where the settings would put one more node.
  public static final int NEXT = -1;

  /// What can happen.
  public enum Kind {
    /// A new node takes over its share of the partitions.
    JOIN,
    /// A node's partitions go to the other members.
    LEAVE,
    /// A node is killed, and a new one rebuilds its partitions from the other replicas.
    REPLACE,
    /// A node stops, and its data are gone.
    LOSE_DISK;

    /// As it is written.
    public String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Whether it starts a node, under the next unused id.
    public boolean addsNode() {
      return this == JOIN || this == REPLACE;
    }

    private String nodeField() {
      return this == JOIN ? "like" : "node";
    }
  }

  /// Reads its fields; a mistake is an [IllegalArgumentException] of one line.
  public static PlannedChange of(Map<String, String> written) {
    Map<String, String> fields = new TreeMap<>();
    written.forEach((key, text) -> fields.put(key.toLowerCase(Locale.ROOT), text.strip().toLowerCase(Locale.ROOT)));
    Kind kind = PlannedFault.choice(Kind.values(), Kind::text, "kind", fields.getOrDefault("kind", ""));
    List<String> known = List.of("kind", kind.nodeField(), "at", "phase");
    for (String field : fields.keySet()) {
      if (!known.contains(field)) {
        throw new IllegalArgumentException(
            kind.text() + " has no field " + field + "; known: " + String.join(", ", known));
      }
    }
    int node = kind == Kind.JOIN && !fields.containsKey(kind.nodeField())
        ? NEXT
        : (int) PlannedFault.number(fields, kind.nodeField(), 0, Integer.MAX_VALUE);
    return new PlannedChange(kind, node, PlannedFault.seconds(fields, "at", 0), fields.getOrDefault("phase", ""));
  }

  /// Where the newcomer of a join or replacement stands, given the present members.
  public Site site(Configuration settings, ClusterView view) {
    return node == NEXT ? TopologySettings.siteOf(settings, view.size()) : Site.of(view.member(node));
  }

  /// As it is written in a setting.
  @Override
  public String toString() {
    return kind.text() + (node == NEXT ? "" : " " + kind.nodeField() + "=" + node)
        + " at=" + PlannedFault.plain(atSeconds) + (phase.isEmpty() ? "" : " phase=" + phase);
  }
}
