package org.rumbench.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rumbench.report.draw.BarCard;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Palette;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Provenance;
import org.rumbench.result.micro.MicroResult;
import org.rumbench.result.micro.MicroRun;

/// The page of one invocation of the microbenchmarks: a bar with its error for each score, next to RocksDB's where that
/// was measured, and to the newest earlier one on the same machine.
public final class MicroPage {
  private static final String DESIGN = "design";
  private static final String REFERENCE = "rocksdb-leveled";
  private static final double NAME = 260;
  private MicroPage() {}

  /// Renders a run; `stored` are the runs with which its scores may be compared, by their start.
  public static String render(MicroRun run, List<MicroRun> stored) {
    Provenance of = run.provenance();
    StringBuilder body = new StringBuilder("<main>\n<header><p class=\"brand\">").append(Text.escape("Rumbench · " + run.id()
        + " · " + Text.moment(of.startTime()))).append("</p><h1>Microbenchmarks</h1>\n").append(Page.paragraph("note",
            of.commandLine() + " · " + of.cpu() + ", " + of.cores() + " CPUs · Java " + of.javaVersion() + " · commit "
                + of.commit() + (of.isDirty() ? " with uncommitted changes" : "")))
        .append(Page.paragraph("note", "Bars are means over the measured iterations, lines on them the 99.9 % interval. "
            + (run.allowsComparison()
                ? "A change is against the newest earlier score on this machine with the same JVM flags and "
                    + "iterations; a change within the intervals is not significant."
                : "A profiler slowed these benchmarks down: they are for the flame graphs, and compared with no "
                    + "others.")))
        .append("</header>\n").append(list("Without a score", run.failures(), Text::escape))
        .append(list("Flame graphs", run.recordings(), MicroPage::link))
        .append(list("Without a flame graph", run.undrawn(), Text::escape));
    Figures figures = new Figures(false);
    Map<String, List<MicroResult>> byBenchmark = run.results().stream()
        .collect(Collectors.groupingBy(MicroResult::benchmark, LinkedHashMap::new, Collectors.toList()));
    byBenchmark.forEach((name, results) -> body.append(benchmark(figures, run, name, results, stored)));
    return Page.html("Rumbench: microbenchmarks " + run.id(), body.append("</main>\n").toString());
  }

  private static String list(String title, @Nullable List<String> entries, Function<String, String> html) {
    return entries == null || entries.isEmpty()
        ? ""
        : Page.section(title.replace(' ', '-').toLowerCase(Locale.ROOT), title,
            entries.stream().map(each -> "<li>" + html.apply(each)).collect(Collectors.joining("\n", "<ul>\n", "\n</ul>\n")));
  }

  private static String link(String file) {
    return "<a href=\"./" + Text.escape(file) + "\">" + Text.escape(file) + "</a>";
  }

  private static String benchmark(
      Figures figures, MicroRun run, String name, List<MicroResult> results, List<MicroRun> stored) {
    List<BarCard.Bar> bars = new ArrayList<>();
    boolean hasReference = results.stream().anyMatch(result -> REFERENCE.equals(result.parameters().get(DESIGN)));
    List<String> header = new ArrayList<>(List.of("parameters", results.getFirst().unit(), "± (99.9 %)", "change", "others"));
    if (hasReference) {
      header.add(3, "× " + REFERENCE);
    }
    Table table = new Table(name, header);
    List<String> designs =
        run.results().stream().map(result -> result.parameters().get(DESIGN)).filter(Objects::nonNull).toList();
    for (MicroResult result : results) {
      Double error = result.error();
      String design = result.parameters().get(DESIGN);
      String style = design == null ? Palette.spare(bars.size()) : Palette.of(design, designs);
      bars.add(new BarCard.Bar(label(result, results), style, result.score(), Text.number(result.score()),
          error == null ? null : Double.valueOf(Math.max(0, result.score() - error)),
          error == null ? null : Double.valueOf(result.score() + error), false));
      List<String> row = new ArrayList<>(List.of(Text.number(result.score()), error == null ? "–" : Text.number(error),
          change(result, run.earlier(result, stored)),
          result.others().entrySet().stream().map(each -> each.getKey() + " " + Text.number(each.getValue()))
              .collect(Collectors.joining(", "))));
      if (hasReference) {
        row.add(2, ratio(result, results));
      }
      table.row(parameters(result), row);
    }
    BarCard card = new BarCard(name, "", NAME, bars);
    return Page.section(name.replaceAll("[^A-Za-z0-9]+", "-"), name, figures.wide(
        name + ", " + results.getFirst().unit() + (results.getFirst().isRate() ? ", higher is better" : ", lower is better"),
        List.of(), width -> card.draw(width, card.height()), table));
  }

  private static String parameters(MicroResult result) {
    String design = result.parameters().get(DESIGN);
    return result.parameters().isEmpty()
        ? "-"
        : design != null && result.parameters().size() == 1
            ? design
            : result.parameters().entrySet().stream().map(Map.Entry::toString).collect(Collectors.joining(", "));
  }

  /// What tells a score from the others of its benchmark, short enough for a phone.
  private static String label(MicroResult result, List<MicroResult> results) {
    String label = result.parameters().entrySet().stream()
        .filter(each -> results.stream().anyMatch(other -> !each.getValue().equals(other.parameters().get(each.getKey()))))
        .map(each -> each.getKey().equals(DESIGN) ? each.getValue() : each.toString()).collect(Collectors.joining(", "));
    return label.isEmpty() ? parameters(result) : label;
  }

  /// The score over that of RocksDB with the other parameters equal, and whether they differ by more than both errors.
  private static String ratio(MicroResult result, List<MicroResult> results) {
    return results.stream().filter(other -> REFERENCE.equals(other.parameters().get(DESIGN))
            && other.parameters().entrySet().stream().allMatch(each -> each.getKey().equals(DESIGN)
                || each.getValue().equals(result.parameters().get(each.getKey()))))
        .findFirst()
        .map(other -> Text.number(result.score() / other.score())
            + (other.isSameAs(result) || differ(result, other) ? "" : ", no difference found"))
        .orElse("–");
  }

  /// Against the newest earlier score under the same conditions; if there is none, what differs.
  private static String change(MicroResult result, List<MicroResult> earlier) {
    return earlier.stream().filter(before -> result.otherConditions(before).isEmpty()).findFirst()
        .map(before -> change(result, before))
        .orElseGet(() -> earlier.isEmpty()
            ? "–"
            : earlier.getFirst().conditions() == null
                ? "not compared: the earlier run does not say how it measured"
                : "not compared: other " + String.join(", ", result.otherConditions(earlier.getFirst())));
  }

  private static String change(MicroResult result, MicroResult before) {
    return differ(result, before)
        ? String.format(Locale.ROOT, "%+.1f %%", 100 * (result.score() - before.score()) / before.score())
        : "none found";
  }

  /// Whether two scores are further apart than both errors.
  private static boolean differ(MicroResult one, MicroResult other) {
    Double own = one.error();
    Double others = other.error();
    return own != null && others != null && Math.abs(one.score() - other.score()) > own + others;
  }
}
