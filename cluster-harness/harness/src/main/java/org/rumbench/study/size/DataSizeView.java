package org.rumbench.study.size;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Uncertainty;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.result.MetricSpec;

/// A chart for each metric over the size, and the sizes between which two designs change places.
///
/// @param summaries from the smallest size to the largest
record DataSizeView(List<CellSummary> summaries) {
  /// In a forecast, one design leads another only by this factor, and by [#NEGLIGIBLE].
  private static final double FORECAST_LEAD = 1.2;
  private static final double NEGLIGIBLE = 0.02;
  private static final List<Metric> METRICS =
      List.of(Metric.ENGINE_WRITE, Metric.FILE_READS, Metric.ENGINE_SPACE_MEAN, Metric.MEMORY_PER_KEY);

  /// Tells whether two lines differ at a size that both have.
  interface Lead {
    boolean isAt(StudyView.Line one, StudyView.Line other, double megabytes);
  }

  StudyView view() {
    List<StudyView.Block> blocks = new ArrayList<>();
    List<String> sentences = new ArrayList<>();
    List<String> changed = new ArrayList<>();
    List<List<String>> rows = new ArrayList<>();
    for (Metric metric : METRICS) {
      List<StudyView.Line> measured = designs().stream().map(design -> measured(design, metric)).toList();
      List<StudyView.Line> forecast = designs().stream().map(design -> forecast(design, metric)).toList();
      List<StudyView.Line> lines = Stream.concat(measured.stream(), forecast.stream()).toList();
      blocks.add(new StudyView.Curves(
          Headlines.title(metric), "loaded data, MB", ticks(lines), metric.unit(), false, lines, true, summaries));
      List<String> changes = changes(measured, (one, other, megabytes) ->
          PairVerdict.of(metric, at(one, megabytes), at(other, megabytes)).isDecided());
      if (!changes.isEmpty()) {
        changed.add(Headlines.noun(metric));
        sentences.add(Headlines.title(metric) + ": " + String.join("; ", changes) + ".");
      }
      changes.forEach(change -> rows.add(List.of(Headlines.title(metric), "measured", change)));
      // A forecast does not say how much of an index would be in the cache.
      if (!metric.equals(Metric.MEMORY_PER_KEY)) {
        changes(forecast.stream().map(this::beyondMeasured).toList(), DataSizeView::isForecastLead)
            .forEach(change -> rows.add(List.of(Headlines.title(metric), "forecast", change)));
      }
    }
    blocks.addAll(1, fromKeys());
    if (!rows.isEmpty()) {
      blocks.add(new StudyView.TextRows("Where the order changes", List.of("metric", "source", "change"), rows));
    }
    blocks.add(new StudyView.Details("Every size", new StudyView.MetricTable(
        "Measured, and forecast from keys", summaries,
        Stream.concat(METRICS.stream(),
            Stream.of(DataSizeStudy.DATA, DataSizeStudy.FROM_KEYS, DataSizeStudy.KEYS_ERROR).map(Metric::stored))
            .toList())));
    blocks.add(new StudyView.Note("The other dotted lines are forecasts of the cost models alone,"
        + " for the same work per record and "
        + "the same options, with the largest measured ratio of memory to data. A real node of 1 TB has larger write "
        + "buffers, and so a shallower tree; ./rumbench advise sizes them. A forecast lead counts from 20 %. "
        + "Where the least memory exceeds its ratio to the data, reads are mostly cached."));
    if (position(summaries.getFirst()) == position(summaries.getLast())) {
      return new StudyView(DataSizeStudy.NAME, "Over the data size", "", false, blocks);
    }
    return new StudyView(DataSizeStudy.NAME, "Over the data size", "From " + label(position(summaries.getFirst()))
        + " to " + label(position(summaries.getLast())) + (changed.isEmpty() ? ", no two designs change places. "
            : ", the order changes in " + String.join(", ", changed) + ". ") + String.join(" ", sentences), true, blocks);
  }

  /// The chart of the forecasts from keys alone, and their error; empty without any.
  private List<StudyView.Block> fromKeys() {
    List<StudyView.Line> lines = new ArrayList<>();
    List<StudyView.Line> forecasts = new ArrayList<>();
    for (String design : designs()) {
      StudyView.Line own = measured(design, Metric.stored(DataSizeStudy.FROM_KEYS));
      if (!own.points().isEmpty()) {
        lines.add(measured(design, Metric.ENGINE_WRITE));
        forecasts.add(new StudyView.Line(design + ", from keys", design, own.points(), true));
        SortedMap<Double, Estimate> larger = new TreeMap<>();
        of(design).forEach(each -> addObserved(each, DataSizeStudy.LARGER, larger));
        forecasts.add(new StudyView.Line(design + ", from keys, 64 MiB sizes", design, larger, true));
      }
    }
    forecasts.stream().filter(line -> !line.points().isEmpty()).forEach(lines::add);
    OptionalDouble error = summaries.stream().mapToDouble(each -> Math.abs(each.median(DataSizeStudy.KEYS_ERROR)))
        .filter(Double::isFinite).max();
    return error.isEmpty() ? List.of() : List.of(
        new StudyView.Curves("Write amplification, measured and forecast from keys alone", "loaded data, MB",
            ticks(lines), "", false, lines, true, summaries),
        new StudyView.Note(String.format(Locale.ROOT, "A forecast from keys runs the compaction policy on the "
            + "workload's keys without values. Its largest error at the measured sizes is %.1f %%.",
            error.getAsDouble())));
  }

