package org.rumbench.harness.cell;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationType;

/// Counts the successful operations of the present turn, without allocation. One owner.
final class TurnRecorder {
  private static final OperationType[] TYPES = OperationType.values();

  private final Histogram[] responses = new Histogram[TYPES.length];
  private final ByteBuffer scratch = ByteBuffer.allocate(TurnSample.newHistogram().getNeededByteBufferCapacity());
  private long operations;

  TurnRecorder() {
    for (int i = 0; i < responses.length; i++) {
      responses[i] = TurnSample.newHistogram();
    }
  }

  void onSuccess(Operation operation, boolean isOpenLoop) {
    operations++;
    if (isOpenLoop) {
      Histogram histogram = responses[operation.type().ordinal()];
      histogram.recordValue(
          Math.clamp(operation.endedNanos() - operation.intendedNanos(), 0, histogram.getHighestTrackableValue()));
    }
  }

  /// Returns what the turn measured, and begins the next.
  TurnSample take(long nanos, boolean hasBacklog) {
    Map<String, String> encoded = new TreeMap<>();
    for (OperationType type : TYPES) {
      Histogram histogram = responses[type.ordinal()];
      if (histogram.getTotalCount() > 0) {
        encoded.put(type.name(), TurnSample.encode(histogram, scratch));
        histogram.reset();
      }
    }
    TurnSample sample = new TurnSample(nanos, operations, hasBacklog, encoded);
    operations = 0;
    return sample;
  }
}
