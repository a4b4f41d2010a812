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
import org.rumbench.analysis.GoalRow;
import org.rumbench.analysis.MedianInterval;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.MetricCatalogue;
import org.rumbench.analysis.StudyView;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// Fills a Markdown page with the numbers of stored runs. Comments in the page say where each comes from:
///
/// - `<!-- run NAME -->` selects the run for what follows.
/// - `NUMBER<!-- POINT METRIC DESIGN -->` is a median. With `/ POINT METRIC DESIGN` it is the ratio of two. No warning
///   may affect it.
/// - `NUMBER<!-- goal NAME -->` is the ratio of a goal, which must have an interval and no warning.
/// - `| label<!-- row POINT METRIC --> |` continues with one cell per design, in the order of the run.
/// - `| label<!-- least BOUND --> |` continues with each design's least write amplification within a bound of a frontier.
/// - `<!-- checks -->` up to `<!-- end of checks -->` is the table of the run's checks, and likewise for `goals`.
/// - `Measured<!-- setup -->` (or `Simulated`) continues with the commit, the machine and the repeats.
///
/// POINT is `-` in a run without points.
final class ResultsPage {
  private static final Pattern DIRECTIVE = Pattern.compile("<!-- run (\\S+) -->|<!-- (row|least|setup) ?(.*?) -->.*"
      + "|\\d[\\d,.]*<!-- (.*?) -->|<!-- (checks|goals) -->(?s:.*?)<!-- end of \\5 -->");

  private final Map<String, StoredRun> runs;
  private StoredRun stored;
  private RunRecord run;

  ResultsPage(Map<String, StoredRun> runs) {
    this.runs = runs;
    this.stored = runs.values().iterator().next();
    this.run = stored.record();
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
      stored = requireNonNull(runs.get(found.group(1)), found.group());
      run = stored.record();
      return found.group();
    }
    if (found.group(5) != null) {
      return found.group(5).equals("checks") ? checks() : goals();
    }
    if (found.group(4) != null && found.group(4).startsWith("goal ")) {
      return rounded(goalRatio(found.group(4).substring("goal ".length())), 2) + "<!-- " + found.group(4) + " -->";
    }
    if (found.group(4) != null) {
      String[] terms = found.group(4).split(" / ", 2);
      return (terms.length == 1 ? rounded(median(terms[0]), 3) : rounded(median(terms[0]) / median(terms[1]), 2))
          + "<!-- " + found.group(4) + " -->";
    }
    String[] words = found.group(3).split(" ", 2);
    return found.group().substring(0, found.group().indexOf("-->")) + "--> " + switch (found.group(2)) {
      case "row" -> row(words[0], metric(words[1]));
      case "least" -> least(words[0]);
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

  private double goalRatio(String name) {
    GoalRow row = GoalRow.of(run).stream().filter(each -> each.name().equals(name)).findFirst()
        .orElseThrow(() -> new AssertionError(run.id() + " has no goal " + name));
    Estimate ratio = requireNonNull(row.ratio(), name);
    assertThat(row.warnings(run)).as("warnings on %s", name).isEmpty();
    assertThat(ratio.count()).as("repeats of %s", name).isGreaterThanOrEqualTo(MedianInterval.FEWEST);
    return ratio.median();
  }

  private String goals() {
    return GoalRow.of(run).stream().map(row -> {
      Estimate ratio = row.ratio();
      return "| %s | `%s` | %s | %d |\n".formatted(row.name(), row.design(),
          ratio == null ? row.words() : withRange(ratio) + (row.warnings(run).isEmpty() ? "" : "†"), ratio == null ? 0 : ratio.count());
    }).collect(Collectors.joining("", """
        <!-- goals -->
        | Throughput, unless named | Design | Ours / RocksDB's (lowest to highest) | Repeats used |
        |---|---|--:|--:|
        """, "\n<!-- end of goals -->"));
  }

  private String row(String point, Metric metric) {
    List<String> cells = run.experiment().designs().stream().map(design -> summary(point, design)
        .flatMap(each -> each.estimate(metric)
            .map(value -> withRange(value) + (each.doubts(metric).isEmpty() ? "" : "†")))
        .orElse("n/a")).toList();
    assertThat(cells).as("%s at %s in %s", metric, point, run.id()).anyMatch(cell -> !cell.equals("n/a"));
    return "| " + String.join(" | ", cells) + " |";
  }

  private String least(String bound) {
    List<String> cells = Studies.views(stored).stream().flatMap(view -> view.blocks().stream())
        .flatMap(block -> block instanceof StudyView.TextRows table ? table.rows().stream() : Stream.empty())
        .filter(row -> row.getFirst().equals(bound)).map(row -> row.get(2) + " at " + row.get(3)).toList();
    assertThat(cells).as("within %s in %s", bound, run.id()).hasSameSizeAs(run.experiment().designs())
        .noneMatch(cell -> cell.contains("*"));
    return "| " + String.join(" | ", cells) + " |";
  }

  private String checks() {
    return CheckRow.of(run).stream()
        .map(row -> "| %s | %s | `%s` | %s | %s | %s | %s |\n".formatted(row.expectation().source(), row.name(),
            row.design(), row.theirs(), row.ours(), row.tolerance(),
            row.verdict() == CheckRow.Verdict.REPRODUCED ? "yes" : "**no**"))
        .collect(Collectors.joining("", """
            <!-- checks -->
            | Source | Check | Design | Theirs | Ours | Tolerance | Reproduced |
            |---|---|---|--:|--:|--:|---|
            """, "\n<!-- end of checks -->"));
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
