package org.rumbench.study.slow;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.cluster.trace.CallOverlaps;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.NodeDirectories;
import org.rumbench.harness.targets.OperationPaths;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.Phase;
import org.rumbench.result.StoredRun;
import org.rumbench.result.StudyResult;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// Why was it slow? The mean response time of the slowest 1 % of requests, by cause.
///
/// The metrics are `TIMED`, not `LATENCY`, so that an overloaded cell still shows its causes. They get no verdict.
public final class SlowRequestStudy implements Study {
  static final String NAME = TailSimulation.STUDY;
  /// Follows the name of a phase in an observation that older runs lack: their split and stalls cover every round.
  static final String OMITS_DROPPED_ROUNDS = ".omitsDroppedRounds";
  /// Fewer slow requests are too few to split.
  static final int MIN_SLOW_REQUESTS = 10;
  static final MetricSpec REQUESTS = metric("requests", "Slow requests", "");
  static final MetricSpec MEAN = metric("mean", "Mean response time", "ms");
  static final MetricSpec STORAGE_SHARE = metric("storage-share", "Storage fraction", "%");
  static final MetricSpec UNATTRIBUTED_SHARE = metric("unattributed-share", "Unattributed fraction", "%");
  static final MetricSpec BACKGROUND_SLOW = metric("background-slow", "Slow requests during flush or compaction", "%");
  static final MetricSpec BACKGROUND_ALL = metric("background-all", "All requests during flush or compaction", "%");
  private static final Key<String> SETTING = Key.choice("slowRequests", "off",
      List.of("off", "open-loop", "all", Phase.RUN),
      "phases in which the response time of the slowest 1 % of requests is split by cause")
      .onlyIf(settings -> !settings.target().hasNodeProcesses(), "requests are not traced across processes")
      .with(Key.Trait.SWITCH);

  /// For the service loader.
  public SlowRequestStudy() {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(SETTING);
  }

  @Override
  public List<MetricSpec> metrics() {
    List<MetricSpec> metrics = new ArrayList<>(List.of(REQUESTS, MEAN));
    Stream.of(LatencyCause.values()).map(SlowRequestStudy::metric).forEach(metrics::add);
    metrics.addAll(List.of(UNATTRIBUTED_SHARE, BACKGROUND_SLOW, BACKGROUND_ALL, STORAGE_SHARE));
    return metrics;
  }

  static MetricSpec metric(LatencyCause cause) {
    String title = switch (cause) {
      case DRIVER_QUEUE -> "driver queue";
      case NETWORK -> "network and event loop";
      case LANE_QUEUE -> "lane queue";
      case ENGINE_CPU -> "engine CPU";
      case STORAGE_READ -> "storage reads";
      case STORAGE_WRITE -> "storage writes";
      case FSYNC -> "fsync";
      case WRITE_STALL -> "write stall";
      case BACKPRESSURE -> "backpressure";
      case GC_PAUSE -> "GC pause";
      case BEHIND_COMPACTION -> "behind compaction I/O";
      case BEHIND_FLUSH -> "behind flush I/O";
      case BEHIND_VALUE_LOG_GC -> "behind value-log GC I/O";
      case BEHIND_REPAIR -> "behind repair I/O";
      case BEHIND_READS -> "behind other reads";
      case BEHIND_LOG -> "behind log write-back";
      case UNATTRIBUTED -> "unattributed";
    };
    return metric(cause.name().toLowerCase(Locale.ROOT).replace('_', '-'), title, "ms");
  }

  private static MetricSpec metric(String key, String title, String unit) {
    return MetricSpec.of(NAME + "." + key, title, unit, Direction.NONE, MetricKind.TIMED);
  }

  /// A metric in one phase; any phase but `run` is its label.
  static MetricSpec in(String phase, MetricSpec metric) {
    return (phase.equals(Phase.RUN) ? metric : metric.labelled(phase)).inPhase(phase);
  }

