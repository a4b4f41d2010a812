package org.rumbench.analysis;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;

/// The headline figures of a run as a table for other tools: one row per cell, the swept keys as columns, then every
/// metric of the [MetricCatalogue] by its key. A metric that was not
/// measured is an empty field. Response times of overloaded cells are included; their mark is in the same row.
public final class SummaryCsv {
  private SummaryCsv() {}

  /// The text of the file: comma-separated, a header first, lines ended by `\n`.
  public static String of(RunRecord run) {
    Set<String> keys = new TreeSet<>();
    run.cells().forEach(cell -> keys.addAll(cell.sweep().keySet()));
    List<String> header = new ArrayList<>(List.of("cell", "design", "repeat", "marks"));
    header.addAll(keys);
    List<Metric> metrics = MetricCatalogue.of(run);
    metrics.forEach(metric -> header.add(metric.key()));
    StringBuilder csv = new StringBuilder(line(header));
    for (Cell cell : run.cells()) {
      List<String> row = new ArrayList<>(List.of(cell.id(), cell.design(), Integer.toString(cell.repeat()),
          cell.marks().stream().map(mark -> mark.kind().name()).distinct().collect(Collectors.joining(" "))));
      keys.forEach(key -> row.add(cell.sweep().getOrDefault(key, "")));
      for (Metric metric : metrics) {
        row.add(figure(metric.of(cell)));
      }
      csv.append(line(row));
    }
    return csv.toString();
  }

  private static String figure(OptionalDouble value) {
    return value.isEmpty() || !Double.isFinite(value.getAsDouble())
        ? ""
        : BigDecimal.valueOf(value.getAsDouble()).stripTrailingZeros().toPlainString();
  }

  private static String line(List<String> fields) {
    return fields.stream().map(SummaryCsv::field).collect(Collectors.joining(",")) + "\n";
  }

  /// Quoted where it must be; a text that a spreadsheet would take for a formula begins with an apostrophe.
  private static String field(String text) {
    String safe = text.matches("(?s)[=+@\t\r-].*") && !text.matches("-[0-9.]+(E-?[0-9]+)?") ? "'" + text : text;
    return safe.matches("(?s).*[\",\r\n].*") ? '"' + safe.replace("\"", "\"\"") + '"' : safe;
  }
}
