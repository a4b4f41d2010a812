package org.rumbench.report.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.report.ReportPage;
import org.rumbench.report.draw.ColumnWidth;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// Goal: an exported figure stands alone. Method: those of the published runs, for a page and for a column, are
/// measured in a browser, and their captions are read.
@Tag("deep")
class PublishedFiguresTest {
  private static final Path PUBLISHED = Path.of("../../results/published");
  /// Workload, data, memory and nodes, in this order.
  private static final String CONDITIONS = "(% [a-z]+|YCSB [A-F]).* records of .* B.* [kM]B with keys.*"
      + "(MiB of memory per node|No memory budget).*(\\d nodes?|ne engine without a cluster).* Rumbench run ";

  @TempDir
  private static Path root = Path.of(".");

  private static Chromium browser;

  @BeforeAll
  static void open() {
    browser = new Chromium(root.resolve("profile"));
  }

  @AfterAll
  static void close() {
    if (browser != null) {
      browser.close();
    }
  }

  static List<String> archives() throws IOException {
    try (Stream<Path> files = Files.list(PUBLISHED)) {
      return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".zip")).sorted().toList();
    }
  }

  /// Nightly, because it draws every figure of every run twice.
  @ParameterizedTest
  @MethodSource("archives")
  @Tag("nightly")
  void soHaveThoseOfEveryRun(String archive, @TempDir Path directory) throws IOException {
    everyFigureHasItsConditionsAndAllItsText(archive, directory);
  }

  /// These have the cards of designs, a table of workloads and a sweep.
  @ParameterizedTest
  @ValueSource(strings = {"quickstart.zip", "ycsb-suite.zip", "skew.zip"})
  void everyFigureHasItsConditionsAndAllItsText(String file, @TempDir Path directory) throws IOException {
    Path archive = PUBLISHED.resolve(file);
    StoredRun run = Studies.complete(RunStore.load(RunArchive.unpack(archive, directory)));
    SoftAssertions softly = new SoftAssertions();
    for (String width : List.of("160mm", "85mm")) {
      Map<String, String> files = ReportPage.figuresWithData(run, Studies.views(run), ColumnWidth.parse(width)).files();
      List<String> figures = files.keySet().stream().filter(name -> name.endsWith(".svg")).toList();
      assertThat(figures).isNotEmpty()
          .allSatisfy(name -> assertThat(files.get(name.replaceFirst("svg$", "txt"))).containsPattern(CONDITIONS));

      browser.open(Files.writeString(directory.resolve(width + ".html"), page(figures.stream().map(files::get))),
          1280, 800);
      for (String faults : List.of("cutLabels()", "shortenedLabels()", "overlappingLabels('text')")) {
        softly.assertThat(browser.ask(Chromium.SCRIPT + "return " + faults))
            .as("%s of %s at %s", faults, archive.getFileName(), width).isEqualTo(List.of());
      }
    }
    softly.assertAll();
  }

  /// Each figure at the size of its `viewBox`. They all have the same style, so the first keeps it for all.
  private static String page(Stream<String> figures) {
    List<String> all = figures.map(svg -> svg.replaceFirst("width=\"[^\"]*\" height=\"[^\"]*\"",
        "width=\"" + svg.split("viewBox=\"0 0 ", 2)[1].split(" ", 2)[0] + "\"")).toList();
    return Stream.concat(all.stream().limit(1),
            all.stream().skip(1).map(svg -> svg.replaceFirst("(?s)<style>.*?</style>", "")))
        .collect(Collectors.joining("</figure><figure>", "<!doctype html><meta charset=utf-8><figure>", "</figure>"));
  }
}
