package org.rumbench.report;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.FileReads;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.ReadsBeforeWrites;
import org.rumbench.analysis.text.PhaseNames;
import org.rumbench.report.draw.BarChart;
import org.rumbench.report.draw.Choice;
import org.rumbench.report.draw.Figures;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.ForecastFigure;
import org.rumbench.result.Layer;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MemoryUse;
import org.rumbench.result.Phase;
import org.rumbench.result.PurposeRatio;
import org.rumbench.result.ShapeLevel;
import org.rumbench.result.SpaceUse;
import org.rumbench.result.StallTotal;
import org.rumbench.result.TableReads;
import org.rumbench.result.TableWrites;
import org.rumbench.result.TreeShape;
import org.rumbench.result.WriteAmplification;

/// Where the bytes went: write amplification by purpose, then what reads touch, and what space and memory cost.
final class AmplificationSection {
  private AmplificationSection() {}

  static String html(View view) {
    Choice choice = new Choice("amplification", "Counted where and when");
    for (Layer layer : List.of(Layer.ENGINE, Layer.CLUSTER)) {
      List<String> points = List.of(Phase.WARM_UP, Amplification.SETTLED, Amplification.BURST);
      for (String point : view.isLarge() ? points.subList(0, hasWarmUp(view) ? 1 : 2) : points) {
        writes(view, choice, layer, point);
      }
    }
    return choice.html() + Page.folded("Explanation, trade-offs, reads, space and memory",
        explanation(view) + IntervalTable.html(view) + PhaseTables.bytesHtml(view)
        + (view.points().size() == 1 ? TradeSection.html(view) : "") + CopiesTable.html(view)
        + tableWrites(view) + reads(view).html() + readsBeforeWrites(view)
        + space(view).html() + memory(view).html() + forecasts(view) + stalls(view) + shapes(view));
  }

  /// Why an LSM tree writes what it does, and for which size that holds.
  private static String explanation(View view) {
    List<String> sizes = new ArrayList<>();
    boolean hasCompaction = false;
    boolean hasLevels = false;
    for (CellSummary summary : view.summaries()) {
      List<String> purposes = first(summary).comparable(Layer.ENGINE).map(Amplification::write).stream()
          .flatMap(write -> write.purposes().stream()).map(PurposeRatio::purpose).toList();
      hasCompaction |= purposes.stream().anyMatch(purpose -> WriteCause.of(purpose) == WriteCause.COMPACTION);
      Map<String, String> settings = view.run().provenance().configuration();
      hasLevels |= settings.containsKey("engine." + summary.design() + ".dynamicLevels");
      String memtable = settings.get("engine." + summary.design() + ".memtableBytes");
      // A sweep point may override the setting.
      if (memtable != null && summary.sweep().isEmpty() && !first(summary).hasMark(MarkKind.OWN_COUNTERS)) {
        summary.estimate(Metric.DATA_PER_NODE).ifPresent(data -> sizes.add(
            summary.design() + ": " + Text.number(data.median()) + " MiB per node, memtableBytes=" + memtable));
      }
    }
    if (!hasCompaction) {
      return "";
    }
    return Page.paragraph("note", "These values hold for the sizes of this run"
        + (sizes.isEmpty() ? "" : " (" + String.join("; ", sizes) + ")") + ". An LSM tree writes a record to the WAL, "
        + "flushes it unless it is overwritten in the memtable, and rewrites it in each compaction. More data or "
        + "smaller memtables mean more compactions per record.")
        + (!hasLevels ? "" : Page.paragraph("note", "A leveled compaction rewrites every SSTable of the next level "
            + "that overlaps its input. With scattered keys, moving a byte down therefore costs about the size ratio "
            + "of the two levels. With dynamicLevels the tree grows upward from the last level (6), so a small store "
            + "compacts level 0 straight into the last levels and leaves those between empty."));
  }

  private static boolean hasWarmUp(View view) {
    return view.summaries().stream().anyMatch(each -> first(each).amplification(Layer.ENGINE, Phase.WARM_UP).isPresent());
  }

