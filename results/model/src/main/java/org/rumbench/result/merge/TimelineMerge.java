package org.rumbench.result.merge;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.rumbench.result.HistogramLog;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Phase;
import org.rumbench.result.TimelineRow;

/// The seconds of a phase that several drivers went through together, each counted from the begin of the phase. What the
/// store counts comes from the first driver.
final class TimelineMerge {
  private final List<CellPart> parts;
  private final String phase;

  TimelineMerge(List<CellPart> parts, String phase) {
    this.parts = parts;
    this.phase = phase;
  }

  /// What all drivers did in one second.
  private static final class Second {
    private final Histogram responses = new Histogram(HistogramLog.SIGNIFICANT_DIGITS);
    private @Nullable TimelineRow counted;
    private long okOperations;
    private long notOkOperations;
    private double gcMillis;
  }

  List<TimelineRow> rows() throws IOException {
    long base = (long) parts.getFirst().phase(phase).beginSeconds();
    SortedMap<Long, Second> seconds = new TreeMap<>();
    for (CellPart part : parts) {
      Phase own = part.phase(phase);
      long shift = base - (long) own.beginSeconds();
      Iterator<Histogram> responses = responses(part, own).iterator();
      for (TimelineRow row : part.rows(phase)) {
        // A driver that came early waited for the others, before the first began the phase.
        Second second = seconds.computeIfAbsent(Math.max(0, row.second() + shift), key -> new Second());
        second.okOperations += row.okOperations();
        second.notOkOperations += row.notOkOperations();
        second.gcMillis += row.gcPauseMillis();
        second.counted = part.isFirst() ? row : second.counted;
        long due = row.okOperations();
        while (due > 0 && responses.hasNext()) {
          Histogram next = responses.next();
          second.responses.add(next);
          due -= next.getTotalCount();
        }
      }
    }
    return rows(seconds);
  }

  /// The response times of a driver's operations, of all types together, in the order of its seconds.
  private static List<Histogram> responses(CellPart part, Phase phase) throws IOException {
    SortedMap<Long, Histogram> byStamp = new TreeMap<>();
    for (LatencySummary latency : phase.latencies()) {
      if (latency.kind() == LatencyKind.RESPONSE) {
        for (Histogram interval : part.intervals(latency)) {
          byStamp.computeIfAbsent(interval.getStartTimeStamp(), key -> new Histogram(HistogramLog.SIGNIFICANT_DIGITS))
              .add(interval);
        }
      }
    }
    return List.copyOf(byStamp.values());
  }

  private List<TimelineRow> rows(SortedMap<Long, Second> seconds) {
    List<TimelineRow> rows = new ArrayList<>();
    List<TimelineRow> first = parts.getFirst().rows(phase);
    if (first.isEmpty()) {
      return List.of(); // The first driver was stopped before the first second had ended.
    }
    TimelineRow latest = first.getFirst();
    for (var entry : seconds.entrySet()) {
      Second second = entry.getValue();
      TimelineRow counted = second.counted;
      latest = counted == null ? latest : counted;
      boolean isEmpty = second.responses.getTotalCount() == 0;
      // Where the first driver had no such second, nothing was written, and as much was stored as before.
      rows.add(new TimelineRow(latest.cell(), phase, entry.getKey(), second.okOperations, second.notOkOperations,
          isEmpty ? 0 : second.responses.getValueAtPercentile(50), isEmpty ? 0 : second.responses.getValueAtPercentile(99),
          isEmpty ? 0 : second.responses.getMaxValue(),
          counted == null ? new TreeMap<>() : counted.writtenIssuedBytesByPurpose(), latest.readTransferredBytes(),
          latest.spaceAllocatedBytes(), latest.spaceMeanBytes(), latest.memoryBytes(), latest.debtBytes(),
          latest.stallMillis(), second.gcMillis));
    }
    return List.copyOf(rows);
  }
}
