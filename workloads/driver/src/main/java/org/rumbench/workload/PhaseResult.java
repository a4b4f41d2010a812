package org.rumbench.workload;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// What was measured in a phase. Written by the driver until the phase has ended, read by others afterwards.
///
/// Throughput counts operations done ([Operation#isSuccess]) and nothing else. Latencies are those of
/// operations done; failed ones have a histogram of their own.
public final class PhaseResult {
  private static final long TENTH_NANOS = 100_000_000;

  private final DrivenPhase phase;
  private final Totals totals;
  private final Map<OperationType, Map<OperationOutcome, Long>> counts;
  private final Map<LatencySeries, Map<LatencyPart, LatencyHistogram>> latencies;
  private final LatencyHistogram failed;
  private final long[] failedByStart;
  private final List<DrivenSecond> timeline;
  private final List<Map<OperationType, byte[]>> rowHistograms;
  private final Staleness staleness;

  /// The plain figures of a phase.
  ///
  /// @param startNanos         begin on the driver's clock
  /// @param windowEndNanos     end of the window in which operations were meant to start
  /// @param endNanos           when the last operation had ended or was given up
  /// @param offered            operations meant to start
  /// @param started            operations started
  /// @param notStarted         operations meant to start that never did: above zero, latencies understate
  /// @param unfinished         operations started and given up without an answer
  /// @param doneInWindow       operations done before the window closed
  /// @param answeredInWindow   as above, and those that found nothing
  /// @param waited             operations that found the bound of operations in flight reached
  /// @param acknowledgedBytes  key and value bytes of acknowledged writes, each counted once
  /// @param indeterminateBytes key and value bytes of writes that may have taken effect
  /// @param returnedBytes      key and value bytes that reads and scans returned
  /// @param scannedRows        records that scans returned
  /// @param checkedValues      values compared with what the workload writes
  /// @param wrongValues        values that were not what the workload wrote under that key: above zero the run has failed
  /// @param missing            reads that found nothing though the record was certainly there
  /// @param retries            inserts of a load tried again
  /// @param stalledOperations  operations that the engine held back
  /// @param stallNanos         time for which it did, added up
  /// @param acceptedWrites     writes that took effect or may have
  /// @param acceptedPuts       those of them that were no deletions
  /// @param acceptedKeyBytes   bytes of the keys of all of them
  /// @param isStopped          the phase was stopped before its end
  public record Totals(
      long startNanos,
      long windowEndNanos,
      long endNanos,
      long offered,
      long started,
      long notStarted,
      long unfinished,
      long doneInWindow,
      long answeredInWindow,
      long waited,
      long acknowledgedBytes,
      long indeterminateBytes,
      long returnedBytes,
      long scannedRows,
      long checkedValues,
      long wrongValues,
      long missing,
      long retries,
      long stalledOperations,
      long stallNanos,
      long acceptedWrites,
      long acceptedPuts,
      long acceptedKeyBytes,
      boolean isStopped) {
    /// Value bytes of the writes accepted.
    public long acceptedValueBytes() {
      return acknowledgedBytes + indeterminateBytes - acceptedKeyBytes;
    }

    private Totals plus(Totals other) {
      return new Totals(
          Math.min(startNanos, other.startNanos),
          Math.max(windowEndNanos, other.windowEndNanos),
          Math.max(endNanos, other.endNanos),
          offered + other.offered,
          started + other.started,
          notStarted + other.notStarted,
          unfinished + other.unfinished,
          doneInWindow + other.doneInWindow,
          answeredInWindow + other.answeredInWindow,
          waited + other.waited,
          acknowledgedBytes + other.acknowledgedBytes,
          indeterminateBytes + other.indeterminateBytes,
          returnedBytes + other.returnedBytes,
          scannedRows + other.scannedRows,
          checkedValues + other.checkedValues,
          wrongValues + other.wrongValues,
          missing + other.missing,
          retries + other.retries,
          stalledOperations + other.stalledOperations,
          stallNanos + other.stallNanos,
          acceptedWrites + other.acceptedWrites,
          acceptedPuts + other.acceptedPuts,
          acceptedKeyBytes + other.acceptedKeyBytes,
          isStopped || other.isStopped);
    }
  }

