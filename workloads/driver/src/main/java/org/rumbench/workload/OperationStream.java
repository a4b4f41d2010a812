package org.rumbench.workload;

import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.Entropy;
import org.rumbench.workload.generator.LoadSequence;
import org.rumbench.workload.generator.StreamCursor;

/// The operations of a workload, numbered from 0, and the inserts of its load phase.
///
/// Operation `i` depends on the workload, the seed and `i` alone. Several drivers share a stream by taking every n-th
/// operation each; what came between is only counted, one draw an operation. Client threads drift apart, so they
/// claim the records that they insert and delete from [SharedRecords] instead, and those depend on timing. One owner.
final class OperationStream extends OperationSource {
  private final StreamCursor cursor;
  private final SeededCoreWorkload workload;
  private final OperationSink sink;
  private final KeyNames keys;
  private final int shard;
  private final int shards;
  private final Object noThreadState = new Object();
  private final StreamHash covered = new StreamHash();
  private final long coveredOperations;
  /// The number of the first operation that it shares with the others.
  private long firstIndex;
  private long issued;
  private long counted;
  private long inserts;
  private long deletes;
  private @Nullable SharedRecords shared;
  private boolean isReadOnly;
  private boolean isAgeing;
  private boolean isPreconditioning;

  /// Driver `shard` of `shards`, from 0; `entropy` is the run's own root and the same for all of them.
  OperationStream(WorkloadSpec spec, Entropy entropy, int shard, int shards) {
    super(spec, entropy, new RecordCodec(spec.shape()));
    if (shards < 1 || shard < 0 || shard >= shards) {
      throw new IllegalArgumentException("driver " + shard + " of " + shards);
    }
    this.shard = shard;
    this.shards = shards;
    this.coveredOperations = shards > 1 ? StreamHash.coveredOperations(spec) : 0;
    this.cursor = newCursor(entropy);
    this.workload = new SeededCoreWorkload(spec, cursor);
    this.keys = new KeyNames(spec.isOrdered(), spec.zeroPadding(), spec.keyBytes());
    this.sink =
        new OperationSink(
            spec, content, keys, cursor, workload.fieldLengthDraws(), versions,
            newOperation(0, new RecordCheck(codec, content)));
  }

  static StreamCursor newCursor(Entropy entropy) {
    return new StreamCursor(entropy.child("workload").stream("operations").nextLong());
  }

  @Override
  Operation newOperation(int slot, RowVisitor rows) {
    return new Operation(slot, keys.maxKeyBytes(), codec.maxRecordBytes(), rows);
  }

  @Override
  int maxKeyBytes() {
    return keys.maxKeyBytes();
  }

  @Override
  int putKey(UnsafeBuffer target, long record) {
    return keys.put(target, record);
  }

  @Override
  long ttlMillis(Operation put) {
    return spec.ttlMillis();
  }

  KeyNames keys() {
    return keys;
  }

  OperationSink sink() {
    return sink;
  }

  @Override
  long loadCount() {
    return (spec.insertCount() - shard + shards - 1) / shards;
  }

  @Override
  void load(Operation operation, long i) {
    insert(operation, i * shards + shard);
  }

  /// Writes down the load insert of this number among those of all drivers.
  void insert(Operation operation, long number) {
    cursor.moveTo(LoadSequence.positionOf(number), 0, 0);
    sink.aimAt(operation);
    workload.doInsert(sink, noThreadState);
  }

  @Override
  void next(Operation operation) {
    long index = firstIndex + issued * shards + shard;
    issued++;
    if (shared == null) {
      countUpTo(index);
      draw(operation, index, inserts, deletes);
    } else if (spec.mix().insert() > 0 && typeAt(index) == OperationType.INSERT) {
      // Its value depends on the record, which is claimed later.
      operation.type = OperationType.INSERT;
      operation.index = index;
    } else {
      draw(operation, index, shared.endedInserts(), 0);
    }
  }

