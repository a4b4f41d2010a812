package org.rumbench.harness.plan.catalogue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.TopologySettings;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.StoreSettings;
import org.rumbench.result.BaseDesign;

/// The settings of a standalone node: those that were given, and the pinned defaults of those that decide where and
/// how records are stored. Immutable. Every mistake is a [UserException].
///
/// @param texts key to text, including [#ENGINE], [#FOUNDERS] and [#NAME]
public record NodeSettings(SortedMap<String, String> texts) {
  /// The design.
  public static final String ENGINE = "engine";
  /// The addresses with which the cluster was created.
  public static final String FOUNDERS = "founders";
  /// The cluster's random name, which tells it from others that were created on the same addresses.
  public static final String NAME = "name";

  private static final String REPLICAS = "cluster.replicas";

  /// Copies the map.
  public NodeSettings {
    texts = Collections.unmodifiableSortedMap(new TreeMap<>(texts));
  }

  /// The values of `--set` in the form in which they are stored.
  public static SortedMap<String, String> checked(Map<String, String> given) {
    return checked(given, Engines.all(given));
  }

  /// The same for a node that knows these designs.
  public static SortedMap<String, String> checked(Map<String, String> given, List<EngineFactory> designs) {
    Settings catalogue = Settings.of(designs, List.of());
    SortedMap<String, String> checked = new TreeMap<>();
    given.forEach((key, text) -> {
      String value = catalogue.checked(key, text, "--set " + key);
      UserException.require(!key.startsWith(KeyNames.SHARED_PREFIX),
          "--set " + key + ": a node has one design; write its name in place of *");
      if (!catalogue.having(Key.Trait.NODE).containsKey(key) || (key + "=" + value).equals("cluster.coordinator=home")) {
        throw new UserException("--set " + key + " applies to runs or clients, not to a node; leave it out");
      }
      if (Set.of("storage=memory", "durability=none").contains(key + "=" + value)) {
        throw new UserException("--set " + key + "=" + value + " would lose writes when the node stops; leave it out");
      }
      checked.put(key, value);
    });
    return checked;
  }

  private static Settings catalogue(Map<String, String> given) {
    return Settings.of(Engines.all(given), List.of());
  }

  /// For a new cluster; `given` has the founders.
  public static NodeSettings ofNewCluster(Map<String, String> given) {
    NodeSettings settings = new NodeSettings(new TreeMap<>(Map.of(ENGINE, "leveled", "durability", "synced"))).with(given);
    Map<String, String> pinned = new TreeMap<>(settings.effective().texts());
    pinned.keySet().retainAll(fixedKeys(true));
    return settings.with(pinned);
  }

  /// With other values for some keys.
  public NodeSettings with(Map<String, String> changes) {
    SortedMap<String, String> changed = new TreeMap<>(texts);
    changed.putAll(changes);
    return new NodeSettings(changed);
  }

  /// Refuses settings that do not fit into the cluster of `owner`, which has these.
  public void checkSameCluster(NodeSettings other, String owner) {
    checkEqual(fixedKeys(false), other, owner);
  }

  /// Refuses settings that would misread `directory`, which has these.
  public void checkSameDirectory(NodeSettings other, String directory) {
    checkEqual(fixedKeys(true), other, directory);
    checkEqual(List.of(BaseDesign.key(engine())), other, directory);
  }

  private static List<String> fixedKeys(boolean isSameDirectory) {
    List<String> keys = new ArrayList<>(isSameDirectory ? List.of(FOUNDERS, ENGINE) : List.of(FOUNDERS));
    Settings catalogue = catalogue(Map.of());
    keys.addAll(catalogue.having(Key.Trait.FIXED_PER_CLUSTER).keySet());
    keys.addAll(isSameDirectory ? catalogue.having(Key.Trait.FIXED_PER_DIRECTORY).keySet() : Set.of());
    return keys;
  }

  private void checkEqual(List<String> keys, NodeSettings other, String owner) {
    for (String key : keys) {
      if (!Objects.equals(texts.get(key), other.texts.get(key))) {
        throw new UserException((key.equals(FOUNDERS) ? "--new" : key) + " is " + other.texts.get(key) + ", but " + owner
            + " was created with " + texts.get(key) + "; use that");
      }
    }
  }

  /// The design.
  public String engine() {
    return texts.getOrDefault(ENGINE, "");
  }

  /// Nodes and clients refuse a connection under any other name.
  public String clusterName() {
    return texts.getOrDefault(NAME, "rumbench");
  }

  /// The first members, in order of id.
  public List<NodeAddress> founders() {
    return NodeAddress.parseAll(texts.getOrDefault(FOUNDERS, ""));
  }

  /// Every setting. Unless they are given, N is 3 or the number of founders if that is lower, and R and W are
  /// majorities.
  public Configuration effective() {
    Map<String, String> given = new TreeMap<>(texts);
    given.keySet().removeAll(Set.of(ENGINE, FOUNDERS, NAME));
    int nodes = founders().size();
    Settings catalogue = catalogue(given);
    Configuration settings = new Configuration(catalogue.effective(List.of(
        Map.of("cluster.nodes", Integer.toString(nodes), REPLICAS, Integer.toString(Math.min(3, nodes))), given)));
    settings = TopologySettings.withReplicas(settings, given.containsKey(REPLICAS));
    if (settings.intOf(REPLICAS) > nodes) {
      throw new UserException(REPLICAS + " is " + settings.text(REPLICAS) + ", but --new lists only " + nodes
          + "; lower it or add nodes");
    }
    String majority = Integer.toString(ConsistencyLevel.QUORUM.quorumOf(settings.intOf(REPLICAS)));
    for (String key : List.of("cluster.readQuorum", "cluster.writeQuorum")) {
      settings = settings.with(Map.of(key, given.getOrDefault(key, majority)));
    }
    StoreSettings.check(settings);
    PointSettings node = PointSettings.of(settings, given.keySet());
    MemoryBudget.deriveOptions(node, catalogue.designs());
    return node.current();
  }
}
