package org.rumbench.report;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.SweepAxis;
import org.rumbench.analysis.verdict.SweptKeys;
import org.rumbench.report.draw.Choice;

/// Any metric over any swept option, those that the experiment asks for first.
final class SweepSection {
  private SweepSection() {}

  static String html(View view) {
    StringBuilder html = new StringBuilder();
    int number = 0;
    // Without lines, the markers of crossed values look alike, and the curves over a quantity have the same data.
    boolean hasCurves = SweepAxis.of(view.run()).isPresent();
    for (String key : SweptKeys.all(view.run())) {
      if (hasCurves && SweepAxis.of(view.run(), key).isEmpty()) {
        continue;
      }
      Choice choice = new Choice("sweep" + number++, "Metric over " + key);
      for (Metric metric : metrics(view)) {
        SweepCurve.of(view, key, metric).ifPresent(curve -> choice.add(metric.title(), view.figures().wide(
            metric.spec().heading() + ", over " + Units.plain(key) + "; whiskers: interval or range of the "
                + "repeats; latencies of overloaded phases are omitted",
            view.conditionsOf(List.of(metric)),
            WarningLegend.append(curve.legend(), view.summaries(), List.of(metric)), curve.chart(), curve.table())));
      }
      html.append(choice.html());
    }
    return html.toString();
  }

  /// Those that the experiment names, then every other that is measured and not 0 everywhere.
  private static Set<Metric> metrics(View view) {
    Set<Metric> metrics = new LinkedHashSet<>(view.asked());
    MetricCatalogue.of(view.run()).stream().filter(metric -> !metric.key().contains("forecast"))
        .filter(metric -> view.summaries().stream()
            .flatMap(summary -> summary.estimate(metric).stream()).anyMatch(estimate -> estimate.median() != 0))
        .forEach(metrics::add);
    return metrics;
  }

  /// Whether a swept text is a number.
  static boolean isNumber(String text) {
    try {
      return Double.isFinite(Double.parseDouble(text));
    } catch (NumberFormatException e) {
      return false;
    }
  }
}
