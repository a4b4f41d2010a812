package org.rumbench.study.frontier;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.PointLabels;
import org.rumbench.harness.plan.engines.SpaceLadders;
import org.rumbench.result.Goal;
import org.rumbench.result.RunRecord;

/// Who writes the least, as a grid: a column for each named point, and a row for each bound and swept value.
record FrontierMap(RunRecord run, List<CellSummary> summaries, List<Double> bounds) {
  private static final String NO_FIT = "none fits";

  StudyView view(SpaceBound chosen) {
    StudyView.Grid grid = grid(chosen);
    SpaceBound other = chosen == SpaceBound.MEAN ? SpaceBound.PEAK : SpaceBound.MEAN;
    return new StudyView(FrontierStudy.NAME, "Who writes the least", finding(grid, chosen) + leftOut(), true, List.of(
        grid,
        new StudyView.Details("The same by " + other.words(), grid(other)),
        new StudyView.Details("Every setting", FrontierView.everySetting(summaries)),
        new StudyView.Note("A tile gives the lowest write amplification, and how many times as much the next design "
            + "writes. Values are interpolated between each design's presets, and those within 15 % tie. So does "
            + "a design that would win, but exceeds the bound by up to 3 %. Space is per uncompressed live byte.")));
  }

  private String point(CellSummary summary) {
    return PointLabels.label(run, Goal.POINT, summary.sweep().getOrDefault(Goal.POINT, ""));
  }

  /// What is swept besides the steps.
  private String variant(CellSummary summary) {
    return summary.sweep().entrySet().stream()
        .filter(each -> !List.of(Goal.POINT, SpaceLadders.KEY).contains(each.getKey()))
        .map(each -> ", " + PointLabels.label(run, each.getKey(), each.getValue())).collect(Collectors.joining());
  }

  private Map<String, List<CellSummary>> by(Function<CellSummary, String> name) {
    return summaries.stream().collect(Collectors.groupingBy(name, LinkedHashMap::new, Collectors.toList()));
  }

  private StudyView.Grid grid(SpaceBound space) {
    List<String> points = List.copyOf(by(this::point).keySet());
    List<StudyView.GridRow> rows = new ArrayList<>();
    by(this::variant).forEach((variant, ofVariant) -> {
      for (double bound : bounds) {
        List<StudyView.Tile> tiles = points.stream()
            .map(point -> ofVariant.stream().filter(each -> point(each).equals(point)).toList())
            .map(ofPoint -> tile(FrontierView.curves(ofPoint, space), bound)).toList();
        rows.add(new StudyView.GridRow(space.words() + " up to " + FrontierView.plain(bound) + variant, tiles));
      }
    });
    return new StudyView.Grid("Least write amplification within a bound on " + space.words(), "bound", points, rows,
        summaries.stream().filter(FrontierView::isOnEqualTerms).toList());
  }

  private static StudyView.Tile tile(List<FrontierCurve> curves, double bound) {
    List<FrontierCurve.Cost> ranked = FrontierCurve.ranked(curves, bound);
    if (ranked.isEmpty()) {
      return new StudyView.Tile("", curves.isEmpty() ? "not measured" : NO_FIT, "");
    }
    List<String> leaders = FrontierCurve.leaders(ranked).stream().map(FrontierCurve.Cost::design).toList();
    double least = ranked.getFirst().write();
    String figure = String.format(Locale.ROOT, "%.1f; ", least);
    if (leaders.size() > 1 || ranked.getFirst().isNearMiss()) {
      return new StudyView.Tile("", String.join(", ", leaders), figure + (leaders.size() > 1 ? "tie" : "just over"));
    }
    String lead = ranked.size() == 1
        ? "no other fits"
        : String.format(Locale.ROOT, "lead %.1f×", ranked.get(1).write() / least);
    return new StudyView.Tile(leaders.getFirst(), leaders.getFirst(), figure + lead);
  }

  private static String finding(StudyView.Grid grid, SpaceBound space) {
    List<StudyView.Tile> tiles = grid.rows().stream().flatMap(row -> row.tiles().stream()).toList();
    Map<String, Long> wins = tiles.stream().filter(tile -> !tile.design().isEmpty())
        .collect(Collectors.groupingBy(StudyView.Tile::design, LinkedHashMap::new, Collectors.counting()));
    long ties = tiles.stream().filter(tile -> tile.design().isEmpty() && !tile.detail().isEmpty()).count();
    long unmet = tiles.stream().filter(tile -> tile.text().equals(NO_FIT)).count();
    List<String> winners = new ArrayList<>();
    wins.entrySet().stream().sorted(Map.Entry.<String, Long>comparingByValue().reversed()).forEachOrdered(
        each -> winners.add(each.getKey() + (winners.isEmpty() ? " writes the least in " : " in ") + each.getValue()));
    return "Of " + tiles.size() + " cases with a bound on " + space.words() + ", "
        + (winners.isEmpty() ? "no single design writes the least" : String.join(", ", winners))
        + (ties == 0 ? "" : "; the best designs tie in " + ties)
        + (unmet == 0 ? "" : "; none fits in " + unmet) + ".";
  }

  private String leftOut() {
    Map<String, Long> reasons = summaries.stream()
        .flatMap(each -> FrontierView.obstacle(each).stream()
            .map(why -> each.design() + " with " + point(each) + " " + why))
        .collect(Collectors.groupingBy(reason -> reason, LinkedHashMap::new, Collectors.counting()));
    return reasons.isEmpty() ? "" : reasons.entrySet().stream()
        .map(each -> each.getKey() + " (" + each.getValue() + (each.getValue() == 1 ? " preset)" : " presets)"))
        .collect(Collectors.joining(", ", " Left out: ", "."));
  }
}
