package org.rumbench.study.slow;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.Metric;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.result.StudyResult;

/// What the slowest 1 % of the reads of the phase `run` waited for.
public final class SlowReads {
  /// Follows the name of a phase in the observations on its reads.
  static final String SUFFIX = ".reads";

  private SlowReads() {}

  /// Names each design's largest cause after a space, the longest tail first; empty if none was traced.
  public static String sentence(List<CellSummary> summaries) {
    Map<LatencyCause, List<String>> names = new LinkedHashMap<>();
    Comparator<CellSummary> byTail = Comparator.comparingDouble(each -> -Metric.READ_P99.of(each.shown()).orElse(0));
    summaries.stream().sorted(byTail).forEach(summary -> largestCause(summary.shown())
        .ifPresent(cause -> names.computeIfAbsent(cause, _ -> new ArrayList<>()).add(summary.name())));
    List<Map.Entry<LatencyCause, List<String>>> groups = List.copyOf(names.entrySet());
    boolean isComplete = names.values().stream().mapToInt(List::size).sum() == summaries.size();
    List<String> clauses = new ArrayList<>();
    for (Map.Entry<LatencyCause, List<String>> group : groups) {
      String title = group.getKey() == LatencyCause.UNATTRIBUTED
          ? "steps that are not traced"
          : SlowRequestStudy.metric(group.getKey()).title();
      boolean isRest = isComplete && clauses.size() == groups.size() - 1;
      String rest = clauses.isEmpty() ? "" : " for the others";
      clauses.add((title.startsWith("behind") ? title : "in " + title)
          + (isRest ? rest : " for " + String.join(", ", group.getValue())));
    }
    return clauses.isEmpty()
        ? ""
        : " At the common step, the slowest 1 % of reads waited longest " + String.join("; ", clauses) + ".";
  }

  private static Optional<LatencyCause> largestCause(Cell cell) {
    StudyResult result = cell.studyResults().get(SlowRequestStudy.NAME);
    Map<String, Double> observed = result == null ? Map.of() : result.observations();
    String prefix = Phase.RUN + SUFFIX;
    return Stream.of(LatencyCause.values())
        .filter(_ -> observed.getOrDefault(prefix + ".slowRequests", 0.0) >= SlowRequestStudy.MIN_SLOW_REQUESTS)
        .max(Comparator.comparingDouble(cause -> observed.getOrDefault(prefix + ".meanNanos." + cause, 0.0)));
  }
}