  PhaseResult(DrivenPhase phase, Totals totals, PhaseRecorder recorder, Staleness staleness) {
    this(
        phase,
        totals,
        countsOf(recorder.counts()),
        recorder.latencies(),
        recorder.failed(),
        recorder.failedByStart(),
        recorder.rows(),
        recorder.rowHistograms(),
        staleness);
  }

  private PhaseResult(
      DrivenPhase phase,
      Totals totals,
      Map<OperationType, Map<OperationOutcome, Long>> counts,
      Map<LatencySeries, Map<LatencyPart, LatencyHistogram>> latencies,
      LatencyHistogram failed,
      long[] failedByStart,
      List<DrivenSecond> timeline,
      List<Map<OperationType, byte[]>> rowHistograms,
      Staleness staleness) {
    this.phase = phase;
    this.totals = totals;
    this.counts = counts;
    this.latencies = latencies;
    this.failed = failed;
    this.failedByStart = failedByStart;
    this.timeline = timeline;
    this.rowHistograms = rowHistograms;
    this.staleness = staleness;
  }

  static Map<OperationType, Map<OperationOutcome, Long>> countsOf(long[][] table) {
    Map<OperationType, Map<OperationOutcome, Long>> result = new EnumMap<>(OperationType.class);
    for (OperationType type : OperationType.values()) {
      Map<OperationOutcome, Long> row = new EnumMap<>(OperationOutcome.class);
      for (OperationOutcome outcome : OperationOutcome.values()) {
        long count = table[type.ordinal()][outcome.ordinal()];
        if (count > 0) {
          row.put(outcome, count);
        }
      }
      if (!row.isEmpty()) {
        result.put(type, row);
      }
    }
    return result;
  }

  /// Joins the results of the drivers that shared a phase.
  ///
  /// Rows of the timelines are joined second by second, their percentiles from the histograms that drivers keep when
  /// there is more than one; drivers should have started within a small part of a second.
  public static PhaseResult merge(List<PhaseResult> parts) {
    PhaseResult first = parts.getFirst();
    if (parts.size() == 1) {
      return first;
    }
    List<Map<OperationType, byte[]>> rowHistograms = new ArrayList<>();
    return joined(parts, mergeTimelines(parts, rowHistograms), rowHistograms);
  }

  /// Joins the results of stretches that one driver ran one after another, with pauses between them, into one phase.
  public static PhaseResult sequence(List<PhaseResult> parts) {
    List<DrivenSecond> timeline = new ArrayList<>();
    List<Map<OperationType, byte[]>> rowHistograms = new ArrayList<>();
    for (PhaseResult part : parts) {
      for (DrivenSecond row : part.timeline) {
        timeline.add(
            new DrivenSecond(
                timeline.size(), row.startNanos(), row.lengthNanos(), row.ok(), row.outcomes(), row.response(), row.all(),
                row.writtenBytes(), row.inFlight(), row.overdue()));
      }
      rowHistograms.addAll(part.rowHistograms);
    }
    return joined(parts, timeline, rowHistograms);
  }

  private static PhaseResult joined(
      List<PhaseResult> parts, List<DrivenSecond> timeline, List<Map<OperationType, byte[]>> rowHistograms) {
    PhaseResult first = parts.getFirst();
    Totals totals = first.totals;
    LatencyHistogram failed = new LatencyHistogram();
    Staleness staleness = Staleness.none();
    Map<OperationType, Map<OperationOutcome, Long>> counts = new EnumMap<>(OperationType.class);
    Map<LatencySeries, Map<LatencyPart, LatencyHistogram>> latencies = new EnumMap<>(LatencySeries.class);
    for (PhaseResult part : parts) {
      totals = part == first ? totals : totals.plus(part.totals);
      failed.add(part.failed);
      staleness = staleness.plus(part.staleness);
      part.counts.forEach((type, row) -> row.forEach((outcome, count) ->
          counts.computeIfAbsent(type, key -> new EnumMap<>(OperationOutcome.class)).merge(outcome, count, Long::sum)));
      part.latencies.forEach((series, kinds) -> kinds.forEach((kind, histogram) ->
          latencies.computeIfAbsent(series, key -> new EnumMap<>(LatencyPart.class))
              .computeIfAbsent(kind, key -> new LatencyHistogram()).add(histogram)));
    }
    return new PhaseResult(
        first.phase, totals, counts, latencies, failed, joinedFailures(parts), timeline, rowHistograms,
        staleness);
  }

