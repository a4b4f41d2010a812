package org.rumbench.study.replication;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.result.Goal;

/// Whether the replicas of each design compact together on one device, and what asking all of them gains. It reads the
/// points of `quorum-tail` by their names, which begin with a second device's.
///
/// @param device    in words
/// @param prefix    of the names of its points
/// @param summaries those of all devices
record ReplicaOverlapView(String device, String prefix, List<CellSummary> summaries) {
  private static final String QUORUM = "r2";
  private static final String ASK_ALL = "ask-all";
  private static final String JITTER = "jitter";
  private static final String JITTER_ASK_ALL = "jitter-ask-all";
  private static final String NO_DESIGN = "no design";
  private static final Metric OVERLAP = Metric.stored(ReplicationStudy.OVERLAP);
  private static final StudyView.Tile NO_VALUE = new StudyView.Tile("", "–", "no value");

  /// One for each device that has all four points. `runDevice` is the run's own, that of the points without a prefix.
  static List<ReplicaOverlapView> of(String runDevice, List<CellSummary> summaries) {
    List<String> points = summaries.stream().map(ReplicaOverlapView::pointOf).distinct().toList();
    return points.stream().filter(point -> point.endsWith(JITTER_ASK_ALL))
        .map(point -> point.substring(0, point.length() - JITTER_ASK_ALL.length()))
        .filter(prefix -> points.containsAll(List.of(prefix + QUORUM, prefix + ASK_ALL, prefix + JITTER)))
        .map(prefix -> new ReplicaOverlapView(
            prefix.isEmpty() ? runDevice : prefix.replaceFirst("-$", ""), prefix, summaries))
        .toList();
  }

  /// A row for each device and question, and a column for each design.
  static StudyView.Grid grid(List<ReplicaOverlapView> devices) {
    return new StudyView.Grid(
        "Overlap of background work, and the gain from asking all replicas; gains are tinted",
        "", devices.getFirst().designs(), devices.stream().flatMap(each -> each.rows().stream()).toList(),
        devices.stream().flatMap(ReplicaOverlapView::drawn).toList());
  }

  private Stream<CellSummary> drawn() {
    List<String> points = Stream.of(QUORUM, ASK_ALL, JITTER, JITTER_ASK_ALL).map(prefix::concat).toList();
    return summaries.stream().filter(each -> points.contains(pointOf(each)));
  }

  private static String pointOf(CellSummary summary) {
    return summary.sweep().size() == 1 ? summary.sweep().getOrDefault(Goal.POINT, "") : "";
  }

  private List<String> designs() {
    return summaries.stream().map(CellSummary::design).distinct().toList();
  }

  private Optional<CellSummary> at(String point, String design, Metric metric) {
    return summaries.stream()
        .filter(each -> each.design().equals(design) && pointOf(each).equals(prefix + point))
        .filter(each -> each.estimate(metric).isPresent())
        .findFirst();
  }

  private List<StudyView.GridRow> rows() {
    return List.of(
        row("overlap", design -> overlap(QUORUM, design)),
        row("overlap with jitter", design -> overlap(JITTER, design)),
        row("read p99, asking all / R=2", design -> gain(ASK_ALL, QUORUM, design)),
        row("the same with jitter", design -> gain(JITTER_ASK_ALL, JITTER, design)));
  }

  private StudyView.GridRow row(String name, Function<String, StudyView.Tile> tile) {
    return new StudyView.GridRow(device + ": " + name, designs().stream().map(tile).toList());
  }

  private StudyView.Tile overlap(String point, String design) {
    return at(point, design, OVERLAP)
        .map(each -> new StudyView.Tile("", percent(each.median(ReplicationStudy.OVERLAP)) + " %",
            "busy " + percent(each.median(ReplicationStudy.BUSY)) + " %"))
        .orElse(NO_VALUE);
  }

  private static String percent(double value) {
    return String.format(Locale.ROOT, value < 1 ? "%.1f" : "%.0f", value);
  }

  private Optional<PairVerdict> verdict(String point, String reference, String design) {
    return at(point, design, Metric.READ_P99).flatMap(own ->
        at(reference, design, Metric.READ_P99).map(other -> PairVerdict.of(Metric.READ_P99, own, other)));
  }

  private StudyView.Tile gain(String point, String reference, String design) {
    return verdict(point, reference, design)
        .map(pair -> new StudyView.Tile(pair.isBetter() ? design : "",
            Units.number(pair.ratio()) + (pair.warnings().isEmpty() ? "" : "*"),
            pair.isDecided()
                ? p99Millis(pair.subject()) + " / " + p99Millis(pair.reference()) + " ms"
                : Placing.wordsOf(pair)))
        .orElse(NO_VALUE);
  }

  private static String p99Millis(CellSummary summary) {
    return Units.number(summary.estimate(Metric.READ_P99).orElseThrow().median());
  }

  String sentence() {
    String tail = (summaries.getFirst().shown().isSimulated() ? "modelled " : "") + "read p99";
    String plain = gainers(ASK_ALL, QUORUM);
    String jittered = gainers(JITTER_ASK_ALL, JITTER);
    return "On the device %s, the background work of two replicas overlaps %s of the time, and %s with jitter; "
        .formatted(device, overlapRange(QUORUM), overlapRange(JITTER))
        + (plain.equals(NO_DESIGN)
            ? "asking all replicas lowers no design's %s significantly, ".formatted(tail)
            : "asking all replicas lowers the %s of %s, ".formatted(tail, plain))
        + withJitter(plain, jittered);
  }

  static String withJitter(String plainGainers, String jitteredGainers) {
    if (plainGainers.equals(jitteredGainers)) {
      return "with or without jitter.";
    }
    if (jitteredGainers.equals(NO_DESIGN)) {
      return "but not with jitter.";
    }
    return (plainGainers.equals(NO_DESIGN) ? "but" : "and") + " with jitter it lowers that of " + jitteredGainers + ".";
  }

  private String overlapRange(String point) {
    DoubleSummaryStatistics values = designs().stream().flatMap(design -> at(point, design, OVERLAP).stream())
        .mapToDouble(each -> each.median(ReplicationStudy.OVERLAP)).summaryStatistics();
    return values.getCount() == 0
        ? "an unknown share"
        : Stream.of(percent(values.getMin()), percent(values.getMax())).distinct()
            .collect(Collectors.joining(" to ", "", " %"));
  }

  private String gainers(String point, String reference) {
    List<String> names = new ArrayList<>(designs());
    names.removeIf(design -> verdict(point, reference, design).filter(PairVerdict::isBetter).isEmpty());
    if (names.size() > 1 && names.equals(designs())) {
      return "every design";
    }
    return names.isEmpty() ? NO_DESIGN : String.join(", ", names);
  }
}
