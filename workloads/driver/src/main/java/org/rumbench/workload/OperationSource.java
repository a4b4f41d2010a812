package org.rumbench.workload;

import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.runtime.Entropy;

/// Where a driver's operations come from: a generator or a trace. Both fill values with seeded content that names its
/// key and its write, so the same checks apply. One owner.
abstract sealed class OperationSource permits OperationStream, TraceStream {
  final WorkloadSpec spec;
  final RecordCodec codec;
  final FieldContent content;
  final FieldVersions versions;

  OperationSource(WorkloadSpec spec, Entropy entropy, RecordCodec codec) {
    Entropy own = entropy.child("workload");
    this.spec = spec;
    this.codec = codec;
    this.content = new FieldContent(own.stream("values").nextLong(), spec.shape().compressibility());
    this.versions = new FieldVersions(own.stream("versions").nextLong());
  }

  /// The source of one driver; `entropy` is the root of the run's seed.
  static OperationSource of(WorkloadSpec spec, Entropy entropy, DriverSettings settings) {
    TraceReplay replay = spec.replay();
    if (replay == null) {
      return new OperationStream(spec, entropy, settings.shard(), settings.shards());
    }
    if (settings.shards() > 1) {
      throw new IllegalArgumentException("several drivers cannot share a trace");
    }
    return new TraceStream(spec, replay, entropy);
  }

  /// An operation with buffers for this workload.
  abstract Operation newOperation(int slot, RowVisitor rows);

  abstract int maxKeyBytes();

  /// Writes the key of a record into a buffer that wraps a whole array, and returns its length.
  abstract int putKey(UnsafeBuffer target, long record);

  /// The number of records that this driver loads.
  abstract long loadCount();

  /// Fills in this driver's load insert `i`, from 0.
  abstract void load(Operation operation, long i);

  /// Fills in this driver's next operation.
  abstract void next(Operation operation);

  /// Completes an operation that starts now, if [#next] had to leave its record open. Returns whether it did.
  boolean claim(Operation operation) {
    return false;
  }

  /// The TTL of a put that is submitted now.
  abstract long ttlMillis(Operation put);

  /// A check of what reads return.
  final RecordCheck newCheck() {
    return new RecordCheck(codec, content);
  }

  /// An operation was started. One that was only filled in may belong to the next phase.
  abstract void onIssued(Operation operation);
}
