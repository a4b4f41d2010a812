package org.rumbench.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;

/// The data table of [StudyView.Curves]: a row for each place on the horizontal axis, and a column for each line.
final class CurveTable {
  private final StudyView.Curves curves;
  private final Function<Double, String> place;
  /// The number of each row, by its name.
  private final Map<String, Integer> rows = new LinkedHashMap<>();

  /// Places that are written alike share a row, unless that would merge two points of one line.
  CurveTable(StudyView.Curves curves) {
    this.curves = curves;
    boolean areDistinct = curves.lines().stream().map(line -> line.points().keySet())
        .allMatch(places -> places.stream().map(CurveTable::text).distinct().count() == places.size());
    this.place = areDistinct ? CurveTable::text : String::valueOf;
    curves.lines().stream().flatMap(line -> line.points().keySet().stream()).distinct().sorted().map(place)
        .forEachOrdered(name -> rows.putIfAbsent(name, rows.size()));
  }

  /// Without trailing zeros, so that a phase's last second, which is not quite whole, looks like the others.
  private static String text(double place) {
    return Text.number(place).replaceFirst("(\\.\\d*?)0+$", "$1").replaceFirst("\\.$", "");
  }

  int row(double x) {
    return Objects.requireNonNull(rows.get(place.apply(x)));
  }

  String column(StudyView.Line line) {
    return line.name() + (curves.yUnit().isEmpty() ? "" : ", " + curves.yUnit());
  }

  Table table() {
    List<String> header = new ArrayList<>(List.of(curves.xTitle()));
    List<Map<String, Estimate>> columns = new ArrayList<>();
    for (StudyView.Line line : curves.lines()) {
      header.addAll(List.of(column(line), line.name() + ", low", line.name() + ", high"));
      columns.add(line.points().entrySet().stream()
          .collect(Collectors.toMap(point -> place.apply(point.getKey()), Map.Entry::getValue)));
    }
    Table table = new Table(curves.title(), header);
    rows.keySet().forEach(name -> table.row(name, columns.stream()
        .flatMap(column -> AnswerCards.withEnds(Optional.ofNullable(column.get(name))).stream()).toList()));
    return table;
  }
}
