package org.rumbench.study.memory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.result.MetricSpec;

/// The memory study's finding, chart and tables.
final class MemoryView {
  /// With fewer records per get from the device, memory answered most gets.
  private static final double MIN_DEVICE_RECORDS = 0.5;

  private static final List<MetricSpec> PARTS =
      List.of(MemoryStudy.MEMTABLES, MemoryStudy.INDEXES, MemoryStudy.KEY_DIRECTORY, MemoryStudy.CACHE);
  private static final String NOTE = "Memory is the engine's own count plus the read cache, without the JVM and I/O "
      + "buffers; its parts are those of the fullest node after the first phase. A design over its budget keeps "
      + "running without a read cache, so its other results are not at equal memory. A get is one engine's get: a "
      + "quorum read makes several. A cache hit is not a file read.";

  private MemoryView() {}

  static StudyView of(List<CellSummary> summaries, List<MetricSpec> rows) {
    SequencedMap<String, List<CellSummary>> byPoint = new LinkedHashMap<>();
    summaries.forEach(each -> byPoint.computeIfAbsent(each.pointName(), _ -> new ArrayList<>()).add(each));
    List<String> designs = summaries.stream().map(CellSummary::design).distinct().toList();
    byPoint.values().forEach(columns -> columns.sort(Comparator.comparingInt(each -> designs.indexOf(each.design()))));
    List<CellSummary> measured = byPoint.values().stream().flatMap(List::stream)
        .filter(each -> each.estimate(MemoryStudy.CACHE).isPresent()).toList();
    List<StudyView.Block> blocks = new ArrayList<>();
    if (!measured.isEmpty()) {
      blocks.add(new StudyView.Stacks(
          "Memory per node after the first phase", "MiB", measured.stream().map(MemoryView::bar).toList(), measured));
    }
    byPoint.forEach((point, columns) -> blocks.add(
        StudyView.MetricTable.of("Memory and device reads" + (point.isEmpty() ? "" : ": " + point), columns, rows)));
    blocks.add(new StudyView.Note(NOTE));
    String unknown = summaries.stream()
        .filter(each -> each.estimate(MemoryStudy.BUDGET).isPresent() && each.estimate(MemoryStudy.PEAK).isEmpty())
        .map(CellSummary::design).distinct().collect(Collectors.joining(", "));
    String finding = (measured.isEmpty() ? "" : fit(measured) + deviceReads(measured))
        + (unknown.isEmpty() ? "" : " The budget cannot be applied to " + unknown + ".");
    return new StudyView(MemoryStudy.NAME, "Memory budget", finding.strip(), false, blocks);
  }

  private static StudyView.Bar bar(CellSummary summary) {
    SequencedMap<String, Double> parts = new LinkedHashMap<>();
    PARTS.forEach(part -> parts.put(part.title(), summary.median(part)));
    return new StudyView.Bar(summary.name(), summary.design(), parts);
  }

  private static String fit(List<CellSummary> summaries) {
    List<String> over = summaries.stream().filter(each -> each.median(MemoryStudy.EXCESS) > 0)
        .map(each -> String.format(Locale.ROOT, "%s was over budget with a peak of %.2f MiB", each.name(),
            each.median(MemoryStudy.BUDGET) + each.median(MemoryStudy.EXCESS)))
        .toList();
    String verdict = over.isEmpty()
        ? "every measured design fit"
        : String.join(" and ", over) + (over.size() < summaries.size() ? "; the other measured designs fit" : "");
    return "With " + range(summaries, MemoryStudy.BUDGET, "%,.0f") + " MiB per node and "
        + range(summaries, MemoryStudy.DATA_RATIO, "%.1f") + " times as much data, " + verdict + ".";
  }

  private static String deviceReads(List<CellSummary> summaries) {
    List<CellSummary> known =
        summaries.stream().filter(each -> each.estimate(MemoryStudy.DEVICE_BYTES).isPresent()).toList();
    if (known.isEmpty()) {
      return "";
    }
    String cached = known.stream().filter(each -> each.median(MemoryStudy.DEVICE_RECORDS) < MIN_DEVICE_RECORDS)
        .map(CellSummary::name).collect(Collectors.joining(", "));
    return " In the read-only phase a get read " + range(known, MemoryStudy.DEVICE_BYTES, "%,.0f")
        + " bytes from the device."
        + (cached.isEmpty() ? "" : " That is under half a record for " + cached + ": memory answered most gets.");
  }

  private static String range(List<CellSummary> summaries, MetricSpec metric, String format) {
    double[] values = summaries.stream().mapToDouble(each -> each.median(metric)).sorted().toArray();
    return Stream.of(values[0], values[values.length - 1]).map(each -> String.format(Locale.ROOT, format, each))
        .distinct().collect(Collectors.joining(" to "));
  }
}
