package org.rumbench.ycsb;

import static org.rumbench.ycsb.StoreProperties.PREFIX;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.rumbench.cluster.client.system.ClusterException;
import org.rumbench.cluster.client.system.RemoteCluster;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.system.MutualTls;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Levels;
import org.rumbench.harness.plan.catalogue.NodeSettings;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.store.ClusterStore;

/// The store of a client whose properties name running nodes. Every mistake is a [UserException].
final class ContactPoints {
  static final String KEY = "contactPoints";
  static final String TLS = "tls";

  private static final List<String> SETTINGS =
      List.of(Levels.KEY, "cluster.readQuorum", "cluster.writeQuorum", "cluster.session");

  private ContactPoints() {}

  static boolean areGiven(Properties properties) {
    return properties.getProperty(PREFIX + KEY) != null;
  }

  static OpenStore connect(Properties properties, Demands demands) {
    Map<String, String> given = StoreProperties.given(properties, Settings.of(Engines.all(), List.of()));
    List<NodeAddress> addresses = NodeAddress.parseAll(Objects.requireNonNull(given.remove(KEY)));
    String tls = given.remove(TLS);
    given.remove(StoreProperties.TARGET, "cluster");
    for (String key : given.keySet()) {
      if (!SETTINGS.contains(key)) {
        throw new UserException(PREFIX + key + " has no effect with " + PREFIX + KEY + "; set it on the nodes");
      }
    }
    RemoteCluster cluster;
    try {
      cluster = RemoteCluster.connect(addresses, tls == null ? null : MutualTls.load(Path.of(tls)));
    } catch (ClusterException e) {
      throw new UserException(PREFIX + KEY + ": " + e.getMessage(), 1);
    }
    try {
      NodeSettings merged = new NodeSettings(cluster.contact().settings()).with(given);
      Configuration settings = Levels.effective(merged.effective(), given.keySet());
      demands.levels().check(settings);
      // The design may be a plugin that only the nodes have.
      Engines.all().stream().filter(design -> design.name().equals(merged.engine())).forEach(demands::checkDesign);
      demands.checkRecords(cluster.contact().config().limits().maxRecordBytes(),
          "the nodes accept; raise their " + StoreProperties.RECORD_LIMIT);
      String target = "running cluster of " + OpenStore.nodes(cluster.contact().layout().activeIds().size());
      String conditions = OpenStore.conditions(merged.engine(), target, settings);
      return new OpenStore(ClusterStore.of(cluster, settings), conditions, null);
    } catch (RuntimeException e) {
      cluster.close();
      throw e;
    }
  }
}
