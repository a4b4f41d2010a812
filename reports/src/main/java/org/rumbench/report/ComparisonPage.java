package org.rumbench.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.answer.Unfinished;
import org.rumbench.analysis.compare.FigureChange;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.statistics.RatioInterval;
import org.rumbench.report.draw.AnswerPicture;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.GridCard;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;

/// The page of a comparison of two runs: the verdict, a grid of ratios for each point, and every change.
public final class ComparisonPage {
  private static final String TITLE = "Ratios of the two runs";
  private static final GridCard.Entry NO_ENTRY = GridCard.Entry.missing("", "–");

  private ComparisonPage() {}

  /// Renders it.
  public static String render(RunRecord base, RunRecord candidate, RunComparison comparison) {
    return render(base.id(), candidate.id(), Unfinished.sentences(base, candidate), comparison);
  }

  /// The same for any two results, by their names.
  public static String render(String base, String candidate, RunComparison comparison) {
    return render(base, candidate, List.of(), comparison);
  }

  private static String render(String base, String candidate, List<String> unfinished, RunComparison comparison) {
    Table table = new Table("Median of the repeats", List.of("design", "metric", "base", "candidate", "ratio", "verdict"));
    for (FigureChange change : comparison.changes()) {
      RatioInterval interval = change.interval();
      table.rowOf(new Table.Value(change.design(), Cell.pointName(change.sweep()), ""), List.of(
          Table.Value.of(change.metric().spec().heading()), Table.Value.of(median(change.base())),
          Table.Value.of(median(change.candidate())), new Table.Value(Text.number(ratio(change)),
              interval == null ? "" : Text.number(interval.low()) + "–" + Text.number(interval.high()), ""),
          new Table.Value(change.verdict().words(), change.note(), "prose")));
    }
    List<AnswerPicture.Card> cards = comparison.changes().stream()
        .collect(Collectors.groupingBy(FigureChange::sweep, LinkedHashMap::new, Collectors.toList())).values().stream()
        .map(ComparisonPage::card).toList();
    String conditions = "The base is " + base + ", and the candidate " + candidate + ". " + RunComparison.rules();
    return Page.html("Rumbench: " + candidate + " against " + base,
        "<main>\n<header><p class=\"brand\">Rumbench</p><h1>"
        + Text.escape("Is " + candidate + " worse than " + base + "?") + "</h1></header>\n<section id=\"answer\">"
        + unfinished.stream().map(each -> Page.paragraph("answer", each)).collect(Collectors.joining())
        + Page.paragraph("answer", "Verdict: " + comparison.summary() + ".") + IndexPage.details(comparison)
        + new Figures("").plain(TITLE, conditions, List.of(), new AnswerPicture(TITLE, cards), table)
        + Page.paragraph("note", "Only significant changes are shaded; * has a note in the data table. " + RunComparison.rules()) + "</section>\n</main>\n");
  }

  private static AnswerPicture.Card card(List<FigureChange> changes) {
    List<String> designs = changes.stream().map(FigureChange::design).distinct().toList();
    List<GridCard.Row> rows = changes.stream().map(FigureChange::metric).distinct()
        .map(metric -> new GridCard.Row(Headlines.title(metric) + (metric.unit().matches("×?") ? "" : ", " + metric.unit()),
            designs.stream().map(design -> changes.stream()
            .filter(each -> each.design().equals(design) && each.metric().equals(metric)).findFirst()
            .map(ComparisonPage::entry).orElse(NO_ENTRY)).toList())).toList();
    String point = Cell.pointName(changes.getFirst().sweep());
    return new GridCard(point.isEmpty() ? "Changes" : point, "the candidate, and its ratio to the base", designs, rows);
  }

  private static GridCard.Entry entry(FigureChange change) {
    double size = Double.isNaN(ratio(change)) ? Double.POSITIVE_INFINITY : Math.max(ratio(change), 1 / ratio(change));
    String text = median(change.candidate()) + (change.note().isEmpty() ? "" : "*");
    double value = Optional.ofNullable(change.candidate()).map(Estimate::median).orElse(Double.NaN);
    String remark = Double.isFinite(ratio(change)) ? Text.number(ratio(change)) + "×" : "";
    String tip = text + (remark.isEmpty() ? "" : ", " + remark);
    return new GridCard.Entry("", value, text, remark, tip, false, switch (change.verdict()) {
      case REGRESSION -> size;
      case IMPROVEMENT -> 1 / size;
      default -> Double.NaN;
    });
  }

  private static double ratio(FigureChange change) {
    return Objects.requireNonNullElse(change.ratio(), Double.NaN);
  }

  private static String median(@Nullable Estimate estimate) {
    return estimate == null ? "–" : Text.number(estimate.median());
  }
}
