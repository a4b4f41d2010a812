package org.rumbench.report.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.report.ReportPage;
import org.rumbench.report.SiteNavigation;
import org.rumbench.result.CsvText;
import org.rumbench.result.RunFiles;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;

/// Goal: every control of a report works, and tells only recorded values. Method: a sweep with a frontier is used in
/// a browser, as a run's report on a wide screen, and as a page of a site on a phone.
@ParameterizedClass
@CsvSource({"report, 1280", "site, 400"})
class ChartControlsTest {
  private static final String SWEEP = "#answer";
  private static final String FRONTIER = "#study-frontier";
  private static final String PERCENTILES = "#latency";
  private static final String ALL_OVER_TIME = "#time";
  private static final String ONE_OVER_TIME = "#time .pair";
  private static final String BYTE_ORDER_MARK = "\uFEFF";
  private static final List<String> CHARTS = List.of(SWEEP, FRONTIER, PERCENTILES, ALL_OVER_TIME, ONE_OVER_TIME);

  @TempDir
  private static Path root = Path.of(".");

  private static Chromium browser;
  private static Map<String, String> exported;

  private final String page;
  private final int width;

  ChartControlsTest(String page, int width) {
    this.page = page;
    this.width = width;
  }

  @BeforeAll
  static void makePages() throws IOException {
    StoredRun run = RunFixture.write(new RunStore(root), new RunFixture.Plan(
        "sweep", 9, List.of("leveled", "bitcask"), "workload.valueBytes",
        List.of("100", "1000", "4000"), 2, 4, 400, "", ""));
    // Two designs lie one above the other, and a setting looks like a formula.
    List<StudyView.Dot> dots = List.of(new StudyView.Dot("leveled", "=ratio 4", 1.2, 1_234.5, true),
        new StudyView.Dot("leveled", "ratio \"8\", slow", 1.51, 810, false),
        new StudyView.Dot("bitcask", "40 %", 1.5, 266, true), new StudyView.Dot("bitcask", "60 %", 2.4, 141, false));
    List<StudyView> studies = List.of(new StudyView("frontier", "Frontier", "A finding.", false,
        List.of(new StudyView.Frontier("Writes over space", "space, ×", "writes, ×", dots, List.of()))));
    Files.writeString(root.resolve("report.html"), ReportPage.render(run, studies));
    Files.writeString(root.resolve("site.html"),
        ReportPage.renderBeside(
            RunFiles.beside(root.resolve("sweep.zip"), run), run, studies, new SiteNavigation("./", true)));
    exported = ReportPage.figuresWithData(run, studies, null).files();
    browser = new Chromium(root.resolve("profile"));
  }

  @AfterAll
  static void close() {
    if (browser != null) {
      browser.close();
    }
  }

  @BeforeEach
  void open() {
    browser.open(root.resolve(page + ".html"), width, 800);
  }

  private static Object ask(String expression, Object... arguments) {
    return browser.ask(Chromium.SCRIPT + "return " + expression, arguments);
  }

  private static void click(String expression) {
    browser.click(Chromium.SCRIPT + "const element = " + expression
        + "; element.scrollIntoView({ block: 'center', inline: 'center' }); return element");
  }

  @Test
  void eachSectionLinkOpensItsSectionBelowTheBar() {
    List<?> sections = (List<?>) ask("[...document.querySelectorAll('section:has(> details.section)')]"
        + ".map((each) => { each.firstChild.open = false; return '#' + each.id; })");
    assertThat(sections).hasSizeGreaterThan(5).allSatisfy(id -> {
      click("document.querySelector('nav a[href=\"" + id + "\"]')");
      assertThat(ask("document.querySelector(arguments[0]).firstChild.open", id)).as("%s", id).isEqualTo(true);
      assertThat(ask("document.querySelector(arguments[0] + ' h2').getBoundingClientRect().top"
          + " >= document.querySelector('nav:not(.site)').getBoundingClientRect().bottom", id)).isEqualTo(true);
    });
  }

