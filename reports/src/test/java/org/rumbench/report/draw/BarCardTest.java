package org.rumbench.report.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class BarCardTest {
  private static BarCard card(String styleOfLongest) {
    return new BarCard("p99", "ms", BarCard.DESIGN, List.of(new BarCard.Bar("a", "s0", 4, "4", null, null, false),
        new BarCard.Bar("b", styleOfLongest, 1_062, "1062", null, null, false)));
  }

  private static String drawn(String styleOfLongest) {
    return card(styleOfLongest).draw(348, 40).file();
  }

  private static double firstBar(String svg) {
    return Double.parseDouble(Pattern.compile("<rect class=\"small s0\"[^>]* width=\"([0-9.]+)").matcher(svg).results()
        .findFirst().orElseThrow().group(1));
  }

  @Test
  void aFlaggedValueDoesNotSetTheScale() {
    assertThat(firstBar(drawn("s1 " + BarCard.DOUBTFUL))).isGreaterThan(100);
    assertThat(drawn("s1 " + BarCard.DOUBTFUL)).contains(">»<", ">1062<");
    assertThat(firstBar(drawn("s1"))).isLessThan(2);
    assertThat(drawn("s1")).doesNotContain("»");
  }

  @Test
  void inPrintTheAxisExplainsACutBar() {
    assertThat(card("s1 " + BarCard.DOUBTFUL).drawForPrint(348).file()).contains("» is cut short");
    assertThat(card("s1").drawForPrint(348).file()).doesNotContain("cut short");
  }

  @Test
  void aNarrowPairKeepsWhatTellsItsPointsApart() {
    List<String> points = List.of("write buffer size in bytes 1M", "write buffer size in bytes 4M");
    PairCard.Pair pair = new PairCard.Pair("leveled",
        new BarCard.Bar(points.getFirst(), "s0", 7, "7", null, null, false),
        new BarCard.Bar(points.getLast(), "s0", 5, "5", null, null, false));
    assertThat(new PairCard("writes", "×", points, List.of(pair)).draw(290, 60).inline())
        .contains(">leveled, write buffer size in bytes</text>", ">1M</text>", ">4M</text>");
  }
}
