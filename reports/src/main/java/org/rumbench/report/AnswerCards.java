package org.rumbench.report;

import static org.rumbench.analysis.metric.OfferedRate.phaseOf;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricWords;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.verdict.SweepAxis;
import org.rumbench.analysis.verdict.SweptKeys;
import org.rumbench.report.draw.AnswerPicture;
import org.rumbench.report.draw.BarCard;
import org.rumbench.report.draw.CurveCard;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.PairCard;
import org.rumbench.report.draw.Panels;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Cell;

/// The small pictures of the first screen, with their figures as a table.
///
/// @param cards  one per figure
/// @param legend names of the lines; empty where every bar has its own
/// @param table  the same in figures
record AnswerCards(SequencedMap<Metric, AnswerPicture.Card> cards, List<Figures.Key> legend, Table table) {
  private static final int MOST_CURVES = 9;
  private static final int MOST_LINES = 16;
  private static final double BUDGET_TOLERANCE = 0.05;

  /// Cards without a warning come first. Their values have the rivals of the `answer`.
  static AnswerCards of(View whole, List<Metric> asked, ValueTable answer) {
    View view = whole.ofWorkloads();
    Rivals rivals = answer.rivals();
    List<Metric> metrics = asked.stream().filter(metric -> !repeatsBudget(view, metric))
        .sorted(Comparator.comparing(metric -> isInDoubt(view, metric)))
        .toList();
    List<Metric> inOrder = asked.stream().filter(metrics::contains).toList();
    if (answer.hasDesignsAcross()) {
      return GridCards.of(view, inOrder, answer);
    }
    if (rivals.points().size() == 1) {
      return bars(view, metrics, rivals);
    }
    if (view.points().size() > 1 && rivals.kind() == Rivals.Kind.BASELINE) {
      return RatioCards.ofBaselines(view, metrics);
    }
    if (view.points().size() == 2 && view.designs().size() > 1) {
      return pairs(view, metrics);
    }
    // Named points have no order, and their names do not fit below a small chart.
    boolean areNamed = SweepAxis.of(view.run()).isEmpty()
        && view.points().stream().flatMap(point -> point.values().stream())
            .anyMatch(value -> !SweepSection.isNumber(value));
    if (areNamed && view.designs().size() == 1) {
      return bars(view, metrics, rivals);
    }
    return areNamed ? GridCards.of(view, inOrder, answer) : curves(view, metrics);
  }

  private static boolean isInDoubt(View view, Metric metric) {
    return view.summaries().stream().anyMatch(summary -> !Value.alone(metric, summary).warnings().isEmpty());
  }

  /// Whether it is the peak memory, and every design filled the budget.
  private static boolean repeatsBudget(View view, Metric metric) {
    String budget = view.run().provenance().configuration().getOrDefault("memory.budgetMiB", "0");
    return metric.equals(Metric.MEMORY_PEAK_PER_NODE) && SweepSection.isNumber(budget)
        && view.summaries().stream().flatMap(summary -> summary.estimate(metric).stream())
            .allMatch(peak -> Math.abs(peak.median() / Double.parseDouble(budget) - 1) <= BUDGET_TOLERANCE);
  }

  /// A bar per design, or for a single design per point.
  private static AnswerCards bars(View view, List<Metric> metrics, Rivals rivals) {
    Table table = medians();
    SequencedMap<Metric, AnswerPicture.Card> cards = new LinkedHashMap<>();
    boolean isByPoint = rivals.points().size() > 1;
    double nameWidth = (isByPoint ? pointNames(view) : view.designs()).stream().mapToDouble(name -> 1.08 * Text.width(name))
        .reduce(BarCard.DESIGN, Math::max);
    for (Metric metric : metrics) {
      List<BarCard.Bar> bars = new ArrayList<>();
      for (List<CellSummary> designs : rivals.points()) {
        List<Value> values = designs.stream().map(own -> Value.of(rivals, metric, own)).toList();
        if (values.stream().noneMatch(Value::isPresent)) {
          continue;
        }
        Optional<Value> floor = Value.ofFloor(view.run().floor(), metric, designs);
        values.forEach(value ->
            bars.add(bar(isByPoint ? value.point() : value.design(), view.style(value.design()), value)));
        floor.ifPresent(value -> bars.add(bar(value.design(), View.FLOOR, value)));
        Stream.concat(values.stream(), floor.stream()).forEach(value -> addMedian(table, value));
      }
      if (!bars.isEmpty()) {
        cards.put(metric, new BarCard(Headlines.title(metric), unit(view, metric), nameWidth, bars));
      }
    }
    return new AnswerCards(cards, List.of(), table);
  }

