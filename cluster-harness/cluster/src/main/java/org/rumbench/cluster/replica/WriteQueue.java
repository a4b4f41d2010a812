package org.rumbench.cluster.replica;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.version.Fence;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.cluster.version.VersionMode;

/// The write path of a [Replica]: admits writes, parks them while the engine stalls, and acknowledges each once.
///
/// Writes reach the engine in the order in which they were enqueued. Once it stalls one, the write lane returns all
/// that follow without trying them. When all are back and the engine is writable, they resume together. Belongs to the
/// node's loop.
final class WriteQueue {
  private final Replica replica;
  private final RequestCounts counts;
  private final UnsyncedWrites unsynced;
  private final VersionHorizon versions;
  private final VersionMode mode;
  private final int mostStateBytes;
  private final ArrayDeque<WriteTask> freeWrites = new ArrayDeque<>();
  private final PriorityQueue<WriteTask> parked = new PriorityQueue<>(Comparator.comparingLong(task -> task.sequence));
  private final ConcurrentMerges reading;
  private final ReplicaAck ack = new ReplicaAck();
  private final int maxWindow;
  /// How many parked writes may be on the lane. It shrinks with each that stalls again and grows with each accepted
  /// write, so that a throttled engine is not offered the whole backlog after every delay.
  private int window;
  private int onLane;
  private int retriesOnLane;
  private long sequence;
  /// From the return of a stalled write until writes resume.
  private boolean isStalled;
  private boolean isAwaitingWritable;
  /// Set by the write lane, and cleared by the loop while no write is on the lane.
  volatile boolean isLaneStalled;
  private boolean isDraining;
  private int barriers;
  private int admitted;
  private int admittedBeforeBarrier;
  Fence fence = Fence.NONE;
  long tooOldWrites;
  long droppedWrites;

  WriteQueue(
      Replica replica, ClusterConfig config, VersionHorizon versions, RequestCounts counts, UnsyncedWrites unsynced) {
    this.replica = replica;
    this.counts = counts;
    this.unsynced = unsynced;
    this.versions = versions;
    this.reading = new ConcurrentMerges(replica, this::enqueue);
    this.maxWindow = config.limits().maxQueuedRequests();
    this.window = maxWindow;
    this.mode = config.versionMode();
    this.mostStateBytes = MergeTask.mostStateBytes(config.quorums().replicas());
  }

  int parkedCount() {
    return parked.size();
  }

  /// Writes that are admitted and not on a lane.
  int waitingCount() {
    return parked.size() + reading.waitingCount();
  }

  void beginBarrier() {
    barriers++;
    admittedBeforeBarrier = admitted;
  }

  boolean hasPassedBarrier() {
    return admittedBeforeBarrier == 0;
  }

  void sync(long requestId, int budgetMillis, AnswerSink sink) {
    ReplicaWrite message = new ReplicaWrite();
    message.requestId = requestId;
    message.budgetMillis = budgetMillis;
    if (replica.isOpen()) {
      admit(new SyncTask(replica), message, sink);
    } else {
      refuse(message, sink, ReplicaStatus.STARTING, "");
    }
  }

  void write(ReplicaWrite message, AnswerSink sink) {
    if (!replica.isOpen()) {
      refuse(message, sink, ReplicaStatus.STARTING, "");
      return;
    }
    if (!isStoredForm(message)) {
      refuse(message, sink, ReplicaStatus.FAILED, "a value that is not in stored form");
      return;
    }
    if (message.origin == WriteOrigin.CLIENT && message.version <= fence.closedVersion()) {
      tooOldWrites++;
      refuse(message, sink, ReplicaStatus.TOO_OLD, ReplicaWrite.TOO_OLD);
      return;
    }
    if (message.version <= fence.purgedVersion() && !message.isBackfill) {
      // Every owner has had this version or a newer one, which may be a tombstone that is gone.
      droppedWrites++;
      ack.state.clear();
      answerAck(sink, message.requestId, ReplicaStatus.OK, "");
      return;
    }
    KeyRange range = replica.corrupt().find(message.key.buffer(), message.key.offset(), message.key.length());
    if (range != null && message.origin == WriteOrigin.CLIENT) {
      refuse(message, sink, ReplicaStatus.FAILED, CorruptRanges.refusal(range));
      return;
    }
    if (message.expiryMillis != 0 && !replica.supportsExpiry()) {
      refuse(message, sink, ReplicaStatus.UNSUPPORTED, ReplicaWrite.NO_EXPIRY);
      return;
    }
    if (versions.isBeyond(message.version)) {
      long aheadMillis = HybridTime.millisOf(message.version) - replica.wallMillis();
      refuse(message, sink, ReplicaStatus.CLOCK_AHEAD, "the write's clock is " + aheadMillis / 1000 + " s ahead");
      return;
    }
    versions.taken(message.version);
    WriteTask task = freeWrites.pollLast();
    if (task == null) {
      task = mode.hasSiblings()
          ? new MergeTask(replica, mode, mostStateBytes)
          : new WriteTask(replica);
    }
    admit(task, message, sink);
  }

