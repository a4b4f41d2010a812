package org.rumbench.analysis.csv;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.rumbench.analysis.metric.Ageings;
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
/// A clone has the values that [Ageings] gives it.
public final class SummaryCsv {
  private SummaryCsv() {}

  /// The text of the file: comma-separated, a header first, lines ended by `\n`.
  public static String of(RunRecord run) {
    Set<String> keys = new TreeSet<>();
    run.cells().forEach(cell -> keys.addAll(cell.sweep().keySet()));
    List<String> header = new ArrayList<>(List.of("cell", "design", "repeat", "marks"));
    header.addAll(keys);
    List<Metric> metrics = MetricCatalogue.of(run);
    Ageings ageings = Ageings.of(run);
    metrics.forEach(metric -> header.add(metric.key()));
    Intervals.METRICS.forEach(metric -> header.addAll(List.of(metric.key() + "-low", metric.key() + "-high")));
    StringBuilder csv = new StringBuilder(CsvText.line(header.stream()));
    for (Cell cell : run.cells()) {
      List<Object> row = new ArrayList<>(List.of(cell.id(), cell.design(), Integer.toString(cell.repeat()),
          cell.marks().stream().map(mark -> mark.kind().name()).distinct().collect(Collectors.joining(" "))));
      keys.forEach(key -> row.add(cell.sweep().getOrDefault(key, "")));
      for (Metric metric : metrics) {
        row.add(metric.of(ageings.source(metric, cell)).orElse(Double.NaN));
      }
      for (Metric metric : Intervals.METRICS) {
        Optional<BlockInterval> interval = Intervals.of(metric, ageings.source(metric, cell));
        row.add(interval.map(BlockInterval::low).orElse(Double.NaN));
        row.add(interval.map(BlockInterval::high).orElse(Double.NaN));
      }
      csv.append(CsvText.line(row.stream()));
    }
    return csv.toString();
  }
}