  private static void writes(View view, Choice choice, Layer layer, String point) {
    List<BarChart.Bar> bars = new ArrayList<>();
    boolean isSteady = point.equals(Phase.WARM_UP)
        && view.summaries().stream().anyMatch(each -> first(each).steadyWindow().isPresent());
    Table table = new Table("Write amplification by purpose, × of accepted client bytes",
        List.of("design", "part of the bar", "purpose", "class",
            isSteady ? "written in the whole phase" : "written",
            isSteady ? "× of accepted, steady state" : "× of accepted"));
    Set<WriteCause> used = EnumSet.noneOf(WriteCause.class);
    SequencedMap<CellSummary, WriteAmplification> writes = new LinkedHashMap<>();
    view.summaries().forEach(summary -> first(summary).amplification(layer, point).map(Amplification::write)
        .filter(write -> write.perClientByte() != null && !first(summary).lacksWriteAmplification())
        .ifPresent(write -> writes.put(summary, write)));
    boolean isOfOnePoint = writes.keySet().stream().map(CellSummary::sweep).distinct().count() == 1;
    writes.forEach((summary, write) -> {
      Map<WriteCause, Double> ratios = new EnumMap<>(WriteCause.class);
      for (PurposeRatio purpose : ordered(write.purposes())) {
        double ratio = orZero(write.shareOf(purpose::equals));
        ratios.merge(WriteCause.of(purpose.purpose()), ratio, Double::sum);
        table.row(summary.name(), List.of(WriteCause.of(purpose.purpose()).title(), title(purpose.purpose()),
            purpose.rollUp().name().toLowerCase(Locale.ROOT),
            Text.bytes(purpose.issuedBytes()), Text.number(ratio)));
      }
      used.addAll(ratios.keySet());
      String label = isOfOnePoint && AgedStore.isAgeing(summary.shown()) ? summary.design() : summary.name();
      bars.add(new BarChart.Bar(label, Svg.design(view.style(summary.design())), ratios.entrySet().stream()
          .map(each -> new BarChart.Part(each.getKey().title(), each.getKey().style(), each.getValue())).toList()));
    });
    if (bars.isEmpty()) {
      return;
    }
    List<Figures.Key> legend = WarningLegend.append(
        used.stream().map(cause -> new Figures.Key("bar " + cause.style(), cause.title())).toList(),
        view.summaries().stream().map(CellSummary::shownRepeat).toList(),
        List.of(point.equals(Phase.LOAD) ? Metric.ENGINE_WRITE_LOAD : Metric.ENGINE_WRITE));
    String where = layer.name().toLowerCase(Locale.ROOT) + ", ";
    String name = where + (point.equals(Phase.WARM_UP) ? "equal work" : point);
    BarChart chart = new BarChart("Write amplification by purpose, " + name, "bytes written per client byte accepted", bars);
    String option = where + (point.equals(Phase.WARM_UP) ? "the same operations for all" : point);
    choice.add(option, view.figures().wide("Write amplification by purpose: " + name
        + (view.run().experiment().repeats() > 1 ? ". First complete repeat of each cell." : ""),
        view.conditions().of(List.copyOf(writes.keySet())), legend, chart, table));
  }

  private static List<PurposeRatio> ordered(List<PurposeRatio> purposes) {
    return purposes.stream().sorted((a, b) -> a.rollUp().compareTo(b.rollUp())).toList();
  }

  /// What stores wrote that do not count their commit log.
  private static String tableWrites(View view) {
    Table table = new Table("Bytes written per replica by the store's own counters, which omit the WAL: not comparable "
        + "with write amplification", List.of("design", "point", "flushed",
        "compacted", "client bytes", "× of client bytes", "SSTables per read"));
    for (CellSummary summary : view.summaries()) {
      for (Amplification each : first(summary).amplifications()) {
        TableWrites writes = each.tableWrites();
        TableReads reads = each.tableReads();
        if (writes != null && each.layer() == Layer.ENGINE) {
          table.row(summary.name(), List.of(each.point().equals(Phase.WARM_UP) ? "equal work" : each.point(),
              Text.bytes(writes.flushedBytes()), Text.bytes(writes.compactedBytes()), Text.bytes(writes.clientBytes()),
              ratio(writes.writtenOverClientRatio()), reads == null ? "–" : ratio(reads.tablesPerRead())));
        }
      }
    }
    return table.isEmpty() ? "" : table.html();
  }

