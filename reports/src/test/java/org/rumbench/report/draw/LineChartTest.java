package org.rumbench.report.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineChartTest {
  /// Unlike a number, a name that is left out cannot be guessed from its neighbours.
  @Test
  void namesEveryPointOfASmallChart() {
    List<String> names = List.of("write-all", "majority", "newest-wins", "siblings");
    List<Scale.Tick> ticks = new ArrayList<>(List.of(new Scale.Tick(-0.5, "")));
    List<LineChart.Point> points = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      ticks.add(new Scale.Tick(i, names.get(i)));
      points.add(LineChart.Point.of(i, i, 0));
    }
    ticks.add(new Scale.Tick(names.size() - 0.5, ""));
    String drawn = new LineChart("small", new LineChart.Axis("point", ticks, false, LineChart.Points.APART), "", false,
        List.of(new LineChart.Series("bitcask", "s0", true, points))).draw(226, 190).inline("a");
    assertThat(names).allSatisfy(name -> assertThat(drawn).contains(">" + name + "<"));
  }

  @ParameterizedTest
  @ValueSource(doubles = {370, 560})
  void crossesOnOneSpotAreAllNamedApartAndOffTheLine(double width) {
    List<String> names = List.of("rocksdb-leveled", "rocksdb-blobdb", "leveldb");
    List<LineChart.Series> series = new ArrayList<>(List.of(
        new LineChart.Series("leveled", "s0 d0", true,
            List.of(LineChart.Point.of(0, 5, 0), LineChart.Point.of(1, 5, 0)))));
    names.forEach(name -> series.add(new LineChart.Series(
        name, "s7 d1", false, List.of(new LineChart.Point(0.1, 5, null, null, LineChart.CROSS, 0)))));
    LineChart.Axis axis = new LineChart.Axis("space", List.of(new Scale.Tick(0, "0"), new Scale.Tick(1, "1")), false,
        LineChart.Points.EXACT);
    LineChart chart = new LineChart("frontier", axis, "", false, series);
    String drawn = chart.draw(width).inline();

    // The middles of the line and of the names.
    List<Double> heights = Stream.concat(
        numbers("class=\"line s0 d0\" d=\"M[\\d.]+ ([\\d.]+)", drawn),
        numbers("class=\"entry d1\" x=\"[\\d.]+\" y=\"([\\d.]+)", drawn).map(baseline -> baseline - 4))
        .sorted().toList();
    assertThat(heights).hasSize(1 + names.size());
    for (int i = 1; i < heights.size(); i++) {
      assertThat(heights.get(i) - heights.get(i - 1)).as("%s", heights).isGreaterThan(8);
    }
    assertThat(chart.values()).map(PlottedValue::series).containsAll(names);
  }

  private static Stream<Double> numbers(String pattern, String drawn) {
    return Pattern.compile(pattern).matcher(drawn).results().map(found -> Double.parseDouble(found.group(1)));
  }

  @Test
  void theLabelsOfLinesThatEndTogetherDoNotOverlap() {
    List<LineChart.Series> lines = Stream.of("bitcask", "wisckey").map(name -> new LineChart.Series(
        name, "s2 forecast", false, List.of(LineChart.Point.of(0, 10, 0), LineChart.Point.of(1, 2, 0)))).toList();
    LineChart.Axis axis = new LineChart.Axis("data", List.of(new Scale.Tick(0, "0"), new Scale.Tick(1, "1")), false,
        LineChart.Points.EXACT);
    String drawn = new LineChart("forecast", axis, "", false, lines,
        lines.stream().map(line -> new LineChart.End(line.name(), line)).toList()).draw(370).inline();
    List<Double> baselines = Pattern.compile("y=\"([\\d.]+)\"[^>]*>(bitcask|wisckey)</text>").matcher(drawn).results()
        .map(label -> Double.parseDouble(label.group(1))).toList();
    assertThat(baselines).hasSize(2);
    assertThat(baselines.getFirst() - baselines.getLast()).isGreaterThan(12);
  }
}
