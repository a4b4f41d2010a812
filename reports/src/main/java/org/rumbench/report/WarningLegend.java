package org.rumbench.report;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.Legend;
import org.rumbench.result.MarkKind;

/// Puts the warnings on a chart's values into its legend, so that they stay with an exported figure.
final class WarningLegend {
  private static final int MAX_NAMED_POINTS = 2;

  private WarningLegend() {}

  /// Returns `legend` and an entry for each kind of warning that casts doubt on one of the metrics.
  static List<Figures.Key> append(List<Figures.Key> legend, List<CellSummary> drawn, List<Metric> metrics) {
    Map<MarkKind, List<CellSummary>> affected = new EnumMap<>(MarkKind.class);
    for (CellSummary summary : drawn) {
      metrics.stream().map(metric -> Value.alone(metric, summary))
          .flatMap(value -> value.warnings().stream().filter(kind -> kind != MarkKind.UNSETTLED || value.isPresent()))
          .distinct()
          .forEach(kind -> affected.computeIfAbsent(kind, _ -> new ArrayList<>()).add(summary));
    }
    List<Figures.Key> keys = new ArrayList<>(legend);
    affected.forEach((kind, summaries) -> keys.add(new Figures.Key(Legend.WARNING,
        "Warning, " + Warnings.words(List.of(kind)) + ": " + summaries.stream().map(CellSummary::design).distinct()
            .map(design -> design + points(of(design, summaries), of(design, drawn).size()))
            .collect(Collectors.joining(", ")))));
    if (Headlines.hasBinding(drawn, metrics)) {
      keys.add(new Figures.Key(Legend.NOTE, Headlines.BINDING));
    }
    return keys;
  }

  /// Throughput and latency in every measured phase.
  static List<Metric> timedMetrics(View view) {
    return view.phases().stream()
        .flatMap(phase -> Stream.of(Metric.MAX_THROUGHPUT.in(phase), Metric.READ_P99.in(phase))).toList();
  }

  private static List<CellSummary> of(String design, List<CellSummary> summaries) {
    return summaries.stream().filter(summary -> summary.design().equals(design)).toList();
  }

  private static String points(List<CellSummary> affected, int all) {
    if (affected.size() == all) {
      return "";
    }
    return affected.size() > MAX_NAMED_POINTS
        ? " (" + affected.size() + " of " + all + " points)"
        : affected.stream().map(CellSummary::pointName).collect(Collectors.joining("; ", " (", ")"));
  }
}
