package org.rumbench.study.slow;

import static org.rumbench.study.slow.SlowRequestStudy.in;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.result.Cell;
import org.rumbench.result.Floor;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.Phase;

/// The study's section: the longest stalls, for each phase a stacked bar per design, and for the last phase what the
/// engines were doing and where the time went.
final class SlowRequestView {
  /// With more bars, the finding counts them instead of naming each.
  private static final int MAX_NAMED_BARS = 12;

  private SlowRequestView() {}

  static StudyView of(List<CellSummary> summaries, Floor floor, boolean hasOwnDisks) {
    List<String> phases = summaries.stream().flatMap(summary -> summary.cells().stream())
        .flatMap(cell -> cell.phases().stream().map(Phase::name)
            .filter(phase -> Metric.stored(in(phase, SlowRequestStudy.REQUESTS)).of(cell).isPresent()))
        .distinct().toList();
    String finding = String.format(Locale.ROOT,
        "No complete cell has a phase with the %,d successful requests that this needs.",
        100 * SlowRequestStudy.MIN_SLOW_REQUESTS);
    List<StudyView.Block> blocks = new ArrayList<>();
    for (String phase : phases) {
      boolean hasDroppedRounds = includesDroppedRounds(summaries, phase);
      String title = "Slowest 1 % of requests in phase " + phase + (hasDroppedRounds ? ", with dropped rounds" : "");
      List<CellSummary> drawn = summaries.stream().filter(summary -> !bar(summary, phase).parts().isEmpty()).toList();
      List<StudyView.Bar> bars = drawn.stream().map(summary -> bar(summary, phase)).toList();
      if (!bars.isEmpty()) {
        finding = backgroundWork(summaries, phase) + "Largest part of the slowest 1 % of requests in phase " + phase
            + ": " + largestParts(bars) + "."
            + (hasDroppedRounds ? " Unlike the percentiles, this includes the rounds that were dropped." : "")
            + summaries.stream().map(summary -> caveats(summary, phase)).collect(Collectors.joining());
        blocks.add(new StudyView.Stacks(title + ": mean response time by cause", "ms", bars, drawn));
      }
      blocks.add(table(title, summaries, phase, Stream.of(SlowRequestStudy.REQUESTS, SlowRequestStudy.MEAN,
          SlowRequestStudy.BACKGROUND_SLOW, SlowRequestStudy.BACKGROUND_ALL, SlowRequestStudy.STORAGE_SHARE,
          SlowRequestStudy.UNATTRIBUTED_SHARE)));
      if (!bars.isEmpty()) {
        blocks.add(table("Their mean time by cause", summaries, phase,
            Stream.of(LatencyCause.values()).map(SlowRequestStudy::metric)));
      }
    }
    // After the first chart, and as the first table, which is the one that the report shows.
    List<StudyView.Block> stalls = new StallTable(summaries, floor).blocks();
    blocks.addAll(!blocks.isEmpty() && blocks.getFirst() instanceof StudyView.Stacks ? 1 : 0, stalls);
    boolean isSimulated = summaries.stream().anyMatch(summary -> summary.shown().isSimulated());
    blocks.add(new StudyView.Note("Storage is file reads and writes, fsync and write stalls, including those of "
        + "requests ahead in the queue. CPU wait and network is the driver queue, event loops and lane queues. "
        + (isSimulated
            ? "Simulated times are modelled, with no engine CPU time or GC pauses."
            : "A storage call includes the wait for a CPU when it returns.")));
    if (!hasOwnDisks && summaries.stream().anyMatch(SlowRequestView::isSizeTieredOnSharedDisk)) {
      blocks.add(new StudyView.Note("The nodes share one disk, and replicas compact at about the same time. Some disks "
          + "serve no reads during the fsync of a large compaction's output, so the spikes of size-tiered "
          + "may be longer here than with a disk for each node (data.nodeDirs)."));
    }
    // A run that recorded no stalls would show only its bars, which in a large sweep fill several screens.
    boolean isOpen = !stalls.isEmpty() || summaries.size() <= MAX_NAMED_BARS;
    return new StudyView(SlowRequestStudy.NAME, "Why was it slow?", finding, false, blocks, isOpen);
  }

