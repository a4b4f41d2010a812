package org.rumbench.report.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LineChartTest {
  /// Unlike a number, a name that is left out cannot be guessed from its neighbours.
  @Test
  void namesEveryPointOfASmallChart() {
    List<String> names = List.of("write-all", "majority", "newest-wins", "siblings");
    List<Scale.Tick> ticks = new ArrayList<>(List.of(new Scale.Tick(-0.5, "")));
    List<LineChart.Point> points = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      ticks.add(new Scale.Tick(i, names.get(i)));
      points.add(LineChart.Point.of(i, i));
    }
    ticks.add(new Scale.Tick(names.size() - 0.5, ""));
    String drawn = new LineChart("small", new LineChart.Axis("point", ticks, false, LineChart.Points.APART, "none"), "", false,
        List.of(new LineChart.Series("bitcask", "s0", true, points))).draw(226, 190).inline("a");
    assertThat(names).allSatisfy(name -> assertThat(drawn).contains(">" + name + "<"));
  }

  @Test
  void theLabelsOfLinesThatEndTogetherDoNotOverlap() {
    List<LineChart.Series> lines = Stream.of("bitcask", "wisckey").map(name -> new LineChart.Series(
        name, "s2 forecast", false, List.of(LineChart.Point.of(0, 10), LineChart.Point.of(1, 2)))).toList();
    LineChart.Axis axis = new LineChart.Axis("data", List.of(new Scale.Tick(0, "0"), new Scale.Tick(1, "1")), false,
        LineChart.Points.EXACT, "value");
    String drawn = new LineChart("forecast", axis, "", false, lines,
        lines.stream().map(line -> new LineChart.End(line.name(), line)).toList()).draw(370).inline();
    List<Double> baselines = Pattern.compile("y=\"([\\d.]+)\"[^>]*>(bitcask|wisckey)</text>").matcher(drawn).results()
        .map(label -> Double.parseDouble(label.group(1))).toList();
    assertThat(baselines).hasSize(2);
    assertThat(baselines.getFirst() - baselines.getLast()).isGreaterThan(12);
  }
}