  /// Two points side by side, with their ratio: what the step from one to the other costs each design.
  private static AnswerCards pairs(View view, List<Metric> metrics) {
    List<String> names = pointNames(view);
    Table table = new Table("Median of the repeats, and the verdict on their ratio",
        List.of("design", "metric", names.getFirst(), "low", "high", names.getLast(), "low", "high", "ratio"));
    SequencedMap<Metric, AnswerPicture.Card> cards = new LinkedHashMap<>();
    for (Metric metric : metrics) {
      List<PairCard.Pair> pairs = new ArrayList<>();
      for (String design : view.designs()) {
        List<Optional<CellSummary>> sides = List.of(at(view, 0, design), at(view, 1, design));
        Value before = value(metric, names.getFirst(), design, sides.getFirst());
        Value after = value(metric, names.getLast(), design, sides.getLast());
        if (before.isPresent() || after.isPresent()) {
          String ratio = before.isPresent() && after.isPresent()
              ? ratio(Value.change(metric, sides.getFirst().orElseThrow(), sides.getLast().orElseThrow()))
              : "–";
          String style = view.style(design);
          pairs.add(new PairCard.Pair(design,
              bar(before.point(), style + " " + PairCard.BEFORE, before), bar(after.point(), style, after)));
          table.row(design, Stream.of(List.of(metric.spec().heading()), withEnds(before.estimate()),
              withEnds(after.estimate()), List.of(ratio)).flatMap(List::stream).toList());
        }
      }
      if (!pairs.isEmpty()) {
        cards.put(metric, new PairCard(Headlines.title(metric), unit(view, metric), names, pairs));
      }
    }
    return new AnswerCards(cards, List.of(), table);
  }

  /// What distinguishes the points, in words.
  private static List<String> pointNames(View view) {
    return view.summaries().stream().map(CellSummary::pointName).distinct().toList();
  }

  private static Optional<CellSummary> at(View view, int point, String design) {
    return view.at(view.points().get(point)).stream().filter(summary -> summary.design().equals(design)).findFirst();
  }

  private static String ratio(PairVerdict verdict) {
    return verdict.text() + (verdict.isDecided() ? "" : ", " + verdict.words());
  }

  private static Value value(Metric metric, String point, String design, Optional<CellSummary> own) {
    return own.map(summary -> Value.alone(metric, summary)).orElse(Value.notRun(metric, point, design));
  }

  /// A value in doubt is drawn hollow.
  private static BarCard.Bar bar(String name, String style, Value value) {
    return new BarCard.Bar(name, style + (value.hasWarning() ? " " + BarCard.DOUBTFUL : ""), value.median(),
        value.number(), value.estimate().low(), value.estimate().high(), value.isLeading());
  }

  /// A table for [#addMedian].
  static Table medians() {
    return new Table("Median of the repeats", List.of("design", "metric", "median", "low", "high", "warnings"));
  }

  static void addMedian(Table table, Value value) {
    String name = value.point().isEmpty() ? value.design() : value.design() + " (" + value.point() + ")";
    String remark = value.isPresent() ? Warnings.words(value.warnings()) : value.verdict();
    table.row(name, Stream.of(List.of(value.metric().spec().heading()), withEnds(value.estimate()), List.of(remark))
        .flatMap(List::stream).toList());
  }

