package org.rumbench.harness.command;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.CheckRow;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.PairVerdict;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunRecord;
import org.rumbench.result.SourceKind;
import org.rumbench.result.StoredRun;

/// Fills a Markdown page with the numbers of stored runs. Comments in the page say where each comes from:
///
/// - `<!-- run NAME -->` selects the run for what follows.
/// - `NUMBER<!-- POINT METRIC DESIGN -->` is a median. With `/ POINT METRIC DESIGN` it is the ratio of two.
/// - `| label<!-- row POINT METRIC --> |` continues with one cell for each of the four main designs.
/// - `| label<!-- against METRIC,... POINT DESIGN POINT DESIGN --> |` continues with a ratio of the two for
///   each metric.
/// - `| label<!-- later --> |` continues with each design's [QuotedRun#laterWriteAmplification].
/// - `| label<!-- throughput METRIC POINT --> |` continues with that of `leveled`, and its ratios to RocksDB's binding
///   and to `db_bench`.
/// - `<!-- beats ... -->`, `<!-- holds ... -->` and `<!-- level ... -->` each assert a [RankingClaim].
/// - `| label<!-- checks KIND --> |` continues with the checks of a [SourceKind]: passed, missed and with a warning.
/// - `| label<!-- setup --> |` continues with whether the run is measured or simulated, and its commit.
/// - `<!-- machine -->` continues with the machine. All runs must share it, and have one repeat.
///
/// No warning may affect a number. [QuotedRun] says how points and variants are named.
final class ResultsPage {
  private static final List<String> DESIGNS = List.of("leveled", "size-tiered", "bitcask", "wisckey");
  private static final Pattern DIRECTIVE = Pattern.compile(
      "<!-- run (\\S+) -->|<!-- (row|against|later|throughput|checks|machine|setup) ?(.*?) -->.*"
      + "|\\d[\\d,.]*<!-- (?!run |beats |holds |level )(.*?) -->"
      + "|<!-- ((?:beats|holds|level) .*?) -->");

  private final Map<String, StoredRun> runs;
  private final List<String> falseClaims = new ArrayList<>();
  private QuotedRun quoted;

  ResultsPage(Map<String, StoredRun> runs) {
    this.runs = runs;
    this.quoted = new QuotedRun(runs.values().iterator().next());
  }

  String filled(String page) {
    return DIRECTIVE.matcher(page).replaceAll(found -> Matcher.quoteReplacement(fill(found)));
  }

  /// What contradicts the claims of the pages that were filled.
  List<String> falseClaims() {
    return falseClaims;
  }

  /// The page without the numbers that [#filled] writes.
  static String withoutDirectives(String page) {
    return DIRECTIVE.matcher(page).replaceAll("");
  }

  private String fill(MatchResult found) {
    if (found.group(1) != null) {
      quoted = new QuotedRun(requireNonNull(runs.get(found.group(1)), found.group()));
      return found.group();
    }
    if (found.group(5) != null) {
      RankingClaim.parse(found.group(5)).counterExamples(quoted)
          .forEach(pair -> falseClaims.add(found.group(5) + ": " + pair));
      return found.group();
    }
    if (found.group(4) != null) {
      String[] terms = found.group(4).split(" / ", 2);
      return (terms.length == 1 ? rounded(median(terms[0]), 3) : rounded(median(terms[0]) / median(terms[1]), 2))
          + "<!-- " + found.group(4) + " -->";
    }
    String[] words = found.group(3).split(" ", -1);
    return found.group().substring(0, found.group().indexOf("-->")) + "--> " + switch (found.group(2)) {
      case "row" -> row(words[0], quoted.metric(words[1]));
      case "against" -> against(words[0], quoted.summary(words[1], words[2]),
          quoted.summary(words[3], words[4]));
      case "later" -> cells(DESIGNS.stream().map(design -> rounded(quoted.laterWriteAmplification(design), 3)));
      case "throughput" -> throughput(quoted.metric(words[0]), words[1]);
      case "checks" -> checks(SourceKind.valueOf(words[0]));
      case "machine" -> machine();
      default -> setup();
    };
  }

