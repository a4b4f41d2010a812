package org.rumbench.study.frontier;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.harness.plan.engines.SpaceLadders;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;

/// The charts, and each design's least write amplification within bounds on space.
///
/// @param settings the run's configuration, which holds the options of each step
record FrontierView(Map<String, String> settings, List<String> designs, List<CellSummary> summaries, SpaceBound space) {
  private static final String NO_FIT = "no setting fits";
  static final Metric WRITE = Metric.stored(FrontierStudy.WRITE);
  static final Metric SPACE = Metric.stored(FrontierStudy.SPACE);

  StudyView view(List<Double> bounds) {
    List<StudyView.Block> blocks = new ArrayList<>(List.of(
        chart("mean space amplification", "mean space amplification", SPACE),
        chart("peak space amplification", "peak space amplification", Metric.ENGINE_SPACE_PEAK),
        chart("reads", "file reads per get", Metric.FILE_READS),
        chart("sorted runs, which scans pay for", "filters probed per get", Metric.FILTERS_PROBED)));
    ExternalPoints external = ExternalPoints.of(designs, summaries);
    external.table().ifPresent(blocks::add);
    List<List<String>> rows = new ArrayList<>();
    bounds.forEach(bound -> designs().stream().filter(design -> !external.has(design))
        .forEach(design -> rows.add(row(design, bound))));
    blocks.add(new StudyView.TextRows("The best measured preset within a bound on " + space.words(),
        List.of("bound", "design", "write amp.", "mean space amp.", "peak", "arguments"), rows));
    blocks.add(new StudyView.Details("Every setting", everySetting(summaries)));
    String phase = FrontierStudy.countsAmplificationPhase(settings) ? "amplification" : "last";
    blocks.add(new StudyView.Note("Write and mean space amplification cover the " + phase + " phase, logs included; "
        + "the peak includes preallocated space. "
        + "Arguments come on top of the run's own, which the rings also have. "
        + "The finding interpolates between presets, and values within 15 % tie. A design may do better with other "
        + "options. Set " + FrontierStudy.NAME + ".spaceBounds for other bounds. *: a warning affects the value."));
    String leftOut = summaries.stream().flatMap(each -> obstacle(each).stream().map(why -> each.name() + " " + why))
        .collect(Collectors.joining(", "));
    return new StudyView(FrontierStudy.NAME, "Write amplification at equal space amplification",
        bounds.stream().map(this::sentence).collect(Collectors.joining(" "))
            + (leftOut.isEmpty() ? "" : " Left out: " + leftOut + "."), true, blocks);
  }

  static StudyView.MetricTable everySetting(List<CellSummary> summaries) {
    return new StudyView.MetricTable("Every setting", summaries, List.of(
        WRITE, SPACE, Metric.ENGINE_SPACE_PEAK, Metric.FILE_READS, Metric.FILTERS_PROBED, Metric.MEMORY_PEAK_PER_NODE));
  }

  /// A backlog lowers write amplification, and so does more memory.
  static Optional<String> obstacle(CellSummary summary) {
    boolean isBehind = summary.isOverloaded() || summary.cells().stream().flatMap(cell -> cell.marks().stream())
        .anyMatch(mark -> mark.scoped().cause() == MarkCause.BACKLOG);
    return isBehind ? Optional.of("fell behind")
        : summary.warnings(WRITE).contains(MarkKind.OVER_BUDGET) ? Optional.of("exceeded the memory budget")
        : summary.cells().stream().anyMatch(Cell::lacksWrites) ? Optional.of("did not count its writes")
        : summary.marks().contains(MarkKind.UNCOUNTED_WRITES) ? Optional.of("may have written more than was counted")
        : summary.marks().contains(MarkKind.UNREPORTED_BACKLOG) ? Optional.of("may hide a backlog")
        : summary.marks().contains(MarkKind.EXPIRED_DATA_KEPT) ? Optional.of("could not free expired values")
        : value(summary, WRITE) > 0 ? Optional.empty() : Optional.of("was not measured");
  }

  static boolean isOnEqualTerms(CellSummary summary) {
    return obstacle(summary).isEmpty();
  }

