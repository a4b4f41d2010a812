package org.rumbench.analysis.whatif;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.MetricChoice;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.result.Direction;
import org.rumbench.result.RunRecord;

/// The metrics by which the variants of one default are judged. The costs count whatever the experiment asks about,
/// so that no variant wins by paying in something that the experiment leaves out.
///
/// @param headlines what the experiment asks about, without timings if it shows none
/// @param gains     those and the main costs: writes, reads, space, and memory unless a budget makes it equal
/// @param all       those and the costs that can only count against a variant
record JudgedMetrics(List<Metric> headlines, List<Metric> gains, List<Metric> all) {
  private static final List<Metric> MAIN_COSTS = List.of(Metric.ENGINE_WRITE, Metric.FILE_READS,
      Metric.SCAN_FILE_READS, Metric.ENGINE_SPACE_MEAN, Metric.MEMORY_PEAK_PER_NODE);
  /// Filters probed stand for the sorted runs, which Bloom filters hide from a get but not from a scan.
  private static final List<Metric> OTHER_COSTS = List.of(Metric.FILE_BYTES, Metric.SCAN_FILE_BYTES,
      Metric.BACKGROUND_READ, Metric.ENGINE_SPACE_PEAK, Metric.FILTERS_PROBED);
  /// The key of a study's metric that counts the same as a cost.
  private static final Map<Metric, String> SYNONYMS = Map.of(
      Metric.FILE_READS, "reads.per-request", Metric.SCAN_FILE_READS, "reads.per-request",
      Metric.FILE_BYTES, "reads.bytes-per-request", Metric.SCAN_FILE_BYTES, "reads.bytes-per-request");

  static JudgedMetrics of(RunRecord run, CellSummary base) {
    List<Metric> catalogue = MetricCatalogue.of(run);
    List<Metric> named = MetricCatalogue.ofAnswer(run);
    List<Metric> requested = MetricCatalogue.requested(run);
    boolean hasBudget = MetricCatalogue.find(catalogue, "memory.budget").flatMap(base::estimate).isPresent();
    List<Metric> headlines = Stream.concat(MetricChoice.of(run, named).stream(), Headlines.of(run).stream())
        .filter(metric -> metric.spec().direction() != Direction.NONE)
        .filter(metric -> run.experiment().showsTimings() || !metric.isTimed())
        .filter(metric -> !metric.equals(Metric.MEMORY_PER_KEY) || Placing.isRanked(metric, base))
        .filter(metric -> !hasBudget || !isMemory(metric) || named.contains(metric) || requested.contains(metric))
        .distinct().toList();
    List<Metric> costs = MetricChoice.of(run, MAIN_COSTS);
    List<Metric> gains = with(headlines, costs.stream().filter(metric -> !hasBudget || !isMemory(metric)));
    // Lost writes and the like; a variant over its budget is set apart already.
    Stream<Metric> failures =
        catalogue.stream().filter(metric -> metric.spec().direction() == Direction.ZERO && !isMemory(metric));
    // A closed loop also gains throughput by leaving its compactions for later.
    Stream<Metric> drained = Stream.of(Metric.DRAINED_THROUGHPUT).filter(_ -> gains.contains(Metric.MAX_THROUGHPUT));
    return new JudgedMetrics(
        headlines, gains, with(gains, Stream.of(OTHER_COSTS.stream(), drained, failures).flatMap(each -> each)));
  }

  private static boolean isMemory(Metric metric) {
    return metric.key().startsWith("memory");
  }

  private static List<Metric> with(List<Metric> metrics, Stream<Metric> costs) {
    List<String> keys = metrics.stream().map(Metric::key).toList();
    return Stream.concat(metrics.stream(), costs.filter(cost -> !keys.contains(SYNONYMS.getOrDefault(cost, ""))))
        .distinct().toList();
  }
}
