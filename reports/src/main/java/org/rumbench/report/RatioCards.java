package org.rumbench.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.rumbench.analysis.Headlines;
import org.rumbench.analysis.PairedFinding;
import org.rumbench.analysis.PairedInterval;
import org.rumbench.analysis.PairedRatio;
import org.rumbench.report.draw.AnswerPicture;
import org.rumbench.report.draw.RatioCard;
import org.rumbench.report.draw.Table;

/// The ratios of designs that took turns, for the first screen.
///
/// @param picture a card per metric
/// @param table   all pairs, including those for which the cards have no room
record RatioCards(AnswerPicture picture, Table table) {
  private static final int MAX_ROWS = 10;

  /// Empty without turns.
  static Optional<RatioCards> of(PairedFinding finding) {
    Table table = new Table("Ratios measured in turns, with 99 % confidence intervals",
        List.of("pair", "metric", "ratio", "verdict"));
    List<AnswerPicture.Card> cards = new ArrayList<>();
    finding.ratios().forEach((metric, pairs) -> {
      pairs.forEach(pair -> table.row(pair.name(), List.of(Headlines.noun(metric), pair.text("–"),
          pair.winner().map(winner -> winner.name() + " is better").orElse("undecided"))));
      List<PairedRatio> shown = pairs.size() <= MAX_ROWS ? pairs : pairs.stream()
          .sorted(Comparator.comparing(pair -> !pair.interval().isDecided())).limit(MAX_ROWS).toList();
      cards.add(new RatioCard(Headlines.title(metric) + ", ratio",
          (shown.size() < pairs.size() ? shown.size() + " of " + pairs.size() + " pairs" : "99 % interval")
              + " · bold: decided · " + (metric.isMoreBetter() ? "higher" : "lower") + " is better",
          "Whiskers are 99 % confidence intervals of the ratio, from designs that took turns.",
          shown.stream().map(RatioCards::row).toList()));
    });
    return cards.isEmpty()
        ? Optional.empty()
        : Optional.of(new RatioCards(new AnswerPicture("Ratios of the designs, measured in turns", cards), table));
  }

  private static RatioCard.Row row(PairedRatio pair) {
    PairedInterval interval = pair.interval();
    return new RatioCard.Row(
        pair.name(), interval.ratio(), interval.low(), interval.high(), pair.text("–"), interval.isDecided());
  }
}