  private void admit(WriteTask task, ReplicaWrite message, AnswerSink sink) {
    admitted++;
    task.barriers = barriers;
    task.trace = replica.beginTrace();
    task.fill(message, sink);
    if (message.origin == WriteOrigin.HINT ? replica.isFullForHints() : replica.isFull()) {
      counts.overloaded++;
      counts.refusedWrites++;
      ack.state.clear();
      answerAck(task.takeSink(), task.requestId(), ReplicaStatus.OVERLOADED, "");
      release(task);
    } else if (task instanceof MergeTask merge && replica.hasReadLanes()) {
      reading.add(merge);
    } else {
      enqueue(task);
    }
  }

  private void enqueue(WriteTask task) {
    task.sequence = ++sequence;
    if (parked.isEmpty() && !isStalled) {
      submit(task);
    } else {
      park(task);
    }
  }

  private void submit(WriteTask task) {
    onLane++;
    unsynced.begun(task);
    replica.submit(task.keyHash(), task);
  }

  private void refuse(ReplicaWrite message, AnswerSink sink, ReplicaStatus status, String text) {
    counts.refusedWrites++;
    ack.state.clear();
    answerAck(sink, message.requestId, status, text);
  }

  private boolean isStoredForm(ReplicaWrite message) {
    return message.versionMode == mode.code()
        && (message.isDelete || (message.value.length() >= StoredValue.HEADER_BYTES
            && StoredValue.isStored(message.value.buffer().getByte(message.value.offset()), mode)));
  }

  void onWriteEnded(WriteTask task, ReplicaStatus status) {
    if (status == ReplicaStatus.OK) {
      task.countInto(counts);
    } else {
      counts.writeNotDone(status, task.text());
    }
    task.recordLatency();
    unsynced.ended(task, status == ReplicaStatus.FAILED && task.isShown());
    task.describe(status, ack);
    answerAck(task.takeSink(), task.requestId(), status, task.text());
    recycle(task);
  }

  /// A write is back from the lane. [#resume] must follow when its outcome has been handled.
  void onWriteReturned(WriteTask task, boolean hasStalled) {
    onLane--;
    retriesOnLane -= task.wasParked ? 1 : 0;
    if (!hasStalled) {
      window = Math.min(maxWindow, window + 1);
      return;
    }
    window = Math.max(1, window - 1);
    unsynced.ended(task, false);
    park(task);
    if (!isStalled) {
      isStalled = true;
      awaitWritable();
    }
  }

  private void park(WriteTask task) {
    counts.parkedEver += task.wasParked ? 0 : 1;
    task.wasParked = true;
    parked.add(task);
  }

  private void awaitWritable() {
    isAwaitingWritable = true;
    replica.engine().onWritable(() -> {
      isAwaitingWritable = false;
      resume();
    });
  }

  /// Submits parked writes, oldest first, as far as the stall and the window allow.
  void resume() {
    if (isDraining || !replica.isOpen() || (!isStalled && parked.isEmpty())) {
      return;
    }
    isDraining = true;
    if (isStalled && !isAwaitingWritable && onLane == 0) {
      isStalled = false;
      isLaneStalled = false;
    }
    dropExpiredHead();
    while (!isStalled && !parked.isEmpty() && retriesOnLane < window) {
      WriteTask task = parked.remove();
      retriesOnLane++;
      task.trace.onWaited(LatencyCause.WRITE_STALL);
      task.restart();
      submit(task);
      dropExpiredHead();
    }
    isDraining = false;
    traceStall();
  }

  void dropExpiredHead() {
    if (parked.isEmpty()) {
      return;
    }
    long now = replica.nanos();
    for (WriteTask task = parked.peek(); task != null && task.isExpired(now); task = parked.peek()) {
      parked.remove();
      task.trace.onWaited(LatencyCause.WRITE_STALL);
      task.recordLatency();
      counts.writeNotDone(ReplicaStatus.EXPIRED, "");
      ack.state.clear();
      answerAck(task.takeSink(), task.requestId(), ReplicaStatus.EXPIRED, "");
      recycle(task);
    }
    traceStall();
  }

  private void traceStall() {
    replica.traceStall(isStalled || !parked.isEmpty());
  }

  private void recycle(WriteTask task) {
    if (task instanceof MergeTask merge) {
      reading.onEnded(merge);
    }
    release(task);
  }

  private void release(WriteTask task) {
    admitted--;
    admittedBeforeBarrier -= task.barriers == barriers ? 0 : 1;
    if (task.release() && freeWrites.size() < Replica.MOST_POOLED) {
      freeWrites.addLast(task);
    }
  }

  private void answerAck(AnswerSink sink, long requestId, ReplicaStatus status, String text) {
    ack.requestId = requestId;
    ack.status = status;
    if (text.isEmpty()) {
      ack.text.clear();
    } else {
      ack.text.wrapText(text);
    }
    sink.onAck(ack);
  }
}
