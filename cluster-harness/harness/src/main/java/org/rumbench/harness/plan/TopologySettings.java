package org.rumbench.harness.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.ring.Replication;
import org.rumbench.harness.UserException;

/// The `topology.*` settings: racks, data centres, weights and the latency between data centres.
public final class TopologySettings {
  /// The number of data centres.
  public static final String DATA_CENTRES = "topology.datacenters";
  /// The one-way latency between data centres.
  public static final String LATENCY = "topology.latencyMillis";
  /// The data centre of the load generator.
  public static final String HOME = dataCentre(1);

  private static final String RACKS = "topology.racks";
  private static final String WEIGHTS = "topology.weights";
  private static final String REPLICAS = "topology.replicas";
  private static final String TOTAL_REPLICAS = "cluster.replicas";
  private static final String SPREAD = "-";
  /// Handshakes and failure detection time out after a second.
  private static final int MAX_LATENCY_MILLIS = 200;

  static final List<Setting> SETTINGS = List.of(
      new Setting(DATA_CENTRES, Setting.Kind.POSITIVE, "1", List.of(),
          "data centres; nodes are assigned to them round-robin, and the client is in the first"),
      new Setting(RACKS, Setting.Kind.POSITIVE, "1", List.of(),
          "racks in each data centre; its nodes are assigned to them round-robin"),
      new Setting(WEIGHTS, Setting.Kind.TEXT, "1", List.of(),
          "relative capacity of each node, such as 1,1,2; a shorter list repeats"),
      new Setting(REPLICAS, Setting.Kind.TEXT, SPREAD, List.of(),
          "replicas in each data centre, such as 3 or 3,2; their sum is N. '-': cluster.replicas, spread evenly"),
      new Setting(LATENCY, Setting.Kind.DECIMAL, "0", List.of(),
          "one-way latency added between data centres, at most " + MAX_LATENCY_MILLIS));

  private TopologySettings() {}

  /// The name of a data centre, numbered from 1.
  public static String dataCentre(long number) {
    return "dc-" + number;
  }

  /// Whether there is more than one data centre.
  public static boolean hasDataCentres(Configuration settings) {
    return settings.longOf(DATA_CENTRES) > 1;
  }

  /// The site of a node, including one that joins later.
  public static Site siteOf(Configuration settings, int id) {
    long centres = settings.longOf(DATA_CENTRES);
    List<Double> weights = weights(settings);
    return new Site("rack-" + (id / centres % settings.longOf(RACKS) + 1), dataCentre(id % centres + 1),
        weights.get(id % weights.size()));
  }

  /// N, and the replicas in each data centre if they are set.
  public static Replication replication(Configuration settings) {
    if (settings.text(REPLICAS).equals(SPREAD)) {
      return Replication.of(settings.intOf(TOTAL_REPLICAS));
    }
    List<String> counts = items(settings, REPLICAS);
    long centres = settings.longOf(DATA_CENTRES);
    require(counts.stream().allMatch(count -> count.matches("[1-9][0-9]?"))
            && (counts.size() == 1 || counts.size() == centres),
        settings, REPLICAS, "must be one replica count of at least 1, or one for each of " + DATA_CENTRES + "=" + centres);
    Map<String, Integer> byCentre = new TreeMap<>();
    int total = 0;
    for (int i = 0; i < centres; i++) {
      int count = Integer.parseInt(counts.get(i % counts.size()));
      byCentre.put(dataCentre(i + 1L), count);
      total += count;
      require(total <= ClusterConfig.MAX_REPLICAS, settings, REPLICAS,
          "all data centres together can have at most " + ClusterConfig.MAX_REPLICAS + " replicas; lower it");
    }
    return Replication.of(byCentre);
  }

  /// The settings with the N that the replicas per data centre add up to.
  static Configuration effective(Configuration settings, Set<String> explicit) {
    String total = Integer.toString(replication(settings).replicas());
    require(!explicit.contains(TOTAL_REPLICAS) || settings.text(TOTAL_REPLICAS).equals(total), settings,
        TOTAL_REPLICAS, REPLICAS + " adds up to " + total + "; set it to that, or leave it out");
    return settings.with(Map.of(TOTAL_REPLICAS, total));
  }

  /// Refuses a topology that cannot exist. The number of nodes has been checked against its limit.
  static void check(Configuration settings) {
    String target = settings.text(Settings.TARGET);
    if (!target.equals("embedded") && !target.equals("simulated")) {
      SETTINGS.forEach(setting -> require(settings.text(setting.key()).equals(setting.defaultValue()), settings,
          setting.key(), "target is " + target + "; set target=embedded or target=simulated"));
      return;
    }
    int nodes = settings.intOf("cluster.nodes");
    long centres = settings.longOf(DATA_CENTRES);
    String tooFewNodes = "cluster.nodes=" + nodes + " would leave one empty; lower it or add nodes";
    require(centres <= nodes, settings, DATA_CENTRES, tooFewNodes);
    require(settings.longOf(RACKS) <= nodes / centres, settings, RACKS, tooFewNodes);
    require(weights(settings).size() <= nodes, settings, WEIGHTS, "cluster.nodes is only " + nodes + "; shorten it");
    double latencyMillis = settings.doubleOf(LATENCY);
    require(latencyMillis <= MAX_LATENCY_MILLIS, settings, LATENCY, "must be at most " + MAX_LATENCY_MILLIS);
    require(2 * latencyMillis < settings.doubleOf("cluster.timeoutMillis"), settings, LATENCY,
        "a round trip must be shorter than cluster.timeoutMillis; lower it or raise that");
    Replication replication = replication(settings);
    require(centres == 1 || !Levels.isPerDataCentre(settings) || !replication.perDataCentre().isEmpty(), settings,
        Levels.KEY, "that needs the replicas in each data centre; set " + REPLICAS);
    replication.perDataCentre().forEach((centre, count) -> {
      long size = IntStream.range(0, nodes).filter(id -> siteOf(settings, id).dataCentre().equals(centre)).count();
      require(count <= size, settings, REPLICAS,
          centre + " has only " + size + " of the " + nodes + " nodes; lower it or raise cluster.nodes");
    });
  }

  private static List<Double> weights(Configuration settings) {
    List<Double> weights = items(settings, WEIGHTS).stream()
        .map(text -> text.matches("[0-9]*\\.?[0-9]+") ? Double.parseDouble(text) : 0).toList();
    require(weights.stream().allMatch(weight -> weight >= 0.001 && weight <= 1000), settings, WEIGHTS,
        "must be numbers from 0.001 to 1000, separated by commas");
    return weights;
  }

  private static List<String> items(Configuration settings, String key) {
    return Stream.of(settings.text(key).split(",", -1)).map(String::strip).toList();
  }

  private static void require(boolean holds, Configuration settings, String key, String otherwise) {
    if (!holds) {
      throw new UserException(key + " is " + settings.text(key) + ", but " + otherwise);
    }
  }
}
