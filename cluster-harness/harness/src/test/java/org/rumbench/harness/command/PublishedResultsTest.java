package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.RunAnswer;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.run.GoalTable;
import org.rumbench.harness.run.RunText;
import org.rumbench.report.ReportPage;
import org.rumbench.report.draw.ColumnWidth;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// The runs in `results/published`, and the pages that quote them. `-Drewrite` regenerates their numbers and charts.
@Tag("deep")
class PublishedResultsTest {
  private static final Path CHECKOUT = Path.of("../..");
  private static final Path DOCS = CHECKOUT.resolve("docs");
  private static final Pattern CHART = Pattern.compile("charts/(([^.]+)\\.(.+?\\.svg))\\)");
  private static final Pattern ABSOLUTE_PATH = Pattern.compile("(?<![\\w.<)}*/-])/(?!dev/)[a-z]\\w+/[\\w.-]+");
  private static final Map<String, StoredRun> RUNS = new TreeMap<>();

  @TempDir
  private static Path directory;
  private static Home home;

  @BeforeAll
  static void unpack() throws IOException {
    home = new Home(directory);
    Files.createFile(directory.resolve("pom.xml"));
    try (Stream<Path> files = Files.walk(DOCS)) {
      for (Path file : files.toList()) {
        Files.copy(file, home.manual().resolve(DOCS.relativize(file)));
      }
    }
    Path superseded = Files.createDirectories(home.published().resolve("superseded"));
    for (Path archive : RunArchive.list(new Home(CHECKOUT).published().resolve("superseded"))) {
      Files.copy(archive, superseded.resolve(archive.getFileName()));
    }
    for (Path archive : RunArchive.list(new Home(CHECKOUT).published())) {
      Files.copy(archive, home.published().resolve(archive.getFileName()));
      RUNS.put(archive.getFileName().toString().replace(RunArchive.SUFFIX, ""),
          Studies.complete(RunStore.load(RunArchive.unpack(archive, home.runs().resolve(".unpacked")))));
    }
  }

  /// Later test classes of this JVM need the heap.
  @AfterAll
  static void forget() {
    RUNS.clear();
  }

  private static void succeeds(String... arguments) {
    String before = System.getProperty("rumbench.home", ".");
    StringWriter output = new StringWriter();
    System.setProperty("rumbench.home", directory.toString());
    try {
      assertThat(RumbenchCommand.execute(new PrintWriter(output, true), arguments)).as("%s", output).isZero();
    } finally {
      System.setProperty("rumbench.home", before);
    }
  }

  @Test
  void everyRunIsVerifiedCompleteAndFromACleanCommit() throws IOException {
    assertThat(RUNS).containsOnlyKeys("ycsb-suite", "quickstart", "quorum-tail", "sibling-writes", "rebuild",
        "design-map", "read-cost", "production-size", "engines-vs-rocksdb", "cassandra", "reproduce", "tour-what-if",
        "ycsb-suite-what-if", "sibling-writes-what-if", "rebuild-what-if", "read-cost-what-if", "engines-vs-rocksdb-2",
        "engines-vs-rocksdb-4", "engines-vs-rocksdb-5", "quorum-tail-2", "read-cost-2", "sibling-writes-2",
        "sibling-writes-3", "cassandra-2", "reproduce-2");
    try (Stream<Path> files = Files.walk(home.published())) {
      assertThat(files.mapToLong(each -> each.toFile().length()).sum()).isLessThanOrEqualTo(30_000_000);
    }
    RUNS.forEach((name, run) -> {
      succeeds("verify", "published/" + name);
      assertThat(run.record().provenance().isDirty()).as(name).isFalse();
      assertThat(run.record().cells()).as(name).flatExtracting(Cell::marks).extracting(Mark::kind)
          .doesNotContain(MarkKind.FAILED, MarkKind.PARTIAL);
    });
  }

  private static String shown(String name) {
    return RunText.render(Objects.requireNonNull(RUNS.get(name)));
  }