  private StudyView.Block chart(String over, String xTitle, Metric x) {
    List<CellSummary> drawn =
        summaries.stream().filter(each -> isOnEqualTerms(each) && Double.isFinite(value(each, x))).toList();
    return new StudyView.Frontier("Write amplification over " + over, xTitle, "write amplification",
        drawn.stream()
            .map(each -> new StudyView.Dot(
                each.design(), arguments(each), value(each, x), value(each, WRITE), step(each).equals("0")))
            .toList(),
        drawn);
  }

  private Optional<CellSummary> best(String design, double bound) {
    return summaries.stream()
        .filter(each -> each.design().equals(design) && isOnEqualTerms(each) && value(each, space.metric()) <= bound)
        .min(Comparator.comparingDouble(each -> value(each, WRITE)));
  }

  private List<String> row(String design, double bound) {
    return best(design, bound)
        .map(each -> List.of(plain(bound), design, text(each, WRITE), text(each, SPACE), text(each, Metric.ENGINE_SPACE_PEAK),
            arguments(each)))
        .orElse(List.of(plain(bound), design, "–", "–", "–",
            summaries.stream().anyMatch(each -> each.design().equals(design) && isOnEqualTerms(each)) ? NO_FIT : "not measured"));
  }

  /// A curve for each design and for each value of what else is swept.
  static List<FrontierCurve> curves(List<CellSummary> summaries, SpaceBound space) {
    Map<List<Object>, List<CellSummary>> ladders = new LinkedHashMap<>();
    for (CellSummary each : summaries) {
      Map<String, String> variant = new HashMap<>(each.sweep());
      variant.remove(SpaceLadders.KEY);
      if (isOnEqualTerms(each) && value(each, space.metric()) > 0) {
        ladders.computeIfAbsent(List.of(each.design(), variant), _ -> new ArrayList<>()).add(each);
      }
    }
    return ladders.values().stream().map(ladder -> new FrontierCurve(ladder.getFirst().design(), ladder.stream()
        .map(each -> new FrontierCurve.Step(value(each, space.metric()), value(each, WRITE))).toList())).toList();
  }

  private String sentence(double bound) {
    List<FrontierCurve.Cost> fitting = FrontierCurve.ranked(curves(summaries, space), bound);
    String start = "At a " + space.words() + " of up to " + plain(bound) + ", ";
    if (fitting.isEmpty()) {
      return start + "no measured setting fits.";
    }
    List<FrontierCurve.Cost> least = FrontierCurve.leaders(fitting);
    String names = least.stream().map(FrontierView::named).collect(Collectors.joining(" and "));
    if (least.size() > 1) {
      return start + names + " tie for the lowest write amplification.";
    }
    return start + names + (fitting.size() == 1
        ? " is the only candidate."
        : " has the lowest write amplification, ahead of " + named(fitting.get(1)) + ".");
  }

  private static String named(FrontierCurve.Cost cost) {
    return String.format(
        Locale.ROOT, "%s (%.1f%s)", cost.design(), cost.write(), cost.isNearMiss() ? ", just over the bound" : "");
  }

  private String step(CellSummary summary) {
    return summary.sweep().getOrDefault(SpaceLadders.KEY, settings.getOrDefault(SpaceLadders.KEY, "0"));
  }

  /// What sets this point apart: the options of its step, and whatever else is swept.
  private String arguments(CellSummary summary) {
    String text = Stream.concat(Stream.of(settings.getOrDefault(SpaceLadders.recordedKey(summary.design(), step(summary)), "")),
            summary.sweep().entrySet().stream().filter(each -> !each.getKey().equals(SpaceLadders.KEY))
                .map(each -> each.getKey().equals("point") ? "point " + each.getValue() : "--set " + each))
        .collect(Collectors.joining(" ")).strip();
    return text.isEmpty() ? "none" : text;
  }

  static double value(CellSummary summary, Metric metric) {
    return summary.estimate(metric).map(Estimate::median).orElse(Double.NaN);
  }

  static String text(CellSummary summary, Metric metric) {
    return String.format(Locale.ROOT, "%.2f%s", value(summary, metric), summary.doubts(metric).isEmpty() ? "" : "*");
  }

  static String plain(double bound) {
    return Double.toString(bound).replaceFirst("\\.0$", "");
  }
}