  static List<String> withEnds(Estimate estimate) {
    return withEnds(Optional.of(estimate));
  }

  /// The median and the ends of its whisker, as three cells.
  static List<String> withEnds(Optional<Estimate> estimate) {
    return Stream.of(estimate.map(Estimate::median), estimate.map(Estimate::low), estimate.map(Estimate::high))
        .map(value -> value.map(Text::number).orElse("–")).toList();
  }

  private static AnswerCards curves(View view, List<Metric> metrics) {
    Optional<SweepAxis> axis = SweepAxis.of(view.run());
    String key = axis.map(SweepAxis::key).orElse(SweptKeys.all(view.run()).getFirst());
    SequencedMap<Metric, AnswerPicture.Card> cards = new LinkedHashMap<>();
    SequencedMap<String, Figures.Key> legend = new LinkedHashMap<>();
    Table table = new Table("Median of the repeats",
        List.of("design", "metric", axis.map(SweepAxis::title).orElse(Units.plain(key)), "median", "low", "high"));
    for (Metric metric : metrics) {
      Optional<SweepCurve> curve = SweepCurve.of(view, key, metric);
      if (curve.isPresent() && cards.size() < MOST_CURVES && curve.get().legend().size() <= MOST_LINES) {
        Panels chart = curve.get().small((series, point) -> {
          Estimate estimate = new Estimate(point.y(), point.low(), point.high(), 1);
          return table.row(series.name(), Stream.concat(
              Stream.of(metric.spec().heading(), curve.get().valueAt(point.x())),
              withEnds(estimate).stream()).toList()).lastRow();
        });
        cards.put(metric, new CurveCard(Headlines.title(metric) + (isInDoubt(view, metric) ? "*" : ""),
            unit(view, metric) + curve.get().scale(), chart));
        curve.get().legend().forEach(each -> legend.putIfAbsent(each.name(), each));
      }
    }
    return new AnswerCards(cards, List.copyOf(legend.values()), table);
  }

  static String unit(View view, Metric metric) {
    boolean hasReplicas = !view.run().cells().stream().allMatch(cell -> cell.target().equals("engine"));
    String words = metric.words().chartUnit();
    String unit = (hasReplicas ? words : words.replace(MetricWords.PER_REPLICA, ""))
        + (metric.isLatency() ? load(view, metric) : "");
    boolean isModelled = metric.isTimed() && view.run().cells().stream().anyMatch(Cell::isSimulated);
    boolean isEmulated = metric.isTimed() && view.run().cells().stream().anyMatch(Cell::hasEmulatedDisk);
    return (isModelled ? "modelled " : isEmulated ? "emulated " : "")
        + unit + (Headlines.hasBinding(view.summaries(), List.of(metric)) ? " · RocksDB: Java binding" : "")
        + (metric.isMoreBetter() ? " · higher is better" : "");
  }

  /// The rate at which a latency was measured, and whether an update includes a read.
  private static String load(View view, Metric metric) {
    if (view.run().experiment().hasDistinctRows() && view.points().size() > 1) {
      return " at each row's rate";
    }
    OptionalDouble rate = OfferedRate.common(view.summaries(), phaseOf(metric));
    boolean readsFirst = metric.key().contains("write-p") && view.run().cells().stream()
        .flatMap(cell -> cell.phase(phaseOf(metric)).stream()).allMatch(phase -> phase.updateReads() > 0);
    boolean isCommonAtPoints = view.points().stream().map(view::at)
        .filter(designs -> designs.stream().anyMatch(each -> each.shown().phase(phaseOf(metric)).isPresent()))
        .allMatch(designs -> OfferedRate.common(designs, phaseOf(metric)).isPresent());
    return (rate.isPresent() ? " at " + Text.number(rate.getAsDouble()) + " op/s"
        : OfferedRate.range(view.summaries(), metric) + (isCommonAtPoints ? ", equal for all" : ", unequal"))
        + (readsFirst ? ", read + put" : "");
  }
}