  private double median(String term) {
    String[] words = term.split(" ", 3);
    return median(quoted.metric(words[1]), quoted.summary(words[0], words[2]));
  }

  private double median(Metric metric, CellSummary summary) {
    String name = metric.key() + " of " + summary.name() + " in " + run().id();
    summary.doubts(metric).forEach(warning -> falseClaims.add(name + " has the warning " + warning));
    return summary.estimate(metric).orElseThrow(() -> new AssertionError("no " + name)).median();
  }

  private String throughput(Metric metric, String point) {
    CellSummary own = quoted.summary(point, "leveled");
    PairVerdict pair = PairVerdict.of(metric, own, quoted.summary(point, "rocksdb-leveled"));
    pair.warnings().forEach(warning -> falseClaims.add(pair.name() + " has the warning " + warning));
    double ours = median(metric, own);
    return cells(Stream.of(
        rounded(ours, 3), pair.text().replace("×", ""), ratioRange(ours, quoted.dbBenchThroughputs(point))));
  }

  private static String ratioRange(double ours, double[] theirs) {
    DoubleSummaryStatistics ratios = Arrays.stream(theirs).map(each -> ours / each).summaryStatistics();
    return Stream.of(ratios.getMin(), ratios.getMax()).map(each -> rounded(each, 3)).distinct()
        .collect(Collectors.joining(" to "));
  }

  private String against(String keys, CellSummary own, CellSummary baseline) {
    return cells(Stream.of(keys.split(",", -1)).map(quoted::metric)
        .map(metric -> rounded(median(metric, own) / median(metric, baseline), 3)));
  }

  private static String cells(Stream<String> texts) {
    return texts.collect(Collectors.joining(" | ", "| ", " |"));
  }

  private String row(String point, Metric metric) {
    return cells(DESIGNS.stream().map(design -> quoted.summary(point, design))
        .map(each -> each.marks().contains(MarkKind.NOT_APPLICABLE) ? "n/a" : rounded(median(metric, each), 3)));
  }

  private String checks(SourceKind kind) {
    List<CheckRow> all = CheckRow.of(run()).stream().filter(row -> row.expectation().kind() == kind).toList();
    List<CheckRow> counted = all.stream().filter(row -> row.remark().isEmpty()).toList();
    long passed = counted.stream().filter(row -> row.verdict() == CheckRow.Verdict.REPRODUCED).count();
    return cells(LongStream.of(passed, counted.size() - passed, all.size() - counted.size()).mapToObj(Long::toString));
  }

  private String setup() {
    boolean isSimulated = run().cells().stream().anyMatch(Cell::isSimulated);
    return cells(Stream.of(isSimulated ? "simulated" : "measured", "%.8s".formatted(run().provenance().commit())));
  }

  private String machine() {
    String machine = machineOf(run().provenance());
    runs.forEach((name, each) -> {
      assertThat(machineOf(each.record().provenance())).as("machine of %s", name).isEqualTo(machine);
      assertThat(each.record().cells()).extracting(Cell::repeat).as("repeats of %s", name).containsOnly(1);
    });
    return machine;
  }

  private static String machineOf(Provenance source) {
    return String.format(Locale.ROOT, "%d cores (%s), %.0f GiB and JDK %s.", source.cores(), source.cpu(),
        source.memoryBytes() / (double) (1 << 30), source.javaVersion().replaceFirst("\\+.*", ""));
  }

  private RunRecord run() {
    return quoted.record();
  }

  private static String rounded(double value, int digits) {
    BigDecimal near = BigDecimal.valueOf(value).round(new MathContext(digits));
    int decimals = value == 0 ? 0 : Math.max(0, digits - near.precision() + near.scale());
    return String.format(Locale.ROOT, "%,." + decimals + "f", near);
  }
}
