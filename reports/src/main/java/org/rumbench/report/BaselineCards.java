package org.rumbench.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.rumbench.analysis.BaselineRatio;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.Estimate;
import org.rumbench.analysis.Headlines;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.RunAnswer;
import org.rumbench.report.draw.AnswerPicture;
import org.rumbench.report.draw.RatioCard;
import org.rumbench.report.draw.Table;

/// The first screen's cards for designs that have baselines and several points: a ratio for each design and point.
final class BaselineCards {
  private BaselineCards() {}

  static AnswerCards of(View view, List<Metric> metrics) {
    Table table = new Table("Ratio to the baseline", List.of("design", "baseline", "metric", "ratio", "basis"));
    SequencedMap<Metric, AnswerPicture.Card> cards = new LinkedHashMap<>();
    for (Metric metric : metrics) {
      List<RatioCard.Row> rows = new ArrayList<>();
      Set<String> bases = new LinkedHashSet<>();
      for (CellSummary own : view.summaries()) {
        baselineOf(view, own).ifPresent(baseline -> BaselineRatio.of(metric, own, baseline).ifPresent(ratio -> {
          boolean isInDoubt = Stream.of(own, baseline).anyMatch(each -> !each.doubts(metric).isEmpty());
          RatioCard.Row row = row(own.pointName() + ": " + own.design() + " / " + baseline.design(), ratio, isInDoubt);
          String basis = ratio.isPaired() ? ratio.name() : ratio.kind();
          rows.add(row);
          table.row(own.name(), List.of(baseline.design(), metric.spec().heading(), row.text(), basis));
          if (ratio.hasEnds()) {
            bases.add(basis);
          }
        }));
      }
      if (!rows.isEmpty()) {
        boolean isModelled = metric.isTimed() && view.summaries().getFirst().shown().isSimulated();
        cards.put(metric, new RatioCard(Headlines.title(metric),
            (isModelled ? "modelled " : "") + "ratio · bold: decided" + (metric.isMoreBetter() ? " · higher is better" : ""),
            "Whiskers are the " + String.join(" or the ", bases) + ".", rows));
      }
    }
    return new AnswerCards(cards, List.of(), table);
  }

  private static Optional<CellSummary> baselineOf(View view, CellSummary own) {
    String baseline = RunAnswer.baselines(view.run()).get(own.design());
    return view.at(own.sweep()).stream().filter(each -> each.design().equals(baseline)).findFirst();
  }

  private static RatioCard.Row row(String name, Estimate ratio, boolean isInDoubt) {
    double low = Objects.requireNonNullElse(ratio.low(), ratio.median());
    double high = Objects.requireNonNullElse(ratio.high(), ratio.median());
    return new RatioCard.Row(name, ratio.median(), low, high, AnswerCards.withEnds(ratio) + (isInDoubt ? "*" : ""),
        ratio.isInterval() && !isInDoubt && (low > 1 || high < 1));
  }
}
