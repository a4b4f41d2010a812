package org.rumbench.harness.command;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.CheckRow;
import org.rumbench.analysis.Estimate;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.MetricCatalogue;
import org.rumbench.analysis.PairVerdict;
import org.rumbench.analysis.RatioInterval;
import org.rumbench.analysis.RunAnswer;
import org.rumbench.result.MetricSpec;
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
/// - `| label<!-- forecast BYTES METRIC --> |` continues with each design's forecast for that size.
/// - `<!-- checks -->` up to `<!-- end of checks -->` is the tally of the run's checks, and a table of the misses.
/// - `Measured<!-- setup -->` (or `Simulated`) continues with the commit, the machine and the repeats.
///
/// POINT is `-` in a run without points.
final class ResultsPage {
  private static final Pattern DIRECTIVE = Pattern.compile(
      "<!-- run (\\S+) -->|<!-- (row|versus|against|forecast|setup) ?(.*?) -->.*"
      + "|\\d[\\d,.]*<!-- (.*?) -->|<!-- (checks) -->(?s:.*?)<!-- end of \\5 -->");

  private final Map<String, StoredRun> runs;
  private RunRecord run;

  ResultsPage(Map<String, StoredRun> runs) {
    this.runs = runs;
    this.run = runs.values().iterator().next().record();
  }

  String filled(String page) {
    return DIRECTIVE.matcher(page).replaceAll(found -> Matcher.quoteReplacement(fill(found)));
  }

  /// The page without the numbers that [#filled] writes.
  static String withoutDirectives(String page) {
    return DIRECTIVE.matcher(page).replaceAll("");
  }

  private String fill(MatchResult found) {
    if (found.group(1) != null) {
      run = requireNonNull(runs.get(found.group(1)), found.group()).record();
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
      case "row" -> row(words[0], metric(words[1]));
      case "versus" -> versus(metric(words[0]), words[1]);
      case "against" -> against(words[0], summary(words[1], words[2]).orElseThrow(),
          summary(words[3], words[4]).orElseThrow());
      case "forecast" -> forecast(words[1] + MetricSpec.LABEL, Double.parseDouble(words[0]));
      default -> setup();
    };
  }

  private double median(String term) {
    String[] words = term.split(" ", 3);
    Metric metric = metric(words[1]);
    CellSummary summary = summary(words[0], words[2]).filter(each -> each.estimate(metric).isPresent())
        .orElseThrow(() -> new AssertionError(run.id() + " has no value for " + term));
    assertThat(summary.doubts(metric)).as("warnings on %s in %s", term, run.id()).isEmpty();
    return summary.estimate(metric).orElseThrow().median();
  }

  private String versus(Metric metric, String baseline) {
    CellSummary reference = summary("-", baseline).orElseThrow();
    return cells(run.experiment().designs().stream().filter(design -> !design.equals(baseline))
        .map(design -> PairVerdict.of(metric, summary("-", design).orElseThrow(), reference))
        .map(pair -> (pair.isDecided() ? "**%s**" : "%s").formatted(pair.text(" to ").replace("*", "†"))));
  }

  private String against(String keys, CellSummary own, CellSummary baseline) {
    return cells(Stream.of(keys.split(",", -1)).map(key -> PairVerdict.of(metric(key), own, baseline))
        .map(pair -> Double.isFinite(pair.ratio()) ? withInterval(pair) : "n/a"));
  }

  private static String withInterval(PairVerdict pair) {
    RatioInterval ends = requireNonNullElse(pair.interval(), new RatioInterval(pair.ratio(), pair.ratio()));
    boolean isInDoubt =
        Stream.of(pair.subject(), pair.reference()).anyMatch(each -> !each.doubts(pair.metric()).isEmpty());
    return withRange(new Estimate(pair.ratio(), ends.low(), ends.high(), 1)) + (isInDoubt ? "†" : "");
  }

  private String forecast(String prefix, double bytes) {
    return cells(run.experiment().designs().stream().map(design -> summary("-", design).orElseThrow().shown()
        .studyResults().values().stream().flatMap(study -> study.observations().entrySet().stream())
        .filter(each -> each.getKey().startsWith(prefix)
            && Math.abs(Double.parseDouble(each.getKey().substring(prefix.length())) / bytes - 1) < 0.01)
        .map(each -> rounded(each.getValue(), 2)).findFirst().orElseThrow()));
  }

  private static String cells(Stream<String> texts) {
    return texts.collect(Collectors.joining(" | ", "| ", " |"));
  }

  private String row(String point, Metric metric) {
    List<String> cells = run.experiment().designs().stream().map(design -> summary(point, design)
        .flatMap(each -> each.estimate(metric)
            .map(value -> withRange(value) + (each.doubts(metric).isEmpty() ? "" : "†")))
        .orElse("n/a")).toList();
    assertThat(cells).as("%s at %s in %s", metric, point, run.id()).anyMatch(cell -> !cell.equals("n/a"));
    return cells(cells.stream());
  }

  private String checks() {
    return CheckRow.of(run).stream().filter(row -> row.verdict() != CheckRow.Verdict.REPRODUCED)
        .map(row -> "| %s | %s | `%s` | %s | %s%s | %s |\n".formatted(row.expectation().source(), row.name(),
            row.design(), row.theirs(), row.ours(), row.remark().isEmpty() ? "" : "†", row.tolerance()))
        .collect(Collectors.joining("", """
            <!-- checks -->
            %s These miss:

            | Source | Check | Design | Theirs | Ours | Tolerance |
            |---|---|---|--:|--:|--:|
            """.formatted(RunAnswer.of(run, List.of()).sentence()), "\n<!-- end of checks -->"));
  }

  private String setup() {
    Provenance source = run.provenance();
    int repeats = CellSummary.of(run).stream().mapToInt(each -> each.cells().size()).max().orElseThrow();
    return String.format(Locale.ROOT, "at %.8s on %d cores (%s), %.0f GiB and JDK %s; %s.", source.commit(),
        source.cores(), source.cpu(), source.memoryBytes() / (double) (1 << 30),
        source.javaVersion().replaceFirst("\\+.*", ""), repeats == 1 ? "one repeat" : repeats + " repeats");
  }

  private Optional<CellSummary> summary(String point, String design) {
    return CellSummary.of(run).stream().filter(each -> each.design().equals(design)
        && point.equals(each.sweep().isEmpty() ? "-" : String.join(",", each.sweep().values())))
        .findFirst();
  }

  private Metric metric(String key) {
    return MetricCatalogue.find(MetricCatalogue.of(run), key)
        .orElseThrow(() -> new AssertionError(run.id() + " has no metric " + key));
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
