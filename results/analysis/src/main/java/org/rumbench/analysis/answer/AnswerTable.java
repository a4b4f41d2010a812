package org.rumbench.analysis.answer;

import static org.rumbench.analysis.metric.OfferedRate.phaseOf;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.ClusterCosts;
import org.rumbench.analysis.metric.DrainedThroughput;
import org.rumbench.analysis.metric.Footprint;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Intervals;
import org.rumbench.analysis.metric.LoadInterval;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.metric.RateBounds;
import org.rumbench.analysis.metric.Uncertainty;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.Obstacle;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.warning.DriverTime;
import org.rumbench.analysis.warning.FreeTime;
import org.rumbench.result.Cell;
import org.rumbench.result.Layer;
import org.rumbench.result.Mark;
import org.rumbench.result.RunRecord;

/// The table of the first screen, which terminal and report both show: a row per design and point, and the floor.
/// [InapplicableDesigns] get no row.
///
/// @param columns     empty if there is no table
/// @param rows        by point
/// @param isOfBaselines whether each design is compared with its baseline, not with all others
/// @param notes       sentences on how to read the values
/// @param labelTitle  the heading of the rows' labels, which follow the first column; empty without labels
public record AnswerTable(
    List<Column> columns, List<Row> rows, boolean isOfBaselines, List<String> notes, String labelTitle) {
  /// The design of the floor's row.
  public static final String FLOOR = "floor";
  /// What a reader sees in its place.
  public static final String FLOOR_NAME = "no-op engine";
  /// The note that explains it.
  public static final String FLOOR_NOTE = "The no-op engine stores nothing.";
  /// The unit of a column whose entries have a peak.
  public static final String MEAN_AND_PEAK = "mean (peak)";

  static final String MODELLED = "Simulated times are modelled, not measured.";
  static final String NEEDS_REPEATS = "Some values are not compared: " + Obstacle.NEEDS_REPEATS.reason() + ".";
  static final AnswerTable NONE = new AnswerTable(List.of(), List.of(), false, List.of(), "");
  static final StudyView.Labels NO_LABELS = new StudyView.Labels("", _ -> "");

  private static final int MAX_COLUMNS = 8;
  private static final Map<Metric, String> UNITS = Map.of(Metric.ENGINE_WRITE, "per client byte",
      Metric.FILE_READS, "file reads per get", Metric.REQUEST_FILE_READS, "per get or scan",
      Metric.SCAN_FILE_READS, "file reads per scan", Metric.CLUSTER_WRITE, "per client byte",
      Metric.CLUSTER_SPACE_MEAN, "per live byte", Metric.CLUSTER_FILE_READS, "file reads per client get");
  private static final Entry ABSENT = Entry.alone(Double.NaN, false);

  /// A metric with its heading.
  public record Column(Metric metric, String name, String unit) {}

  /// A design at a point, or the floor.
  ///
  /// @param point  groups the rows of several designs in a sweep; else empty
  /// @param name   the design, or the point of a single design
  public record Row(String point, String name, String design, List<Entry> entries, String label) {
    /// Point and name.
    public String fullName() {
      return point.isEmpty() ? name : point + ": " + name;
    }
  }

  /// A value with its interval, and the verdicts against its rivals.
  ///
  /// @param peak stands beside a mean space amplification, without verdicts
  public record Entry(
      Estimate estimate, Placing placing, boolean hasWarning, List<PairVerdict> verdicts, @Nullable Entry peak) {
    private static Entry alone(double value, boolean hasWarning) {
      return new Entry(new Estimate(value, null, null, 1), Placing.NONE, hasWarning, List.of(), null);
    }

    Entry withoutVerdicts() {
      return new Entry(estimate, Placing.NONE, hasWarning, List.of(), peak);
    }

    private Entry withPeak(Entry other) {
      boolean hasBoth = !Double.isNaN(value()) && !Double.isNaN(other.value());
      return hasBoth ? new Entry(estimate, placing, hasWarning, verdicts, other.withoutVerdicts()) : this;
    }

    Entry withoutPeak() {
      return new Entry(estimate, placing, hasWarning, verdicts, null);
    }

    /// The median of the repeats; NaN if there is none.
    public double value() {
      return estimate.median();
    }

    /// The value, with an asterisk if a warning affects it, and its peak.
    public String number() {
      return ownNumber() + (peak == null ? "" : " (" + peak.number() + ")");
    }

    private String ownNumber() {
      return Double.isNaN(value()) ? "-" : Units.number(value()) + (hasWarning ? "*" : "");
    }

    /// The same with its interval.
    public String text() {
      String interval = Uncertainty.text(estimate);
      return interval.isEmpty()
          ? number()
          : ownNumber() + " " + interval + (peak == null ? "" : ", peak " + peak.number());
    }
  }

  /// A column for each of the first metrics that have a value.
  static AnswerTable of(RunRecord run, List<Metric> wanted, Rivals rivals) {
    return of(run, wanted, rivals, NO_LABELS);
  }

  static AnswerTable of(RunRecord run, List<Metric> wanted, Rivals rivals, StudyView.Labels labels) {
    List<CellSummary> summaries = rivals.summaries();
    List<Metric> metrics = fitting(wanted.stream().distinct()
        .filter(metric -> !rivals.measured(metric).isEmpty())
        .toList());
    Predicate<Metric> hasPeak = metric -> PeakSpace.isMissing(metric, metrics, rivals);
    List<Row> rows = new ArrayList<>();
    for (List<CellSummary> point : rivals.points()) {
      String group = rivals.points().size() > 1 && !rivals.isOfOneDesign()
          ? point.getFirst().pointName() + rates(metrics, point, summaries)
          : "";
      List<CellSummary> named = group.isEmpty() ? summaries : point;
      List<CellSummary> applicable = point.stream().filter(each -> !InapplicableDesigns.includes(each)).toList();
      applicable.forEach(summary -> rows.add(new Row(group,
          name(rivals, summary, metrics) + rates(metrics, List.of(summary), named), summary.design(),
          metrics.stream().map(metric -> rowEntry(rivals, summary, metric, hasPeak.test(metric))).toList(),
          labels.text().apply(summary))));
      List<Entry> floor = metrics.stream().map(metric -> floor(run, point, metric)).toList();
      if (!floor.stream().allMatch(ABSENT::equals)) {
        rows.add(new Row(group, FLOOR_NAME, FLOOR, floor, ""));
      }
    }
    List<Column> columns = metrics.stream()
        .map(metric -> hasPeak.test(metric) ? new Column(metric, column(metric).name, MEAN_AND_PEAK) : column(metric))
        .toList();
    return new AnswerTable(columns, List.copyOf(rows),
        summaries.stream().anyMatch(rivals::isBaseline), notes(run, metrics, rows), labels.title());
  }

  /// The cost of scans is beyond the limit, so that it neither displaces a column nor is cut off.
  private static List<Metric> fitting(List<Metric> metrics) {
    List<Metric> first =
        metrics.stream().filter(each -> !each.equals(Metric.SCAN_FILE_READS)).limit(MAX_COLUMNS).toList();
    return metrics.stream().filter(each -> first.contains(each) || each.equals(Metric.SCAN_FILE_READS)).toList();
  }

  /// The same values, for a run whose metrics must not be compared.
  AnswerTable withoutVerdicts() {
    return new AnswerTable(columns, rows.stream().map(row -> new Row(row.point, row.name, row.design,
        row.entries.stream().map(Entry::withoutVerdicts).toList(),
        row.label)).toList(), isOfBaselines, notes, labelTitle);
  }

  private static String name(Rivals rivals, CellSummary summary, List<Metric> metrics) {
    String design = metrics.stream().anyMatch(Metric::isTimed) ? Headlines.timed(summary.design()) : summary.design();
    return (rivals.isOfOneDesign() && rivals.points().size() > 1 ? summary.pointName() : design)
        + (rivals.isBaseline(summary) ? " (baseline)" : "");
  }

  /// The offered rates that some designs share, unless one is stated for all.
  private static String rates(List<Metric> metrics, List<CellSummary> some, List<CellSummary> all) {
    String rates = metrics.stream().filter(metric -> OfferedRate.suffix(all, metric).isEmpty())
        .map(metric -> OfferedRate.suffix(some, metric)).filter(each -> !each.isEmpty()).distinct()
        .collect(Collectors.joining(" and"));
    return rates.isEmpty() ? "" : ", latency" + rates;
  }

  /// The heading of a metric.
  public static Column column(Metric metric) {
    String name = Headlines.noun(metric).replace(" latency ", " ").replace("mean space", "space");
    String unit = name.equals("space amplification") ? "per live byte" : metric.unit();
    return new Column(metric, name, UNITS.getOrDefault(metric, unit));
  }

  private static Entry rowEntry(Rivals rivals, CellSummary summary, Metric metric, boolean hasPeak) {
    Entry entry = entry(rivals, rivals.source(metric, summary), metric);
    return hasPeak ? entry.withPeak(rowEntry(rivals, summary, PeakSpace.of(metric), false)) : entry;
  }

  static Entry entry(Rivals rivals, CellSummary summary, Metric metric) {
    List<PairVerdict> verdicts = rivals.verdicts(metric, summary);
    return new Entry(Uncertainty.of(metric, summary).orElse(ABSENT.estimate),
        Placing.of(verdicts, rivals.hasBaselines()), !summary.doubts(metric).isEmpty(), verdicts, null);
  }

  private static Entry floor(RunRecord run, List<CellSummary> point, Metric metric) {
    OptionalDouble value = OfferedRate.floor(run.floor(), point, phaseOf(metric)).filter(_ -> metric.isLatency())
        .map(metric::ofPhase).orElse(OptionalDouble.empty());
    boolean hasWarning =
        run.floor().warnings(phaseOf(metric)).stream().map(Mark::kind).anyMatch(Warnings::isDoubt);
    return value.isEmpty() ? ABSENT : Entry.alone(value.getAsDouble(), hasWarning);
  }

  private static List<String> notes(RunRecord run, List<Metric> metrics, List<Row> rows) {
    List<String> notes = new ArrayList<>();
    List<String> phases = metrics.stream().filter(Metric::isLatency).map(OfferedRate::phaseOf).distinct().toList();
    for (String phase : phases) {
      OfferedRate.common(CellSummary.of(run), phase).ifPresent(rate -> notes.add(String.format(Locale.ROOT,
          "Latency%s is at %,.0f op/s offered.", phases.size() == 1 ? "" : " in phase " + phase, rate)));
    }
    if (metrics.stream().anyMatch(Metric::isTimed) && run.cells().stream().anyMatch(Cell::isSimulated)) {
      notes.add(MODELLED);
    }
    StaleReads.slowLinks(run, metrics).ifPresent(notes::add);
    if (metrics.stream().anyMatch(Metric::isTimed) && run.cells().stream().anyMatch(Cell::hasEmulatedDisk)) {
      String dilation = run.provenance().configuration().getOrDefault("device.dilation", "1");
      notes.add(dilation.equals("1")
          ? "Times are measured on an emulated disk."
          : "Times are measured on an emulated disk that is " + dilation + " times slower, and divided by that, which "
              + "hides CPU time, locks and pauses.");
    }
    if (metrics.stream().filter(metric -> metric.family() == MetricFamily.LADDER_RATE)
        .anyMatch(metric -> CellSummary.of(run).stream().anyMatch(each -> RateBounds.of(metric, each).isPresent()))) {
      notes.add(RateBounds.NOTE);
    }
    if (metrics.stream().anyMatch(metric -> metric.key().equals(LoadInterval.KEY))) {
      notes.add("The saturation throughput estimates the request rate that would keep the disk fully busy: the offered "
          + "rate over the disk's utilisation.");
    }
    if (metrics.stream().anyMatch(Metric::isTimed) && Footprint.isCached(run)) {
      notes.add(Footprint.CACHED);
    }
    ClusterCosts.note(run, metrics).ifPresent(notes::add);
    if (metrics.contains(Metric.SCAN_FILE_READS)
        && run.cells().stream().anyMatch(cell -> cell.comparable(Layer.CLUSTER).isPresent())) {
      notes.add("File reads per scan are summed over the replicas.");
    }
    DrainedThroughput.note(metrics).ifPresent(notes::add);
    if (metrics.stream().anyMatch(metric -> metric.unit().equals("op/s"))) {
      DriverTime.sentence(run).ifPresent(notes::add);
    }
    if (metrics.stream().anyMatch(Metric::isTimed)) {
      new FreeTime(run).note().ifPresent(notes::add);
    }
    List<PairVerdict> uncompared = rows.stream().flatMap(row -> row.entries.stream())
        .filter(entry -> entry.placing.kind() == Placing.Kind.NOT_COMPARED)
        .flatMap(entry -> entry.verdicts.stream()).toList();
    if (uncompared.stream().anyMatch(pair -> pair.obstacle() == Obstacle.NEEDS_REPEATS)) {
      notes.add(NEEDS_REPEATS);
    }
    if (uncompared.stream().anyMatch(PairVerdict::lacksMetric)) {
      notes.add("Memory per key is not compared for a design that may keep its index in a cache.");
    }
    if (rows.stream().anyMatch(row -> row.design.equals(FLOOR))) {
      notes.add(FLOOR_NOTE);
    }
    if (metrics.stream().anyMatch(metric -> !metric.isTimed() && Intervals.METRICS.contains(metric))) {
      Footprint.scope(run).ifPresent(notes::add);
    }
    WorkloadNotes.blindUpdates(run).ifPresent(notes::add);
    return List.copyOf(notes);
  }

  /// Says what its ratios and intervals are, and adds the notes.
  public String caption() {
    List<String> sentences = new ArrayList<>();
    if (entries().anyMatch(entry -> entry.placing.hasRatio())) {
      sentences.add(isOfBaselines
          ? "Ratios are to the baseline; unless stated, above 1 is worse."
          : "Ratios are to the best compared value; above 1 is worse.");
    }
    entries().map(Entry::estimate).filter(each -> each.hasEnds() && each.count() > 1).findFirst()
        .ifPresent(each -> sentences.add("A value is the median, with the " + each.kind() + "."));
    List<PairVerdict> pairs = entries().flatMap(entry -> entry.verdicts.stream()).toList();
    boolean hasRanges =
        entries().anyMatch(each -> each.estimate.count() > 1 || each.placing.interval().contains("range"));
    if (pairs.stream().anyMatch(pair -> pair.basis() != PairVerdict.Basis.MARGIN)
        || entries().anyMatch(entry -> entry.estimate.hasEnds() && entry.estimate.count() == 1)) {
      sentences.add("Intervals have 99 % confidence" + (hasRanges ? " unless stated." : "."));
    }
    sentences.add(remarks());
    return String.join(" ", sentences).strip();
  }

  /// The end of the caption, which holds without ratios and intervals too.
  public String remarks() {
    boolean hasWarning = entries().anyMatch(entry -> entry.number().contains("*"));
    return ((hasWarning ? "* marks a warning. " : "") + String.join(" ", notes)).strip();
  }

  List<Metric> metrics() {
    return columns.stream().map(Column::metric).toList();
  }

  Stream<Entry> entries() {
    return rows.stream().flatMap(row -> row.entries.stream());
  }

  /// The pairs that leave a value without a place.
  Stream<PairVerdict> undecidedPairs() {
    return entries().filter(entry -> entry.placing().kind() != Placing.Kind.NONE)
        .flatMap(entry -> entry.verdicts().stream()
            .filter(pair -> !pair.isCompared() || pair.equals(entry.placing().toBest())))
        .filter(pair -> pair.outcome() == PairVerdict.Outcome.UNDECIDED)
        .filter(pair -> pair.obstacle() != Obstacle.OVERLAPPING_STEPS);
  }
}