  private static Table reads(View view) {
    Table table = new Table("Read amplification, settled, per point read; cache hits included; page cache: "
        + view.run().provenance().cache().name().toLowerCase(Locale.ROOT), List.of("design", "layer", "point reads",
        "runs out of range", "filters probed", "false positives", "sources consulted", "blocks touched", "cache hits", "file bytes requested",
        "bytes read per byte returned"));
    for (CellSummary summary : view.summaries()) {
      for (Layer layer : List.of(Layer.ENGINE, Layer.CLUSTER)) {
        first(summary).amplification(layer, Amplification.SETTLED).map(Amplification::read)
            .filter(_ -> FileReads.areDescribed(first(summary))).ifPresent(read ->
            table.row(summary.name(), List.of(layer.name().toLowerCase(Locale.ROOT), Text.count(read.pointReads()),
                ratio(read.runsOutOfRangePerRead()), ratio(read.filtersPerRead()),
                ratio(read.filterFalsePositivesPerRead()), ratio(read.sourcesPerRead()), ratio(read.blocksPerRead()),
                ratio(read.cacheHitsPerRead()), ratio(read.requestedBytesPerRead()),
                ratio(read.transferredOverReturnedRatio()))));
      }
    }
    return table;
  }

  /// Shown once a replica had to look before it wrote.
  private static String readsBeforeWrites(View view) {
    Table table = new Table("Read before write: file reads to merge a write with the stored versions, excluding client "
        + "reads. Engine: per replica write; cluster: all replicas, per client write",
        List.of("design", "layer", "writes", "file reads per write", "file bytes per write"));
    boolean isUsed = false;
    for (CellSummary summary : view.summaries()) {
      Cell cell = first(summary);
      for (Layer layer : List.of(Layer.ENGINE, Layer.CLUSTER)) {
        ReadsBeforeWrites reads = ReadsBeforeWrites.of(cell, layer).orElse(null);
        isUsed |= reads != null && reads.fileReads() > 0;
        List<Table.Value> values = new ArrayList<>(List.of(Table.Value.of(layer.name().toLowerCase(Locale.ROOT))));
        if (reads == null) {
          values.addAll(List.of(new Table.Value("–", ReadsBeforeWrites.unknown(cell, layer), "grey"),
              Table.Value.of("–"), Table.Value.of("–")));
        } else {
          values.addAll(Stream.of(Text.count(reads.writes()), Text.number(reads.readsPerWrite()),
              Text.number(reads.bytesPerWrite())).map(Table.Value::of).toList());
        }
        table.rowOf(Table.Value.of(summary.name()), values);
      }
    }
    return isUsed ? table.html() : "";
  }

  private static Table space(View view) {
    Table table = new Table("Space: allocated bytes of all data files over live key and value bytes", List.of("design",
        "engine, settled ×", "engine, burst ×", "cluster, settled ×", "cluster, burst ×", "settled", "burst", "peak",
        "average"));
    for (CellSummary summary : view.summaries()) {
      Cell cell = first(summary);
      SpaceUse space = cell.space();
      if (space != null && !AgedStore.isPrepared(cell) && !cell.hasUncountedFiles()) {
        table.row(summary.name(), List.of(spaceRatio(cell, Layer.ENGINE, Amplification.SETTLED),
            spaceRatio(cell, Layer.ENGINE, Amplification.BURST), spaceRatio(cell, Layer.CLUSTER, Amplification.SETTLED),
            spaceRatio(cell, Layer.CLUSTER, Amplification.BURST), Text.bytes(space.settledBytes()),
            Text.bytes(space.burstBytes()), Text.bytes(space.peakBytes()), Text.bytes(space.averageBytes())));
      }
    }
    return table;
  }

