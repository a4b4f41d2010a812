package org.rumbench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.report.draw.ColumnWidth;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.Legend;
import org.rumbench.report.draw.Palette;
import org.rumbench.report.draw.Svg;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;

@Tag("deep")
class PaperFiguresTest {
  private static final String LATENCY = "percentiles-of-read-response-time-phase-run.svg";

  @TempDir
  private Path root;

  private Map<String, String> figures(List<String> designs, String overloaded) throws IOException {
    StoredRun run = RunFixture.write(new RunStore(root),
        new RunFixture.Plan(designs.getFirst(), 7, designs, "", List.of(), 1, 6, 1_500, overloaded, ""));
    return ReportPage.figures(run, List.of(), ColumnWidth.parse("85mm"));
  }

  private static List<String> all(String regex, @Nullable String svg) {
    return Pattern.compile(regex).matcher(String.valueOf(svg)).results().map(found -> found.group(1)).toList();
  }

  @Test
  void everyFigureHasTheColumnsWidthAndReadableText() throws IOException {
    assertThat(figures(List.of("leveled"), "")).containsKeys("first-screen.svg", "card-engine-write.svg", LATENCY)
        .allSatisfy((name, svg) -> {
          assertThat(all(" width=\"(.*?)\"", svg)).as(name).startsWith("85mm");
          double pointsPerPixel = 85 / 25.4 * 72 / Double.parseDouble(all("viewBox=\"0 0 (\\S+)", svg).getFirst());
          assertThat(all("font-size: (\\d+)px", svg)).as(name).isNotEmpty()
              .allMatch(pixels -> Integer.parseInt(pixels) * pointsPerPixel >= 7);
        });
  }

  @Test
  void aCardHasAnAxisItsValuesAndACaption() throws IOException {
    StoredRun run = RunFixture.write(new RunStore(root),
        new RunFixture.Plan("r", 7, List.of("leveled", "bitcask"), "", List.of(), 7, 4, 150, "", ""));
    Map<String, String> files = ReportPage.figuresWithData(run, List.of(), ColumnWidth.parse("85mm")).files();
    Estimate writes = CellSummary.of(run.record()).getFirst().estimate(Metric.ENGINE_WRITE).orElseThrow();

    assertThat(files.get("card-engine-write.svg")).contains("class=\"tick\"").doesNotContain("class=\"card\"");
    assertThat(files.get("card-engine-write.txt")).contains("medians of 7 repeats. Whiskers are a confidence interval");
    assertThat(files.get("card-engine-write.csv"))
        .startsWith("series,x,y,low,high\nleveled,," + writes.median() + "," + writes.low() + "," + writes.high()
            + "\n");
    assertThat(files.keySet()).filteredOn(name -> name.endsWith(".svg") && !name.equals("first-screen.svg"))
        .allSatisfy(name -> assertThat(files).containsKeys(name.replace(".svg", ".csv"), name.replace(".svg", ".txt")));
  }

  @Test
  void theAnswerOfASweepIsItsCurves() throws IOException {
    StoredRun run = RunFixture.write(new RunStore(root), new RunFixture.Plan(
        "r", 7, List.of("leveled", "bitcask"), "value-bytes", List.of("100", "1kB", "10000"), 2, 2, 50, "", ""));
    ReportPage.Export export = ReportPage.figuresWithData(run, List.of(), ColumnWidth.parse("85mm"));

    assertThat(export.answer()).containsExactly("card-engine-space.svg");
    assertThat(export.files().get("card-engine-space.svg")).contains(">value-bytes, B<", ">10,000<", "whisker\"")
        .doesNotContain("forecast\"", "…");
    assertThat(export.files().get("card-engine-space.csv")).containsPattern("leveled,1000,[0-9.]+,[0-9.]+,[0-9.]+");
  }

  @Test
  void aDesignKeepsItsColourAndMarkerInAnotherRun() throws IOException {
    String first = figures(List.of("leveled", "bitcask"), "").get(LATENCY);
    String second = figures(List.of("bitcask", "leveled"), "").get(LATENCY);
    for (String style : List.of("class=\"marker (s\\d+) d%d", "class=\"marker s\\d+ d%d\" d=\"M[^m]+([^M\"]+)")) {
      assertThat(all(style.formatted(1), first)).as("in the legend and on the curve").hasSize(2)
          .isEqualTo(all(style.formatted(0), second)).doesNotContainAnyElementsOf(all(style.formatted(0), first));
    }
  }

  @Test
  void pluginsShareNoStyleWithinARun() {
    List<String> designs = List.of("mvstore", "leveled", "a", "g", "m", "b", "c", "d", "e", "f");
    assertThat(designs.stream().map(design -> Palette.of(design, designs))).doesNotHaveDuplicates()
        .isEqualTo(designs.stream().map(design -> Palette.of(design, designs.reversed())).toList());
  }

  @Test
  void aWarningIsInTheLegendsOfTheFiguresThatItAffects() throws IOException {
    Map<String, String> figures = figures(List.of("leveled", "bitcask"), "bitcask");
    for (String name : List.of("card-read-p99.svg", "bitcask-repeat-1.svg")) {
      assertThat(figures.get(name)).as(name).contains(">Warning, overloaded: bitcask<");
    }
    for (String name : List.of("card-engine-write.svg", "leveled-repeat-1.svg")) {
      assertThat(figures.get(name)).as(name).doesNotContain("Warning, overloaded");
    }
  }

  @Test
  void aLongLegendEntryWraps() {
    String name = "rocksdb-universal, overloaded, not steady, disturbed at 12 000 op/s";
    String svg = Legend.above(new Svg(300, 10, ""), List.of(new Figures.Key("s0 d0", name))).file();
    assertThat(all(">([^<]*)</text>", svg)).hasSize(2).matches(lines -> String.join(" ", lines).equals(name));
  }

  @Test
  void aNameThatIsTooLongGetsNarrowLettersAndStaysWhole() throws IOException {
    String name = "an-engine-with-a-rather-long-name";

    assertThat(figures(List.of(name, "leveled"), "")).allSatisfy((file, svg) -> assertThat(svg).doesNotContain("…"))
        .extractingByKey("card-engine-write.svg").asString()
        .containsPattern("transform=\"scale\\(0\\.\\d+ 1\\)\"[^>]*>" + name + "<");
  }

  @Test
  void aWidthNeedsAUnitAndRoom() {
    assertThat(List.of("127mm", "12.7 cm", "5IN", "360.0pt"))
        .allMatch(text -> Math.abs(ColumnWidth.parse(text).millimetres() - 127) < 1e-9);
    assertThatThrownBy(() -> ColumnWidth.parse("85")).hasMessageContaining("such as 85mm");
    assertThatThrownBy(() -> ColumnWidth.parse("8mm")).hasMessageContaining("between 70mm");
  }
}
