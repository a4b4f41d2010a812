package org.rumbench.study.adapter;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.engine.OwnAccount;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// The work of the adapter that gives an external engine versions and tombstones, which our designs have built in.
public final class AdapterStudy implements Study {
  private static final String NAME = "adapter";
  private static final double MIB = 1 << 20;
  private static final MetricSpec LOOKUPS = metric("lookups", "Writes that first read the stored version", "%");
  private static final MetricSpec SWEPT = metric("swept", "Scanned for purging and cleanup", "MiB");
  private static final MetricSpec REMOVED = metric("removed", "Records removed by those scans", "");
  private static final MetricSpec MEMORY = metric("memory", "Memory for version bounds", "MiB");
  private static final MetricSpec RECOVERY = metric("recovery-scan", "Recovery spent finding the highest version", "s");

  private static MetricSpec metric(String key, String title, String unit) {
    return MetricSpec.of(NAME + "." + key, title, unit, Direction.NONE, MetricKind.TIMED);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(LOOKUPS, SWEPT, REMOVED, MEMORY, RECOVERY);
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    if (context.settings().target().isExternal() || context.settings().target().isBare()
        || !Engines.named(context.cell().design(), context.settings()).isOutside()) {
      return Optional.empty();
    }
    Map<String, Double> observations = new HashMap<>();
    return Optional.of(new Probe() {
      @Override
      public void afterSettle(List<NodeSample> nodes) {
        Optional.ofNullable(context.target().account())
            .ifPresent(own -> own.adapter().forEach((name, count) -> observations.put(name, count.doubleValue())));
      }

      @Override
      public Map<String, Double> observations() {
        return observations;
      }
    });
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    ToDoubleFunction<String> count = name -> observations.getOrDefault(name, Double.NaN);
    return List.of(
        new MetricValue(LOOKUPS, 100 * count.applyAsDouble(OwnAccount.LOOKUPS) / count.applyAsDouble(OwnAccount.WRITES)),
        new MetricValue(SWEPT, count.applyAsDouble(OwnAccount.SWEPT_BYTES) / MIB),
        new MetricValue(REMOVED, count.applyAsDouble(OwnAccount.REMOVED)),
        new MetricValue(MEMORY, count.applyAsDouble(OwnAccount.MEMORY_BYTES) / MIB),
        new MetricValue(RECOVERY, count.applyAsDouble(OwnAccount.RECOVERY_SCAN_NANOS) / 1e9));
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    return new StudyView(NAME, "External engines as replicas", "", false, List.of(
        StudyView.MetricTable.of("The adapter's work on all nodes, since their last start", summaries, metrics()),
        new StudyView.Note("These engines know no versions. A write is blind unless a higher version may be stored. "
            + "Tombstones are records until a scan removes them after a purge, and after a kill all records are read for "
            + "their highest version. Our designs need neither scan. What the scans and repairs read from files is not "
            + "counted for RocksDB.")));
  }
}
