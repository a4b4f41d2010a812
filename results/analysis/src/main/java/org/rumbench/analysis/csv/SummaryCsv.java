package org.rumbench.analysis.csv;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.rumbench.analysis.metric.Intervals;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.result.BlockInterval;
import org.rumbench.result.Cell;
import org.rumbench.result.CsvText;
import org.rumbench.result.RunRecord;

/// The headline figures of a run as a table for other tools: one row per cell, the swept keys as columns, then every
/// metric of the [MetricCatalogue] by its key, then the bounds of the [Intervals]. A metric that was not
/// measured is an empty field. Response times of overloaded cells are included; their mark is in the same row.
public final class SummaryCsv {
  /// Metrics that are newer than the bounds follow them, because programs may read the file by position.
  private static final List<Metric> AFTER_BOUNDS = List.of(
      Metric.SCAN_P50, Metric.CLUSTER_FILE_READS, Metric.CLUSTER_SPACE_MEAN, Metric.CLUSTER_SPACE_PEAK,
      Metric.DISK_READS, Metric.SCAN_DISK_READS, Metric.REQUEST_DISK_READS, Metric.CLUSTER_DISK_READS);

  private SummaryCsv() {}

  /// The text of the file: comma-separated, a header first, lines ended by `\n`.
  public static String of(RunRecord run) {
    Set<String> keys = new TreeSet<>();
    run.cells().forEach(cell -> keys.addAll(cell.sweep().keySet()));
    List<String> header = new ArrayList<>(List.of("cell", "design", "repeat", "marks"));
    header.addAll(keys);
    List<Metric> metrics = MetricCatalogue.of(run).stream().filter(each -> !AFTER_BOUNDS.contains(each)).toList();
    metrics.forEach(metric -> header.add(metric.key()));
    Intervals.METRICS.forEach(metric -> header.addAll(List.of(metric.key() + "-low", metric.key() + "-high")));
    AFTER_BOUNDS.forEach(metric -> header.add(metric.key()));
    StringBuilder csv = new StringBuilder(CsvText.line(header.stream()));
    for (Cell cell : run.cells()) {
      List<Object> row = new ArrayList<>(List.of(cell.id(), cell.design(), Integer.toString(cell.repeat()),
          cell.marks().stream().map(mark -> mark.kind().name()).distinct().collect(Collectors.joining(" "))));
      keys.forEach(key -> row.add(cell.sweep().getOrDefault(key, "")));
      for (Metric metric : metrics) {
        row.add(metric.of(cell).orElse(Double.NaN));
      }
      for (Metric metric : Intervals.METRICS) {
        Optional<BlockInterval> interval = Intervals.of(metric, cell);
        row.add(interval.map(BlockInterval::low).orElse(Double.NaN));
        row.add(interval.map(BlockInterval::high).orElse(Double.NaN));
      }
      AFTER_BOUNDS.forEach(metric -> row.add(metric.of(cell).orElse(Double.NaN)));
      csv.append(CsvText.line(row.stream()));
    }
    return csv.toString();
  }
}