  @Test
  void aToggleHidesTheCurvesOfItsDesign() {
    String curves = "[...seen(arguments[0]).querySelectorAll('path.line.d0')].filter(visible).length";
    assertThat(ask(curves, PERCENTILES)).isEqualTo(1L);

    click("document.querySelector('.designs input')");
    for (String chart : List.of(SWEEP, FRONTIER, PERCENTILES, ALL_OVER_TIME)) {
      assertThat(ask(curves, chart)).as(chart).isEqualTo(0L);
    }
    assertThat(ask("faintText()")).isEqualTo(List.of());

    click("seen('#latency').querySelector('.keyname.d0')");
    assertThat(ask(curves, PERCENTILES)).isEqualTo(1L);
  }

  @Test
  void onlyTheNamesOfDesignsLookClickable() {
    String cursor = "getComputedStyle(seen(arguments[0]).querySelector('.keyname')).cursor";
    assertThat(ask(cursor, PERCENTILES)).isEqualTo("pointer");
    assertThat(ask(cursor, "#amplification")).isNotEqualTo("pointer");
  }

  @Test
  void tooltipsEqualTheDataTables() {
    assertThat(CHARTS)
        .allSatisfy(chart -> assertThat(ask("wrongTooltips(seen(arguments[0]))", chart)).isEqualTo(List.of()));
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void theTooltipOfAnEventHasNothingElse() {
    assertThat(ask("pointAtEvent(seen(arguments[0]))", ONE_OVER_TIME)).asString()
        .matches("[\\w ]+ [^,]+, [\\d.]+ s to [\\d.]+ s.*");
  }

  @Test
  void theTooltipOfABarHasItsAxisOnALineOfItsOwn() {
    assertThat(ask("seen('#amplification').querySelector('.part').dataset.tip")).asString()
        .matches("bytes written per client byte accepted\\nleveled.*: [\\d.]+");
  }

  @Test
  void aTapAndTheArrowKeysShowOnePoint() {
    var _ = ask("seen(arguments[0]).focus() ?? 0", FRONTIER);
    awaitFrames();
    browser.press(Keys.ARROW_RIGHT);
    assertThat(ask("tooltip()"))
        .isEqualTo("design: leveled\nsetting: =ratio 4\nspace, ×: 1.20\nwrites, ×: 1,235\ndefault: yes");
    browser.press(Keys.ESCAPE);
    assertThat(ask("tooltip()")).isEqualTo("");

    String place = "placeOf(pointsIn(document.activeElement)[2]).";
    browser.tap(((Number) ask(place + "x")).doubleValue() + 3, ((Number) ask(place + "y")).doubleValue());
    assertThat(ask("tooltip()"))
        .isEqualTo("design: bitcask\nsetting: 40 %\nspace, ×: 1.50\nwrites, ×: 266\ndefault: yes");
  }

  @Test
  void aSavedCsvEqualsItsDataTable() {
    assertThat(CHARTS).allSatisfy(chart -> {
      String table = ((List<?>) ask("rowsOf(seen(arguments[0]))", chart)).stream()
          .map(row -> CsvText.line(((List<?>) row).stream()
              .map(cell -> cell.toString().replaceAll("^–$|(?<=^[\\d,]{1,12}),(?=[\\d,]+$)", ""))))
          .collect(Collectors.joining());
      assertThat(save(chart, "CSV").text).isEqualTo(BYTE_ORDER_MARK + table);
    });
    assertThat(save(FRONTIER, "CSV").text).contains("\nleveled,'=ratio 4,1.20,1235,yes,\n");
  }

  @Test
  void aSavedCsvOmitsTheDesignsThatItsChartHides() {
    click("document.querySelector('.designs input')");
    assertThat(List.of(SWEEP, FRONTIER, PERCENTILES, ALL_OVER_TIME))
        .allSatisfy(chart -> assertThat(save(chart, "CSV").text).contains("bitcask").doesNotContain("leveled"));
  }

  /// The site's first page has charts of several runs, and so no choice of designs for all of them.
  @Test
  void aLegendWorksOnAPageWithoutAChoiceOfDesigns() throws IOException {
    String html = Files.readString(root.resolve(page + ".html")).replace("class=\"designs\"", "class=\"other\"");
    browser.open(Files.writeString(root.resolve("plain.html"), html), width, 800);
    String curves = "[...seen(arguments[0]).querySelectorAll('path.line.d0')].filter(visible).length";
    click("seen('#latency').querySelector('.keyname.d0')");
    assertThat(ask(curves, PERCENTILES)).isEqualTo(0L);
    assertThat(ask(curves, ALL_OVER_TIME)).isEqualTo(1L);
  }

  @Test
  void aSavedCsvHasANumberForEachFigureWithAUnitOrARemark() {
    var _ = ask("(seen(arguments[0]).closest('figure').querySelector('table').innerHTML = arguments[1])", FRONTIER,
        "<tr><th>design<th>written<th>op/s<th>ratio<th>basis"
            + "<tr><th>1 KiB<td>1,023 MiB<td>27,492<small>1.29× worse</small><td>1.21×* (1.01 to 1.46)<td>1 repeat"
            + "<tr><th>2 KiB<td>1.50 GiB<td>4.82 ±0.06<td>1.41 against 2.45<td>99 % interval"
            + "<tr><th>4 KiB<td>512 B<td>35,385*<td>–<td>–");

    assertThat(save(FRONTIER, "CSV").text.lines()).containsExactly(
        BYTE_ORDER_MARK + "design,\"written, MiB\",\"written, as shown\",op/s,\"op/s, as shown\",ratio,"
            + "\"ratio, as shown\",basis",
        "1 KiB,1023,\"1,023 MiB\",27492,\"27,492 1.29× worse\",1.21,1.21×* (1.01 to 1.46),1 repeat",
        "2 KiB,1536,1.50 GiB,4.82,4.82 ±0.06,,1.41 against 2.45,99 % interval",
        "4 KiB,0.0004883,512 B,35385,\"35,385*\",,,");
  }

  @Test
  void theCsvOfATableWithoutAChartIsNamedAfterItsPlace() {
    assertThat((List<?>) ask("savedNames('details.data:not(figure *):has(table)')")).singleElement().asString()
        .matches("[a-z]+-data-table\\.csv");
  }

  /// Only browsers keep the width and the dashes of a line that is stretched.
  @Test
  void aSavedChartHasNoStretchedLines() {
    assertThat(CHARTS).allSatisfy(chart -> assertThat(
        ask("misplacedLines(seen(arguments[0]), arguments[1])", chart, save(chart, "SVG").text)).isEqualTo(List.of()));
  }

  @Test
  void theArrowKeysScrollToTheirPoint() {
    var _ = ask("seen(arguments[0]).focus() ?? scrollBy(0, -innerHeight) ?? 0", FRONTIER);
    awaitFrames();
    browser.press(Keys.END);
    awaitFrames();
    assertThat(ask("tooltip()")).asString().contains("setting: 60 %");
    assertThat(ask("isInWindow(document.querySelector('.spot').getBoundingClientRect())")).isEqualTo(true);
  }

  private static void awaitFrames() {
    var _ = browser.askLater("requestAnimationFrame(() => requestAnimationFrame(() => arguments[0](true)))");
  }

  @Test
  void aSavedChartIsWhatTheReaderSeesWithTheCaptionOfItsExport() {
    assertThat(caption(save(SWEEP, "SVG").text)).contains("Whiskers are", "Rumbench run sweep");
    for (String chart : List.of(FRONTIER, PERCENTILES, ALL_OVER_TIME, ONE_OVER_TIME)) {
      Saved saved = save(chart, "SVG");
      assertThat(caption(saved.text) + "\n").isEqualTo(exported.get(saved.name.replace(".svg", ".txt")));
    }

    click("document.querySelector('.designs input')");
    String svg = save(PERCENTILES, "SVG").text;
    assertThat(svg).contains("xmlns", "<path class=\"line s2 d1").doesNotContain(" d0", "<use", "var(");
    assertThat(caption(svg)).endsWith("Not shown: leveled.");
  }

  private record Saved(String name, String text) {}

  private static Saved save(String chart, String format) {
    String[] parts = ((String) browser.askLater(
        Chromium.SCRIPT + "saved(buttonOf(seen(arguments[0]), arguments[1]), arguments[2])", chart, format))
        .split(" data:[^,]*,", 2);
    return new Saved(parts[0], URLDecoder.decode(parts[1], UTF_8));
  }

  private static String caption(String svg) {
    return Pattern.compile("class=\"caption\"[^>]*>([^<]*)").matcher(svg).results().map(line -> line.group(1))
        .collect(Collectors.joining(" "));
  }
}
