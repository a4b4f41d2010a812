package org.rumbench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.micro.MicroAnswer;
import org.rumbench.analysis.micro.MicroGroup;
import org.rumbench.report.draw.AnswerPicture;
import org.rumbench.report.draw.BarCard;
import org.rumbench.report.draw.ColumnWidth;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Palette;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunFiles;
import org.rumbench.result.micro.MicroResult;
import org.rumbench.result.micro.MicroRun;

/// The page of one invocation of the microbenchmarks: the findings, the scores side by side, and what ran.
public final class MicroPage {
  private static final String WHISKERS = "Bars are means over the measured iterations. Whiskers are JMH's 99.9 % "
      + "interval, widened to include every fork; with one fork they omit the spread between JVMs.";
  private static final double NAME_GAP = 16;

  private final MicroRun run;
  private final Figures figures = new Figures(WHISKERS);

  private MicroPage(MicroRun run) {
    this.run = run;
  }

  /// Renders a run, for a page beside the flame graphs that were just drawn.
  public static String render(MicroRun run) {
    return render(run, new RunFiles("", _ -> true, Optional.empty(), false));
  }

  /// The same for a page that reaches these files.
  public static String render(MicroRun run, RunFiles files) {
    return new MicroPage(run).html(new RawFiles(files));
  }

  /// Each chart as SVG, with its values as CSV and its caption as text, by file name.
  public static SequencedMap<String, String> figuresWithData(MicroRun run, @Nullable ColumnWidth column) {
    MicroPage page = new MicroPage(run);
    String ignored = page.charts();
    SequencedMap<String, String> files = page.figures.files(column);
    files.putAll(page.figures.companions());
    return files;
  }

  private String html(RawFiles files) {
    MicroAnswer answer = new MicroAnswer(run);
    StringBuilder body = new StringBuilder("<header>\n");
    body.append(Page.paragraph("brand", "Rumbench · " + run.id() + " · " + Text.moment(run.provenance().startTime())));
    body.append("<h1>What does one operation cost?</h1>\n").append(Page.paragraph("note", answer.parameters()));
    body.append("</header>\n<section id=\"answer\">\n");
    answer.findings().forEach(finding -> body.append(Page.paragraph("answer", finding)));
    answer.warnings().forEach(warning -> body.append(Page.paragraph("warnings", warning)));
    Objects.requireNonNull(run.notApplicable())
        .forEach(each -> body.append(Page.paragraph("note", "Not applicable: " + each)));
    body.append("</section>\n");
    body.append(Page.section("charts", "Side by side", charts() + Page.paragraph("note", WHISKERS)));
    body.append(list("Without a score", run.failures(), Text::escape));
    body.append(list("Flame graphs", run.recordings(), file -> files.link(file, file).orElse("missing")));
    body.append(list("Without a flame graph", run.undrawn(), Text::escape));
    body.append(Page.section("scores", "Scores", scores(answer)));
    body.append(Page.section("environment", "Set-up", setUp()));
    return Page.html("Rumbench: microbenchmarks " + run.id(),
        Page.navigation(body.toString()) + "<main>\n" + body + "</main>\n");
  }

  private String charts() {
    String conditions = ("Rumbench run " + run.id() + ". " + String.join(" ", new MicroAnswer(run).warnings())).strip();
    return MicroGroup.of(run).stream().map(group -> chart(group, conditions))
        .collect(Collectors.joining("", "<div class=\"pair\">\n", "</div>\n"));
  }

  private String chart(MicroGroup group, String conditions) {
    MicroResult first = group.results().getFirst();
    List<BarCard.Bar> bars = new ArrayList<>();
    Table table = new Table(first.benchmark(), List.of("of", first.unit(), "each fork", "other results of JMH"));
    for (MicroResult result : group.results()) {
      boolean isDisturbed = MicroGroup.isDisturbed(result);
      String style = group.isOfDesigns() ? Palette.of(group.label(result), designs()) : Palette.spare(bars.size());
      bars.add(new BarCard.Bar(group.label(result), style + (isDisturbed ? " " + BarCard.DOUBTFUL : ""), result.score(),
          Text.number(result.score()) + (isDisturbed ? "*" : ""),
          MicroGroup.low(result).orElse(null), MicroGroup.high(result).orElse(null), false));
      table.row(Headlines.timed(group.label(result)),
          List.of(Text.number(result.score()), forks(result), others(result)));
    }
    double nameWidth = bars.stream().mapToDouble(bar -> 1.1 * Text.width(bar.design()) + NAME_GAP).max().orElse(0);
    String unit = first.unit() + (first.isRate() ? ", higher is better" : ", lower is better");
    BarCard card = new BarCard(group.title(), unit, nameWidth, bars);
    return figures.half(group.title(), conditions, "", List.of(), new AnswerPicture.Alone(card), table);
  }

  private List<String> designs() {
    return run.results().stream().map(result -> result.parameters().get(MicroGroup.DESIGN))
        .filter(Objects::nonNull).toList();
  }

  private static String forks(MicroResult result) {
    return MicroGroup.forks(result).stream().map(fork -> Text.number(fork.score()) + (fork.isDisturbed() ? "*" : ""))
        .collect(Collectors.joining(" · "));
  }

  private static String others(MicroResult result) {
    return result.others().entrySet().stream().map(each -> each.getKey() + " " + Text.number(each.getValue()))
        .collect(Collectors.joining(" · "));
  }

  private static String scores(MicroAnswer answer) {
    List<String> header = answer.header();
    Table table = new Table("Scores are means over the measured iterations", header);
    answer.rows().forEach(row -> table.row(row.getFirst(), row.subList(1, header.size())));
    return table.unfolded();
  }

  private String setUp() {
    Provenance of = run.provenance();
    Table table = new Table("What ran where", List.of("name", "value"))
        .row("command", List.of(of.commandLine()))
        .row("machine", List.of(of.cpu() + ", " + of.cores() + " CPUs, " + of.kernel() + ", " + of.filesystem()))
        .row("Java", List.of(of.javaVersion()))
        .row("commit", List.of(of.commit() + (of.isDirty() ? " with uncommitted changes" : "")));
    of.configuration().forEach((key, value) -> table.row(key, List.of(value)));
    run.results().stream().map(result -> MicroGroup.conditions(result).get(MicroAnswer.JVM_FLAGS))
        .filter(Objects::nonNull).distinct().forEach(flags -> table.row(MicroAnswer.JVM_FLAGS, List.of(flags)));
    return table.unfolded();
  }

  private static String list(String title, @Nullable List<String> entries, Function<String, String> html) {
    return entries == null || entries.isEmpty()
        ? ""
        : Page.section(title.replace(' ', '-').toLowerCase(Locale.ROOT), title,
            entries.stream().map(each -> "<li>" + html.apply(each))
                .collect(Collectors.joining("\n", "<ul>\n", "\n</ul>\n")));
  }
}
