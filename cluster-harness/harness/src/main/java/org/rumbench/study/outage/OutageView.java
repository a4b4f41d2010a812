package org.rumbench.study.outage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.TimeCurves;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.Agreement;
import org.rumbench.result.Cell;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.Outage;
import org.rumbench.result.OutageStage;
import org.rumbench.result.StoredRun;
import org.rumbench.result.TimelineRow;

/// The section of the outage study: the finding, then a table and timelines for each fault.
final class OutageView {
  private static final double MIB = 1 << 20;
  private static final String NOTE = "Unavailable: seconds without a successful operation. Recovery: from the end of "
      + "the fault until every node reaches the affected one. Catch-up: from then until its hints are replayed; "
      + "omitted if hints were dropped. Latencies are of successful operations, and need ten samples beyond the "
      + "percentile. Replicas are compared in their engines, without read repair.";

  /// A fault as declared, and its position among those of a cell.
  private record Fault(int index, String text) {
    Outage in(CellSummary summary) {
      return outages(summary.shown()).get(index);
    }
  }

  private OutageView() {}

  static StudyView of(StoredRun run, List<CellSummary> summaries) {
    SequencedMap<Fault, List<CellSummary>> byFault = new LinkedHashMap<>();
    for (CellSummary summary : summaries) {
      List<Outage> outages = outages(summary.shown());
      for (int index = 0; index < outages.size(); index++) {
        byFault.computeIfAbsent(new Fault(index, outages.get(index).fault()), _ -> new ArrayList<>()).add(summary);
      }
    }
    List<StudyView.Block> blocks = new ArrayList<>();
    byFault.forEach((fault, columns) -> blocks.addAll(blocks(run, fault, columns)));
    blocks.add(new StudyView.Note(NOTE));
    List<Cell> cells = summaries.stream().flatMap(summary -> summary.cells().stream()).toList();
    boolean isPartition = cells.stream().anyMatch(cell -> cell.faults() != null && cell.faults().split() != null);
    return new StudyView(OutageStudy.NAME, "Faults", finding(cells), !isPartition, blocks);
  }

  private static List<Outage> outages(Cell cell) {
    return cell.faults() == null ? List.of() : cell.faults().outages();
  }

  /// Covers every repeat. It ranks no designs: tails over a few seconds differ more between repeats.
  private static String finding(List<Cell> cells) {
    List<Outage> outages = cells.stream().flatMap(cell -> outages(cell).stream()).toList();
    long seconds = outages.stream().mapToLong(Outage::silentSeconds).max().orElse(0);
    long failed = outages.stream().mapToLong(Outage::failedOperations).max().orElse(0);
    List<Agreement> agreements = cells.stream().flatMap(cell -> Stream.ofNullable(cell.faults()))
        .flatMap(faults -> Stream.ofNullable(faults.agreement())).toList();
    return (seconds == 0
            ? "The cluster served requests in every second of the fault"
            : "The cluster was unavailable for up to " + seconds + " s")
        + (failed == 0
            ? ", and no operation failed."
            : String.format(Locale.ROOT, "; up to %,d operations failed.", failed))
        + agreements.stream().max(Comparator.comparingLong(Agreement::differingKeys))
            .filter(worst -> worst.differingKeys() > 0)
            .map(worst -> String.format(Locale.ROOT, " Replicas diverged in up to %,d of %,d keys%s.",
                worst.differingKeys(), worst.keys(),
                worst.examples().isEmpty() ? "" : ", such as " + worst.examples().getFirst()))
            .orElse(agreements.size() == cells.size() ? " All replicas converged." : "")
        + (cells.stream().allMatch(Cell::isComplete) ? "" : " Some cells failed or were interrupted.");
  }

  private static List<StudyView.Block> blocks(StoredRun run, Fault fault, List<CellSummary> columns) {
    List<MetricSpec> main = new ArrayList<>();
    Stream.concat(OutageStudy.AVAILABILITY.stream(), OutageStudy.Tail.READ_P99.stages())
        .forEach(metric -> main.add(OutageStudy.ofFault(metric, fault.index)));
    if (fault.index == 0) {
      main.addAll(List.of(OutageStudy.DROPPED_HINTS, OutageStudy.DIVERGED_KEYS, OutageStudy.COMPARED_KEYS));
    }
    List<MetricSpec> tails = Stream.of(OutageStudy.Tail.values()).flatMap(OutageStudy.Tail::stages)
        .map(metric -> OutageStudy.ofFault(metric, fault.index)).toList();
    return List.of(StudyView.MetricTable.of("Fault: " + fault.text, columns, main),
        timeline(run, fault, columns, "Maximum latency per second", "ms", true, row -> row.maxNanos() / 1e6),
        timeline(run, fault, columns, "Hints written", "MiB/s", false,
            row -> row.writtenIssuedBytesByPurpose().getOrDefault("HINTED_HANDOFF", 0L) / MIB),
        new StudyView.Details("Tail latency by stage", StudyView.MetricTable.of("Tail latency", columns, tails)),
        new StudyView.Details("Bytes written by stage and purpose", written(fault, columns)));
  }

  private static StudyView.Curves timeline(
      StoredRun run, Fault fault, List<CellSummary> columns, String title, String unit, boolean isLog,
      ToDoubleFunction<TimelineRow> value) {
    TimeCurves curves = new TimeCurves(columns);
    TreeSet<Double> seconds = new TreeSet<>(Set.of(0.0, 1.0));
    for (CellSummary summary : columns) {
      Outage outage = fault.in(summary);
      String cell = summary.shown().id();
      Map<Double, Double> points = new TreeMap<>();
      run.timeline().stream()
          .filter(row -> row.cell().equals(cell) && row.phase().equals(outage.phase())
              && row.second() >= outage.stages().getFirst().beginSecond())
          .forEach(row -> points.put(row.second() - Math.floor(outage.beginSeconds()), value.applyAsDouble(row)));
      seconds.addAll(points.keySet());
      curves.add(summary.name(), summary.design(), points);
    }
    Outage first = fault.in(columns.getFirst());
    double end = Math.rint(first.endSeconds() - first.beginSeconds());
    SortedMap<Double, String> ticks = new TreeMap<>();
    Stream.of(seconds.getFirst(), seconds.getLast()).forEach(second -> ticks.put(second, Units.number(second)));
    ticks.put(end, Units.number(end) + ", ends");
    ticks.put(0.0, "fault");
    return curves.chart(title + ", one repeat", "seconds since the fault", ticks, unit, isLog);
  }

  private static StudyView.Stacks written(Fault fault, List<CellSummary> columns) {
    List<StudyView.Bar> bars = new ArrayList<>();
    for (CellSummary summary : columns) {
      for (OutageStage stage : fault.in(summary).stages()) {
        long seconds = stage.endSecond() - stage.beginSecond();
        SequencedMap<String, Double> parts = new TreeMap<>();
        stage.writtenIssuedBytesByPurpose().forEach(
            (purpose, bytes) -> parts.put(purpose.toLowerCase(Locale.ROOT).replace('_', ' '), bytes / MIB / seconds));
        bars.add(new StudyView.Bar(
            summary.name() + ", " + OutageStudy.stageName(stage.kind()) + ", " + seconds + " s", summary.design(), parts));
      }
    }
    return new StudyView.Stacks("Bytes written by all nodes, one repeat", "MiB/s", bars, columns);
  }
}
