package org.rumbench.workload;

import java.util.List;
import org.rumbench.workload.trace.Trace;
import org.rumbench.workload.trace.TraceCursor;
import org.rumbench.workload.trace.TraceOperation;
import org.rumbench.workload.trace.TraceSummary;

/// A trace, and how to replay it.
///
/// @param trace     the imported trace
/// @param speed     the multiple of the recorded speed for [Arrivals.Recorded], above zero
/// @param keepsTtls whether puts carry their TTLs
public record TraceReplay(Trace trace, double speed, boolean keepsTtls) {
  /// The workload's name in results.
  public static final String NAME = "trace";
  /// The operations per second of a closed loop that has not been measured yet.
  public static final double ASSUMED_RATE = 10_000;

  /// The workload of this replay. Its mix and sizes summarize the trace, and every put counts as an update.
  public WorkloadSpec workload(double compressibility) {
    TraceSummary summary = trace.summary();
    var mix = new OperationMix((double) summary.gets(), (double) summary.puts().count(), 0,
        (double) summary.scans().count(), 0, (double) summary.deletes(), false);
    long valueBytes = Math.round(Math.max(
        summary.puts().mean(), Math.max(summary.preloaded().mean(), summary.live().mean()) - summary.keys().mean()));
    var shape = new RecordShape(1, Math.clamp(valueBytes, 1, (int) RecordShape.MAX_RECORD_BYTES), 1,
        RecordShape.FieldLengths.CONSTANT, 0, List.of(), compressibility, true);
    return new WorkloadSpec(NAME, NAME, trace.keyCount(), 0, summary.preloaded().count(), summary.operations(), mix,
        new WorkloadSpec.Requests(RequestDistribution.UNIFORM, 0, 0, 95, 1), shape, Math.max(1, summary.scans().min()),
        Math.max(1, summary.scans().max()), false, false, 0, 0, UpdateMode.WHOLE_RECORD, 0, 0, List.of(), 0, this);
  }

  /// The fraction of zeros in the preloaded and the written values; `compressibility` if there are none.
  double reachedCompressibility(double compressibility) {
    long zeroBytes = 0;
    long allBytes = 0;
    for (int key : trace.preloadKeys()) {
      zeroBytes += FieldContent.zeroBytes(trace.preloadValueBytes(key), compressibility);
      allBytes += trace.preloadValueBytes(key);
    }
    for (TraceCursor cursor = trace.cursor(); cursor.next(); ) {
      if (cursor.operation() == TraceOperation.PUT) {
        zeroBytes += FieldContent.zeroBytes(cursor.size(), compressibility);
        allBytes += cursor.size();
      }
    }
    return allBytes == 0 ? compressibility : zeroBytes / (double) allBytes;
  }

  /// The longest of the preloaded and the written values.
  int greatestValueBytes() {
    int greatestBytes = trace.summary().puts().max();
    for (int key = 0; key < trace.keyCount(); key++) {
      greatestBytes = Math.max(greatestBytes, trace.preloadValueBytes(key));
    }
    return greatestBytes;
  }

  /// Whether some put is issued with a TTL.
  public boolean hasTtls() {
    return keepsTtls && trace.summary().ttlPuts() > 0;
  }

  /// An upper bound on the duration of `count` operations from position `first`, at this speed.
  public double seconds(long first, long count) {
    long micros = trace.recordedMicros(first + count - 1) + trace.summary().tickMicros() - trace.recordedMicros(first);
    return micros / 1e6 / speed;
  }

  /// The number of operations before a time of the trace, interpolated within a tick. The trace must have timestamps.
  long positionAt(long micros) {
    long tickMicros = trace.summary().tickMicros();
    long offsetMicros = micros % tickMicros;
    long first = firstAtOrAfter(micros - offsetMicros);
    return offsetMicros == 0 ? first : first + (firstAtOrAfter(micros) - first) * offsetMicros / tickMicros;
  }

  private long firstAtOrAfter(long micros) {
    long low = 0;
    long high = trace.summary().operations();
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (trace.recordedMicros(middle) < micros) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
