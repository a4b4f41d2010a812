package org.rumbench.study.reclaim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Collectors;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.PhaseResult;

/// How much space expired data keeps, and what each design writes to give it back.
public final class ExpiryStudy implements Study {
  static final String NAME = "expiry";
  static final Key<Boolean> TIMELINE = Key.bool(NAME + ".timeline", false,
      "sample disk space and live data every second, as the experiment time-series does");
  private static final String END = "end";
  private static final String CLIENT_WRITTEN = "client-written";
  private static final MetricSpec SPACE = metric("space", "Disk per live byte, mean of the last third", "");
  private static final MetricSpec WRITES = metric("writes", "Bytes written per client byte", "");
  private static final MetricSpec PEAK = metric("peak-disk", "Peak disk", "MB");
  private static final MetricSpec DISK = metric("disk", "Disk at the end", "MB");
  private static final MetricSpec REPAIR_READ = metric(SpaceTimeline.REPAIR_READ, "Read by repairs", "MB");
  private static final MetricSpec LIVE =
      MetricSpec.of(NAME + ".live", "Live data at the end", "MB", Direction.NONE, MetricKind.COUNT);
  private static final MetricSpec INGESTED =
      MetricSpec.of(NAME + "." + CLIENT_WRITTEN, "Written by clients", "MB", Direction.NONE, MetricKind.COUNT);
  private static final String NOTE = "Bytes are per copy: the sum over all nodes divided by N, logs included. In a "
      + "cluster an expired value can be dropped only after the next purge, and each purge runs a repair. A design "
      + "whose disk space still grows, or has dropped only once, has no steady state in this run, so its ratio depends "
      + "on the run's length. The options dropExpired and periodicCompactionMillis add triggers for expired data. "
      + "A design that does not opt in to purging frees nothing in a cluster.";

  private static MetricSpec metric(String key, String title, String unit) {
    return MetricSpec.of(NAME + "." + key, title, unit, Direction.LOWER, MetricKind.COUNT);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(SPACE, WRITES, INGESTED, LIVE, DISK, PEAK, REPAIR_READ);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(TIMELINE);
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    if (TIMELINE.in(settings)) {
      TIMELINE.needs(!settings.target().isExternal(), "one of Rumbench's own targets");
      PhasePlan.requireAny(phases, TIMELINE.name());
      SpaceTimeline.check(settings, TIMELINE);
    }
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    return TIMELINE.in(context.settings())
        ? Optional.of(new ExpiryProbe(new SpaceTimeline(context)))
        : Optional.empty();
  }

  private record ExpiryProbe(SpaceTimeline timeline) implements Probe {
    @Override
    public void onPhaseStart(String phase) {
      timeline.resume();
    }

    @Override
    public void afterPhase(PhaseResult result) {
      timeline.pause(END);
      observations().merge(CLIENT_WRITTEN, result.totals().acknowledgedBytes() / SpaceTimeline.MB, Double::sum);
      observations().put(SpaceTimeline.REPAIR_READ, timeline.repairRead());
    }

    @Override
    public Map<String, Double> observations() {
      return timeline.observations();
    }
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    NavigableMap<Double, Double> disk = SpaceTimeline.series(observations, SpaceTimeline.DISK);
    NavigableMap<Double, Double> live = SpaceTimeline.series(observations, SpaceTimeline.LIVE);
    if (disk.isEmpty() || live.isEmpty()) {
      return List.of();
    }
    double ingested = observations.getOrDefault(CLIENT_WRITTEN, Double.NaN);
    double written = observations.getOrDefault(SpaceTimeline.key(SpaceTimeline.WRITTEN, END), Double.NaN);
    return List.of(
        new MetricValue(SPACE, lastThird(disk) / lastThird(live)),
        new MetricValue(WRITES, written / ingested),
        new MetricValue(INGESTED, ingested),
        new MetricValue(LIVE, live.lastEntry().getValue()),
        new MetricValue(DISK, disk.lastEntry().getValue()),
        new MetricValue(PEAK, Collections.max(disk.values())),
        new MetricValue(REPAIR_READ, observations.getOrDefault(SpaceTimeline.REPAIR_READ, Double.NaN)));
  }

  private static double lastThird(NavigableMap<Double, Double> series) {
    return series.tailMap(series.lastKey() * 2 / 3).values().stream().mapToDouble(value -> value).average().orElse(0);
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    Map<String, List<CellSummary>> byPoint =
        summaries.stream().collect(Collectors.groupingBy(CellSummary::pointName, LinkedHashMap::new, Collectors.toList()));
    StringBuilder finding = new StringBuilder();
    List<StudyView.Block> blocks = new ArrayList<>();
    byPoint.forEach((point, own) -> {
      TimelineView view = new TimelineView(NAME, own);
      String at = point.isEmpty() ? "" : " (" + point + ")";
      // The first point is the main comparison; the table has the others.
      if (finding.isEmpty()) {
        finding.append(view.ranking("Disk space per live byte in the last third of the run" + at, "%.1f", each -> each.median(SPACE)))
            .append(view.ranking("Peak disk space", "%,.0f MB", each -> each.median(PEAK)))
            .append(view.ranking("Bytes written per client byte and copy", "%.1f", each -> each.median(WRITES)));
      }
      finding.append(view.ranking("Still as large as everything that clients wrote" + at, "%,.0f MB",
          each -> each.median(DISK) >= each.median(INGESTED) ? each.median(DISK) : Double.NaN));
      view.chart(SpaceTimeline.DISK, "Disk space per copy" + at, "MB").ifPresent(blocks::add);
      view.chart(SpaceTimeline.WRITTEN, "Bytes written per copy, cumulative" + at, "MB").ifPresent(blocks::add);
    });
    blocks.add(StudyView.MetricTable.of("Space and writes", summaries, metrics()));
    blocks.add(new StudyView.Note(NOTE));
    return new StudyView(NAME, "The space of expired data", finding.toString().strip(), true, blocks);
  }
}
