package org.rumbench.harness.cell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.sizing.ClientThreadSettings;
import org.rumbench.result.Background;
import org.rumbench.result.HistogramLog;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Phase;
import org.rumbench.result.Staleness;
import org.rumbench.result.StalenessStep;
import org.rumbench.result.Steadiness;
import org.rumbench.study.OperationCounts;
import org.rumbench.workload.LatencyHistogram;
import org.rumbench.workload.LatencyPart;
import org.rumbench.workload.LatencySeries;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseResult;

/// Turns what the driver recorded of a phase into the phase's record, and writes the histogram logs that go with it.
final class PhaseRecords {
  private static final int MAX_SIMULATED_INTERVALS = 60;

  private final Path output;
  private final String cellId;
  private final boolean isTrace;
  private final Configuration settings;

  PhaseRecords(Path output, String cellId, boolean isTrace, Configuration settings) {
    this.settings = settings;
    this.output = output;
    this.cellId = cellId;
    this.isTrace = isTrace;
  }

  /// The record of one phase. `beginSeconds` counts from the start of the cell, `targetRate` is negative for a closed
  /// loop, and `probes` is what the harness itself observed meanwhile; empty histograms except the first are left out.
  /// Its background work is counted later, when that has ended.
  Phase record(
      PhaseResult result, String arrival, double beginSeconds, double targetRate, PhaseProbes probes,
      long beginMillis) throws IOException {
    PhaseResult.Totals totals = result.totals();
    double seconds = Math.max(1, totals.endNanos() - totals.startNanos()) / 1e9;
    String name = result.phase().name();
    List<OperationCount> counts = new ArrayList<>();
    for (OperationType type : OperationType.values()) {
      if (result.counts().containsKey(type)) {
        counts.add(OperationCounts.of(type, outcome -> result.count(type, outcome))
            .withCorrectNotFound(result.correctNotFound(type)));
      }
    }
    addLost(counts, totals);
    long ok = counts.stream().mapToLong(OperationCount::successful).sum();
    Span span = new Span(beginMillis, beginMillis + (long) (seconds * 1000));
    List<LatencySummary> latencies = latencies(result, name, span);
    probes.histograms().getFirst().setTag(Phase.HICCUP);
    for (Histogram probe : probes.histograms()) {
      if (probe.getTotalCount() > 0 || probe.getTag().equals(Phase.HICCUP)) {
        latencies.add(write(name, probe.getTag(), LatencyKind.PROBE, span.asLog(probe)));
      }
    }
    if (result.failed().count() > 0) {
      latencies.add(write(name, Phase.NOT_OK, LatencyKind.PROBE, span.asLog(result.failed().copy())));
    }
    long updateReads = 0;
    LatencyHistogram reads = result.latency(LatencySeries.UPDATE_GET, LatencyPart.SERVICE);
    if (reads != null) {
      updateReads = reads.count();
    }
    // The last seconds would cover another part of a trace for each design, so the mean of the whole phase counts.
    // A replay that is too short keeps its warning.
    boolean hasSteadyRate = arrival.equals("closed") && !name.equals(Phase.LOAD) && !name.equals(Phase.WARM_UP)
        && !name.equals(Phase.JIT_WARM_UP) && (!isTrace || seconds < Steadiness.LEAST_SECONDS);
    return new Phase(name, arrival, beginSeconds, seconds, targetRate < 0 ? null : Double.valueOf(offeredRate(totals)),
        ok / seconds, counts.stream().mapToLong(OperationCount::offered).sum(), counts, latencies,
        Background.of(List.of(), name), updateReads,
        hasSteadyRate ? SteadyRates.of(result, beginSeconds, settings.longOf(name + PhasePlan.EXTRA) > 0) : null,
        targetRate < 0 ? null : Long.valueOf(totals.answeredInWindow()), probes.process(),
        // Client threads count no lost updates, and a stale read fails their cell.
        ClientThreadSettings.areOn(settings) ? null : staleness(result.staleness()));
  }