  /// Completes an insert or a delete of a client thread that starts now. A claim ahead of its time would leave a gap in
  /// the records while the thread waits, and permanently if the mix changes.
  @Override
  boolean claim(Operation operation) {
    if (shared != null && operation.type == OperationType.INSERT) {
      draw(operation, operation.index, shared.claimInsert(), 0);
      return true;
    }
    if (shared != null && operation.type == OperationType.DELETE && spec.mix().isDeleteOldest()) {
      long ended = shared.endedInserts();
      long batches = (spec.records() + ended - spec.insertStart()) / spec.queue().deleteBatch();
      draw(operation, operation.index, ended, shared.claimDelete(batches));
      return true;
    }
    return false;
  }

  /// The loaded records, and those that the operations so far have inserted.
  long recordCount() {
    return spec.records() + inserts;
  }

  /// The record that a read at this position of the stream would choose now.
  long recordAt(long index) {
    cursor.moveTo(index, inserts, deletes);
    return workload.existingRecord();
  }

  private OperationType typeAt(long index) {
    cursor.moveTo(index, 0, 0);
    return workload.drawType();
  }

  private void draw(Operation operation, long index, long insertsBefore, long deletesBefore) {
    cursor.moveTo(index, insertsBefore, deletesBefore);
    sink.aimAt(operation);
    if (isAgeing) {
      sink.overwrite(workload.recordToAge());
    } else if (isPreconditioning) {
      sink.overwrite(workload.recordToWrite(OperationType.UPDATE));
    } else if (isReadOnly && spec.mix().scan() > 0) {
      workload.doTransactionScan(sink);
    } else if (isReadOnly) {
      workload.doTransactionRead(sink);
    } else {
      workload.doTransaction(sink, noThreadState);
    }
  }

  /// What client threads share who continue after the operations that were drawn, less the `unissued` ones.
  SharedRecords share(int unissued) {
    countUpTo(issued - unissued);
    return new SharedRecords(spec.records(), inserts, deletes);
  }

  /// Begins where a stream of a single driver has got to, less the `unissued` operations that it has drawn.
  void continueAfter(OperationStream single, int unissued, SharedRecords records) {
    firstIndex = single.issued - unissued;
    shared = records;
  }

  long drawn() {
    return issued;
  }

  /// Leaves out the operations before `index`, none of which inserted or deleted.
  void skipTo(long index) {
    issued = index;
    counted = index;
  }

  /// Precedes a change of the mix. If the latest operation was not issued (`redrawsLatest`), [#next] draws it again.
  void beginChange(boolean redrawsLatest) {
    if (shards > 1 && shared == null) {
      throw new IllegalStateException("drivers that share a workload cannot change its mix");
    }
    if (redrawsLatest) {
      issued--;
    }
    countUpTo(issued);
  }

  /// Replaces the coming operations by reads, or ends that.
  void setReadOnly(boolean readOnly) {
    isReadOnly = readOnly;
  }

  /// Replaces the coming operations by overwrites that are the same for every workload, or ends that.
  void setAgeing(boolean ageing) {
    isAgeing = ageing;
  }

  void setPreconditioning(boolean preconditioning) {
    isPreconditioning = preconditioning;
  }

  void setMix(OperationMix mix) {
    workload.setMix(mix);
  }

  private void countUpTo(long index) {
    if (shared != null || (spec.mix().insert() == 0 && spec.mix().delete() == 0)) {
      return;
    }
    for (; counted < index; counted++) {
      cursor.moveTo(counted, inserts, deletes);
      OperationType type = isReadOnly || isAgeing || isPreconditioning ? OperationType.READ : workload.drawType();
      if (type == OperationType.INSERT) {
        inserts++;
      } else if (type == OperationType.DELETE && workload.deletesOldest()) {
        deletes++;
      }
    }
  }

  @Override
  void onIssued(Operation operation) {
    if (isCovered(operation)) {
      covered.add(operation);
    }
  }

  /// Whether an operation is one of the first of the stream, which the hash of a share covers.
  boolean isCovered(Operation operation) {
    return operation.index >= 0 && operation.index < coveredOperations;
  }

  /// The hash of those of them that were issued.
  StreamHash covered() {
    return covered.copy();
  }
}
