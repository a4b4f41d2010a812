package org.rumbench.report;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import org.rumbench.analysis.AnswerTable.Standing;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.Estimate;
import org.rumbench.analysis.Headlines;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.MissingValue;
import org.rumbench.analysis.Rivals;
import org.rumbench.analysis.RunAnswer;
import org.rumbench.analysis.SuiteMean;
import org.rumbench.analysis.Warnings;
import org.rumbench.report.draw.AnswerPicture;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.GridCard;
import org.rumbench.report.draw.Legend;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.AgedStore;
import org.rumbench.result.MarkKind;

/// The scoreboard of a run with named points: for each metric a grid of points by designs.
final class GridCards {
  private static final String NO_REASON = "–";
  private static final Figures.Key AGEING = new Figures.Key(Legend.NOTE,
      "A workload that hardly writes has the mean space of the overwrites that aged its store.");
  /// It only chooses the shade.
  private static final double LOSS_OF_BEST = 0.5;

  private final View view;
  private final Rivals rivals;

  private GridCards(View view) {
    this.view = view;
    this.rivals = new Rivals(view.run(), RunAnswer.Kind.DESIGNS);
  }

  static AnswerCards of(View view, List<Metric> metrics) {
    GridCards grids = new GridCards(view);
    Table table = new Table("Median of the repeats", List.of("design", "metric", "median", "warnings"));
    SequencedMap<Metric, AnswerPicture.Card> cards = new LinkedHashMap<>();
    List<SuiteMean> means = SuiteMean.of(view.run(), metrics);
    for (Metric metric : metrics) {
      for (CellSummary summary : view.summaries()) {
        summary.estimate(metric).ifPresent(estimate -> table.row(summary.name(),
            List.of(metric.spec().heading(), AnswerCards.withEnds(estimate), Warnings.words(summary.doubts(metric)))));
      }
      if (view.summaries().stream().anyMatch(summary -> summary.estimate(metric).isPresent())) {
        List<GridCard.Row> rows = grids.rows(metric);
        means.stream().filter(mean -> mean.metric().equals(metric)).forEach(mean -> rows.addAll(grids.rows(mean)));
        cards.put(metric,
            new GridCard(Headlines.title(metric), AnswerCards.unit(view, metric), view.designs(), rows, false));
      }
    }
    boolean hasSpaceOfAgeing = cards.containsKey(Metric.ENGINE_SPACE_MEAN)
        && view.run().cells().stream().filter(cell -> !AgedStore.isPrepared(cell))
            .anyMatch(cell -> AgedStore.hasFewWrites(cell) && !cell.hasMark(MarkKind.UNSETTLED));
    List<Figures.Key> legend = new ArrayList<>(List.of(GridCard.LEGEND));
    if (!means.isEmpty()) {
      legend.add(new Figures.Key(Legend.NOTE, SuiteMean.caption(view.run(), means)));
    }
    if (hasSpaceOfAgeing) {
      legend.add(AGEING);
    }
    return new AnswerCards(cards, legend, table);
  }

  /// The ratios, and their intervals below them.
  private List<GridCard.Row> rows(SuiteMean mean) {
    List<GridCard.Entry> ratios = new ArrayList<>();
    List<GridCard.Entry> ranges = new ArrayList<>();
    for (String design : view.designs()) {
      String style = Svg.design(view.style(design));
      Optional<SuiteMean.Entry> own = mean.entries().stream().filter(each -> each.design().equals(design)).findFirst();
      ratios.add(own.map(each -> entry(mean, each, style)).orElse(GridCard.Entry.missing(style, NO_REASON)));
      ranges.add(GridCard.Entry.missing(
          style, own.map(SuiteMean.Entry::range).filter(text -> !text.isEmpty()).orElse(NO_REASON)));
    }
    return List.of(new GridCard.Row(SuiteMean.LABEL, ratios), new GridCard.Row("its interval", ranges));
  }

  private static GridCard.Entry entry(SuiteMean mean, SuiteMean.Entry own, String style) {
    boolean isBest = own.design().equals(mean.reference()) && mean.betterButUnranked().isEmpty()
        && mean.entries().stream().anyMatch(SuiteMean.Entry::isBeaten);
    double loss = own.isBeaten() ? Math.max(own.ratio(), 1 / own.ratio()) : isBest ? LOSS_OF_BEST : Double.NaN;
    String text = Text.number(own.ratio()) + "×" + (Double.isNaN(loss) ? "?" : "") + (own.hasWarning() ? "*" : "");
    return new GridCard.Entry(style, own.ratio(), text, Double.NaN, loss);
  }

  /// Omits the points at which the metric does not apply.
  private List<GridCard.Row> rows(Metric metric) {
    List<GridCard.Row> rows = new ArrayList<>();
    for (SortedMap<String, String> point : view.points()) {
      List<GridCard.Entry> entries = view.designs().stream().map(design -> entry(metric, design, point)).toList();
      boolean isOfOtherPoint = view.at(point).stream().anyMatch(each -> MissingValue.isElsewhere(metric, each))
          && entries.stream().allMatch(entry -> Double.isNaN(entry.value()));
      if (!isOfOtherPoint && entries.stream().anyMatch(entry -> !entry.text().equals(NO_REASON))) {
        rows.add(new GridCard.Row(view.label(point), entries));
      }
    }
    return rows;
  }

  private GridCard.Entry entry(Metric metric, String design, SortedMap<String, String> point) {
    String style = Svg.design(view.style(design));
    Optional<CellSummary> own = view.at(point).stream().filter(each -> each.design().equals(design)).findFirst();
    Optional<Estimate> estimate = own.flatMap(summary -> summary.estimate(metric));
    if (own.isEmpty() || estimate.isEmpty()) {
      return GridCard.Entry.missing(style, own.flatMap(each -> MissingValue.reason(metric, each)).orElse(NO_REASON));
    }
    double value = estimate.get().median();
    DoubleSummaryStatistics all = view.at(point).stream().flatMap(each -> each.estimate(metric).stream())
        .mapToDouble(Estimate::median).summaryStatistics();
    double best = metric.isMoreBetter() ? all.getMax() : all.getMin();
    Standing standing = rivals.standing(metric, own.get());
    String text = Text.number(value) + standing.sign() + (own.get().doubts(metric).isEmpty() ? "" : "*");
    return switch (standing) {
      case BEATEN -> new GridCard.Entry(style, value, text, value / best, Math.max(value / best, best / value));
      case BEST, EQUAL -> new GridCard.Entry(style, value, text, Double.NaN, LOSS_OF_BEST);
      case UNDECIDED, NONE -> new GridCard.Entry(style, value, text, Double.NaN, Double.NaN);
    };
  }
}
