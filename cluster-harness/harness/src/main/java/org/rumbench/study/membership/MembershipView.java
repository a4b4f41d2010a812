package org.rumbench.study.membership;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.TimeCurves;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.Cell;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.Phase;
import org.rumbench.result.StoredRun;
import org.rumbench.result.TimelineRow;

/// Sentences and charts about the membership changes of a run; the scaling study uses them too.
public record MembershipView(StoredRun run, List<CellSummary> summaries) {
  private static final String NOTE = "A change lasts from its request to the final view; each node takes at most "
      + "cluster.repairBytesPerSecond of keys and values from its engine. "
      + "Former owners then clean up in a full compaction, unless "
      + "cluster.cleanup is false; latency during changes includes it. Write amplification of new nodes includes "
      + "their client writes and cleanups. Left on former owners: keys and values of partitions that moved away "
      + "from nodes that are still members; cluster space counts them as overhead, engine space does not. Latencies "
      + "are of open loops, by whole seconds; under a ramp, those seconds also differ in load.";

  StudyView section() {
    StudyView.Block table = StudyView.MetricTable.of("Cost of the changes", summaries, MembershipStudy.METRICS);
    StudyView.Block note = new StudyView.Note(NOTE);
    if (summaries.stream().allMatch(summary -> summary.shown().studyResults().containsKey("scaling"))) {
      return new StudyView(MembershipStudy.NAME, "Membership changes", "", false, List.of(table, note));
    }
    return new StudyView(
        MembershipStudy.NAME, "Membership changes", finding(), true, List.of(table, streamed(), latency(), note));
  }

  /// The time, the clients' tail, the cost and the safety of the changes.
  public String finding() {
    String cost = worst(MembershipStudy.CHANGES) == 0 ? "" : timeAndTail()
        + (worst(MembershipStudy.CHANGES) > 1 ? " In total it" : " It")
        + " streamed " + range(MembershipStudy.STREAMED)
        + " and read " + range(MembershipStudy.READ, true) + " from files"
        + (worst(MembershipStudy.READ_REQUESTS) > 0
            ? " with " + range(MembershipStudy.READ_REQUESTS) + " requests" : "")
        + (worst(MembershipStudy.PASSES) > 0 ? " in " + range(MembershipStudy.PASSES) + " passes" : "")
        + (worst(MembershipStudy.CLEANUP) > 0
            ? "; former owners rewrote " + range(MembershipStudy.CLEANUP) + " to clean up" : "")
        + (worst(MembershipStudy.LEFTOVER) > 0 ? "; " + range(MembershipStudy.LEFTOVER) + " stay on former owners" : "")
        + ". ";
    long failed = (long) worst(MembershipStudy.FAILED);
    long diverged = (long) worst(MembershipStudy.DIVERGED_KEYS);
    return cost + (failed == 0 ? "No operation failed" : "Failed operations: up to " + failed)
        + (diverged == 0 ? "; all replicas converged." : "; replicas diverged in up to " + diverged + " keys.")
        + (worst(MembershipStudy.LATE) > 0 ? " A change outlasted the load; lengthen the phase." : "")
        + (summaries.stream().anyMatch(CellSummary::isOverloaded)
            ? " The cluster was overloaded, which inflates the times." : "");
  }

  /// Short times vary between repeats, so it names designs only if one takes twice as long as another.
  private String timeAndTail() {
    DoubleSummaryStatistics times = summaries.stream().mapToDouble(each -> each.median(MembershipStudy.TIME))
        .filter(Double::isFinite).summaryStatistics();
    return "Moving the data took " + range(MembershipStudy.TIME, times.getMax() >= 2 * times.getMin())
        + (worst(MembershipStudy.CHANGES) > 1 ? " per change" : "")
        + (hasAll(MembershipStudy.READ_MOVING) && hasAll(MembershipStudy.READ_STABLE)
            ? "; read p99 was " + range(MembershipStudy.READ_MOVING) + " meanwhile, and "
                + range(MembershipStudy.READ_STABLE) + " otherwise." : ".");
  }

  private boolean hasAll(MetricSpec metric) {
    return summaries.stream().allMatch(each -> each.estimate(metric).isPresent());
  }

  /// The lowest and highest value of a metric over the designs, with its unit.
  public String range(MetricSpec metric) {
    return range(metric, false);
  }

  private String range(MetricSpec metric, boolean hasNames) {
    TreeMap<Double, String> names = new TreeMap<>();
    summaries.forEach(each -> each.estimate(metric).ifPresent(value -> names.put(value.median(), each.name())));
    if (names.isEmpty()) {
      return "(not measured)";
    }
    String low = number(names.firstKey());
    String high = number(names.lastKey());
    String unit = metric.unit().isEmpty() ? "" : " " + metric.unit();
    if (low.equals(high)) {
      return low + unit;
    }
    return hasNames
        ? "between %s%s for %s and %s%s for %s"
            .formatted(low, unit, names.get(names.firstKey()), high, unit, names.get(names.lastKey()))
        : low + " to " + high + unit;
  }

  private static String number(double value) {
    return value == Math.rint(value) ? String.format(Locale.ROOT, "%,.0f", value) : Units.number(value);
  }

  private double worst(MetricSpec metric) {
    return summaries.stream().flatMap(summary -> summary.cells().stream())
        .flatMapToDouble(cell -> Metric.stored(metric).of(cell).stream()).max().orElse(0);
  }

  /// Successful operations over time.
  public StudyView.Curves throughput() {
    return curves("Throughput", "op/s", false, _ -> row -> (double) row.okOperations());
  }

  /// The p99 of all operations over time.
  public StudyView.Curves latency() {
    return curves("p99 latency per second", "ms", true, _ -> row -> row.p99Nanos() / 1e6);
  }

  /// Serving nodes over time.
  public StudyView.Curves nodes() {
    return curves("Nodes", "nodes", false, cell -> atEndOfSecond(ChangeLog.of(cell).nodes()));
  }

  /// Cumulative streamed bytes over time.
  public StudyView.Curves streamed() {
    return curves("Streamed so far", "MiB", false, cell -> atEndOfSecond(ChangeLog.of(cell).streamedMiB()));
  }

  private static ToDoubleFunction<TimelineRow> atEndOfSecond(NavigableMap<Double, Double> steps) {
    return row -> steps.headMap(row.second() + 1.0, true).sequencedValues().getLast();
  }

  private StudyView.Curves curves(
      String title, String unit, boolean isLog, Function<Cell, ToDoubleFunction<TimelineRow>> values) {
    TimeCurves curves = new TimeCurves(summaries);
    for (CellSummary summary : summaries) {
      Cell cell = summary.shown();
      List<Phase> phases = cell.phases().stream().filter(Phase::isMeasured).toList();
      curves.add(summary.name(), summary.design(), TimeCurves.of(run.timeline(), cell, phases, values.apply(cell)));
    }
    return curves.chart(title + ", one repeat", "seconds of the measured phases", unit, isLog);
  }
}
