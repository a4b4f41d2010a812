package org.rumbench.workload;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What is counted and timed during a phase. Recording allocates nothing once a series is in use. One owner.
final class PhaseRecorder {
  private static final long SECOND_NANOS = 1_000_000_000L;
  private static final int TYPES = OperationType.values().length;
  private static final int OUTCOMES = OperationOutcome.values().length;
  private static final int KINDS = LatencyPart.values().length;

  private final long startNanos;
  private final boolean isClosedLoop;
  private final long[][] counts = new long[TYPES][OUTCOMES];
  private final @Nullable LatencyHistogram[][] latencies = new LatencyHistogram[LatencySeries.values().length][KINDS];
  /// Operations of a closed loop that started at once: one value is their service and response time.
  private final @Nullable LatencyHistogram[] punctual = new LatencyHistogram[LatencySeries.values().length];
  private final LatencyHistogram failed = new LatencyHistogram();
  /// Operations that failed, by the tenth of a second of the phase in which they started.
  private long[] failedByStart = new long[640];
  private final List<DrivenSecond> rows = new ArrayList<>();
  private final SecondHistogram secondAll = new SecondHistogram();
  private final List<Map<OperationType, byte[]>> rowHistograms = new ArrayList<>();
  private final @Nullable SecondHistogram[] secondResponse = new SecondHistogram[TYPES];
  private final long[] secondOk = new long[TYPES];
  private final long[] secondOutcomes = new long[OUTCOMES];
  private long secondWrittenBytes;
  private long rowStartNanos;

  long acknowledgedBytes;
  long indeterminateBytes;
  long returnedBytes;
  long acceptedWrites;
  long acceptedPuts;
  long acceptedKeyBytes;
  long scannedRows;
  long stallNanos;
  long stalledOperations;
  long missing;
  long retries;

  PhaseRecorder(long startNanos, boolean isClosedLoop) {
    this.isClosedLoop = isClosedLoop;
    this.startNanos = startNanos;
    this.rowStartNanos = startNanos;
  }

  /// Counts an operation that ended, and times it when it is done.
  void onEnded(Operation operation, OperationOutcome outcome) {
    int type = operation.type.ordinal();
    counts[type][outcome.ordinal()]++;
    secondOutcomes[outcome.ordinal()]++;
    if (operation.stallNanos > 0) {
      stallNanos += operation.stallNanos;
      stalledOperations++;
    }
    long response = operation.endedNanos - operation.intendedNanos;
    if (!operation.isSuccess(outcome)) {
      failed.record(response);
      if (!outcome.isAnswer()) {
        countFailed(operation.startedNanos);
      }
      return;
    }
    secondOk[type]++;
    LatencySeries series = LatencySeries.of(operation.type);
    if (isClosedLoop && operation.startedNanos == operation.intendedNanos) {
      punctualOf(series).record(response);
    } else {
      of(series, LatencyPart.SERVICE).record(operation.endedNanos - operation.startedNanos);
      of(series, LatencyPart.WAIT).record(operation.startedNanos - operation.intendedNanos);
      of(series, LatencyPart.RESPONSE).record(response);
    }
    secondOf(type).record(response);
  }

  private void countFailed(long startedNanos) {
    int tenth = (int) Math.max(0, (startedNanos - startNanos) / (SECOND_NANOS / 10));
    if (tenth >= failedByStart.length) {
      failedByStart = Arrays.copyOf(failedByStart, 2 * tenth);
    }
    failedByStart[tenth]++;
  }

  /// Times one request of an operation that reads before it writes.
  void onPart(LatencySeries series, long nanos) {
    of(series, LatencyPart.SERVICE).record(nanos);
  }

  /// Counts a write of `bytes` in all, `keyBytes` of them the key's, that took effect, or may have.
  void onWritten(int keyBytes, long bytes, OperationOutcome.Effect effect) {
    if (effect != OperationOutcome.Effect.NONE) {
      acceptedWrites++;
      acceptedPuts += bytes > keyBytes ? 1 : 0;
      acceptedKeyBytes += keyBytes;
    }
    if (effect == OperationOutcome.Effect.APPLIED) {
      acknowledgedBytes += bytes;
      secondWrittenBytes += bytes;
    } else if (effect == OperationOutcome.Effect.UNKNOWN) {
      indeterminateBytes += bytes;
    }
  }

