package org.rumbench.report.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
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
}
