package org.rumbench.analysis.metric;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rumbench.result.Cell;
import org.rumbench.result.Layer;
import org.rumbench.result.RunRecord;

/// The amplifications of a whole cluster. They replace those of one replica where the points of a run differ in how
/// many replicas serve a request, because a replica's hardly depend on that.
public final class ClusterCosts {
  private static final Map<Metric, Metric> BY_REPLICA_METRIC = Map.of(
      Metric.ENGINE_WRITE, Metric.CLUSTER_WRITE,
      Metric.ENGINE_SPACE_MEAN, Metric.CLUSTER_SPACE_MEAN,
      Metric.ENGINE_SPACE_PEAK, Metric.CLUSTER_SPACE_PEAK,
      Metric.ENGINE_SPACE, Metric.CLUSTER_SPACE,
      Metric.FILE_READS, Metric.CLUSTER_FILE_READS,
      Metric.DISK_READS, Metric.CLUSTER_DISK_READS);
  private static final List<Metric> OTHERS_OF_REPLICA =
      List.of(Metric.TABLE_WRITE, Metric.ENGINE_WRITE_LOAD, Metric.REQUEST_FILE_READS, Metric.REQUEST_DISK_READS);
  /// Every option, alias and topology that changes the replication ends in one of these settings.
  private static final List<String> SETTINGS =
      List.of("cluster.replicas", "cluster.readQuorum", "cluster.writeQuorum", "cluster.level", "cluster.readPolicy");

  private ClusterCosts() {}

  /// Whether the clusters of a run differ in their replication factor, quorums, level or read policy.
  public static boolean vary(RunRecord run) {
    return run.cells().stream().filter(cell -> cell.comparable(Layer.CLUSTER).isPresent())
        .map(Cell::sweep).distinct().map(run.provenance()::configurationAt)
        .map(settings -> SETTINGS.stream().map(key -> settings.getOrDefault(key, "")).toList())
        .distinct().count() > 1;
  }

  /// The costs with which an answer begins; none unless the replication varies.
  public static List<Metric> leading(RunRecord run) {
    List<Metric> ofReplica = List.of(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE_MEAN, Metric.FILE_READS);
    return shown(run, MetricChoice.of(run, ofReplica)).stream().filter(BY_REPLICA_METRIC::containsValue).toList();
  }

  /// The cluster's metrics in place of a replica's, if the replication varies.
  public static List<Metric> shown(RunRecord run, List<Metric> metrics) {
    return vary(run) ? metrics.stream().map(metric -> ofCluster(run, metric)).toList() : metrics;
  }

  /// A metric stays if a point would lose its value, as a single engine or a prepared store would.
  private static Metric ofCluster(RunRecord run, Metric metric) {
    Metric ofCluster = BY_REPLICA_METRIC.getOrDefault(metric, metric);
    List<CellSummary> measured =
        CellSummary.ofWorkloads(run).stream().filter(each -> each.estimate(metric).isPresent()).toList();
    boolean isKnown = !measured.isEmpty() && measured.stream().allMatch(each -> each.estimate(ofCluster).isPresent());
    return isKnown ? ofCluster : metric;
  }

  /// Says that the amplifications among these metrics are those of one replica; empty without any, or without copies.
  public static Optional<String> note(RunRecord run, List<Metric> metrics) {
    boolean hasCopies = run.cells().stream().anyMatch(cell -> CellValues.copies(cell).orElse(1) > 1);
    if (!hasCopies || metrics.stream().noneMatch(ClusterCosts::isOfReplica)) {
      return Optional.empty();
    }
    boolean isMixed = metrics.stream().anyMatch(BY_REPLICA_METRIC::containsValue);
    return Optional.of("Amplifications are per replica" + (isMixed ? ", except the cluster's." : "."));
  }

  private static boolean isOfReplica(Metric metric) {
    return BY_REPLICA_METRIC.containsKey(metric) || OTHERS_OF_REPLICA.contains(metric);
  }
}