  /// When the row being filled ends.
  long rowEndNanos() {
    return rowStartNanos + SECOND_NANOS;
  }

  /// Whether the row being filled covers any time or counts anything.
  boolean isRowOpen(long nowNanos) {
    for (long count : secondOutcomes) {
      if (count > 0) {
        return true;
      }
    }
    return nowNanos > rowStartNanos;
  }

  /// Ends the row being filled, at its full second or, at the end of the phase, at `untilNanos`.
  DrivenSecond endRow(long untilNanos, int inFlight, long overdue) {
    Map<OperationType, Long> ok = new EnumMap<>(OperationType.class);
    Map<OperationType, SecondLatency> response = new EnumMap<>(OperationType.class);
    Map<OperationType, byte[]> kept = new EnumMap<>(OperationType.class);
    for (OperationType type : OperationType.values()) {
      SecondHistogram histogram = secondResponse[type.ordinal()];
      if (secondOk[type.ordinal()] > 0 && histogram != null) {
        ok.put(type, secondOk[type.ordinal()]);
        SecondHistogram.Drained second = histogram.drain(secondAll);
        response.put(type, second.latency());
        kept.put(type, second.encoded());
        secondOk[type.ordinal()] = 0;
      }
    }
    Map<OperationOutcome, Long> outcomes = new EnumMap<>(OperationOutcome.class);
    for (OperationOutcome outcome : OperationOutcome.values()) {
      if (secondOutcomes[outcome.ordinal()] > 0) {
        outcomes.put(outcome, secondOutcomes[outcome.ordinal()]);
        secondOutcomes[outcome.ordinal()] = 0;
      }
    }
    DrivenSecond row =
        new DrivenSecond(
            rows.size(), rowStartNanos, untilNanos - rowStartNanos, ok, outcomes, response,
            secondAll.drain(null).latency(), secondWrittenBytes,
            inFlight, overdue);
    secondWrittenBytes = 0;
    rowStartNanos = untilNanos;
    rows.add(row);
    rowHistograms.add(kept);
    return row;
  }

  long startNanos() {
    return startNanos;
  }

  List<DrivenSecond> rows() {
    return rows;
  }

  /// Response times by row and type, as [SecondHistogram] encodes them.
  List<Map<OperationType, byte[]>> rowHistograms() {
    return rowHistograms;
  }

  LatencyHistogram failed() {
    return failed;
  }

  long[] failedByStart() {
    return failedByStart;
  }

  long[][] counts() {
    return counts;
  }

  Map<LatencySeries, Map<LatencyPart, LatencyHistogram>> latencies() {
    Map<LatencySeries, Map<LatencyPart, LatencyHistogram>> result = new EnumMap<>(LatencySeries.class);
    for (LatencySeries series : LatencySeries.values()) {
      mergePunctual(series);
      for (LatencyPart kind : LatencyPart.values()) {
        LatencyHistogram histogram = latencies[series.ordinal()][kind.ordinal()];
        if (histogram != null) {
          result.computeIfAbsent(series, key -> new EnumMap<>(LatencyPart.class)).put(kind, histogram);
        }
      }
    }
    return result;
  }

  private void mergePunctual(LatencySeries series) {
    LatencyHistogram histogram = punctual[series.ordinal()];
    if (histogram != null) {
      of(series, LatencyPart.SERVICE).add(histogram);
      of(series, LatencyPart.RESPONSE).add(histogram);
      of(series, LatencyPart.WAIT).recordZeros(histogram.count());
      punctual[series.ordinal()] = null;
    }
  }

  private LatencyHistogram punctualOf(LatencySeries series) {
    LatencyHistogram histogram = punctual[series.ordinal()];
    if (histogram == null) {
      histogram = new LatencyHistogram();
      punctual[series.ordinal()] = histogram;
    }
    return histogram;
  }

  private LatencyHistogram of(LatencySeries series, LatencyPart kind) {
    LatencyHistogram histogram = latencies[series.ordinal()][kind.ordinal()];
    if (histogram == null) {
      histogram = new LatencyHistogram();
      latencies[series.ordinal()][kind.ordinal()] = histogram;
    }
    return histogram;
  }

  private SecondHistogram secondOf(int type) {
    SecondHistogram histogram = secondResponse[type];
    if (histogram == null) {
      histogram = new SecondHistogram();
      secondResponse[type] = histogram;
    }
    return histogram;
  }
}
