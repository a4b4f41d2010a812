package org.rumbench.study.reclaim;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.StudyPlan.Need;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.RequestDistribution;
import org.rumbench.workload.WorkloadSpec;

/// What deleting a share of the data costs, and which step gives the space back. Each stage is a phase of that name.
public final class DeleteStudy implements Study {
  static final String NAME = "deletes";
  static final Key<Double> SHARE =
      Key.decimal(NAME + ".share", "0", "fraction of the records that the experiment delete-cost deletes; 0: off");
  static final String BEFORE = "before";
  static final String DELETING = "deleting";
  static final String DELETED = "deleted";
  static final String PURGED = "purged";
  static final String COMPACTED = "compacted";
  static final List<String> STAGES = List.of(BEFORE, DELETING, DELETED, PURGED, COMPACTED);
  private static final MetricSpec PURGE_READ =
      megabytes(SpaceTimeline.REPAIR_READ, "Read by the purge's repair", Direction.LOWER);
  private static final MetricSpec DISK = megabytes(SpaceTimeline.DISK, "Disk", Direction.LOWER);
  private static final MetricSpec LIVE = megabytes(SpaceTimeline.LIVE, "Live data", Direction.NONE);
  private static final MetricSpec WRITTEN = megabytes(SpaceTimeline.WRITTEN, "Written so far", Direction.LOWER);
  private static final MetricSpec SCAN =
      MetricSpec.of(NAME + "." + SpaceTimeline.SCAN, "Scan p50", "ms", Direction.LOWER, MetricKind.LATENCY);
  private static final String NOTE = "Stages: deleted follows a flush and the compactions that the design starts by "
      + "itself; purged, a purge of the tombstones; compacted, a manual full compaction. Bytes are per copy: the sum "
      + "over all nodes divided by N. Disk space includes preallocated log segments. A compaction drops a deleted "
      + "value without a purge, which frees only the tombstone. Whether the deletes trigger that compaction depends on "
      + "the store's size and on the design's thresholds, so the ranking can differ at another size or share.";

  private static MetricSpec megabytes(String key, String title, Direction direction) {
    return MetricSpec.of(NAME + "." + key, title, "MB", direction, MetricKind.COUNT);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(DISK, LIVE, WRITTEN, SCAN, PURGE_READ);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(SHARE);
  }

  @Override
  public Optional<StudyPlan> plan(Configuration settings) {
    return StudyPlan.of(SHARE, Need.GENERATED_WORKLOAD, Need.PURGE);
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    if (SHARE.in(settings) == 0) {
      return;
    }
    WorkloadSpec workload = WorkloadSettings.workload(settings);
    SHARE.needs(SHARE.in(settings) < 1, "a value below 1");
    SHARE.needs(settings.text("version.mode").equals("last-write-wins"), "version.mode=last-write-wins");
    SHARE.needs(phases.stream().map(PhasePlan::name).filter(STAGES::contains).toList().equals(STAGES),
        "the phases " + String.join(", ", STAGES));
    SHARE.needs(workload.mix().delete() > 0, "deleteproportion above 0");
    SHARE.needs(workload.mix().isDeleteOldest() || workload.requests().distribution() == RequestDistribution.UNIFORM,
        "workload.distribution=uniform, or deleteorder=oldest");
    SHARE.needs(settings.doubleOf("workload.overwrites") == 0, "workload.overwrites=0");
    SHARE.needs(StoreKeys.PURGE_INTERVAL.in(settings) == 0, StoreKeys.PURGE_INTERVAL + "=0");
    SpaceTimeline.check(settings, SHARE);
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    return SHARE.in(context.settings()) > 0 ? Optional.of(new DeleteProbe(context)) : Optional.empty();
  }

  private static MetricSpec at(MetricSpec metric, String stage) {
    return metric.labelled(stage).inPhase(stage);
  }

  private static List<MetricSpec> rows() {
    return Stream.of(
            Stream.of(BEFORE, DELETED).map(stage -> at(LIVE, stage)),
            Stream.of(BEFORE, DELETED, PURGED, COMPACTED).map(stage -> at(DISK, stage)),
            Stream.of(DELETED, PURGED, COMPACTED).map(stage -> at(WRITTEN, stage)),
            STAGES.stream().map(stage -> at(SCAN, stage)),
            Stream.of(PURGE_READ))
        .flatMap(group -> group).toList();
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    return rows().stream().map(metric ->
        new MetricValue(metric, observations.getOrDefault(metric.key().substring(NAME.length() + 1), Double.NaN)))
        .toList();
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    TimelineView view = new TimelineView(NAME, summaries);
    String shares = summaries.stream().map(each -> 100 * (1 - ratio(each, LIVE, DELETED))).filter(Double::isFinite)
        .map(percent -> Long.toString(Math.round(percent))).distinct().collect(Collectors.joining(" or "));
    String finding = view.ranking("Disk space still in use after deleting " + shares + " % of the data",
            "%.0f %%", each -> 100 * ratio(each, DISK, DELETED))
        + view.ranking("After purging the tombstones", "%.0f %%", each -> 100 * ratio(each, DISK, PURGED))
        + view.ranking("Written so far, per copy", "%,.1f MB", each -> each.median(at(WRITTEN, PURGED)))
        + view.ranking("Space after a full compaction", "%.0f %%", each -> 100 * ratio(each, DISK, COMPACTED))
        + view.ranking("Median scan latency over the tombstones, relative to before", "%.1f×", DeleteStudy::slowdown);
    String modelled = summaries.getFirst().shown().target().equals("simulated") ? " (modelled)" : "";
    List<StudyView.Block> blocks = new ArrayList<>();
    view.chart(SpaceTimeline.DISK, "Disk space per copy", "MB").ifPresent(blocks::add);
    view.chart(SpaceTimeline.SCAN, "Median scan latency" + modelled, "ms").ifPresent(blocks::add);
    view.chart(SpaceTimeline.WRITTEN, "Bytes written per copy, cumulative", "MB").ifPresent(blocks::add);
    blocks.add(StudyView.MetricTable.of("At the end of each stage", summaries, rows()));
    blocks.add(new StudyView.Note(NOTE));
    return new StudyView(NAME, "The cost of deletes", finding.strip(), true, blocks);
  }

  /// NaN unless both latencies were measured without a warning.
  private static double slowdown(CellSummary summary) {
    boolean isSound = !summary.shown().target().equals("simulated")
        && Stream.of(BEFORE, DELETED).allMatch(stage -> summary.warnings(Metric.stored(at(SCAN, stage))).isEmpty());
    return isSound ? ratio(summary, SCAN, DELETED) : Double.NaN;
  }

  private static double ratio(CellSummary summary, MetricSpec metric, String stage) {
    return summary.median(at(metric, stage)) / summary.median(at(metric, BEFORE));
  }
}
