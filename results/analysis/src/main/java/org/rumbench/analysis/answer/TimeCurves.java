package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.result.TimelineRow;

/// Builds a chart that overlays several cells over time, for the report and for studies. One owner.
public final class TimeCurves {
  /// Seconds by which a phase may end early and its last second still count as whole.
  private static final double TOLERANCE_SECONDS = 0.05;

  private final List<StudyView.Line> lines = new ArrayList<>();
  private final List<CellSummary> drawn;

  /// A chart of these cells, without lines yet.
  public TimeCurves(List<CellSummary> drawn) {
    this.drawn = drawn;
  }

  /// A column of the timeline, by the end of each whole second since the start of the first of these phases. The time
  /// between two phases is left out, as are the seconds whose value is NaN.
  public static SortedMap<Double, Double> of(
      List<TimelineRow> timeline, Cell cell, List<Phase> phases, ToDoubleFunction<TimelineRow> column) {
    SortedMap<Double, Double> values = new TreeMap<>();
    double earlierSeconds = 0;
    for (Phase phase : phases) {
      for (TimelineRow row : timeline) {
        double second = row.second() - Math.floor(phase.beginSeconds()) + 1;
        if (row.cell().equals(cell.id()) && row.phase().equals(phase.name()) && second >= 1
            && second <= phase.durationSeconds() + TOLERANCE_SECONDS) {
          values.put(earlierSeconds + second, column.applyAsDouble(row));
        }
      }
      earlierSeconds += Math.rint(phase.durationSeconds());
    }
    values.values().removeIf(value -> value.isNaN());
    return values;
  }

  /// Bytes of the timeline in MiB; NaN if they were not counted.
  public static double mebibytes(@Nullable Long bytes) {
    return bytes == null ? Double.NaN : bytes / 0x1p20;
  }

  /// Adds a line of values by second, unless it has none.
  public void add(String name, String design, Map<Double, Double> values) {
    SortedMap<Double, Estimate> points = new TreeMap<>();
    values.forEach((second, value) -> points.put(second, new Estimate(value, null, null, 1)));
    if (!points.isEmpty()) {
      lines.add(new StudyView.Line(name, design, points));
    }
  }

  /// Whether no line has two points.
  public boolean isEmpty() {
    return lines.stream().allMatch(line -> line.points().size() < 2);
  }

  /// The chart, with an axis from 0.
  public StudyView.Curves chart(String title, String xTitle, String unit, boolean isLog) {
    return chart(title, xTitle, new TreeMap<>(), unit, isLog);
  }

  /// The chart, with these ticks.
  public StudyView.Curves chart(
      String title, String xTitle, SortedMap<Double, String> ticks, String unit, boolean isLog) {
    return new StudyView.Curves(title, xTitle, ticks, unit, isLog, List.copyOf(lines), drawn);
  }
}
