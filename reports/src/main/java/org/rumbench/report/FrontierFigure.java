package org.rumbench.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.Legend;
import org.rumbench.report.draw.LineChart;
import org.rumbench.report.draw.Scale;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.MarkKind;

/// Draws a [StudyView.Frontier]: a line through each design's best points, the others faded, and a ring at its default.
/// Beside such lines, an external engine that ran with one setting is a cross with its name.
final class FrontierFigure {
  private FrontierFigure() {}

  static String html(View view, StudyView.Frontier frontier) {
    List<StudyView.Dot> dots = frontier.dots().stream().sorted(Comparator.comparingDouble(StudyView.Dot::x)).toList();
    Table data = new Table(frontier.title(),
        List.of("design", "setting", frontier.xTitle(), frontier.yTitle(), "default", "dominated"));
    List<LineChart.Series> series = new ArrayList<>();
    List<Figures.Key> legend = new ArrayList<>();
    boolean hasCurves = dots.size() > dots.stream().map(StudyView.Dot::design).distinct().count();
    boolean hasCrosses = false;
    for (String design : view.designs()) {
      List<StudyView.Dot> own = dots.stream().filter(dot -> dot.design().equals(design)).toList();
      int firstRow = data.lastRow() + 1;
      Function<StudyView.Dot, LineChart.Point> point = dot ->
          new LineChart.Point(dot.x(), dot.y(), null, null, dot.isDefault() ? LineChart.RING : "",
              firstRow + own.indexOf(dot));
      own.forEach(dot -> data.row(design, List.of(dot.setting(), Text.number(dot.x()), Text.number(dot.y()),
          dot.isDefault() ? "yes" : "", dot.isDominated(own) ? "yes" : "")));
      String style = view.style(design);
      if (hasCurves && own.size() == 1 && isExternal(view, design)) {
        hasCrosses = true;
        series.add(new LineChart.Series(design, style, false, List.of(
            new LineChart.Point(own.getFirst().x(), own.getFirst().y(), null, null, LineChart.CROSS, firstRow))));
      } else if (!own.isEmpty()) {
        legend.add(new Figures.Key(style, design));
        series.add(new LineChart.Series(design, style, true,
            own.stream().filter(dot -> !dot.isDominated(own)).map(point).toList()));
        own.stream().filter(dot -> dot.isDominated(own)).map(point)
            .forEach(each -> series.add(new LineChart.Series(design, style + " dominated", true, List.of(each))));
      }
    }
    if (hasCrosses) {
      legend.add(new Figures.Key(Legend.NOTE, "Crosses are external engines."));
    }
    return dots.isEmpty() ? "" : view.figures().half(frontier.title() + "; rings mark defaults",
        view.conditions().of(frontier.drawn()), "", legend,
        new LineChart(frontier.title(),
            new LineChart.Axis(frontier.xTitle(), ticks(dots), false, LineChart.Points.EXACT),
            frontier.yTitle(), false, series),
        data);
  }

  private static boolean isExternal(View view, String design) {
    return view.summaries().stream()
        .anyMatch(each -> each.design().equals(design) && each.marks().contains(MarkKind.OWN_COUNTERS));
  }

  /// The axis starts at 1 where all values are above it, as space amplification is.
  private static List<Scale.Tick> ticks(List<StudyView.Dot> byX) {
    double low = byX.getFirst().x() >= 1 ? 1 : 0;
    return Scale.linear(byX.getLast().x() - low, 0, 1).ticks().stream()
        .map(tick -> low == 0 ? tick : new Scale.Tick(low + tick.value(), Text.number(low + tick.value()))).toList();
  }
}
