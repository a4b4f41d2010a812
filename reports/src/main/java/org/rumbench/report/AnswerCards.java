package org.rumbench.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.Estimate;
import org.rumbench.analysis.Leaders;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.RunComparison;
import org.rumbench.report.draw.AnswerPicture;
import org.rumbench.report.draw.BarCard;
import org.rumbench.report.draw.CurveCard;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.PairCard;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.report.draw.TradeCard;
import org.rumbench.result.Phase;

/// The small pictures of the first screen, with their figures as a table.
///
/// @param cards  one per figure
/// @param legend names of the lines; empty where every bar has its own
/// @param table  the same in figures
record AnswerCards(List<AnswerPicture.Card> cards, List<Figures.Key> legend, Table table) {
  private static final int MOST_CURVES = 8;
  private static final int MOST_LINES = 16;

  /// A figure, of the whole cell or of the phase named.
  private record Shown(Metric metric, String phase) {
    Optional<Estimate> of(CellSummary summary) {
      return phase.isEmpty() ? summary.estimate(metric) : summary.estimate(metric, phase);
    }
  }

  static AnswerCards of(View view) {
    return switch (view.points().size()) {
      case 1 -> bars(view);
      case 2 -> pairs(view);
      default -> curves(view);
    };
  }

  private static AnswerCards bars(View view) {
    Leaders leaders = view.leaders();
    List<String> header = new ArrayList<>(List.of("figure"));
    view.summaries().forEach(summary -> header.add(summary.design()));
    Table table = new Table("Median of the repeats", header);
    List<AnswerPicture.Card> cards = new ArrayList<>();
    for (Shown shown : shown(view)) {
      List<BarCard.Bar> bars = new ArrayList<>();
      Optional<String> leader = shown.phase.isEmpty() ? leaders.at(0, shown.metric) : Optional.empty();
      for (CellSummary summary : view.summaries()) {
        bars.add(bar(summary.design(), view.style(summary.design()), shown.of(summary),
            leader.filter(summary.design()::equals).isPresent()));
      }
      if (bars.stream().anyMatch(bar -> !Double.isNaN(bar.value()))) {
        cards.add(new BarCard(title(shown.metric) + phase(shown), unit(view, shown), BarCard.DESIGN, bars));
        table.row(title(shown), view.summaries().stream()
            .map(summary -> shown.of(summary).map(AnswerCards::withEnds).orElse("–")).toList());
      }
    }
    trade(view).ifPresent(cards::add);
    return new AnswerCards(cards, List.of(), table);
  }

  /// Two points side by side, with their ratio: what the step from one to the other costs each design.
  private static AnswerCards pairs(View view) {
    List<String> names = pointNames(view);
    Table table = new Table("Median of the repeats, and the ratio of these medians",
        List.of("design", "figure", names.getFirst(), names.getLast(), "ratio"));
    List<AnswerPicture.Card> cards = new ArrayList<>();
    for (Shown shown : shown(view)) {
      List<PairCard.Pair> pairs = new ArrayList<>();
      for (String design : view.designs()) {
        Optional<Estimate> before = at(view, 0, design).flatMap(shown::of);
        Optional<Estimate> after = at(view, 1, design).flatMap(shown::of);
        if (before.isPresent() || after.isPresent()) {
          String ratio = ratio(before, after);
          String style = view.style(design);
          pairs.add(new PairCard.Pair(bar(design, style + " " + PairCard.BEFORE, before, false),
              bar(ratio, style, after, false)));
          table.row(design, List.of(title(shown), before.map(AnswerCards::withEnds).orElse("–"),
              after.map(AnswerCards::withEnds).orElse("–"), ratio.isEmpty() ? "–" : ratio));
        }
      }
      if (!pairs.isEmpty()) {
        cards.add(new PairCard(title(shown.metric) + phase(shown), unit(view, shown), pairs));
      }
    }
    List<Figures.Key> legend = List.of(new Figures.Key("bar " + PairCard.BEFORE, names.getFirst()),
        new Figures.Key("bar after", names.getLast() + ", × of the bar above"));
    return new AnswerCards(cards, legend, table);
  }

  /// What distinguishes the points, in words.
  private static List<String> pointNames(View view) {
    List<SortedMap<String, String>> points = view.points();
    return points.stream().map(point -> point.entrySet().stream()
        .filter(entry -> points.stream().anyMatch(other -> !entry.getValue().equals(other.get(entry.getKey()))))
        .map(entry -> SweepSection.isNumber(entry.getValue())
            ? Text.plain(entry.getKey()) + " " + entry.getValue()
            : entry.getValue())
        .collect(Collectors.joining(", "))).toList();
  }

  private static Optional<CellSummary> at(View view, int point, String design) {
    return view.at(view.points().get(point)).stream().filter(summary -> summary.design().equals(design)).findFirst();
  }

  /// Empty where there is nothing to divide by.
  private static String ratio(Optional<Estimate> before, Optional<Estimate> after) {
    return before.isEmpty() || after.isEmpty() || before.get().median() == 0
        ? ""
        : Text.number(after.get().median() / before.get().median()) + " ×";
  }

  private static BarCard.Bar bar(String name, String style, Optional<Estimate> estimate, boolean isFirst) {
    return new BarCard.Bar(name, style, estimate.map(Estimate::median).orElse(Double.NaN),
        estimate.map(each -> Text.number(each.median())).orElse("–"), estimate.map(Estimate::low).orElse(null),
        estimate.map(Estimate::high).orElse(null), isFirst);
  }

  private static String phase(Shown shown) {
    return shown.phase.isEmpty() ? "" : ", " + shown.phase;
  }

