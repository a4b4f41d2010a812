package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;
import org.rumbench.result.VariantCells;

/// A run, by the names that [PageClaims] use. The point is `-` in a run without points, and a variant is named
/// like `wisckey:later_GC`.
record QuotedRun(StoredRun stored, List<CellSummary> summaries) {
  QuotedRun(StoredRun stored) {
    this(stored, CellSummary.of(stored.record()));
  }

  RunRecord record() {
    return stored.record();
  }

  Metric metric(String key) {
    return MetricCatalogue.find(MetricCatalogue.of(record()), key)
        .orElseThrow(() -> new AssertionError(record().id() + " has no metric " + key));
  }

  CellSummary summary(String point, String design) {
    return summaries.stream().filter(each -> pointOf(each).equals(point) && nameOf(each).equals(design)).findFirst()
        .orElseThrow(() -> new AssertionError(record().id() + " has no " + design + " at " + point));
  }

  /// Fails unless the run has all the variants that it planned for this default.
  List<CellSummary> variants(CellSummary base) {
    List<CellSummary> variants = summaries.stream()
        .filter(each -> pointOf(each).equals(pointOf(base)) && nameOf(each).startsWith(base.design() + ":"))
        .toList();
    assertThat(variants.size()).as("variants of %s in %s", base.name(), record().id()).isPositive()
        .isEqualTo(VariantCells.plannedCount(record(), base.design(), base.sweep()));
    return variants;
  }

  private static String pointOf(CellSummary summary) {
    Map<String, String> point = VariantCells.defaultPoint(summary.sweep());
    return point.isEmpty() ? "-" : String.join(",", point.values());
  }

  private static String nameOf(CellSummary summary) {
    String label = summary.sweep().get(VariantCells.KEY);
    return label == null ? summary.design() : summary.design() + ":" + label.replace(' ', '_');
  }
}
