package org.rumbench.harness.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.rumbench.harness.plan.Assignment.Layer;

/// Shrinks replicas and quorums to fit the nodes or the replicas of the command line.
final class ClusterSize {
  static final String NODES = "cluster.nodes";
  static final String REPLICAS = "cluster.replicas";
  static final String READ = "cluster.readQuorum";
  static final String WRITE = "cluster.writeQuorum";

  private ClusterSize() {}

  /// `given` are the keys of the command line, and `kept` also those of the point, whose values stand.
  static Configuration effective(Configuration settings, Set<String> given, Set<String> kept) {
    Configuration fitted = settings;
    for (String key : List.of(REPLICAS, READ, WRITE)) {
      String bound = key.equals(REPLICAS) ? NODES : REPLICAS;
      boolean mayShrink = !kept.contains(key) && given.stream().anyMatch(each -> bounds(each, key));
      if (mayShrink && fitted.longOf(key) > fitted.longOf(bound) && !TopologySettings.hasDataCentres(settings)) {
        fitted = fitted.with(Map.of(key, fitted.text(bound)));
      }
    }
    return fitted;
  }

  /// Says so if the quorums do not overlap, unless they were chosen for these replicas.
  static Optional<String> notice(PlannedPoint point) {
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
  static boolean bounds(String given, String key) {
    return List.of(NODES, REPLICAS).contains(given) && List.of(REPLICAS, READ, WRITE).contains(key);
  }
}
