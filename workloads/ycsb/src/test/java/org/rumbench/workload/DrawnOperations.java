package org.rumbench.workload;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.rumbench.runtime.Entropy;

/// The operation stream of `run`, which is private to this package, for comparison with the stock client's.
public final class DrawnOperations {
  private DrawnOperations() {}

  /// One operation; `size` is the bytes of an insert's fields or the length of a scan, and otherwise 0.
  public record Drawn(OperationType type, String key, long size) {}

  /// The first operations of a workload, or the first inserts of its load.
  public static List<Drawn> of(WorkloadSpec spec, long seed, boolean isLoad, int count) {
    OperationStream stream = new OperationStream(spec, Entropy.of(seed), 0, 1);
    Operation operation = stream.newOperation(0, stream.newCheck());
    int headerBytes = RecordCodec.headerBytes(spec.shape().isConstant(), spec.shape().fieldCount());
    List<Drawn> drawn = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      if (isLoad) {
        stream.load(operation, i);
      } else {
        stream.next(operation);
      }
      byte[] key = new byte[operation.keyLength()];
      operation.key().getBytes(0, key);
      boolean isInsert = operation.type() == OperationType.INSERT;
      long size = isInsert ? operation.valueLength() - headerBytes : operation.scanLimit();
      drawn.add(new Drawn(operation.type(), new String(key, StandardCharsets.UTF_8), size));
    }
    return drawn;
  }
}
