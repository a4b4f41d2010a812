package org.rumbench.harness.plan.sizing;

import static org.rumbench.harness.plan.Levels.READ;
import static org.rumbench.harness.plan.Levels.WRITE;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Levels;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.TopologySettings;
import org.rumbench.harness.plan.method.PlannedPoint;

/// Fits replicas and quorums to the cluster that was asked for.
public final class ClusterSize {
  public static final String NODES = "cluster.nodes";
  public static final String REPLICAS = "cluster.replicas";

  private ClusterSize() {}

  /// Derives N, R and W from the nodes, the topology and the consistency level.
  public static void derive(PointSettings point) {
    Configuration placed = TopologySettings.withReplicas(fitted(point), point.isSet(REPLICAS));
    point.replace(Rule.REPLICATION, Levels.withQuorums(placed, point));
    if (placed.target().hasVirtualTime()) {
      point.force(Rule.SIMULATION, Map.of("storage", "memory"), Rule.SIMULATION.reason);
    }
  }

  /// Shrinks what neither the point nor the command line sets.
  private static Configuration fitted(PointSettings point) {
    Configuration settings = point.current();
    Configuration fitted = settings;
    boolean isResized = point.isSet(NODES, Layer.COMMAND_LINE) || point.isSet(REPLICAS, Layer.COMMAND_LINE);
    for (String key : List.of(REPLICAS, READ, WRITE)) {
      String bound = key.equals(REPLICAS) ? NODES : REPLICAS;
      boolean mayShrink = isResized && !point.isSet(key, Layer.POINT);
      if (mayShrink && fitted.longOf(key) > fitted.longOf(bound) && !TopologySettings.hasDataCentres(settings)) {
        fitted = fitted.with(Map.of(key, fitted.text(bound)));
      }
    }
    return fitted;
  }

  /// Says so if the quorums do not overlap, unless they were chosen for these replicas.
  public static Optional<String> notice(PlannedPoint point) {
    Configuration settings = point.configuration();
    long replicas = settings.longOf(REPLICAS);
    if (settings.target().isBare() || !settings.text(Levels.KEY).equals(Levels.NUMBERS)
        || settings.longOf(READ) + settings.longOf(WRITE) > replicas || areQuorumsChosen(point.assignments())) {
      return Optional.empty();
    }
    return Optional.of("R=" + settings.text(READ) + " and W=" + settings.text(WRITE) + " do not overlap in " + replicas
        + " replicas, so a read may miss an acknowledged write; for majorities, set both to " + (replicas / 2 + 1));
  }

  /// Whether the experiment varies a quorum, or both are set in the layer of the replicas or above. If the command
  /// line gives only one, the other is a default.
  private static boolean areQuorumsChosen(List<Assignment> assignments) {
    if (assignments.stream().anyMatch(each -> each.isVaried() && List.of(READ, WRITE).contains(each.key()))) {
      return true;
    }
    Layer latest = assignments.stream()
        .filter(each -> each.key().equals(REPLICAS)
            || (each.layer() == Layer.COMMAND_LINE && List.of(READ, WRITE).contains(each.key())))
        .map(Assignment::layer).max(Comparator.naturalOrder()).orElse(Layer.PHASE);
    return assignments.stream().filter(each -> each.layer().compareTo(latest) >= 0).map(Assignment::key).toList()
        .containsAll(List.of(READ, WRITE));
  }

  /// Whether giving one key may shrink another.
  public static boolean bounds(String given, String key) {
    return List.of(NODES, REPLICAS).contains(given) && List.of(REPLICAS, READ, WRITE).contains(key);
  }
}
