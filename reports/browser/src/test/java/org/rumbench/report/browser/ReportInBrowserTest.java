package org.rumbench.report.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.text.PhaseNames;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.report.ComparisonPage;
import org.rumbench.report.IndexPage;
import org.rumbench.report.ReportPage;
import org.rumbench.result.Cell;
import org.rumbench.result.Goal;
import org.rumbench.result.GoldenRun;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.result.TimelineRow;

/// Goal: what a reader sees is right. Method: reports of a run made here, of one that the first version stored, of
/// drawn ones, and those that `PublishedResultsTest` has drawn in this build, opened in a browser.
class ReportInBrowserTest {
  private static final String HOSTILE = "</script><script>document.title='taken'</script><img src=x onerror=alert(1)>";
  private static final List<String> DESIGNS = List.of("leveled", "tiered", "bitcask", "wisckey");
  private static final int WIDE = 1280;
  private static final int NARROW = 390;
  private static final int HIGH = 800;
  private static final Path PUBLISHED_QUICKSTART =
      Path.of("../../cluster-harness/harness/target/published-pages/site/quickstart/report.html")
          .toAbsolutePath().normalize();
  private static final SequencedMap<String, Path> PAGES = new LinkedHashMap<>();

  @TempDir
  private static Path root = Path.of(".");

  private static Chromium browser;

  @BeforeAll
  static void makePages() throws Exception {
    Path run = root.resolve("runs/quickstart");
    int status = new ExperimentRun(new Home(Path.of("../..").toRealPath()), "a test",
        new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8)).run("quickstart",
            Map.of("target", "simulated", "engines", "leveled,bitcask", "workload.records", "2000", "max.seconds", "3",
                "run.seconds", "3", "run.rate", "1000", "jvm.compiler", "c1", "jvm.gc", "serial"), run);
    assertThat(status).isEqualTo(ExperimentRun.FINE);
    PAGES.put("quickstart", run.resolve(RunStore.REPORT_FILE));