  private static Table memory(View view) {
    Set<String> parts = new LinkedHashSet<>();
    for (CellSummary summary : view.summaries()) {
      first(summary).amplification(Layer.ENGINE, Amplification.SETTLED).map(Amplification::memory)
          .ifPresent(each -> parts.addAll(each.bytesByPart().keySet()));
    }
    List<String> header = new ArrayList<>(List.of("design", "data per node, MiB", "device reads, MiB",
        "× of live bytes", "total", "peak"));
    header.addAll(parts);
    Table table = new Table("Data, device reads in the measured phases, and the memory of all engines by part, "
        + "settled. Index, filter and key directory grow with the number of keys", header);
    for (CellSummary summary : view.summaries()) {
      if (first(summary).lacksMemory()) {
        continue;
      }
      first(summary).amplification(Layer.ENGINE, Amplification.SETTLED).map(Amplification::memory).ifPresent(memory -> {
        MemoryUse use = first(summary).memory();
        List<String> values = new ArrayList<>(List.of(
            Text.number(Metric.DATA_PER_NODE.of(first(summary)).orElse(Double.NaN)),
            Text.number(Metric.DEVICE_READ.of(first(summary)).orElse(Double.NaN)), ratio(memory.residentOverLiveRatio()),
            Text.bytes(memory.totalBytes()), use == null ? "–" : Text.bytes(use.peakBytes())));
        parts.forEach(part -> values.add(Text.bytes(memory.bytesByPart().getOrDefault(part, 0L))));
        table.row(summary.name(), values);
      });
    }
    return table;
  }

  private static String forecasts(View view) {
    Table table = new Table("Forecast and measured: the design's cost model assumes uniform overwrites and "
        + "no compaction backlog", List.of("design", "metric", "forecast", "measured", "measured / forecast"));
    for (CellSummary summary : view.summaries()) {
      List<ForecastFigure> figures = first(summary).forecasts();
      for (ForecastFigure each : figures == null ? List.<ForecastFigure>of() : figures) {
        table.row(summary.name(), List.of(title(each.kind().name()), Text.number(each.forecast()),
            ratio(each.measured()), ratio(each.measuredOverForecastRatio())));
      }
    }
    return table.isEmpty() ? "" : table.html();
  }

  private static String stalls(View view) {
    Table table = new Table("Write stalls by cause, from loaded to settled, all engines together; first complete repeat",
        List.of("design", "cause", "stalls", "seconds"));
    for (CellSummary summary : view.summaries()) {
      List<StallTotal> totals = first(summary).stalls();
      for (StallTotal each : totals == null ? List.<StallTotal>of() : totals) {
        if (each.stallCount() > 0) {
          table.row(summary.name(),
              List.of(stallCause(each.cause()), Text.count(each.stallCount()), Text.number(each.stallSeconds())));
        }
      }
    }
    return table.isEmpty() ? "" : table.html();
  }

  private static String stallCause(String stored) {
    return switch (stored) {
      case "debt" -> "compaction backlog";
      case "collections" -> "value-log GC backlog";
      default -> stored;
    };
  }

  private static String shapes(View view) {
    Table table = new Table("Files by level, tier or kind, all engines together", List.of("design", "point", "level",
        "files", "bytes"));
    for (CellSummary summary : view.summaries()) {
      for (TreeShape shape : first(summary).shapes()) {
        for (ShapeLevel level : shape.levels()) {
          table.row(summary.name(), List.of(
              PhaseNames.of(shape.point()), level.level(), Text.count(level.files()), Text.bytes(level.bytes())));
        }
      }
    }
    return table.isEmpty() ? "" : "<details class=\"list\"><summary>Tree shape</summary>\n" + table.html()
        + "</details>\n";
  }

  private static Cell first(CellSummary summary) {
    return summary.shown();
  }

  private static String spaceRatio(Cell cell, Layer layer, String point) {
    return cell.amplification(layer, point).map(each -> ratio(each.space().allocatedOverLiveRatio())).orElse("–");
  }

  private static String ratio(@Nullable Double ratio) {
    return ratio == null ? "–" : Text.number(ratio);
  }

  private static double orZero(@Nullable Double ratio) {
    return ratio == null ? 0 : ratio;
  }

  private static String title(String purpose) {
    return switch (purpose) {
      case "GARBAGE_COLLECTION" -> "value-log GC";
      case "COLLECTION_LOOKUP" -> "value-log GC lookup";
      default -> purpose.toLowerCase(Locale.ROOT).replace('_', ' ');
    };
  }
}