  @Override
  public boolean needsTracing(Configuration settings) {
    return !SETTING.in(settings).equals("off");
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    Configuration settings = context.settings();
    OperationPaths paths = context.target().paths();
    if (paths == null || !needsTracing(settings)) {
      return Optional.empty();
    }
    Predicate<String> isSelected = phase -> switch (SETTING.in(settings)) {
      case "all" -> true;
      case Phase.RUN -> phase.equals(Phase.RUN);
      default -> !settings.text(phase + ".arrival").equals("closed");
    };
    boolean hasRealDisk = !settings.target().hasVirtualTime() && !settings.text("storage").equals("memory");
    SlowRequestProbe probe = new SlowRequestProbe(
        paths, isSelected,
        new GcWindows(paths.tracer()::nanos, context.time()::totalGcPauseNanos),
        new CallOverlaps(paths.tracer(), hasRealDisk), context.target().account() == null,
        hasRealDisk || DeviceSettings.isOn(settings));
    context.driver().observe(probe);
    return Optional.of(probe);
  }

  /// What a run stores of a phase, for [#derive].
  static Map<String, Double> observations(String phase, PhaseTail tail, boolean hasBackgroundEvents) {
    Map<String, Double> values = new LinkedHashMap<>();
    values.put(phase + ".requests", (double) tail.requests());
    values.put(phase + ".slowRequests", (double) tail.slowRequests());
    if (hasBackgroundEvents) {
      values.put(phase + ".duringBackgroundWork", (double) tail.duringBackgroundWork());
      values.put(phase + ".slowDuringBackgroundWork", (double) tail.slowDuringBackgroundWork());
    }
    tail.meanNanos().forEach((cause, nanos) -> values.put(phase + ".meanNanos." + cause, (double) nanos));
    return values;
  }

  /// Whether the split and the stalls of a phase leave out its dropped rounds.
  static boolean omitsDroppedRounds(Cell cell, String phase) {
    StudyResult result = cell.studyResults().get(NAME);
    return result != null && result.observations().containsKey(phase + OMITS_DROPPED_ROUNDS);
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    List<MetricValue> values = new ArrayList<>();
    for (Phase each : cell.phases()) {
      String phase = each.name();
      Function<String, Double> observed = key -> observations.getOrDefault(phase + "." + key, Double.NaN);
      double slow = observed.apply("slowRequests");
      values.add(new MetricValue(in(phase, REQUESTS), slow));
      // An external engine's I/O and stalls are not traced, and would count as its CPU time.
      if (slow >= MIN_SLOW_REQUESTS && !cell.hasMark(MarkKind.OWN_COUNTERS)) {
        double meanNanos = 0;
        double storageNanos = 0;
        for (LatencyCause cause : LatencyCause.values()) {
          double nanos = observed.apply("meanNanos." + cause);
          values.add(new MetricValue(in(phase, metric(cause)), nanos / 1e6));
          double part = cause.needsDevice() && Double.isNaN(nanos) ? 0 : nanos;
          meanNanos += part;
          storageNanos += CauseGroup.of(cause) == CauseGroup.STORAGE ? part : 0;
        }
        values.add(new MetricValue(in(phase, MEAN), meanNanos / 1e6));
        values.add(new MetricValue(in(phase, UNATTRIBUTED_SHARE),
            100 * observed.apply("meanNanos." + LatencyCause.UNATTRIBUTED) / meanNanos));
        values.add(new MetricValue(in(phase, BACKGROUND_SLOW),
            100 * observed.apply("slowDuringBackgroundWork") / slow));
        values.add(new MetricValue(in(phase, BACKGROUND_ALL),
            100 * observed.apply("duringBackgroundWork") / observed.apply("requests")));
        values.add(new MetricValue(in(phase, STORAGE_SHARE), 100 * storageNanos / meanNanos));
      }
    }
    return values;
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    boolean hasOwnDisks = !run.record().provenance().configuration().getOrDefault(NodeDirectories.KEY, "-").equals("-");
    return SlowRequestView.of(summaries, run.record().floor(), hasOwnDisks);
  }
}
