package org.rumbench.study.reclaim;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.TimeCurves;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.result.StudyResult;

/// Charts of a study's [SpaceTimeline]s, and phrases for its finding.
record TimelineView(String study, List<CellSummary> summaries) {
  /// One series of every design, from the repeat that the report shows; empty if no design has it.
  Optional<StudyView.Block> chart(String series, String title, String unit) {
    TimeCurves curves = new TimeCurves(summaries);
    summaries.forEach(each -> curves.add(name(each), each.design(), points(each, series)));
    if (series.equals(SpaceTimeline.DISK) && hasDistinctDesigns()) {
      curves.add("live data", "live data", points(summaries.getFirst(), SpaceTimeline.LIVE));
    }
    return curves.isEmpty() ? Optional.empty() : Optional.of(curves.chart(title, "seconds under load", unit, false));
  }

  private Map<Double, Double> points(CellSummary summary, String series) {
    StudyResult result = summary.shown().studyResults().get(study);
    return SpaceTimeline.series(result == null ? Map.of() : result.observations(), series);
  }

  /// `lead` and each design's value, lowest first; empty if no design has one.
  String ranking(String lead, String format, ToDoubleFunction<CellSummary> value) {
    String list = summaries.stream().filter(each -> Double.isFinite(value.applyAsDouble(each)))
        .sorted(Comparator.comparingDouble(value))
        .map(each -> name(each) + " " + String.format(Locale.ROOT, format, value.applyAsDouble(each)))
        .collect(Collectors.joining(", "));
    return list.isEmpty() ? "" : lead + ": " + list + ". ";
  }

  private String name(CellSummary summary) {
    return hasDistinctDesigns() ? summary.design() : summary.name();
  }

  private boolean hasDistinctDesigns() {
    return summaries.stream().map(CellSummary::design).distinct().count() == summaries.size();
  }
}
