package org.rumbench.cluster.replica;

import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.replica.ReplicaLatencyListener.RequestType;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.TaskTrace;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.engine.Durability;
import org.rumbench.engine.FailureText;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.runtime.Invariant;
import org.rumbench.storage.StorageException;

/// One write on its way through a lane, or parked until its engine takes writes again. Pooled by its replica; holds its
/// bytes encoded, as the engine logs them.
class WriteTask implements LaneTask, WriteCompletion {
  static final int VERSION_BYTES = Long.BYTES;

  final Replica replica;
  final WriteBatch batch = new WriteBatch();
  private @Nullable AnswerSink sink;
  private WriteOrigin origin = WriteOrigin.CLIENT;
  private long requestId;
  private long keyHash;
  private long arrivalNanos;
  private long deadlineNanos;
  /// The writes that began before and after it; see [UnsyncedWrites].
  @Nullable WriteTask older;
  @Nullable WriteTask newer;
  int keyBytes;
  int valueBytes;
  int versionBytes;
  /// How many barriers its queue had begun when it was admitted.
  int barriers;
  /// Its place in the order of its queue.
  long sequence;
  boolean wasParked;
  TaskTrace trace = TaskTrace.NONE;
  private @Nullable WriteStatus status;
  private @Nullable RuntimeException failure;
  /// Whether its time was over before the engine was reached.
  private boolean isLate;
  /// With lanes on threads the engine's completion can come before the lane's own event.
  private boolean isWritten;
  private boolean isPending;

  WriteTask(Replica replica) {
    this.replica = replica;
  }

  final void fill(ReplicaWrite message, AnswerSink target) {
    sink = target;
    origin = message.origin;
    requestId = message.requestId;
    keyHash = message.keyHash;
    arrivalNanos = replica.nanos();
    deadlineNanos = replica.deadline(arrivalNanos, message.budgetMillis);
    keyBytes = message.key.length();
    take(message);
    wasParked = false;
    restart();
  }

  /// Keeps what is to be written.
  void take(ReplicaWrite message) {
    batch.clear();
    if (message.isBackfill) {
      batch.backfill();
    }
    if (message.isDelete) {
      batch.delete(message.key.buffer(), message.key.offset(), keyBytes, message.version);
      valueBytes = 0;
      versionBytes = VERSION_BYTES;
    } else {
      batch.put(
          message.key.buffer(), message.key.offset(), keyBytes, message.version, message.expiryMillis,
          message.value.buffer(), message.value.offset(), message.value.length());
      valueBytes = message.value.length() - StoredValue.HEADER_BYTES;
      versionBytes = VERSION_BYTES + StoredValue.HEADER_BYTES;
    }
  }

  /// Makes it ready to be submitted (again).
  void restart() {
    status = null;
    failure = null;
    isLate = false;
    isWritten = false;
    isPending = false;
  }

  @Override
  public boolean isWrite() {
    return true;
  }

  @Override
  public void onTaken(int laneIndex) {
    trace.onTaken(laneIndex);
  }

  @Override
  public void run() {
    if (isExpired(replica.nanos())) {
      isLate = true;
      return;
    }
    trace.enterEngine();
    try {
      status = write();
    } catch (StorageException | IllegalStateException e) {
      failure = e;
    } finally {
      trace.leaveEngine();
    }
  }

  private WriteStatus write() {
    WriteQueue queue = replica.writes();
    if (queue.isLaneStalled) {
      return WriteStatus.STALLED;
    }
    prepare();
    WriteStatus outcome = replica.engine().write(batch, durability(), this);
    if (outcome == WriteStatus.STALLED) {
      queue.isLaneStalled = true;
    }
    return outcome;
  }

  Durability durability() {
    return replica.durability();
  }

  /// On the lane, before each attempt to write the batch.
  void prepare() {}

  /// What to answer if the engine has not even got the batch.
  ReplicaStatus failureStatus() {
    return ReplicaStatus.FAILED;
  }

  /// Called when it is answered. Returns whether its buffers are worth keeping for another write.
  boolean release() {
    return true;
  }

  /// Adds to the answer to a write that has ended.
  void describe(ReplicaStatus outcome, ReplicaAck ack) {}

  @Override
  public void onThrown(RuntimeException cause) {
    failure = cause;
  }

  @Override
  public void onRan() {
    trace.onReturned();
    WriteStatus outcome = status;
    if (outcome != WriteStatus.PENDING) {
      replica.onTaskLeft();
    }
    WriteQueue queue = replica.writes();
    queue.onWriteReturned(this, outcome == WriteStatus.STALLED);
    if (isLate) {
      queue.onWriteEnded(this, ReplicaStatus.EXPIRED);
    } else if (outcome == null) {
      Invariant.check(failure != null, "a write has a status or a failure");
      queue.onWriteEnded(this, failureStatus());
    } else if (outcome == WriteStatus.DONE) {
      queue.onWriteEnded(this, ReplicaStatus.OK);
    } else if (outcome == WriteStatus.PENDING) {
      isPending = true;
      if (isWritten) {
        end();
      }
    }
    queue.resume();
  }

  @Override
  public void onWritten(@Nullable RuntimeException cause) {
    failure = cause;
    isWritten = true;
    if (isPending) {
      end();
    }
  }

  private void end() {
    trace.onWaited(LatencyCause.FSYNC);
    replica.onTaskLeft();
    replica.writes().onWriteEnded(this, failure == null ? ReplicaStatus.OK : ReplicaStatus.FAILED);
  }

  /// Takes the sink out: it is answered once.
  AnswerSink takeSink() {
    AnswerSink target = sink;
    sink = null;
    if (target == null) {
      throw new AssertionError("a write is answered once");
    }
    trace.deliver(target.coordinatorId(), requestId);
    return target;
  }

  boolean isExpired(long nowNanos) {
    return nowNanos - deadlineNanos > 0;
  }

  /// Whether the engine has taken it, and shows it before it is durable.
  boolean isShown() {
    return isPending;
  }

  long keyHash() {
    return keyHash;
  }

  long requestId() {
    return requestId;
  }

  String text() {
    return failure == null ? "" : FailureText.of(failure);
  }

  void recordLatency() {
    if (origin == WriteOrigin.CLIENT) {
      replica.onReply(RequestType.WRITE, arrivalNanos);
    }
  }

  void countInto(RequestCounts counts) {
    counts.writes++;
    counts.accepted.add(origin, keyBytes, valueBytes, versionBytes);
  }
}
