package org.rumbench.harness.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.rumbench.analysis.text.Units;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.DataSize;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.StoreSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.WorkloadSpec;

/// Compares what the warm-up writes with a design's write buffer.
final class WriteBuffers {
  /// Then the warm-up spans several compactions.
  private static final int BUFFERS_PER_SLICE = 2;
  private static final double MIB = 1 << 20;

  private WriteBuffers() {}

  /// A notice for each size of buffer that seldom fills, with its designs.
  static List<String> notices(List<PlannedCell> cells) {
    Map<String, Set<String>> designsByNotice = new LinkedHashMap<>();
    for (PlannedCell cell : cells) {
      if (cell.repeat() == 1 && !cell.configuration().target().isExternal()) {
        Engines.all(cell.configuration().texts()).stream().filter(design -> design.name().equals(cell.design()))
            .flatMap(design -> notice(design, cell).stream())
            .forEach(notice -> designsByNotice.computeIfAbsent(notice, _ -> new TreeSet<>()).add(cell.design()));
      }
    }
    return designsByNotice.entrySet().stream().map(each -> String.join(", ", each.getValue()) + ": " + each.getKey())
        .toList();
  }

  private static Optional<String> notice(EngineFactory design, PlannedCell cell) {
    Configuration settings = cell.configuration();
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    EffectiveOptions effective = StoreSettings.effectiveOptions(design, settings);
    EngineOptions options = new EngineOptions(effective.texts());
    double recordBytes = (double) spec.meanRecordBytes();
    double separationBytes = DataSize.bytesOf(options, "separationThresholdBytes");
    boolean hasValueLog = separationBytes > 0 && separationBytes < recordBytes;
    CellScript script = cell.script();
    List<CellScript.Step> slices =
        script.steps(script.ageingReplacesWrites(spec) ? CellScript.Kind.AGEING : CellScript.Kind.COUNTED);
    double sliceBytes =
        CellScript.writes(slices) / Math.max(1, slices.size()) * recordBytes / MemoryBudget.nodesPerCopy(settings);
    double bufferBytes = DataSize.flushBytes(effective);
    if (sliceBytes == 0 || sliceBytes >= bufferBytes || hasValueLog || spec.replay() != null) {
      return Optional.empty();
    }
    return Optional.of(String.format(Locale.ROOT,
        "the write buffer of %s MiB fills too seldom, because a tenth of the counted writes is only %s MiB; "
            + "for its amplification, set workload.records to at least %d",
        Units.number(bufferBytes / MIB), Units.number(sliceBytes / MIB),
        (long) Math.ceil(spec.records() * BUFFERS_PER_SLICE * bufferBytes / sliceBytes)));
  }
}
