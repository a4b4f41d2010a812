package org.rumbench.report;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.rumbench.analysis.answer.PairedFinding;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.statistics.RatioInterval;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.report.draw.AnswerPicture;
import org.rumbench.report.draw.RatioCard;
import org.rumbench.report.draw.Table;

/// Verdicts on pairs as a card per metric, and as a table.
final class RatioCards {
  private static final int MAX_ROWS_OF_TURNS = 10;
  private static final int MAX_PAIRS = 400;

  private RatioCards() {}

  /// The pairs that took turns, in these metrics and the headline metrics. No cards without turns.
  static AnswerCards ofTurns(View view, List<Metric> metrics) {
    List<PairVerdict> verdicts =
        new PairedFinding(view.run(), metrics).ratios().values().stream().flatMap(List::stream).toList();
    return of("Ratios measured in turns", verdicts, MAX_ROWS_OF_TURNS, /* labelsBinding= */ true,
        metric -> "99 % interval" + OfferedRate.range(view.summaries(), metric) + " · "
            + (metric.isMoreBetter() ? "higher" : "lower") + " is better");
  }

  /// Each design against its baseline, at each point.
  static AnswerCards ofBaselines(View view, List<Metric> metrics) {
    List<PairVerdict> verdicts = metrics.stream()
        .flatMap(metric -> PairVerdict.asked(view.run(), metric).stream())
        .filter(each -> each.subject().sweep().equals(each.reference().sweep()))
        .toList();
    // The unit names RocksDB's binding already.
    return of("Ratio to the baseline", verdicts, Integer.MAX_VALUE, /* labelsBinding= */ false,
        metric -> AnswerCards.unit(view, metric));
  }

  private static AnswerCards of(
      String caption, List<PairVerdict> verdicts, int maxRows, boolean labelsBinding,
      Function<Metric, String> subtitle) {
    SequencedMap<Metric, AnswerPicture.Card> cards = new LinkedHashMap<>();
    verdicts.stream().collect(Collectors.groupingBy(PairVerdict::metric, LinkedHashMap::new, Collectors.toList()))
        .forEach((metric, pairs) ->
            cards.put(metric, card(metric, subtitle.apply(metric), pairs, maxRows, labelsBinding)));
    return new AnswerCards(cards, List.of(), table(caption, verdicts));
  }

  /// If there are too many pairs, the decided ones come first.
  private static RatioCard card(
      Metric metric, String subtitle, List<PairVerdict> pairs, int maxRows, boolean labelsBinding) {
    List<PairVerdict> shown = pairs.size() <= maxRows
        ? pairs
        : pairs.stream().sorted(Comparator.comparing(each -> !each.isDecided())).limit(maxRows).toList();
    String ends = shown.stream().filter(each -> each.hasRatio() && each.interval() != null).map(RatioCards::basis)
        .distinct().collect(Collectors.joining(" or the "));
    String scope = shown.size() < pairs.size() ? shown.size() + " of " + pairs.size() + " pairs" : subtitle;
    boolean needsLabel = labelsBinding && shown.stream().anyMatch(PairVerdict::namesBinding);
    return new RatioCard(Headlines.title(metric) + ", ratio",
        (needsLabel ? "RocksDB: Java binding · " : "") + scope + " · solid: significant",
        ends.isEmpty() ? "" : "Whiskers are the " + ends + ".",
        shown.stream().map(RatioCards::row).toList());
  }

  private static RatioCard.Row row(PairVerdict pair) {
    // The subtitle names the binding, for which a narrow card has no room here.
    String name = pair.shortName();
    if (!pair.hasRatio()) {
      return new RatioCard.Row(name, Double.NaN, 1, 1, pair.text(), pair.isDecided());
    }
    RatioInterval ends = Objects.requireNonNullElse(pair.interval(), new RatioInterval(pair.ratio(), pair.ratio()));
    return new RatioCard.Row(name, pair.ratio(), ends.low(), ends.high(), pair.text(), pair.isDecided());
  }

  private static Table table(String caption, List<PairVerdict> verdicts) {
    Table table = new Table(caption, List.of("pair", "metric", "ratio", "basis", "verdict"));
    verdicts.forEach(each ->
        table.row(each.name(), List.of(Headlines.noun(each.metric()), each.text(), basis(each), each.words())));
    return table;
  }

  private static String basis(PairVerdict pair) {
    return switch (pair.basis()) {
      case TURNS -> "99 % paired interval";
      case REPEATS -> "99 % interval of the repeats";
      case BLOCKS -> "99 % interval";
      case STEPS -> "bounds from the steps";
      case MARGIN -> pair.interval() == null ? "one repeat" : "range of the repeats";
    };
  }

  /// The verdict on each pair in each headline metric.
  static String verdicts(View view) {
    List<PairVerdict> all = Headlines.of(view.run()).stream()
        .flatMap(metric -> PairVerdict.asked(view.run(), metric).stream())
        .toList();
    String caption = "Verdicts" + (all.size() > MAX_PAIRS ? ", the first " + MAX_PAIRS + " of " + all.size() : "");
    Table table = table(caption, all.stream().limit(MAX_PAIRS).toList());
    return all.isEmpty() ? "" : table.unfolded();
  }
}