  private static String title(Shown shown) {
    return shown.metric.title() + phase(shown) + ", " + shown.metric.unit();
  }

  private static String withEnds(Estimate estimate) {
    String ends = SummarySection.interval(estimate);
    return Text.number(estimate.median()) + (ends.isEmpty() ? "" : " (" + ends + ")");
  }

  /// The figures of a cell. Without a phase called `run`, response times are those of each open loop by its own name.
  private static List<Shown> shown(View view) {
    List<Shown> shown = new ArrayList<>();
    boolean hasRun = view.phases().contains(Phase.RUN);
    for (Metric metric : RunComparison.headlines(view.run())) {
      if (hasRun || !metric.isLatency()) {
        shown.add(new Shown(metric, ""));
      } else {
        view.phases().stream().filter(phase -> !phase.equals(Phase.MAX)).forEach(phase -> shown.add(new Shown(metric, phase)));
      }
    }
    return shown;
  }

  private static AnswerCards curves(View view) {
    String key = view.run().experiment().sweepKeys().getFirst();
    List<AnswerPicture.Card> cards = new ArrayList<>();
    SequencedMap<String, Figures.Key> legend = new LinkedHashMap<>();
    Table table = new Table("Median of the repeats", List.of("design", "figure", Text.plain(key), "median"));
    for (Metric metric : RunComparison.headlines(view.run())) {
      Optional<SweepCurve> curve = SweepCurve.of(view, key, metric);
      if (curve.isPresent() && cards.size() < MOST_CURVES && curve.get().series().size() <= MOST_LINES) {
        cards.add(new CurveCard(title(metric), unit(view, new Shown(metric, "")), curve.get().small()));
        curve.get().legend().forEach(each -> legend.putIfAbsent(each.name(), each));
        curve.get().series().forEach(series -> series.points().forEach(point -> table.row(series.name(),
            List.of(metric.title() + ", " + metric.unit(), curve.get().valueAt(point.x()), Text.number(point.y())))));
      }
    }
    return new AnswerCards(cards, List.copyOf(legend.values()), table);
  }

  /// What it takes to keep little and to write little, with the reads of files as the size of the dot.
  private static Optional<AnswerPicture.Card> trade(View view) {
    List<TradeCard.Dot> dots = new ArrayList<>();
    for (CellSummary summary : view.summaries()) {
      Optional<Estimate> written = summary.estimate(Metric.ENGINE_WRITE);
      Optional<Estimate> disk = summary.estimate(Metric.ENGINE_SPACE);
      if (written.isPresent() && disk.isPresent()) {
        dots.add(new TradeCard.Dot(summary.design(), view.style(summary.design()), written.get().median(),
            disk.get().median(), summary.estimate(Metric.FILE_READS).map(Estimate::median).orElse(Double.NaN)));
      }
    }
    return dots.size() < 2
        ? Optional.empty()
        : Optional.of(new TradeCard("The trade: lower left is better", "written", "disk", "dots grow with file reads", dots));
  }

  private static String title(Metric metric) {
    return switch (metric.key()) {
      case "max-throughput" -> "Most operations";
      case "read-p99" -> "Read tail, p99";
      case "read-p999" -> "Read tail, p99.9";
      case "write-p99" -> "Update tail, p99";
      case "write-p999" -> "Update tail, p99.9";
      case "engine-write" -> "Written";
      case "table-write" -> "Written, without log";
      case "table-read" -> "Tables a read";
      case "file-reads" -> "File reads";
      case "read-before-write" -> "Read before a write";
      case "engine-space" -> "Disk";
      case "engine-memory" -> "Memory";
      default -> metric.title();
    };
  }

  private static String unit(View view, Shown shown) {
    String unit = switch (shown.metric.key()) {
      case "max-throughput" -> "a second";
      case "read-p99", "read-p999" -> "ms, " + rate(view, shown.phase.isEmpty() ? Phase.RUN : shown.phase);
      case "write-p99", "write-p999" -> (hasReadFirst(view) ? "read and put, ms, " : "ms, ")
          + rate(view, shown.phase.isEmpty() ? Phase.RUN : shown.phase);
      case "engine-write", "table-write" -> "bytes a byte stored" + eachReplica(view);
      case "stale-reads" -> "% of reads";
      case "file-reads" -> "a get";
      case "read-before-write" -> "bytes of files" + eachReplica(view);
      case "engine-space", "engine-memory" -> "bytes a live byte" + eachReplica(view);
      default -> shown.metric.unit();
    };
    return unit + (shown.metric.isMoreBetter() ? " · more is better" : "");
  }

  /// In a cluster, what one engine did for the bytes that it was given.
  private static String eachReplica(View view) {
    return view.run().cells().stream().allMatch(cell -> cell.target().equals("engine")) ? "" : ", each replica";
  }

  /// Whether an update reads the record first, as YCSB's does.
  private static boolean hasReadFirst(View view) {
    return view.summaries().stream().anyMatch(summary -> summary.estimate(Metric.PUT_P99).isPresent());
  }

  /// Response times belong to the rate at which they were taken.
  private static String rate(View view, String phase) {
    List<Double> rates = view.summaries().stream()
        .flatMap(summary -> summary.estimate(Metric.RUN_THROUGHPUT, phase).stream()).map(Estimate::median).toList();
    double least = rates.stream().mapToDouble(Double::doubleValue).min().orElse(0);
    double most = rates.stream().mapToDouble(Double::doubleValue).max().orElse(0);
    return most <= 1.05 * least ? "at " + Text.number(most) + " op/s" : "each at its own rate";
  }
}