    RunStore store = new RunStore(Files.createDirectories(root.resolve("drawn")));
    StoredRun sweep = RunFixture.write(store, new RunFixture.Plan("sweep", 9, DESIGNS, "workload.valueBytes",
        List.of("100", "1000", "4000"), 5, 8, 150, "tiered", "bitcask"));
    StoredRun golden = RunStore.load(GoldenRun.first(Files.createDirectories(root.resolve("golden"))));
    add("golden", ReportPage.render(golden));
    add("named", ReportPage.render(RunFixture.write(store, new RunFixture.Plan("named", 9, DESIGNS.subList(0, 2),
        Goal.POINT, List.of("read-100", "read-1000", "put-synced", "overwrite"), 1, 4, 150, "", ""))));
    add("sweep", ReportPage.render(sweep));
    add("hostile", ReportPage.render(RunFixture.withText(sweep.record(), HOSTILE), sweep.timeline(), Map.of()));
    add("index", IndexPage.render(new TreeMap<>(Map.of("a", sweep.record(), "b", golden.record())), Map.of()));
    add("comparison", ComparisonPage.render(sweep.record(), sweep.record(), RunComparison.of(sweep.record(), sweep.record())));
    browser = new Chromium(root.resolve("profile"));
  }

  private static void add(String name, String page) throws IOException {
    PAGES.put(name, Files.writeString(root.resolve(name + ".html"), page));
  }

  @AfterAll
  static void close() {
    if (browser != null) {
      browser.close();
    }
  }

  private static Object ask(String function) {
    return browser.ask(Chromium.SCRIPT + "return " + function);
  }

  @Test
  void pagesAreSelfContainedLegibleAndStartWithTheAnswer() {
    SoftAssertions.assertSoftly(softly -> PAGES.forEach((name, page) -> check(softly, name, page)));
  }

  @Test
  @Tag("deep")
  void soAreThoseOfTheQuickstartAndTheSuite() throws IOException {
    checkPublished(name -> name.matches("site/(quickstart|ycsb-suite)"));
  }

  /// Nightly, because the browser needs several seconds for each page.
  @Test
  @Tag("nightly")
  void soAreThoseOfEveryPublishedRun() throws IOException {
    checkPublished(_ -> true);
  }

  private static void checkPublished(Predicate<String> isChosen) throws IOException {
    Path pages = Path.of("../../cluster-harness/harness/target/published-pages").toAbsolutePath().normalize();
    assertThat(pages).as("run PublishedResultsTest first").isDirectory();
    try (Stream<Path> files = Files.walk(pages)) {
      List<Path> reports = files.filter(file -> file.endsWith(RunStore.REPORT_FILE))
          .filter(page -> isChosen.test(pages.relativize(page.resolveSibling("")).toString())).sorted().toList();
      assertThat(reports).isNotEmpty();
      SoftAssertions.assertSoftly(softly -> {
        check(softly, "index", pages.resolve("index.html"));
        reports.forEach(page -> check(softly, pages.relativize(page.resolveSibling("")).toString(), page));
      });
    }
  }

  /// One visit for each width.
  private static void check(SoftAssertions softly, String name, Path page) {
    for (int width : new int[] {WIDE, NARROW}) {
      String where = name + " at " + width;
      browser.open(page, width, HIGH);
      softly.assertThat(browser.complaints()).as(where).isEmpty();
      softly.assertThat(browser.requests()).as(where).isEmpty();
      if (width == WIDE && !name.matches("index|hostile")) {
        softly.assertThat((Long) ask("document.documentElement.scrollHeight")).as(where).isLessThanOrEqualTo(8L * HIGH);
        String first = "document.querySelector("
            + "'#answer .lines, #answer .scroll:not(details *), #answer figure svg, #what-if, #checks')";
        softly.assertThat(((Number) ask(first + ".getBoundingClientRect().top")).doubleValue())
            .as(where).isBetween(1.0, 0.6 * HIGH);
      }
      if (name.matches(".*quickstart(-2)?")) {
        softly.assertThat(bottomOf(width == WIDE ? "#answer .bars" : "#answer .bars tbody tr"))
            .as(where).isBetween(1.0, (double) HIGH);
        softly.assertThat((Long) ask("document.querySelector('#answer .scroll').scrollWidth"))
            .as(where).isLessThanOrEqualTo(WIDE);
      }
      var _ = ask("document.querySelectorAll('details:not(.data)').forEach((each) => each.open = true) ?? 0");
      softly.assertThat(ask("cutLabels()")).as(where).isEqualTo(List.of());
      softly.assertThat(ask("coveredPhases()")).as(where).isEqualTo(List.of());
      softly.assertThat(ask("coveredValues()")).as(where).isEqualTo(List.of());
      softly.assertThat(ask("unreadable()")).as(where).isEqualTo(List.of());
      softly.assertThat(ask("overlappingLabels()")).as(where).isEqualTo(List.of());
      softly.assertThat(ask("document.documentElement.scrollWidth - document.documentElement.clientWidth"))
          .as(where).isEqualTo(0L);
    }
  }

  /// The axes say what the lines say, and both what the table says.
  @Test
  void chartsEqualTheirTables() {
    for (String name : List.of("quickstart", "golden", "sweep")) {
      browser.open(PAGES.get(name), WIDE, HIGH);
      assertThat(ask("wrongTicks()")).as(name).isEqualTo(List.of());
      assertThat(ask("differences()")).as(name).isEqualTo(List.of());
      // The golden run is so small that few of its percentiles have ten samples beyond them.
      assertThat((Long) ask("comparedPoints()")).as(name).isGreaterThan(name.equals("golden") ? 25 : 40);
    }
  }

  /// The timelines of these runs have rows that hold only the pause before a phase.
  @ParameterizedTest
  @ValueSource(strings = {"packed-simulation-v1.zip", "packed-prepared-v1.zip"})
  @Tag("deep")
  void noSecondIsPlottedBeforeItsPhase(String name, @TempDir Path directory) throws IOException {
    Path archive = Path.of("../../cluster-harness/harness/src/test/resources/golden", name);
    StoredRun run = RunStore.load(RunArchive.unpack(archive, directory));
    browser.open(Files.writeString(directory.resolve("report.html"), ReportPage.render(run)), WIDE, HIGH);
    List<String> plotted = ((List<?>) ask("plottedSeconds()")).stream().map(String::valueOf).toList();
    List<String> early = new ArrayList<>();
    List<String> first = new ArrayList<>();
    for (CellSummary summary : CellSummary.of(run.record())) {
      Cell cell = summary.shown();
      for (TimelineRow row : run.timeline().stream().filter(each -> each.cell().equals(cell.id())).toList()) {
        cell.phase(row.phase()).filter(phase -> row.second() + 1 <= phase.beginSeconds()).ifPresent(phase -> {
          early.add(summary.name() + ": " + PhaseNames.of(phase) + " " + row.second());
          first.add(summary.name() + ": " + PhaseNames.of(phase) + " " + (long) phase.beginSeconds());
        });
      }
    }
    assertThat(early).isNotEmpty().doesNotContainAnyElementsOf(plotted);
    assertThat(first).containsAnyElementsOf(plotted);
  }

  @Test
  @Tag("deep")
  void theTwoTablesOfTheQuickstartAreSavedUnderTwoNames() {
    browser.open(PUBLISHED_QUICKSTART, WIDE, HIGH);
    assertThat((List<?>) ask("savedNames('#answer details.data:not(figure *):has(table)')")).hasSize(2)
        .doesNotHaveDuplicates();
  }

  /// The tables have the least room just above the two widths at which the layout changes.
  @ParameterizedTest
  @ValueSource(ints = {660, 1120})
  @Tag("deep")
  void noHeadingOfTheQuickstartBreaksWithinAWord(int width) {
    browser.open(PUBLISHED_QUICKSTART, width, HIGH);
    assertThat(ask("brokenWords()")).isEqualTo(List.of());
  }

  @Test
  void hostileNamesAreText() {
    browser.open(PAGES.get("hostile"), WIDE, HIGH);
    assertThat(ask("document.title")).asString().startsWith("Rumbench: </script><script>");
    assertThat(ask("document.querySelectorAll('img').length")).isEqualTo(0L);
    assertThat(ask("document.querySelector('h1').textContent")).isEqualTo(HOSTILE);
  }

  @Test
  void theFirstScreenHoldsTheAnswer() {
    browser.open(PAGES.get("quickstart"), WIDE, HIGH);
    assertThat(ask("document.querySelector('#answer').textContent")).asString()
        .contains("leveled reads the least per get; bitcask reads");
  }

  private static double bottomOf(String selector) {
    return ((Number) ask("document.querySelector('" + selector + "').getBoundingClientRect().bottom")).doubleValue();
  }

  @Test
  void textStandsOutInLightAndDark() {
    try {
      for (String scheme : List.of("light", "dark")) {
        browser.show("screen", scheme);
        browser.open(PAGES.get("quickstart"), WIDE, HIGH);
        assertThat(((Number) ask("brightness()")).doubleValue()).isCloseTo(scheme.equals("light") ? 1 : 0, within(0.2));
        assertThat(ask("faintText()")).as(scheme).isEqualTo(List.of());
      }
    } finally {
      browser.show("", "light");
    }
  }

  @Test
  void paperShowsEveryChart() {
    try {
      browser.open(PAGES.get("quickstart"), WIDE, HIGH);
      var _ = ask("document.querySelectorAll('details.section').forEach((each) => each.open = true) ?? 0");
      browser.show("print", "light");
      var _ = ask("dispatchEvent(new Event('beforeprint'))");
      assertThat(ask("[...document.querySelectorAll('.panel')].filter((panel) => !panel.offsetHeight).length")).isEqualTo(0L);
      assertThat(ask("[...document.querySelectorAll('button')].filter((each) => each.offsetHeight).length")).isEqualTo(0L);
    } finally {
      browser.show("", "light");
    }
  }

  @Test
  void theScreenCanBeSaved() {
    browser.open(PAGES.get("quickstart"), WIDE, HIGH);
    String saved = Chromium.SCRIPT + "saved(buttonOf(document.querySelector('#answer'), 'PNG'), arguments[0])";
    assertThat(browser.askLater(saved)).asString().startsWith("rumbench.png data:image/png;base64,")
        .hasSizeGreaterThan(20_000);
  }
}