  private static long[] joinedFailures(List<PhaseResult> parts) {
    long firstNanos = parts.stream().mapToLong(part -> part.totals.startNanos).min().orElse(0);
    long[] joined = new long[0];
    for (PhaseResult part : parts) {
      int shift = (int) ((part.totals.startNanos - firstNanos) / TENTH_NANOS);
      joined = Arrays.copyOf(joined, Math.max(joined.length, shift + part.failedByStart.length));
      for (int second = 0; second < part.failedByStart.length; second++) {
        joined[shift + second] += part.failedByStart[second];
      }
    }
    return joined;
  }

  private static List<DrivenSecond> mergeTimelines(
      List<PhaseResult> parts, List<Map<OperationType, byte[]>> rowHistograms) {
    int seconds = parts.stream().mapToInt(part -> part.timeline.size()).max().orElse(0);
    List<DrivenSecond> merged = new ArrayList<>();
    for (int second = 0; second < seconds; second++) {
      Map<OperationType, Long> ok = new EnumMap<>(OperationType.class);
      Map<OperationOutcome, Long> outcomes = new EnumMap<>(OperationOutcome.class);
      Map<OperationType, SecondHistogram> histograms = new EnumMap<>(OperationType.class);
      long start = Long.MAX_VALUE;
      long length = 0;
      long writtenBytes = 0;
      int inFlight = 0;
      long overdue = 0;
      for (PhaseResult part : parts) {
        if (second >= part.timeline.size()) {
          continue;
        }
        DrivenSecond row = part.timeline.get(second);
        row.ok().forEach((type, count) -> ok.merge(type, count, Long::sum));
        row.outcomes().forEach((outcome, count) -> outcomes.merge(outcome, count, Long::sum));
        part.rowHistograms.get(second).forEach((type, histogram) ->
            histograms.computeIfAbsent(type, key -> new SecondHistogram()).add(histogram));
        start = Math.min(start, row.startNanos());
        length = Math.max(length, row.lengthNanos());
        writtenBytes += row.writtenBytes();
        inFlight += row.inFlight();
        overdue += row.overdue();
      }
      Map<OperationType, SecondLatency> response = new EnumMap<>(OperationType.class);
      SecondHistogram all = new SecondHistogram();
      Map<OperationType, byte[]> kept = new EnumMap<>(OperationType.class);
      histograms.forEach((type, histogram) -> {
        SecondHistogram.Drained drained = histogram.drain(all);
        response.put(type, drained.latency());
        kept.put(type, drained.encoded());
      });
      rowHistograms.add(kept);
      merged.add(
          new DrivenSecond(
              second, start, length, ok, outcomes, response, all.drain(null).latency(), writtenBytes, inFlight,
              overdue));
    }
    return merged;
  }

  /// The phase.
  public DrivenPhase phase() {
    return phase;
  }

  /// Its plain figures.
  public Totals totals() {
    return totals;
  }

  /// How many reads returned less than had been acknowledged before they began.
  public Staleness staleness() {
    return staleness;
  }

  /// Operations that ended, by type and outcome; what did not occur is absent.
  public Map<OperationType, Map<OperationOutcome, Long>> counts() {
    return Collections.unmodifiableMap(counts);
  }

  /// Operations of a type that ended so.
  public long count(OperationType type, OperationOutcome outcome) {
    return counts.getOrDefault(type, Map.of()).getOrDefault(outcome, 0L);
  }