  private static @Nullable Staleness staleness(org.rumbench.workload.Staleness counted) {
    if (counted.reads() == 0) {
      return null;
    }
    List<StalenessStep> steps = new ArrayList<>();
    for (int step = 0; step < counted.readsSince().length; step++) {
      if (counted.readsSince()[step] > 0) {
        long fromMicros = step == 0 ? 0 : org.rumbench.workload.Staleness.untilMicros(step - 1);
        steps.add(new StalenessStep(fromMicros, counted.readsSince()[step], counted.staleSince()[step]));
      }
    }
    return new Staleness(counted.reads(), counted.stale(), counted.lostUpdates(), steps);
  }

  /// The rate that the schedule really asked for: a random arrival process does not meet its mean exactly.
  private static double offeredRate(PhaseResult.Totals totals) {
    return totals.offered() / (Math.max(1, totals.windowEndNanos() - totals.startNanos()) / 1e9);
  }

  /// Operations that never started or never ended have no type in the driver's counts, so they get a line of their own.
  private static void addLost(List<OperationCount> counts, PhaseResult.Totals totals) {
    long ended = counts.stream().mapToLong(OperationCount::offered).sum();
    long unfinished = Math.max(0, totals.started() - ended);
    if (totals.notStarted() > 0 || unfinished > 0) {
      counts.add(new OperationCount("UNFINISHED", 0, 0, 0, 0, 0, 0, totals.notStarted() + unfinished));
    }
  }

  private List<LatencySummary> latencies(PhaseResult result, String phase, Span span) throws IOException {
    List<LatencySummary> summaries = new ArrayList<>();
    for (Map.Entry<LatencySeries, Map<LatencyPart, LatencyHistogram>> series : result.latencies().entrySet()) {
      for (Map.Entry<LatencyPart, LatencyHistogram> kind : series.getValue().entrySet()) {
        List<Histogram> intervals = kind.getKey() == LatencyPart.RESPONSE && !series.getKey().isPart()
            ? bounded(result.responses(OperationType.valueOf(series.getKey().name()), span.beginMillis()))
            : span.asLog(kind.getValue().copy());
        LatencyKind stored = series.getKey().isPart() ? LatencyKind.PROBE : LatencyKind.valueOf(kind.getKey().name());
        summaries.add(write(phase, series.getKey().name(), stored, intervals));
      }
    }
    return summaries;
  }

  /// Merges the seconds of a long simulation. Each costs little to make, but every reader of the log must decode it.
  private List<Histogram> bounded(List<Histogram> seconds) {
    if (!settings.target().hasVirtualTime() || seconds.size() <= MAX_SIMULATED_INTERVALS) {
      return seconds;
    }
    int width = Math.ceilDiv(seconds.size(), MAX_SIMULATED_INTERVALS);
    List<Histogram> merged = new ArrayList<>();
    for (int index = 0; index < seconds.size(); index++) {
      if (index % width == 0) {
        merged.add(seconds.get(index));
      } else {
        merged.getLast().add(seconds.get(index));
      }
    }
    return merged;
  }

  private LatencySummary write(String phase, String operation, LatencyKind kind, List<Histogram> intervals)
      throws IOException {
    String file = HistogramLog.fileName(cellId, phase, operation, kind);
    HistogramLog.write(output.resolve(file), intervals);
    return LatencySummary.of(operation, kind, HistogramLog.read(output.resolve(file)), file);
  }

  /// A phase by the cell's clock, which stops between turns.
  private record Span(long beginMillis, long endMillis) {
    /// One interval over the whole phase. The copy has no tag, since HdrHistogram's tools skip tagged intervals.
    List<Histogram> asLog(Histogram values) {
      Histogram interval = values.copy();
      interval.setTag(null);
      interval.setStartTimeStamp(beginMillis);
      interval.setEndTimeStamp(endMillis);
      return List.of(interval);
    }
  }
}
