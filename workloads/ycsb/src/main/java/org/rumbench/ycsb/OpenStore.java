package org.rumbench.ycsb;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Levels;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.store.Store;
import org.rumbench.store.Stores;

/// The store that the client drives.
///
/// @param conditions one line with its design, target, quorums and durability
/// @param local      null for running nodes
record OpenStore(Store store, String conditions, @Nullable Local local) {
  /// A store in this JVM, and its data directory.
  record Local(StoreSetup setup, Path directory) {}

  /// Opens or connects to the store that the properties describe, unless it cannot meet the demands.
  static OpenStore of(Properties properties, Demands demands) {
    if (ContactPoints.areGiven(properties)) {
      return ContactPoints.connect(properties, demands);
    }
    StoreSetup setup = StoreProperties.setup(properties, demands);
    Configuration settings = setup.settings();
    String target =
        settings.target().isBare() ? "single engine" : "cluster of " + nodes(settings.intOf("cluster.nodes"));
    String conditions = conditions(setup.factory().name(), target + " in this JVM", settings);
    Path directory = DataDirectory.of(setup, ClientArguments.isLoading(properties));
    return new OpenStore(
        Stores.open(setup, directory.resolve(DataDirectory.FILE)), conditions, new Local(setup, directory));
  }

  static String nodes(int count) {
    return count + (count == 1 ? " node" : " nodes");
  }

  static String conditions(String design, String target, Configuration settings) {
    List<String> parts = new ArrayList<>(List.of(design, target));
    if (!settings.target().isBare()) {
      parts.add("N=" + settings.text("cluster.replicas"));
      parts.add("R=" + settings.text(Levels.READ));
      parts.add("W=" + settings.text(Levels.WRITE));
      parts.add(settings.text("cluster.quorum") + " quorums");
      if (!settings.text(Levels.KEY).equals(Levels.NUMBERS)) {
        parts.add("level " + settings.text(Levels.KEY));
      }
    }
    parts.add("durability " + settings.text("durability"));
    return String.join(", ", parts);
  }
}