  /// Operations of a type that correctly found no record.
  public long correctNotFound(OperationType type) {
    return timeline.stream().mapToLong(row -> row.ok().getOrDefault(type, 0L)).sum() - count(type, OperationOutcome.OK);
  }

  /// Operations of all types that ended so.
  public long count(OperationOutcome outcome) {
    return counts.values().stream().mapToLong(row -> row.getOrDefault(outcome, 0L)).sum();
  }

  /// Latencies by series and kind; what did not occur is absent.
  public Map<LatencySeries, Map<LatencyPart, LatencyHistogram>> latencies() {
    return Collections.unmodifiableMap(latencies);
  }

  /// One histogram, null when there was no such operation.
  public @Nullable LatencyHistogram latency(LatencySeries series, LatencyPart kind) {
    Map<LatencyPart, LatencyHistogram> kinds = latencies.get(series);
    return kinds == null ? null : kinds.get(kind);
  }

  /// The response times of a type second by second, with time stamps for a phase that began at `beginMillis`; seconds
  /// without any are left out.
  public List<Histogram> responses(OperationType type, long beginMillis) {
    return responses(type, beginMillis, row -> true);
  }

  /// As [#responses(OperationType, long)], of those seconds that are `wanted`. Each is decoded when it is read,
  /// since hours of them would not fit in the heap.
  public List<Histogram> responses(OperationType type, long beginMillis, Predicate<DrivenSecond> wanted) {
    int[] rows = IntStream.range(0, timeline.size())
        .filter(row -> rowHistograms.get(row).containsKey(type) && wanted.test(timeline.get(row))).toArray();
    return new AbstractList<>() {
      @Override
      public Histogram get(int index) {
        DrivenSecond row = timeline.get(rows[index]);
        Histogram second = SecondHistogram.decode(Objects.requireNonNull(rowHistograms.get(rows[index]).get(type)));
        long sinceBegin = row.startNanos() - totals.startNanos;
        second.setStartTimeStamp(beginMillis + sinceBegin / 1_000_000);
        second.setEndTimeStamp(beginMillis + (sinceBegin + row.lengthNanos()) / 1_000_000);
        return second;
      }

      @Override
      public int size() {
        return rows.length;
      }
    };
  }

  /// Response times of operations that were not done.
  public LatencyHistogram failed() {
    return failed;
  }

  /// Operations that ended neither well nor with an absent key and had started from one second of the phase to before
  /// another.
  public long failedBetween(long fromSecond, long toSecond) {
    return failedInTenths(10 * fromSecond, toSecond > Integer.MAX_VALUE ? Long.MAX_VALUE : 10 * toSecond);
  }

  /// As [#failedBetween], from one time since the begin of the phase to another, in whole tenths of a second between them.
  public long failedWithin(long fromNanos, long toNanos) {
    return failedInTenths((fromNanos + TENTH_NANOS - 1) / TENTH_NANOS, toNanos / TENTH_NANOS);
  }

  private long failedInTenths(long from, long to) {
    long sum = 0;
    for (int tenth = (int) Math.max(0, from); tenth < Math.min(to, failedByStart.length); tenth++) {
      sum += failedByStart[tenth];
    }
    return sum;
  }

  /// The phase second by second.
  public List<DrivenSecond> timeline() {
    return Collections.unmodifiableList(timeline);
  }

  /// Seconds from the start to the end of the window; for a phase bounded by operations, to the last answer.
  public double windowSeconds() {
    return Math.max(1, totals.windowEndNanos - totals.startNanos) / 1e9;
  }

  /// Operations done within the window, a second.
  public double donePerSecond() {
    return totals.doneInWindow / windowSeconds();
  }

  /// Whether at least 99 % of an open loop's operations were answered within the window, those that found nothing
  /// included; true for closed loops.
  public boolean isTargetMet() {
    return !(phase instanceof DrivenPhase.Run)
        || (totals.notStarted == 0 && totals.answeredInWindow >= Math.floor(totals.offered * 0.99));
  }
}
