package org.rumbench.harness.plan;

import java.util.List;
import java.util.Map;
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

  private static final String TOTAL_REPLICAS = "cluster.replicas";

  private static final Key<Long> CENTRES = fixed(Key.positive(DATA_CENTRES, 1,
      "data centres; nodes are assigned to them round-robin, and the client is in the first"));
  private static final Key<Long> RACKS = fixed(Key.positive("topology.racks", 1,
      "racks in each data centre; its nodes are assigned to them round-robin"));
  private static final Key<String> WEIGHTS = fixed(Key.text("topology.weights", "1",
      "relative capacity of each node, such as 1,1,2; a shorter list repeats"));
  private static final Key<String> REPLICAS = fixed(Key.text("topology.replicas", "-",
      "replicas in each data centre, such as 3 or 3,2; their sum is N. '-': cluster.replicas, spread evenly"));
  /// Limited because handshakes and failure detection time out after a second.
  private static final Key<Double> LATENCY_MILLIS =
      Key.decimal(LATENCY, "0", "one-way latency added between data centres, at most 200").atMost(200)
          .onlyIf(TopologySettings::hasDataCentres, "there is only one data centre").with(Key.Trait.SWITCH);
  public static final List<Key<?>> SETTINGS = List.of(CENTRES, RACKS, WEIGHTS, REPLICAS, LATENCY_MILLIS);

  private TopologySettings() {}

  private static <T> Key<T> fixed(Key<T> key) {
    return key.with(Key.Trait.NODE, Key.Trait.FIXED_PER_CLUSTER);
  }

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
    return new Site("rack-" + (id / centres % RACKS.in(settings) + 1), dataCentre(id % centres + 1),
        weights.get(id % weights.size()));
  }

  /// N, and the replicas in each data centre if they are set.
  public static Replication replication(Configuration settings) {
    if (!REPLICAS.isOn(settings)) {
      return Replication.of(settings.intOf(TOTAL_REPLICAS));
    }
    List<String> counts = items(settings, REPLICAS);
    long centres = settings.longOf(DATA_CENTRES);
    REPLICAS.require(counts.stream().allMatch(count -> count.matches("[1-9][0-9]?"))
            && (counts.size() == 1 || counts.size() == centres),
        settings, "must be one replica count of at least 1, or one for each of " + DATA_CENTRES + "=" + centres);
    Map<String, Integer> byCentre = new TreeMap<>();
    int total = 0;
    for (int i = 0; i < centres; i++) {
      int count = Integer.parseInt(counts.get(i % counts.size()));
      byCentre.put(dataCentre(i + 1L), count);
      total += count;
      REPLICAS.require(total <= ClusterConfig.MAX_REPLICAS, settings,
          "all data centres together can have at most " + ClusterConfig.MAX_REPLICAS + " replicas; lower it");
    }
    return Replication.of(byCentre);
  }

  /// The settings with the N that the replicas per data centre add up to.
  public static Configuration withReplicas(Configuration settings, boolean isTotalSet) {
    String total = Integer.toString(replication(settings).replicas());
    UserException.require(!isTotalSet || settings.text(TOTAL_REPLICAS).equals(total),
        TOTAL_REPLICAS + " is " + settings.text(TOTAL_REPLICAS) + ", but " + REPLICAS + " adds up to " + total
            + "; set it to that, or leave it out");
    return settings.with(Map.of(TOTAL_REPLICAS, total));
  }

  /// Refuses a topology that cannot exist. The number of nodes has been checked against its limit.
  public static void check(Configuration settings) {
    if (!settings.target().controlsNodes()) {
      SETTINGS.stream().filter(key -> !settings.text(key.name()).equals(key.setting.defaultValue()))
          .forEach(key -> settings.target().require(TargetKind::controlsNodes, key.name()));
      return;
    }
    int nodes = settings.intOf("cluster.nodes");
    long centres = settings.longOf(DATA_CENTRES);
    String tooFewNodes = "cluster.nodes=" + nodes + " would leave one empty; lower it or add nodes";
    CENTRES.require(centres <= nodes, settings, tooFewNodes);
    RACKS.require(RACKS.in(settings) <= nodes / centres, settings, tooFewNodes);
    WEIGHTS.require(weights(settings).size() <= nodes, settings, "cluster.nodes is only " + nodes + "; shorten it");
    LATENCY_MILLIS.require(2 * LATENCY_MILLIS.in(settings) < settings.doubleOf("cluster.timeoutMillis"), settings,
        "a round trip must be shorter than cluster.timeoutMillis; lower it or raise that");
    Replication replication = replication(settings);
    UserException.require(centres == 1 || !Levels.isPerDataCentre(settings) || !replication.perDataCentre().isEmpty(),
        Levels.KEY + " is " + settings.text(Levels.KEY) + ", but that needs the replicas in each data centre; set " + REPLICAS);
    replication.perDataCentre().forEach((centre, count) -> {
      long size = IntStream.range(0, nodes).filter(id -> siteOf(settings, id).dataCentre().equals(centre)).count();
      REPLICAS.require(count <= size, settings,
          centre + " has only " + size + " of the " + nodes + " nodes; lower it or raise cluster.nodes");
    });
  }

  private static List<Double> weights(Configuration settings) {
    List<Double> weights = items(settings, WEIGHTS).stream()
        .map(text -> text.matches("[0-9]*\\.?[0-9]+") ? Double.parseDouble(text) : 0).toList();
    WEIGHTS.require(weights.stream().allMatch(weight -> weight >= 0.001 && weight <= 1000), settings,
        "must be numbers from 0.001 to 1000, separated by commas");
    return weights;
  }

  private static List<String> items(Configuration settings, Key<String> key) {
    return Stream.of(key.in(settings).split(",", -1)).map(String::strip).toList();
  }
}
