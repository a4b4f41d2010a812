package org.rumbench.study.outage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.rumbench.result.Agreement;
import org.rumbench.result.FaultOutcome;
import org.rumbench.result.HistogramLog;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Outage;
import org.rumbench.result.OutageStage;
import org.rumbench.result.StageKind;
import org.rumbench.result.TimelineRow;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseResult;

/// Turns the courses of faults into their records, with the histogram logs of each stage. One owner.
final class OutageRecords {
  private static final double SECOND = 1e9;
  private static final long SECOND_NANOS = 1_000_000_000L;

  private final Path output;
  private final String cellId;
  private final long startNanos;
  private final List<Outage> outages = new ArrayList<>();

  /// `startNanos` is the begin of the cell.
  OutageRecords(Path output, String cellId, long startNanos) {
    this.output = output;
    this.cellId = cellId;
    this.startNanos = startNanos;
  }

  /// Adds the faults of a phase that has ended; `beginMillis` is the stamp of its begin.
  void add(PhaseResult result, List<FaultRun.Course> courses, long beginMillis) throws IOException {
    for (FaultRun.Course course : courses) {
      outages.add(outage(result, course, beginMillis, outages.size()));
    }
  }

  private Outage outage(PhaseResult result, FaultRun.Course course, long beginMillis, int number) throws IOException {
    long phaseNanos = result.totals().startNanos();
    List<OutageStage> stages = new ArrayList<>();
    long begin = second(phaseNanos);
    long away = begin + (long) course.fault.atSeconds();
    long end = Math.max(away, second(result.timeline().getLast().startNanos())) + 1;
    long back = course.backNanos == 0 ? end : Math.max(away + 1, begin + secondOfPhase(course.backNanos - phaseNanos));
    long after = course.caughtUpNanos == 0 ? end : Math.max(back, begin + secondOfPhase(course.caughtUpNanos - phaseNanos)) + 1;
    long[] borders = {begin, away, Math.min(back, end), Math.min(after, end), end};
    for (StageKind kind : StageKind.values()) {
      long from = borders[kind.ordinal()];
      long to = borders[kind.ordinal() + 1];
      if (from < to) {
        // Operations count by the second of the phase in which they started; the first stage has all before the fault.
        long failed = result.failedBetween(from - begin, kind == StageKind.AFTER || to == end ? Long.MAX_VALUE : to - begin);
        stages.add(new OutageStage(kind, from, to, 0, failed, 0,
            latencies(result, kind, from, to, beginMillis, number), new TreeMap<>()));
      }
    }
    long late = result.failedWithin(course.beganNanos - phaseNanos + SECOND_NANOS,
        course.backNanos == 0 ? Long.MAX_VALUE : course.backNanos - phaseNanos);
    return new Outage(
        course.text, result.phase().name(), course.subject,
        (course.beganNanos - startNanos) / SECOND, (course.mendedNanos - startNanos) / SECOND,
        span(course.mendedNanos, course.backNanos), span(course.backNanos, course.caughtUpNanos), late, stages);
  }

  /// Rows and operations are counted by the phase's own seconds.
  private static long secondOfPhase(long sinceBeginNanos) {
    return Math.max(0, sinceBeginNanos) / SECOND_NANOS;
  }

  private long second(long nanos) {
    return Math.max(0, nanos - startNanos) / SECOND_NANOS;
  }

  private static @Nullable Double span(long fromNanos, long toNanos) {
    return fromNanos == 0 || toNanos == 0 ? null : Double.valueOf(Math.max(0, toNanos - fromNanos) / SECOND);
  }

  private List<LatencySummary> latencies(
      PhaseResult result, StageKind kind, long from, long to, long beginMillis, int number) throws IOException {
    List<LatencySummary> summaries = new ArrayList<>();
    for (OperationType type : OperationType.values()) {
      List<Histogram> seconds = result.responses(type, beginMillis, row -> {
        long second = second(row.startNanos());
        return from <= second && second < to;
      });
      if (!seconds.isEmpty()) {
        String stage = result.phase().name() + "-fault" + (number + 1) + "-"
            + kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
        String file = HistogramLog.fileName(cellId, stage, type.name(), LatencyKind.RESPONSE);
        HistogramLog.write(output.resolve(file), seconds);
        summaries.add(LatencySummary.of(
            type.name(), LatencyKind.RESPONSE, HistogramLog.read(output.resolve(file)), file));
      }
    }
    return summaries;
  }

  /// The record of all faults so far, counted by the cell's timeline; null without any.
  @Nullable FaultOutcome outcome(List<TimelineRow> timeline, @Nullable Agreement agreement) {
    if (outages.isEmpty()) {
      return null;
    }
    return new FaultOutcome(outages.stream().map(outage -> counted(outage, timeline)).toList(), agreement, null);
  }

  private static Outage counted(Outage outage, List<TimelineRow> timeline) {
    List<TimelineRow> rows = timeline.stream().filter(row -> row.phase().equals(outage.phase())).toList();
    return new Outage(outage.fault(), outage.phase(), outage.node(), outage.beginSeconds(), outage.endSeconds(),
        outage.recoverySeconds(), outage.catchUpSeconds(), outage.lateFailures(),
        outage.stages().stream().map(stage -> stage.counted(rows)).toList());
  }
}
