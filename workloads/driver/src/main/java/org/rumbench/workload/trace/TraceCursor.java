package org.rumbench.workload.trace;

import static org.rumbench.workload.trace.TraceDescriptor.CODE_BITS;
import static org.rumbench.workload.trace.TraceDescriptor.INT;
import static org.rumbench.workload.trace.TraceDescriptor.KEY_OFFSET;
import static org.rumbench.workload.trace.TraceDescriptor.LONG;
import static org.rumbench.workload.trace.TraceDescriptor.OPERATION_BYTES;
import static org.rumbench.workload.trace.TraceDescriptor.SIZE_OFFSET;
import static org.rumbench.workload.trace.TraceDescriptor.TTL_OFFSET;

import java.lang.foreign.MemorySegment;

/// A position in the operations of a [Trace]. One owner; allocates nothing.
///
/// Operations that share a coarse timestamp are spread over its tick, in order, like Poisson arrivals: starting a whole
/// second's operations at once would create a latency tail that the source never had. Every cursor yields the same
/// times.
public final class TraceCursor {
  private final MemorySegment operations;
  private final long count;
  private final long tickMicros;
  private long position = -1;
  private long timeNanos;
  private long tickEndPosition;
  private double tickFractionLeft;
  private long randomState;

  TraceCursor(MemorySegment operations, long tickMicros) {
    this.operations = operations;
    this.count = operations.byteSize() / OPERATION_BYTES;
    this.tickMicros = tickMicros;
  }

  /// An independent cursor at the same operation.
  public TraceCursor copy() {
    var copy = new TraceCursor(operations, tickMicros);
    copy.position = position;
    copy.timeNanos = timeNanos;
    copy.tickEndPosition = tickEndPosition;
    copy.tickFractionLeft = tickFractionLeft;
    copy.randomState = randomState;
    return copy;
  }

  /// Moves to the next operation; returns false, and stays, if there is none.
  public boolean next() {
    if (position + 1 == count) {
      return false;
    }
    position++;
    timeNanos = recordedMicros(position) * 1000 + (tickMicros > 1 ? nextOffsetInTickNanos() : 0);
    return true;
  }

  /// Draws the smallest of the tick's remaining uniform points (Bentley and Saxe, *Generating Sorted Lists of Random
  /// Numbers*, 1980), with Knuth's MMIX generator.
  private long nextOffsetInTickNanos() {
    if (position == tickEndPosition) {
      tickEndPosition = firstPositionAfter(recordedMicros(position));
      tickFractionLeft = 1;
    }
    randomState = randomState * 6364136223846793005L + 1442695040888963407L;
    double uniform = ((randomState >>> 11) + 1) * 0x1p-53;
    tickFractionLeft *= StrictMath.exp(StrictMath.log(uniform) / (tickEndPosition - position));
    return (long) ((1 - tickFractionLeft) * (tickMicros * 1000 - 1));
  }

  private long firstPositionAfter(long micros) {
    long low = position + 1;
    long high = count;
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (recordedMicros(middle) > micros) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private long recordedMicros(long index) {
    return recordedMicros(operations, index);
  }

  static long recordedMicros(MemorySegment operations, long index) {
    return operations.get(LONG, index * OPERATION_BYTES) >>> CODE_BITS;
  }

  /// The index of the current operation, from 0.
  public long position() {
    return position;
  }

  /// The time since the start of the trace; it never decreases.
  public long timeNanos() {
    return timeNanos;
  }

  /// The type of the current operation.
  public TraceOperation operation() {
    return TraceOperation.of(operations.get(INT, position * OPERATION_BYTES) & ((1 << CODE_BITS) - 1));
  }

  /// The number of its key in the [Trace].
  public int key() {
    return operations.get(INT, position * OPERATION_BYTES + KEY_OFFSET);
  }

  /// The value bytes of a put (possibly 0), or the records of a scan (at least 1); otherwise 0.
  public int size() {
    return operations.get(INT, position * OPERATION_BYTES + SIZE_OFFSET);
  }

  /// The TTL of a put at recorded speed, at most 100 years; 0 for none.
  public long ttlMillis() {
    return operations.get(LONG, position * OPERATION_BYTES + TTL_OFFSET);
  }
}
