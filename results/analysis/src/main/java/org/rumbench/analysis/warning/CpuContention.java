package org.rumbench.analysis.warning;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.analysis.text.Names;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StudyResult;

/// Names the designs whose tail is mostly a wait for a CPU, by the causes that the study of slow requests observed.
///
/// On loopback, the time in the queues of driver and event loops is such a wait, because the study has moved the time
/// behind another request's I/O to storage, and that behind its engine call to the lane queue. The messages themselves
/// take time too, so a whole median response is subtracted.
public final class CpuContention {
  public static final String SUMMARY = "p99 is mostly CPU wait";

  private static final String STUDY = "slow";
  private static final Set<String> WAITS = Set.of("DRIVER_QUEUE", "NETWORK");
  /// Fewer slow requests are too few to split.
  private static final int MIN_SLOW_REQUESTS = 10;

  private CpuContention() {}

  public static Stream<Warning> warnings(RunRecord run, List<Metric> metrics) {
    return Stream.of(sentences(run, metrics)).filter(each -> !each.isEmpty())
        .map(each -> new Warning(Warning.Group.NOISY_MACHINE, SUMMARY, Remedy.advice("use more cores"), each));
  }

  /// The finding's sentences on phase `run`; empty if no tail is mostly such a wait, or if no metric is a latency.
  public static String sentences(RunRecord run, List<Metric> metrics) {
    if (hasDelayedLinks(run)
        || metrics.stream().noneMatch(metric -> metric.isLatency() && Phase.RUN.equals(metric.spec().phase()))) {
      return "";
    }
    List<CellSummary> summaries = CellSummary.of(run);
    String clauses = Stream.of(
            clause(summaries, "requests", Phase.RUN, List.of(Metric.READ_P50, Metric.WRITE_P50)),
            clause(summaries, "updates", Phase.RUN + ".writes", List.of(Metric.WRITE_P50)))
        .flatMap(Optional::stream).collect(Collectors.joining(", and "));
    return clauses.isEmpty()
        ? ""
        : "CPU contention: a wait for a CPU is most of the time " + clauses + ". More cores may change these tails.";
  }

  /// The few requests that cross to another data centre may be the whole tail.
  private static boolean hasDelayedLinks(RunRecord run) {
    return Stream.concat(Stream.of(run.provenance().configuration()), run.cells().stream().map(Cell::sweep))
        .anyMatch(settings -> !settings.getOrDefault("topology.datacenters", "1").equals("1"));
  }

  private static Optional<String> clause(
      List<CellSummary> summaries, String noun, String tail, List<Metric> medians) {
    List<String> names = summaries.stream().flatMap(summary -> {
      double[] fractions =
          summary.measured().stream().flatMapToDouble(cell -> waitFraction(cell, tail, medians).stream()).toArray();
      double fraction = fractions.length == 0 ? 0 : MedianInterval.median(fractions);
      return Stream.of(String.format(Locale.ROOT, "%s (%.0f %%)", summary.name(), 100 * fraction))
          .filter(_ -> fraction > 0.5);
    }).toList();
    return Optional.of("of the slowest 1 % of " + noun + " for " + (names.size() > Names.MAX_NAMED
            ? names.size() + " of " + summaries.size() + " cases"
            : Names.list(names)))
        .filter(_ -> !names.isEmpty());
  }

  /// Empty where the queues also hold modelled delays, the backlog of an overload, a fault or a pause, or untraced I/O;
  /// and for a bare engine, whose driver waits for its own timer and calls.
  private static OptionalDouble waitFraction(Cell cell, String tail, List<Metric> medians) {
    StudyResult study = cell.studyResults().get(STUDY);
    if (study == null || !cell.target().equals("embedded") || cell.faults() != null
        || cell.hasMark(MarkKind.OVERLOADED) || cell.hasMark(MarkKind.OWN_COUNTERS)
        || cell.marks().stream().anyMatch(mark -> mark.scoped().cause() == MarkCause.HOST_PAUSE)
        || study.observations().getOrDefault(tail + ".slowRequests", 0.0) < MIN_SLOW_REQUESTS) {
      return OptionalDouble.empty();
    }
    String prefix = tail + ".meanNanos.";
    double totalNanos = 0;
    double waitNanos = 0;
    for (Map.Entry<String, Double> each : study.observations().entrySet()) {
      if (each.getKey().startsWith(prefix)) {
        totalNanos += each.getValue();
        waitNanos += WAITS.contains(each.getKey().substring(prefix.length())) ? each.getValue() : 0;
      }
    }
    double medianMillis = medians.stream().flatMapToDouble(metric -> metric.of(cell).stream()).max().orElse(0);
    return OptionalDouble.of((waitNanos - 1e6 * medianMillis) / Math.max(1, totalNanos));
  }
}
