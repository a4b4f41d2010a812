package org.rumbench.analysis;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// The metrics of the first screen and their short names.
public final class Headlines {
  /// More phases than this are left to the summary table.
  private static final int MOST_PHASES = 3;

  private Headlines() {}

  /// The headline metrics of a run, with memory in its two parts. Without a phase called `run`, each other phase has
  /// its own latencies.
  public static List<Metric> of(RunRecord run) {
    List<String> phases = run.cells().stream().flatMap(cell -> cell.phases().stream()).filter(Phase::isMeasured)
        .map(Phase::name).filter(name -> !name.equals(Phase.MAX)).distinct().toList();
    Set<Metric> metrics = new LinkedHashSet<>();
    for (Metric metric : RunComparison.headlines(run)) {
      if (metric.equals(Metric.ENGINE_MEMORY) && MetricCatalogue.requested(run).isEmpty()) {
        metrics.addAll(List.of(Metric.MEMORY_FIXED, Metric.MEMORY_PER_KEY));
      } else if (!metric.isLatency() || !metric.isPerPhase() || phases.contains(Phase.RUN)) {
        metrics.add(metric);
      } else if (phases.size() <= MOST_PHASES) {
        phases.forEach(phase -> metrics.add(metric.in(phase)));
      }
    }
    return List.copyOf(metrics);
  }

  /// The title of a metric's card.
  public static String title(Metric metric) {
    return switch (metric.key()) {
      case "max-throughput" -> "Throughput";
      case "engine-write" -> "Write amplification";
      case "engine-write-load" -> "Write amplification, load";
      case "table-write" -> "Write amp. without WAL";
      case "table-read" -> "SSTables per read";
      case "file-reads" -> "Read amplification";
      case "read-bytes" -> "Read amplification in bytes";
      case "read-sources" -> "Sources per read";
      case "read-before-write" -> "Read before write";
      case "engine-space" -> "Space amplification";
      case "memory-fixed" -> "Fixed memory";
      default -> metric.title().replace(" response ", " latency ");
    };
  }

  /// The title within a sentence.
  static String noun(Metric metric) {
    String title = title(metric);
    return title.matches("[A-Z][a-z].*") ? Character.toLowerCase(title.charAt(0)) + title.substring(1) : title;
  }
}
