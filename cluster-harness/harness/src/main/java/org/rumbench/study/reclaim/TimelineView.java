package org.rumbench.study.reclaim;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.Estimate;
import org.rumbench.analysis.StudyView;
import org.rumbench.result.StudyResult;

/// Charts of a study's [SpaceTimeline]s, and phrases for its finding.
record TimelineView(String study, List<CellSummary> summaries) {
  /// One series of every design, from the repeat that the report shows; empty if no design has it.
  Optional<StudyView.Block> chart(String series, String title, String unit) {
    List<StudyView.Line> lines = new ArrayList<>();
    summaries.forEach(each -> lines.add(new StudyView.Line(name(each), each.design(), points(each, series))));
    if (series.equals(SpaceTimeline.DISK) && hasDistinctDesigns()) {
      lines.add(new StudyView.Line("live data", "live data", points(summaries.getFirst(), SpaceTimeline.LIVE)));
    }
    lines.removeIf(line -> line.points().isEmpty());
    long end = Math.round(lines.stream().mapToDouble(line -> line.points().lastKey()).max().orElse(0));
    return end == 0
        ? Optional.empty()
        : Optional.of(
            new StudyView.Curves(title, "seconds under load", StudyView.Curves.secondTicks(end), unit, false, lines));
  }

  private SortedMap<Double, Estimate> points(CellSummary summary, String series) {
    SortedMap<Double, Estimate> points = new TreeMap<>();
    StudyResult result = summary.shown().studyResults().get(study);
    SpaceTimeline.series(result == null ? Map.of() : result.observations(), series)
        .forEach((second, value) -> points.put(second, new Estimate(value, null, null, 1)));
    return points;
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
