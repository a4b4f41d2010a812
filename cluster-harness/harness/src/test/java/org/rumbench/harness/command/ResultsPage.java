package org.rumbench.harness.command;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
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
import java.util.stream.Stream;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.CheckRow;
import org.rumbench.analysis.Estimate;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.PairVerdict;
import org.rumbench.analysis.RatioInterval;
import org.rumbench.analysis.RunAnswer;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.result.PhaseStalls;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;

/// Fills a Markdown page with the numbers of stored runs. Comments in the page say where each comes from:
///
/// - `<!-- run NAME -->` selects the run for what follows.
/// - `NUMBER<!-- POINT METRIC DESIGN -->` is a median. With `/ POINT METRIC DESIGN` it is the ratio of two. No warning
///   may affect it.
/// - `| label<!-- row POINT METRIC --> |` continues with one cell per design, in the order of the run.
/// - `| label<!-- versus METRIC DESIGN --> |` continues with each design's ratio to that one in turns, bold if decided.
/// - `| label<!-- against METRIC,... POINT DESIGN POINT DESIGN --> |` continues with a ratio of the two for
///   each metric.
/// - `| label<!-- later --> |` continues with each design's [QuotedRun#laterWriteAmplification].
/// - `| label<!-- throughput METRIC POINT --> |` continues with that of `leveled`, and its ratios to RocksDB's binding
///   and to `db_bench`.
/// - `| label<!-- stalls PATTERN ... --> |` continues with each design's count of stalls whose cause matches one.
/// - `<!-- beats ... -->`, `<!-- holds ... -->` and `<!-- level ... -->` each assert a [RankingClaim].
/// - `<!-- checks -->` up to `<!-- end of checks -->` is the tally of the run's checks, and a table of the misses.
/// - `Measured<!-- setup -->` (or `Simulated`) continues with the commit.
/// - `<!-- machine -->` continues with the machine. All runs must share it, and have one repeat.
///
/// [QuotedRun] says how points and variants are named.
final class ResultsPage {
  private static final Pattern DIRECTIVE = Pattern.compile(
      "<!-- run (\\S+) -->|<!-- (row|versus|against|later|throughput|stalls|machine|setup) ?(.*?) -->.*"
      + "|\\d[\\d,.]*<!-- (?!run |beats |holds |level )(.*?) -->|<!-- (checks) -->(?s:.*?)<!-- end of \\5 -->"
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
    if (found.group(6) != null) {
      RankingClaim.parse(found.group(6)).counterExamples(quoted)
          .forEach(pair -> falseClaims.add(found.group(6) + ": " + pair));
      return found.group();
    }
    if (found.group(5) != null) {
      return checks();
    }
    if (found.group(4) != null) {
      String[] terms = found.group(4).split(" / ", 2);
      return (terms.length == 1 ? rounded(median(terms[0]), 3) : rounded(median(terms[0]) / median(terms[1]), 2))
          + "<!-- " + found.group(4) + " -->";
    }
    String[] words = found.group(3).split(" ", -1);
    return found.group().substring(0, found.group().indexOf("-->")) + "--> " + switch (found.group(2)) {
      case "row" -> row(words[0], quoted.metric(words[1]));
      case "versus" -> versus(quoted.metric(words[0]), words[1]);
      case "against" -> against(words[0], quoted.summary(words[1], words[2]),
          quoted.summary(words[3], words[4]));
      case "later" -> cells(run().experiment().designs().stream()
          .map(design -> rounded(quoted.laterWriteAmplification(design), 3)));
      case "throughput" -> throughput(quoted.metric(words[0]), words[1]);
      case "stalls" -> stalls(String.join("|", words));
      case "machine" -> machine();
      default -> "at %.8s.".formatted(run().provenance().commit());
    };
  }

  private double median(String term) {
    String[] words = term.split(" ", 3);
    Metric metric = quoted.metric(words[1]);
    CellSummary summary = quoted.find(words[0], words[2]).filter(each -> each.estimate(metric).isPresent())
        .orElseThrow(() -> new AssertionError(run().id() + " has no value for " + term));
    assertThat(summary.doubts(metric)).as("warnings on %s in %s", term, run().id()).isEmpty();
    return summary.estimate(metric).orElseThrow().median();
  }

  private String versus(Metric metric, String baseline) {
    CellSummary reference = quoted.summary("-", baseline);
    return cells(run().experiment().designs().stream()
        .map(design -> PairVerdict.of(metric, quoted.summary("-", design), reference))
        .map(pair -> pair.subject().equals(reference) ? "1" : boldIfDecided(pair)));
  }

