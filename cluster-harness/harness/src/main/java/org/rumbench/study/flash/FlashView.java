package org.rumbench.study.flash;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.result.MetricSpec;
import org.rumbench.storage.flash.FlashGeometry;
import org.rumbench.storage.flash.FlashVolume;

/// The flash study's finding, chart and tables.
final class FlashView {
  private static final double NOTABLE_FACTOR = 1.05;
  private static final String NOTE = "The drive is modelled, not measured: greedy GC, no wear levelling, and every "
      + "address written once before the run. The file system allocates the lowest free address (first-fit) or the "
      + "next one (next-fit); all variants receive the same writes. The page cache factor falls below 1 when files "
      + "are deleted before write-back. The factors cover the measured phases and the drain, so they can differ from "
      + "the core amplification, which covers the amplification phase.";

  private FlashView() {}

  static StudyView of(List<CellSummary> summaries) {
    SequencedMap<String, List<CellSummary>> byPoint = new LinkedHashMap<>();
    summaries.forEach(each -> byPoint.computeIfAbsent(each.pointName(), _ -> new ArrayList<>()).add(each));
    List<StudyView.Block> blocks = new ArrayList<>();
    List<String> findings = new ArrayList<>();
    byPoint.forEach((point, columns) -> {
      String suffix = point.isEmpty() ? "" : ": " + point;
      List<CellSummary> measured = columns.stream().filter(each -> !variants(each).isEmpty()).toList();
      List<MetricSpec> factors = new ArrayList<>(List.of(FlashStudy.CLUSTER, FlashStudy.ENGINE, FlashStudy.WRITE_BACK));
      factors.addAll(rows(FlashStudy.DEVICE));
      blocks.add(StudyView.MetricTable.of("Write amplification by layer" + suffix, columns, factors));
      if (!measured.isEmpty()) {
        String finding = devices(measured) + highest(measured);
        findings.add(byPoint.size() == 1 ? finding + " " + totals(measured) : point + ": " + finding);
        blocks.add(new StudyView.Note(geometry(measured.getFirst())));
        blocks.add(chart(measured, suffix));
      }
      blocks.add(StudyView.MetricTable.of(
          "Cluster × engine × page cache × device" + suffix, columns, rows(FlashStudy.TOTAL)));
      blocks.add(StudyView.MetricTable.of("Block erases and drive use" + suffix, columns,
          Stream.concat(rows(FlashStudy.ERASES).stream(), Stream.of(FlashStudy.PEAK, FlashStudy.WARM_UP)).toList()));
      blocks.add(new StudyView.Details("Wear without wear levelling" + suffix,
          StudyView.MetricTable.of("Wear", columns, rows(FlashStudy.MAX_ERASES))));
    });
    blocks.add(new StudyView.Note(NOTE));
    if (!findings.isEmpty()
        && summaries.stream().anyMatch(each -> each.median(FlashStudy.WARM_UP) < FlashProbe.STEADY_DRIVE_WRITES)) {
      findings.add("The amplification phase was too short to bring every drive to a steady state.");
    }
    return new StudyView(
        FlashStudy.NAME, "Write amplification on flash (modelled)", String.join(" ", findings), true, blocks);
  }

  private static List<MetricSpec> rows(MetricSpec metric) {
    return FlashSettings.VARIANTS.stream().map(variant -> FlashStudy.of(metric, variant)).toList();
  }

  private static List<FlashVolume.Options> variants(CellSummary summary) {
    return FlashSettings.VARIANTS.stream()
        .filter(variant -> summary.median(FlashStudy.of(FlashStudy.TOTAL, variant)) > 0).toList();
  }

  /// The range of the device factor over designs and allocators, for each combination of TRIM and streams.
  private static String devices(List<CellSummary> summaries) {
    SequencedMap<String, List<Double>> byFeatures = new LinkedHashMap<>();
    for (CellSummary summary : summaries) {
      variants(summary).forEach(variant -> byFeatures
          .computeIfAbsent(FlashSettings.features(variant), _ -> new ArrayList<>())
          .add(summary.median(FlashStudy.of(FlashStudy.DEVICE, variant))));
    }
    return byFeatures.entrySet().stream().map(each -> range(each.getValue(), "%.2f") + " with " + each.getKey())
        .collect(Collectors.joining("; ", "The modelled drive multiplies writes by ", "."));
  }

  private static String highest(List<CellSummary> summaries) {
    double highest = NOTABLE_FACTOR;
    String sentence = "";
    for (CellSummary summary : summaries) {
      for (FlashVolume.Options variant : variants(summary)) {
        double factor = summary.median(FlashStudy.of(FlashStudy.DEVICE, variant));
        if (factor > highest) {
          highest = factor;
          sentence = " It adds most to " + summary.design() + ", under " + FlashSettings.allocator(variant)
              + " allocation.";
        }
      }
    }
    return sentence;
  }

  private static String totals(List<CellSummary> summaries) {
    return summaries.stream()
        .map(each -> each.design() + " " + range(variants(each).stream()
            .map(variant -> each.median(FlashStudy.of(FlashStudy.TOTAL, variant))).toList(), "%.1f"))
        .collect(Collectors.joining(", ", "Flash bytes per client byte, over all nodes: ", "."));
  }

  private static String range(List<Double> values, String format) {
    return Stream.of(Collections.min(values), Collections.max(values))
        .map(each -> String.format(Locale.ROOT, format, each)).distinct().collect(Collectors.joining(" to "));
  }

  private static String geometry(CellSummary summary) {
    Map<String, Double> observed =
        Objects.requireNonNull(summary.shown().studyResults().get(FlashStudy.NAME)).observations();
    double capacityBytes = observed.getOrDefault(FlashProbe.CAPACITY_PAGES, 0.0) * FlashGeometry.PAGE_BYTES;
    double blockBytes = observed.getOrDefault(FlashProbe.BLOCK_PAGES, 0.0) * FlashGeometry.PAGE_BYTES;
    double spareBlocks = observed.getOrDefault(FlashProbe.SPARE_BLOCKS, 0.0);
    return String.format(Locale.ROOT,
        "Drive per node: %,.0f MiB, erase blocks of %,.0f KiB, %.1f %% over-provisioning (%,.0f blocks). "
            + "File-system allocator: %s.",
        capacityBytes / FlashSettings.MIB, blockBytes / 1024, 100 * spareBlocks * blockBytes / capacityBytes,
        spareBlocks,
        variants(summary).stream().map(FlashSettings::allocator).distinct().collect(Collectors.joining(" and ")));
  }

  private static StudyView.Stacks chart(List<CellSummary> summaries, String suffix) {
    FlashVolume.Options variant = variants(summaries.getFirst()).getFirst();
    MetricSpec total = FlashStudy.of(FlashStudy.TOTAL, variant);
    List<StudyView.Bar> bars = new ArrayList<>();
    for (CellSummary summary : summaries) {
      double host = summary.median(total) / summary.median(FlashStudy.of(FlashStudy.DEVICE, variant));
      SequencedMap<String, Double> parts = new LinkedHashMap<>();
      parts.put("Written by the nodes", host);
      parts.put("Relocated by the drive", summary.median(total) - host);
      bars.add(new StudyView.Bar(summary.design(), summary.design(), parts));
    }
    return new StudyView.Stacks(total.title() + suffix, "bytes per client byte", bars, summaries);
  }
}
