package org.rumbench.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.BaselineRatio;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.Estimate;
import org.rumbench.analysis.Headlines;
import org.rumbench.analysis.Leaders;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.PairedRatio;
import org.rumbench.analysis.RunAnswer;
import org.rumbench.report.draw.AnswerPicture;
import org.rumbench.report.draw.RatioCard;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;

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
        CellSummary baseline = baselineOf(view, own).orElse(null);
        if (baseline == null || own.estimate(metric).isEmpty() || baseline.estimate(metric).isEmpty()) {
          continue;
        }
        Optional<Estimate> ratio = BaselineRatio.of(metric, own, baseline);
        RatioCard.Row row = row(metric, own, baseline, ratio);
        String basis = ratio.map(each -> basis(each, own)).orElse("");
        rows.add(row);
        table.row(own.name(), List.of(baseline.design(), metric.spec().heading(), row.text(), basis));
        ratio.filter(Estimate::hasEnds).ifPresent(_ -> bases.add(basis));
      }
      if (!rows.isEmpty()) {
        cards.put(metric, new RatioCard(Headlines.title(metric) + ", ratio",
            AnswerCards.unit(view, metric) + " · bold: decided",
            "Whiskers are the " + String.join(" or the ", bases) + ".", rows));
      }
    }
    return new AnswerCards(cards, List.of(), table);
  }

  private static Optional<CellSummary> baselineOf(View view, CellSummary own) {
    String baseline = RunAnswer.baselines(view.run()).get(own.design());
    return view.at(own.sweep()).stream().filter(each -> each.design().equals(baseline)).findFirst();
  }

  private static String basis(Estimate ratio, CellSummary own) {
    if (ratio.isPaired()) {
      return ratio.name();
    }
    return ratio.hasEnds() || own.cells().size() == 1 ? ratio.kind() : "too few repeats without a warning";
  }

  /// Without a ratio, as against a baseline of 0, it has both values.
  private static RatioCard.Row row(Metric metric, CellSummary own, CellSummary baseline, Optional<Estimate> ratio) {
    String name = own.pointName() + ": " + own.design() + " / " + baseline.design();
    String flag = BaselineRatio.isInDoubt(metric, own, baseline) ? "*" : "";
    return ratio.map(each -> {
      double low = Objects.requireNonNullElse(each.low(), each.median());
      double high = Objects.requireNonNullElse(each.high(), each.median());
      boolean isComparable = each.isPaired() || Leaders.obstacle(metric, List.of(own, baseline)).isEmpty();
      String text = PairedRatio.of(metric, own, baseline).filter(pair -> pair.interval().isTooNoisy())
          .map(pair -> pair.text("–")).orElse(AnswerCards.withEnds(each) + flag);
      return new RatioCard.Row(name, each.median(), low, high, text,
          each.isInterval() && isComparable && flag.isEmpty() && (low > 1 || high < 1));
    }).orElseGet(() -> new RatioCard.Row(name, Double.NaN, 1, 1, Stream.of(own, baseline)
        .map(each -> Text.number(each.estimate(metric).orElseThrow().median()))
        .collect(Collectors.joining(" against ", "", flag)), false));
  }
}