  private static void addObserved(CellSummary summary, String prefix, SortedMap<Double, Estimate> points) {
    Stream.ofNullable(summary.shown().studyResults().get(DataSizeStudy.NAME))
        .flatMap(result -> result.observations().entrySet().stream()).filter(entry -> entry.getKey().startsWith(prefix))
        .forEach(entry -> points.put(Double.parseDouble(entry.getKey().substring(prefix.length())) / 1e6,
            new Estimate(entry.getValue(), null, null, 1)));
  }

  private List<String> designs() {
    return summaries.stream().map(CellSummary::design).distinct().toList();
  }

  private Stream<CellSummary> of(String design) {
    return summaries.stream().filter(each -> each.design().equals(design));
  }

  private static double position(CellSummary summary) {
    return summary.median(DataSizeStudy.DATA);
  }

  private StudyView.Line measured(String design, Metric metric) {
    SortedMap<Double, Estimate> points = new TreeMap<>();
    of(design).forEach(each ->
        Uncertainty.of(metric, each).ifPresent(estimate -> points.put(position(each), estimate)));
    return new StudyView.Line(design, design, points);
  }

  /// Each cell forecasts its own size and larger ones, which those of the next cell replace.
  private StudyView.Line forecast(String design, Metric metric) {
    SortedMap<Double, Estimate> points = new TreeMap<>();
    String prefix = metric.key() + MetricSpec.LABEL;
    of(design).forEach(each -> {
      points.tailMap(position(each)).clear();
      addObserved(each, prefix, points);
    });
    return new StudyView.Line(design + ", forecast", design, points, true);
  }

  private StudyView.Line beyondMeasured(StudyView.Line line) {
    return new StudyView.Line(line.name(), line.design(), line.points().tailMap(position(summaries.getLast())));
  }

  private CellSummary at(StudyView.Line line, double megabytes) {
    return of(line.design()).filter(each -> Double.compare(position(each), megabytes) == 0).toList().getLast();
  }

  static boolean isForecastLead(StudyView.Line one, StudyView.Line other, double megabytes) {
    double a = median(one, megabytes);
    double b = median(other, megabytes);
    return Math.max(a, b) > FORECAST_LEAD * Math.min(a, b) && Math.abs(a - b) > NEGLIGIBLE;
  }

  private static double median(StudyView.Line line, double megabytes) {
    return Objects.requireNonNull(line.points().get(megabytes)).median();
  }

  /// For each pair of designs, the sizes between which the lead passes from one to the other.
  static List<String> changes(List<StudyView.Line> lines, Lead lead) {
    List<String> changes = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      for (StudyView.Line other : lines.subList(i + 1, lines.size())) {
        addChanges(lines.get(i), other, lead, changes);
      }
    }
    return changes;
  }

  private static void addChanges(StudyView.Line one, StudyView.Line other, Lead lead, List<String> changes) {
    String leader = "";
    double ledAt = 0;
    for (double megabytes : one.points().keySet()) {
      if (other.points().containsKey(megabytes) && lead.isAt(one, other, megabytes)) {
        String lower = (median(one, megabytes) < median(other, megabytes) ? one : other).design();
        if (!leader.isEmpty() && !leader.equals(lower)) {
          changes.add(lower + " falls below " + leader + " between " + label(ledAt) + " and " + label(megabytes));
        }
        leader = lower;
        ledAt = megabytes;
      }
    }
  }

  private static SortedMap<Double, String> ticks(List<StudyView.Line> lines) {
    DoubleSummaryStatistics range =
        lines.stream().flatMap(line -> line.points().keySet().stream()).mapToDouble(Math::log10).summaryStatistics();
    SortedMap<Double, String> ticks = new TreeMap<>();
    if (range.getCount() > 0) {
      IntStream.rangeClosed((int) Math.floor(range.getMin()), (int) Math.ceil(Math.max(range.getMin() + 1, range.getMax())))
          .mapToDouble(exponent -> Math.pow(10, exponent)).forEach(megabytes -> ticks.put(megabytes, label(megabytes)));
    }
    return ticks;
  }

  private static String label(double megabytes) {
    int unit = Math.clamp((int) (Math.log10(megabytes * 1e6) / 3), 1, 4);
    return new BigDecimal(megabytes * 1e6 / Math.pow(1e3, unit), new MathContext(2)).stripTrailingZeros().toPlainString()
        + " " + "kMGT".charAt(unit - 1) + "B";
  }
}
