package org.rumbench.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.metadata.Node;
import java.util.List;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;

/// What a cluster is before a cell changes anything in it. One owner.
final class RunningCluster {
  private final CqlSession session;
  private final List<Node> nodes;

  /// Looks at the nodes of the data centre that the session asks.
  RunningCluster(CqlSession session) {
    this.session = session;
    this.nodes = session.getMetadata().getNodes().values().stream()
        .filter(node -> node.getDistance() == NodeDistance.LOCAL).toList();
  }

  /// The data centre that the session asks.
  String datacenter() {
    String name = nodes.isEmpty() ? null : nodes.getFirst().getDatacenter();
    return name == null ? "datacenter1" : name;
  }

  /// The releases that the nodes run.
  String version() {
    return "Apache Cassandra "
        + String.join(", ", nodes.stream().map(node -> String.valueOf(node.getCassandraVersion())).distinct().toList());
  }

  /// Refuses a keyspace that exists.
  void checkAbsent(String keyspace) {
    if (session.getMetadata().getKeyspace(keyspace).isPresent()) {
      throw new UserException(CassandraSettings.KEYSPACE + ": the cluster has a keyspace " + keyspace
          + ", perhaps left by a killed run; drop it, or name another");
    }
  }

  /// Refuses too few nodes, and a commit log that is synced in another way than asked.
  void check(Configuration settings) {
    for (String key : List.of("cluster.nodes", "cluster.replicas")) {
      int count = settings.intOf(key);
      if (key.equals("cluster.nodes") ? count != nodes.size() : count > nodes.size()) {
        throw new UserException(key + " is " + count + ", but data centre " + datacenter() + " has " + nodes.size() + " nodes; set "
            + key + "=" + nodes.size());
      }
    }
    String durability = settings.text("durability");
    for (Node node : nodes) {
      String mode = commitLogSync(node);
      if (!durability.equals("none") && durability.equals("synced") == mode.equals("periodic")) {
        throw new UserException("durability is " + durability + ", but node " + node.getEndPoint() + " has commitlog_sync "
            + mode + "; set durability=" + (mode.equals("periodic") ? "buffered" : "synced"));
      }
    }
  }

  private String commitLogSync(Node node) {
    Row row = session.execute(SimpleStatement.newInstance(
        "SELECT value FROM system_views.settings WHERE name = 'commitlog_sync'").setNode(node)).one();
    return row == null ? "unknown" : String.valueOf(row.getString(0));
  }
}