  private static String boldIfDecided(PairVerdict pair) {
    boolean isBold = pair.isDecided() && pair.warnings().isEmpty();
    return (isBold ? "**%s**" : "%s").formatted(pair.text().replace("×", "").replace("*", "†"));
  }

  private String throughput(Metric metric, String point) {
    CellSummary own = quoted.summary(point, "leveled");
    String flag = own.doubts(metric).isEmpty() ? "" : "†";
    double ours = own.estimate(metric).orElseThrow().median();
    double[] theirs = quoted.dbBenchThroughputs(point);
    return cells(Stream.of(
        rounded(ours, 3) + flag,
        boldIfDecided(PairVerdict.of(metric, own, quoted.summary(point, "rocksdb-leveled"))),
        theirs.length == 0 ? "n/a" : ratioRange(ours, theirs) + flag));
  }

  private static String ratioRange(double ours, double[] theirs) {
    DoubleSummaryStatistics ratios = Arrays.stream(theirs).map(each -> ours / each).summaryStatistics();
    return Stream.of(ratios.getMin(), ratios.getMax()).map(each -> rounded(each, 3)).distinct()
        .collect(Collectors.joining(" to "));
  }

  private String stalls(String causes) {
    return cells(run().experiment().designs().stream().map(design -> {
      Phase phase = quoted.summary("-", design).shown().phase(Phase.RUN).orElseThrow();
      PhaseStalls stalls = requireNonNull(phase.stalls());
      assertThat(stalls.count()).as("stalls of %s", design).isEqualTo(stalls.longest().size());
      return Long.toString(stalls.longest().stream().filter(stall -> stall.cause().matches(causes)).count());
    }));
  }

  private String against(String keys, CellSummary own, CellSummary baseline) {
    return cells(Stream.of(keys.split(",", -1)).map(key -> PairVerdict.of(quoted.metric(key), own, baseline))
        .map(pair -> Double.isFinite(pair.ratio()) ? withInterval(pair) : "n/a"));
  }

  private static String withInterval(PairVerdict pair) {
    RatioInterval ends = requireNonNullElse(pair.interval(), new RatioInterval(pair.ratio(), pair.ratio()));
    boolean isInDoubt =
        Stream.of(pair.subject(), pair.reference()).anyMatch(each -> !each.doubts(pair.metric()).isEmpty());
    return withRange(new Estimate(pair.ratio(), ends.low(), ends.high(), 1)) + (isInDoubt ? "†" : "");
  }

  private static String cells(Stream<String> texts) {
    return texts.collect(Collectors.joining(" | ", "| ", " |"));
  }

  private String row(String point, Metric metric) {
    List<String> cells = run().experiment().designs().stream().map(design -> quoted.find(point, design)
        .flatMap(each -> each.estimate(metric)
            .map(value -> withRange(value) + (each.doubts(metric).isEmpty() ? "" : "†")))
        .orElse("n/a")).toList();
    assertThat(cells).as("%s at %s in %s", metric, point, run().id()).anyMatch(cell -> !cell.equals("n/a"));
    return cells(cells.stream());
  }

  private String checks() {
    long flaggedPasses = CheckRow.of(run()).stream()
        .filter(row -> row.verdict() == CheckRow.Verdict.REPRODUCED && !row.remark().isEmpty())
        .count();
    return CheckRow.of(run()).stream().filter(row -> row.verdict() != CheckRow.Verdict.REPRODUCED)
        .map(row -> "| %s | %s | `%s` | %s | %s%s | %s |\n".formatted(row.expectation().source(), row.name(),
            row.design(), row.theirs(), row.ours(), row.remark().isEmpty() ? "" : "†", row.tolerance()))
        .collect(Collectors.joining("", """
            <!-- checks -->
            %s A warning affects %d of the passes. These miss:

            | Source | Check | Design | Theirs | Ours | Tolerance |
            |---|---|---|--:|--:|--:|
            """.formatted(RunAnswer.of(run(), List.of()).sentence(), flaggedPasses), "\n<!-- end of checks -->"));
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

  private static String withRange(Estimate value) {
    String low = rounded(requireNonNullElse(value.low(), value.median()), 3);
    String high = rounded(requireNonNullElse(value.high(), value.median()), 3);
    return rounded(value.median(), 3) + (low.equals(high) ? "" : " (" + low + " to " + high + ")");
  }

  private static String rounded(double value, int digits) {
    BigDecimal near = BigDecimal.valueOf(value).round(new MathContext(digits));
    int decimals = value == 0 ? 0 : Math.max(0, digits - near.precision() + near.scale());
    return String.format(Locale.ROOT, "%,." + decimals + "f", near);
  }
}