  /// Only in older runs.
  private static boolean includesDroppedRounds(List<CellSummary> summaries, String phase) {
    return summaries.stream().flatMap(summary -> summary.measured().stream())
        .filter(cell -> !SlowRequestStudy.omitsDroppedRounds(cell, phase))
        .flatMap(cell -> cell.phase(phase).map(Phase::turns).stream())
        .anyMatch(turns -> !turns.droppedRounds().isEmpty());
  }

  private static boolean isSizeTieredOnSharedDisk(CellSummary summary) {
    Cell cell = summary.shown();
    return summary.baseDesign().equals("size-tiered") && cell.storage().startsWith("direct")
        && cell.replicaWrites() != null && cell.replicaWrites().replicas() > 1;
  }

  /// How many of the slow requests met background work, against all requests; empty if no engine reports such work.
  private static String backgroundWork(List<CellSummary> summaries, String phase) {
    List<String> shares = summaries.stream().flatMap(summary ->
        summary.estimate(in(phase, SlowRequestStudy.BACKGROUND_SLOW)).stream().flatMap(slow ->
            summary.estimate(in(phase, SlowRequestStudy.BACKGROUND_ALL)).stream().map(all -> String.format(
                Locale.ROOT, "%s %.0f %% (%.0f %%)", summary.name(), slow.median(), all.median()))))
        .toList();
    return shares.isEmpty() || shares.size() > MAX_NAMED_BARS
        ? ""
        : "Slow requests that began during a flush or compaction, with all requests in brackets: "
            + String.join(", ", shares) + ". ";
  }

  /// The warnings on a design's split, and the requests that it omits, which may well be the slowest.
  private static String caveats(CellSummary summary, String phase) {
    // Overload does not invalidate the split, but explains it; so these are the warnings on the phase's latency.
    String warnings = Warnings.words(summary.doubts(Metric.READ_P99.in(phase)));
    long failed = summary.measured().stream().flatMap(cell -> cell.phase(phase).stream())
        .mapToLong(Phase::notOkOperations).sum();
    String text = Stream.of(warnings, failed == 0 ? "" : String.format(Locale.ROOT, "%,d failed requests omitted", failed))
        .filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    return text.isEmpty() ? "" : " Warning for " + summary.name() + ": " + text + ".";
  }

  private static StudyView.MetricTable table(
      String caption, List<CellSummary> summaries, String phase, Stream<MetricSpec> rows) {
    return StudyView.MetricTable.of(caption, summaries, rows.map(row -> in(phase, row)).toList());
  }

  private static StudyView.Bar bar(CellSummary summary, String phase) {
    Map<CauseGroup, Double> groups = new EnumMap<>(CauseGroup.class);
    for (LatencyCause cause : LatencyCause.values()) {
      summary.estimate(in(phase, SlowRequestStudy.metric(cause)))
          .ifPresent(estimate -> groups.merge(CauseGroup.of(cause), estimate.median(), Double::sum));
    }
    LinkedHashMap<String, Double> parts = new LinkedHashMap<>();
    groups.forEach((group, millis) -> parts.put(group.title, millis));
    return new StudyView.Bar(summary.name(), summary.design(), parts);
  }

  private static String largestParts(List<StudyView.Bar> bars) {
    Map<String, List<String>> byCause = new LinkedHashMap<>();
    for (StudyView.Bar bar : bars) {
      Map.Entry<String, Double> largest = bar.parts().entrySet().stream().max(Map.Entry.comparingByValue())
          .orElseThrow();
      double total = bar.parts().values().stream().mapToDouble(Double::doubleValue).sum();
      byCause.computeIfAbsent(largest.getKey(), cause -> new ArrayList<>())
          .add(bar.name() + " (" + Math.round(100 * largest.getValue() / total) + " %)");
    }
    return byCause.entrySet().stream().map(each -> each.getKey() + " for " + (bars.size() > MAX_NAMED_BARS
            ? each.getValue().size() + " of " + bars.size() + " cases"
            : String.join(", ", each.getValue())))
        .collect(Collectors.joining("; "));
  }
}