  @Test
  void theFirstScreensSayWhatIsDecided() {
    assertThat(shown("engines-vs-rocksdb"))
        .startsWith("Against rocksdb-leveled, the throughput of leveled, including any drain, is higher");
    assertThat(shown("sibling-writes").replace('\n', ' '))
        .containsPattern("^With last-write-wins, [^;]+; with siblings, it is ");
    assertThat(shown("quorum-tail").replace('\n', ' '))
        .contains("and with jitter that of every design", "read p99 of no design, with or without jitter");
    assertThat(shown("design-map")).contains("Over budget by: 3.17 to 3.61 MiB in 12 of ");
    assertThat(shown("reproduce")).doesNotContain("T = 4 over T = 2 (leveled");
    assertThat(shown("reproduce-2")).contains("T = 4 over T = 2 (leveled: 0.993 against >= 1.00)");
    assertThat(GoalTable.render(Objects.requireNonNull(RUNS.get("engines-vs-rocksdb")).record()).lines())
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(120));
  }

  @Test
  void noHeadlineQuotesAValueWithAWarning() {
    RUNS.forEach((name, run) -> {
      String answer = RunAnswer.of(run.record(), Studies.views(run)).sentence();
      List<String> finding = WhatIf.of(run.record()).map(WhatIf::finding).orElse(List.of());
      assertThat(answer).as(name).isNotEmpty();
      assertThat(answer + finding).as(name).doesNotContain("*", "not steady", "disturbed", "over budget");
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"larger-than-memory", "latency-over-load", "devices", "log-stacking", "data-size",
      "frontier", "frontier-200mb", "real-engines", "repair-cost", "quickstart-2", "quickstart-3",
      "engines-vs-rocksdb-3"})
  void aSupersededRunKeepsItsName(String name) {
    succeeds("verify", "published/" + name);
    // RocksDB is no dependency of this module.
    if (!Set.of("real-engines", "engines-vs-rocksdb-3").contains(name)) {
      succeeds("rerun", "published/" + name, "--plan");
    }
    succeeds("report", "published/" + name);
  }

  @Test
  void noRunHasAPathOfItsMachine() throws IOException {
    for (StoredRun run : RUNS.values()) {
      try (Stream<Path> files = Files.list(run.directory())) {
        // Histograms are Base64, which has slashes.
        for (Path file : files.filter(each -> !each.toString().matches(".*\\.(hlog|html)")).toList()) {
          assertThat(ABSOLUTE_PATH.matcher(Files.readString(file, ISO_8859_1)).results().map(MatchResult::group))
              .as("%s of %s", file.getFileName(), run.record().id()).isEmpty();
        }
      }
    }
  }

  @Test
  void theIndexLinksAReportOfEveryRun() throws IOException {
    succeeds("report");
    String index = Files.readString(home.runs().resolve("index.html"));
    for (StoredRun run : RUNS.values()) {
      Path report = run.directory().resolve(RunStore.REPORT_FILE);
      assertThat(index).contains(home.runs().relativize(report).toString());
      assertThat(report).isNotEmptyFile();
    }
  }

  /// The site draws and packs every run, which takes five minutes on two busy cores.
  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void theSiteIsThePageOfResultsAndNoLinkIsBroken(@TempDir Path elsewhere) throws IOException {
    Files.createDirectories(elsewhere.resolve("first/.git"));
    succeeds("report", "--site", elsewhere.resolve("first").toString(), "published/cassandra");
    succeeds("report", "--site", elsewhere.resolve("first").toString());
    Path site = Files.move(elsewhere.resolve("first"), elsewhere.resolve("moved"));

    String markdown = Files.readString(DOCS.resolve("results.md"));
    String index = Files.readString(site.resolve("index.html"));
    assertThat(index).containsSubsequence(matches("(?m)^##+ (.*)", markdown.replace("`", "")))
        .contains("Choose it when", "href=\"./metrics.html#warnings\"").doesNotContain("<!--");
    assertThat(matches("href=\"./([^/]+)/report.html", index)).containsAll(RUNS.keySet());
    assertThat(site.resolve("tour-what-if/report.html")).content(UTF_8).contains("This is a summary of the run");
    assertThat(matches("(<figure>)", index)).hasSameSizeAs(matches("(!\\[)", markdown));
    assertThat(matches("(<a href=\"[^\"]*)(?<!report)\\.html[#\"](?![^<]*>Rumbench<)", index))
        .hasSameSizeAs(matches("(\\.md)[#)]", markdown));
    try (Stream<Path> files = Files.walk(site)) {
      for (Path page : files.filter(file -> file.toString().endsWith(".html")).toList()) {
        assertLinksResolve(site, page);
      }
    }
  }

  private static void assertLinksResolve(Path site, Path page) throws IOException {
    List<String> links = matches("<a href=\"(?!https?://|#\")([^\"]+)", Files.readString(page));
    assertThat(links).as("%s", page).isNotEmpty();
    for (String link : Set.copyOf(links)) {
      String[] parts = link.split("#", 2);
      Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
      assertThat(target).as("%s in %s", link, page).startsWith(site).isRegularFile();
      assertThat(parts.length == 1 || Files.readString(target).contains("id=\"" + parts[1] + "\""))
          .as("%s in %s", link, page).isTrue();
    }
  }

  /// The first group of each match.
  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)).toList();
  }

  @Test
  void aSiteNamesRunsAsGivenAndReplacesNoOtherIndex(@TempDir Path elsewhere) throws IOException {
    Path site = elsewhere.resolve("site");
    succeeds("report", "--site", site.toString(), "published/cassandra");
    assertThat(site.resolve("cassandra").toFile().list()).containsOnly("report.html", "cassandra.zip");
    assertThat(site.toFile().list()).containsOnly("index.html", "cassandra", ".rumbench-site");
    assertLinksResolve(site, site.resolve("index.html"));
    succeeds("verify", site.resolve("cassandra/cassandra.zip").toString());

    Path results = Files.createDirectory(elsewhere.resolve("runs"));
    Files.copy(site.resolve("index.html"), results.resolve("index.html"));
    StringWriter output = new StringWriter();
    assertThat(RumbenchCommand.execute(new PrintWriter(output, true), "report", "--site", results.toString(),
        requireNonNull(RUNS.get("cassandra")).directory().toString())).isEqualTo(2);
    assertThat(results.toFile().list()).containsOnly("index.html");
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs/results.md", "README.md"})
  void numbersComeFromTheRuns(String name) throws IOException {
    Path page = CHECKOUT.resolve(name);
    String text = Files.readString(page);
    assertThat(text).contains("<!-- run ");
    ResultsPage results = new ResultsPage(RUNS);
    assertGenerated(page, results.filled(text));
    assertThat(results.falseClaims()).isEmpty();
    String findings = text.substring(text.indexOf("<!-- run ")).replaceFirst("(?s)\n## Go further\n.*", "");
    assertThat(ResultsPage.withoutDirectives(findings).replaceAll("`[^`]*`|[≤≥] [\\d.]+", ""))
        .as("a decimal without a source").doesNotContainPattern("(?<![\\w.])\\d+\\.\\d+(?![.\\d]*\\.\\d)");
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "<!-- run tour-what-if --><!-- beats - engine-write leveled bitcask -->",
      "<!-- run tour-what-if --><!-- level - engine-write leveled bitcask -->",
      "<!-- run tour-what-if --><!-- holds - engine-write size-tiered leveled -->",
      "<!-- run ycsb-suite --><!-- beats e max-throughput size-tiered wisckey -->"})
  void aClaimThatAVerdictVariantOrWarningContradictsIsFound(String claim) {
    ResultsPage results = new ResultsPage(RUNS);
    assertThat(results.filled(claim)).isEqualTo(claim);
    assertThat(results.falseClaims()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs/results.md", "docs/getting-started.md", "README.md"})
  void everyChartComesFromItsRun(String page) throws IOException {
    List<MatchResult> charts = CHART.matcher(Files.readString(CHECKOUT.resolve(page))).results().toList();
    assertThat(charts.stream().map(chart -> chart.group(2))).isNotEmpty().isSubsetOf(RUNS.keySet());
    for (MatchResult chart : charts) {
      StoredRun run = requireNonNull(RUNS.get(chart.group(2)));
      Map<String, String> figures = ReportPage.figures(run, Studies.views(run), ColumnWidth.parse("180mm"));
      assertThat(figures.keySet()).contains(chart.group(3));
      assertGenerated(DOCS.resolve("charts").resolve(chart.group(1)), requireNonNull(figures.get(chart.group(3))));
    }
  }

  private static void assertGenerated(Path file, String text) throws IOException {
    if (System.getProperty("rewrite") != null) {
      Files.writeString(file, text);
    }
    assertThat(file).as("run PublishedResultsTest with -Drewrite").usingCharset("UTF-8").hasContent(text);
  }
}
