package org.rumbench.workload;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/// The keys of a generated workload, for reads that are no part of its stream of operations. One owner.
public final class RecordKeys {
  /// No operation of a run has this number or a higher one.
  private static final long FIRST_POSITION = 1L << 62;

  private final OperationStream stream;
  private final UnsafeBuffer key;
  private long position = FIRST_POSITION;

  RecordKeys(OperationStream stream) {
    this.stream = stream;
    this.key = new UnsafeBuffer(new byte[stream.maxKeyBytes()]);
  }

  /// The records that were loaded or inserted so far have the numbers below this.
  public long count() {
    return stream.recordCount();
  }

  /// The key of the record with this number.
  public byte[] of(long record) {
    int length = stream.putKey(key, record);
    return Arrays.copyOf(key.byteArray(), length);
  }

  /// So many random keys from the workload's distribution.
  public List<byte[]> draw(int count) {
    return Stream.generate(() -> of(stream.recordAt(position++))).limit(count).toList();
  }
}
