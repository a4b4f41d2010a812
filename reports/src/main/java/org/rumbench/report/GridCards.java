package org.rumbench.report;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.DoubleStream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.metric.Uncertainty;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.warning.MissingValue;
import org.rumbench.report.draw.AnswerPicture;
import org.rumbench.report.draw.GridCard;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Direction;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Phase;

/// The scoreboard of a run with named points: for each metric a grid of points by designs.
final class GridCards {
  /// How to read the grids.
  static final String CAPTION = "Ratios are to the best compared value of each row, and a darker shade is worse; "
      + "* marks a warning, and " + Placing.LEGEND;

  private static final String NO_REASON = "–";
  /// A smaller ratio to the best is not shaded.
  private static final double MIN_SHADED_RATIO = 1.1;
  private static final Set<Metric> OF_WRITES = Set.of(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE_MEAN);
  private static final Map<String, String> OPERATIONS =
      Map.of("SCAN", "scan", "INSERT", "insert", "READ_MODIFY_WRITE", "read+put");

  private final View view;
  private final Rivals rivals;

  private GridCards(View view) {
    this.view = view;
    this.rivals = new Rivals(view.run(), Rivals.Kind.DESIGNS);
  }

  static AnswerCards of(View view, List<Metric> metrics) {
    GridCards grids = new GridCards(view);
    Table table = AnswerCards.medians();
    SequencedMap<Metric, AnswerPicture.Card> cards = new LinkedHashMap<>();
    for (Metric metric : metrics) {
      for (CellSummary summary : view.summaries()) {
        Optional<Estimate> estimate = Uncertainty.of(metric, summary);
        if (estimate.isPresent()) {
          AnswerCards.addMedian(table, summary.name(), metric, estimate, summary.doubts(metric));
        }
      }
      if (view.summaries().stream().anyMatch(summary -> summary.estimate(metric).isPresent())) {
        cards.put(metric,
            new GridCard(Headlines.title(metric), AnswerCards.unit(view, metric), view.designs(), grids.rows(metric)));
      }
    }
    return new AnswerCards(cards, List.of(), table);
  }

  /// The shade follows the compared values alone, so a worse one is never lighter.
  private static double loss(Metric metric, double value, DoubleStream row) {
    DoubleSummaryStatistics all = row.summaryStatistics();
    double ratio = metric.isMoreBetter() ? all.getMax() / value : value / all.getMin();
    return ratio >= MIN_SHADED_RATIO && metric.spec().direction() != Direction.NONE ? ratio : Double.NaN;
  }

  /// Omits the points at which the metric does not apply, or repeats an earlier row.
  private List<GridCard.Row> rows(Metric metric) {
    List<GridCard.Row> rows = new ArrayList<>();
    for (SortedMap<String, String> point : view.points()) {
      List<GridCard.Entry> entries = view.designs().stream().map(design -> entry(metric, design, point)).toList();
      boolean isEmpty = entries.stream().allMatch(entry -> Double.isNaN(entry.value()));
      boolean isElsewhere = view.at(point).stream().anyMatch(each -> MissingValue.isElsewhere(metric, each));
      boolean isOmitted = (isEmpty && isElsewhere) || ((isEmpty || !rows.isEmpty()) && addsNothing(metric, point));
      if (!isOmitted && entries.stream().anyMatch(entry -> !entry.text().matches(NO_REASON + "|no (reads|writes)"))) {
        boolean hasOneRate = !OfferedRate.suffix(view.summaries(), metric).isEmpty();
        String rate = hasOneRate ? "" : OfferedRate.suffix(view.at(point), metric);
        rows.add(new GridCard.Row(view.label(point) + operation(metric, point) + rate, entries));
      }
    }
    return rows;
  }

  /// A store that is hardly written has the space of its ageing, and an fsync changes no count.
  private boolean addsNothing(Metric metric, SortedMap<String, String> point) {
    List<CellSummary> designs = view.at(point).stream().filter(each -> each.shown().isComplete()).toList();
    if (designs.isEmpty() || metric.isTimed()) {
      return false;
    }
    return designs.stream().allMatch(own -> (OF_WRITES.contains(metric) && AgedStore.hasFewWrites(own.shown()))
        || view.summaries().stream().anyMatch(other -> isSyncedTwin(metric, own, other)));
  }

  private static boolean isSyncedTwin(Metric metric, CellSummary own, CellSummary other) {
    return own.design().equals(other.design()) && other.estimate(metric).isPresent()
        && own.shown().durability().equals("SYNCED") && !other.shown().durability().equals("SYNCED")
        && own.shown().workload().spec().equals(other.shown().workload().spec())
        && !PairVerdict.of(metric, own, other).isDecided();
  }

  /// What a latency is of, unless that is a read or an update.
  private String operation(Metric metric, SortedMap<String, String> point) {
    if (!metric.key().matches("(read|write)-p\\d+")) {
      return "";
    }
    OperationGroup group = metric.key().startsWith("read") ? OperationGroup.READS : OperationGroup.WRITES;
    return view.at(point).stream().flatMap(each -> each.shown().phase(Phase.RUN).stream())
        .flatMap(phase -> phase.response(group.operations(), 0).stream()).findFirst()
        .map(latency -> OPERATIONS.get(latency.operation())).map(name -> ", " + name).orElse("");
  }

  private GridCard.Entry entry(Metric metric, String design, SortedMap<String, String> point) {
    String style = Svg.design(view.style(design));
    Optional<CellSummary> own = view.at(point).stream().filter(each -> each.design().equals(design)).findFirst();
    Optional<Estimate> estimate = own.flatMap(summary -> summary.estimate(metric));
    if (own.isEmpty() || estimate.isEmpty()) {
      return GridCard.Entry.missing(style, own.flatMap(each -> MissingValue.reason(metric, each)).orElse(NO_REASON));
    }
    double value = estimate.get().median();
    Placing placing = rivals.placing(metric, own.get());
    String text = Text.number(value) + (own.get().doubts(metric).isEmpty() ? "" : "*");
    DoubleStream row = view.at(point).stream().filter(each -> isCompared(metric, each))
        .flatMap(each -> each.estimate(metric).stream()).mapToDouble(Estimate::median);
    String interval = Uncertainty.of(metric, own.get()).map(Uncertainty::text).orElse("");
    return new GridCard.Entry(style, value, text, BarTable.remark(placing, false),
        BarTable.tip((text + " " + interval).strip(), placing), placing.isLeading(),
        isCompared(metric, own.get()) ? loss(metric, value, row) : Double.NaN);
  }

  private boolean isCompared(Metric metric, CellSummary summary) {
    return rivals.placing(metric, summary).kind() != Placing.Kind.NOT_COMPARED;
  }
}
