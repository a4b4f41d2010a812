package org.rumbench.cluster.replica;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.detector.FailureDetector;
import org.rumbench.cluster.message.RecordState;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaRead;
import org.rumbench.cluster.message.ReplicaScan;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.TaskTrace;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.cluster.version.Actor;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Capability;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.StorageEngine;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;

/// One node's copy of its keys: executes reads, writes and scans on its engine and answers each exactly once.
///
/// Every call and answer is on the owner's loop. Until [#open] is done it answers STARTING. Reads, writes and scans
/// wait in one bounded queue for a lane; writes also wait there for an engine that has stalled. Those writes are tried
/// again in order once the engine takes writes; while there are any, newer ones wait after them. A request that finds
/// the queue full is refused, and one that has waited longer than its sender will is not executed.
///
/// A write whose version is too far ahead of this node's clock is refused: it would hide every later one.
///
/// After a write that its engine has shown and could not sync, it answers no read that has to last: the engine would
/// show what the next power cut takes. That ends with this life of the node.
///
/// Where keys can have siblings, each write is a [MergeTask].
public final class Replica {
  /// Tasks kept for reuse, each with its buffers.
  private static final int MOST_POOLED = 256;

  private final ReplicaSpec spec;
  private final Environment environment;
  private final Storage storage;
  private final Lanes lanes;
  private final int maxQueued;
  private final VersionHorizon versions;
  private final VersionMode mode;
  private final int mostStateBytes;
  private final int nodeId;
  private long life;

  private final RequestCounts counts = new RequestCounts();
  private final ArrayDeque<ReadTask> freeReads = new ArrayDeque<>();
  private final ArrayDeque<WriteTask> freeWrites = new ArrayDeque<>();
  private final ArrayDeque<WriteTask> parked = new ArrayDeque<>();
  private final ReplicaValue value = new ReplicaValue();
  private final ReplicaAck ack = new ReplicaAck();
  private final ReplicaPage page = new ReplicaPage();
  private final UnsyncedWrites unsynced = new UnsyncedWrites(this);
  private @Nullable TraceEndpoint tracing;
  private @Nullable OpenJob opening;
  private @Nullable JobHandle openingHandle;
  private @Nullable StorageEngine engine;
  private @Nullable Completion closed;
  /// Tasks that the engine has not completed yet; a write counts until it is durable.
  private int underWay;
  /// When the node's loop last reached its heartbeat.
  private long tickNanos;
  /// Whether a parked write is being tried again, and whether the engine was asked to report when it is writable.
  private boolean isRetrying;
  private boolean isAwaitingWritable;
  private boolean isDraining;

  /// The replica on node `nodeId`, not open yet. `storage` is for the engine alone, `versions` belongs to the node.
  public Replica(
      ReplicaSpec spec, Environment environment, Storage storage, Lanes lanes, ClusterConfig config,
      VersionHorizon versions, int nodeId) {
    this.spec = spec;
    this.environment = environment;
    this.storage = storage;
    this.lanes = lanes;
    this.maxQueued = config.limits().maxQueuedRequests();
    this.versions = versions;
    this.mode = config.versionMode();
    this.mostStateBytes = MergeTask.mostStateBytes(config.quorums().replicas());
    this.nodeId = nodeId;
    value.versionMode = mode.code();
    this.tickNanos = environment.clock().nanos();
  }

  /// Traces tasks and the engine; call it before [#open].
  public void trace(TraceEndpoint endpoint) {
    tracing = endpoint;
  }

  private TaskTrace beginTrace() {
    return tracing == null ? TaskTrace.NONE : tracing.beginTask();
  }

  /// Opens the engine as a job; `nodeLife` is a number that no other life of this node has. `onOpened` is called on the
  /// loop, with null if the engine is open, else with the failure.
  public void open(long nodeLife, Consumer<@Nullable RuntimeException> onOpened) {
    life = nodeLife;
    EngineContext context = new EngineContext(environment, storage, spec.options(), spec.listener());
    OpenJob job = spec.factory().open(EngineTracing.instrument(context, tracing));
    JobHandle handle = environment.scheduler().submit(job, Priority.OPEN);
    opening = job;
    openingHandle = handle;
    handle.completion().onDone(failure -> environment.scheduler().execute(() -> {
      if (closed == null) {
        if (failure == null) {
          engine = job.engine();
          versions.recovered(job.engine().highestVersion());
        }
        onOpened.accept(failure);
      }
    }));
  }

  /// Whether the engine is open.
  public boolean isOpen() {
    return engine != null && closed == null;
  }

  /// Whether the design can scan in key order.
  public boolean canScan() {
    return spec.factory().capabilities().contains(Capability.ORDERED_SCAN);
  }

  /// Reads one key.
  public void read(ReplicaRead message, AnswerSink sink) {
    if (!isOpen()) {
      answerValue(sink, message.requestId, ReplicaStatus.STARTING, "");
      return;
    }
    ReadTask task = freeReads.pollLast();
    if (task == null) {
      task = new ReadTask(this);
    }
    task.fill(message, sink, deadline(message.budgetMillis));
    if (isFull()) {
      counts.overloaded++;
      freeReads.addLast(task);
      answerValue(sink, task.requestId(), ReplicaStatus.OVERLOADED, "");
    } else {
      task.trace = beginTrace();
      submit(task.keyHash(), task, task.trace);
    }
  }

  private void submit(long keyHash, LaneTask task, TaskTrace trace) {
    underWay++;
    trace.onSubmitted(lanes.laneOf(keyHash, task));
    lanes.submit(keyHash, task);
  }

  private void submit(WriteTask task) {
    unsynced.begun(task);
    submit(task.keyHash(), task, task.trace);
  }

  /// The engine has completed a task or refused it.
  void onTaskLeft() {
    underWay--;
  }

  /// Whether there is no room for another request, after dropping parked writes whose time limit is over. Those are
  /// answered inside the call, and whoever gets the answers may use the message of the new request again: copy it first.
  private boolean isFull() {
    if (!parked.isEmpty()) {
      dropExpiredHead();
    }
    return underWay + parked.size() + unsynced.waitingReads() >= maxQueued;
  }

  void onRead(ReadTask task, AnswerSink sink) {
    if (task.isDurable()) {
      unsynced.answerWhenSafe(task, sink);
    } else {
      answerRead(task, sink);
    }
  }

  void answerRead(ReadTask task, AnswerSink sink) {
    task.trace.deliver(sink.coordinatorId(), task.requestId());
    if (task.status() != ReplicaStatus.OK) {
      counts.notDone(task.status(), task.text());
      answerValue(sink, task.requestId(), task.status(), task.text());
    } else {
      counts.reads++;
      value.requestId = task.requestId();
      value.status = ReplicaStatus.OK;
      value.text.clear();
      value.state = task.state();
      value.version = task.result().version();
      value.expiryMillis = task.result().expiryMillis();
      if (value.state == RecordState.VALUE && !task.isVersionOnly()) {
        value.value.wrap(task.result().buffer(), 0, task.result().valueLength());
        counts.returnedBytes += task.result().valueLength();
      } else {
        value.value.clear();
      }
      sink.onValue(value);
    }
    if (freeReads.size() < MOST_POOLED) {
      freeReads.addLast(task);
    }
  }

  private void answerValue(AnswerSink sink, long requestId, ReplicaStatus status, String text) {
    value.requestId = requestId;
    value.status = status;
    value.state = RecordState.ABSENT;
    value.version = 0;
    value.expiryMillis = 0;
    value.text.wrapText(text);
    value.value.clear();
    sink.onValue(value);
  }

  /// Applies one version of one key.
  public void write(ReplicaWrite message, AnswerSink sink) {
    if (!isOpen()) {
      refuse(message, sink, ReplicaStatus.STARTING, "");
      return;
    }
    if (!isStoredForm(message)) {
      refuse(message, sink, ReplicaStatus.FAILED, "a value that is not in stored form");
      return;
    }
    if (versions.isBeyond(message.version)) {
      long aheadMillis = HybridTime.millisOf(message.version) - wallMillis();
      refuse(message, sink, ReplicaStatus.CLOCK_AHEAD, "the write's clock is " + aheadMillis / 1000 + " s ahead");
      return;
    }
    versions.taken(message.version);
    WriteTask task = freeWrites.pollLast();
    if (task == null) {
      task = mode.hasSiblings()
          ? new MergeTask(this, mode, new Actor(nodeId, life), mostStateBytes)
          : new WriteTask(this);
    }
    task.trace = beginTrace();
    task.fill(message, sink, deadline(message.budgetMillis));
    if (isFull()) {
      counts.overloaded++;
      counts.refusedWrites++;
      ack.state.clear();
      answerAck(task.takeSink(), task.requestId(), ReplicaStatus.OVERLOADED, "");
      recycle(task);
    } else if (parked.isEmpty() && !isRetrying) {
      submit(task);
    } else {
      park(task);
    }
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
      counts.writes++;
      task.countInto(counts.accepted);
    } else {
      counts.writeNotDone(status, task.text());
    }
    boolean wasRetry = task.isRetry();
    unsynced.ended(task, status == ReplicaStatus.FAILED && task.isShown());
    task.describe(status, ack);
    answerAck(task.takeSink(), task.requestId(), status, task.text());
    recycle(task);
    if (wasRetry) {
      isRetrying = false;
      drain();
    }
  }

  /// The engine has taken the write; those that wait after it need not wait for its sync.
  void onWritePending(WriteTask task) {
    if (task.isRetry()) {
      task.setRetry(false);
      isRetrying = false;
      drain();
    }
  }

  void onWriteStalled(WriteTask task) {
    unsynced.ended(task, false);
    if (task.isRetry()) {
      isRetrying = false;
      parked.addFirst(task);
    } else {
      park(task);
    }
    traceStall();
    awaitWritable();
  }

  private void traceStall() {
    if (tracing != null) {
      tracing.setStalled(isRetrying || !parked.isEmpty());
    }
  }

  private void park(WriteTask task) {
    task.setRetry(true);
    counts.parkedEver++;
    parked.addLast(task);
  }

  private void awaitWritable() {
    if (!isAwaitingWritable) {
      isAwaitingWritable = true;
      engine().onWritable(() -> {
        isAwaitingWritable = false;
        if (closed == null) {
          drain();
        }
      });
    }
  }

  /// Tries parked writes again, oldest first and one at a time, until none is left or the engine stalls again.
  private void drain() {
    if (isDraining) {
      return;
    }
    isDraining = true;
    while (!isRetrying && !isAwaitingWritable) {
      dropExpiredHead();
      WriteTask task = parked.pollFirst();
      if (task == null) {
        break;
      }
      isRetrying = true;
      task.trace.onWaited(LatencyCause.WRITE_STALL);
      task.restart();
      submit(task);
    }
    isDraining = false;
    traceStall();
  }

  private void dropExpiredHead() {
    long now = nanos();
    for (WriteTask task = parked.peekFirst(); task != null && task.isExpired(now); task = parked.peekFirst()) {
      parked.removeFirst();
      task.trace.onWaited(LatencyCause.WRITE_STALL);
      counts.writeNotDone(ReplicaStatus.EXPIRED, "");
      ack.state.clear();
      answerAck(task.takeSink(), task.requestId(), ReplicaStatus.EXPIRED, "");
      recycle(task);
    }
  }

  private void recycle(WriteTask task) {
    if (task.release() && freeWrites.size() < MOST_POOLED) {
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

  /// Reads one page of records in key order.
  public void scan(ReplicaScan message, AnswerSink sink) {
    if (!isOpen()) {
      answerPage(sink, message.requestId, ReplicaStatus.STARTING, "");
    } else if (!canScan()) {
      answerPage(sink, message.requestId, ReplicaStatus.UNSUPPORTED, spec.factory().name() + " has no ordered scan");
    } else {
      ScanTask task = new ScanTask(this, message, sink, deadline(message.budgetMillis));
      if (isFull()) {
        counts.overloaded++;
        answerPage(sink, task.requestId(), ReplicaStatus.OVERLOADED, "");
      } else {
        task.trace = beginTrace();
        submit(0, task, task.trace);
      }
    }
  }

  void onScanned(ScanTask task) {
    task.trace.deliver(task.sink().coordinatorId(), task.requestId());
    if (task.status() != ReplicaStatus.OK) {
      counts.notDone(task.status(), "");
      answerPage(task.sink(), task.requestId(), task.status(), task.text());
      return;
    }
    counts.scans++;
    page.requestId = task.requestId();
    page.status = ReplicaStatus.OK;
    page.text.clear();
    page.isLast = task.isLast();
    page.recordCount = task.page().recordCount();
    page.records.wrap(task.page().buffer(), 0, task.page().lengthBytes());
    task.sink().onPage(page);
  }

  private void answerPage(AnswerSink sink, long requestId, ReplicaStatus status, String text) {
    page.requestId = requestId;
    page.status = status;
    page.text.wrapText(text);
    page.isLast = true;
    page.recordCount = 0;
    page.records.clear();
    sink.onPage(page);
  }

  /// The deadline of a request. If the whole node has paused, the pause is deducted, because the request has waited in
  /// its socket for as long.
  private long deadline(int budgetMillis) {
    long now = nanos();
    long pausedNanos = Math.max(0, now - tickNanos - 2 * FailureDetector.HEARTBEAT_NANOS);
    return now + budgetMillis * 1_000_000L - pausedNanos;
  }

  /// Called with each heartbeat.
  public void tick() {
    tickNanos = nanos();
  }

  /// Starts writing what is in memory to disk; the replica must be open.
  public JobHandle flush() {
    return engine().flush();
  }

  /// Starts a full reorganisation; the replica must be open.
  public JobHandle compactAll() {
    return engine().compactAll();
  }

  /// A job that is done when no background work is owed; the replica must be open and receive no writes.
  public JobHandle settle() {
    return engine().settle();
  }

  /// A cursor over its records, independent of all requests; the replica must be open.
  public Cursor entries(KeyPredicate wanted) {
    return engine().entries(wanted, IoPurpose.HARNESS);
  }

  /// The current counters.
  public ReplicaMetrics metrics() {
    StorageEngine opened = engine;
    return counts.metrics(opened == null || closed != null ? null : opened.metrics(), parked.size());
  }

  /// Takes no more requests, and has a background worker end the lanes and close the engine, so that the loop, which
  /// other nodes may share, goes on. Parked writes are dropped without an answer, and their senders time out. The
  /// completion is done when all this is over. Idempotent.
  public Completion close() {
    if (tracing != null) {
      tracing.close();
    }
    Completion begun = closed;
    if (begun == null) {
      begun = environment.scheduler().submit(new CloseJob(lanes, opening, openingHandle), Priority.OPEN).completion();
      closed = begun;
    }
    return begun;
  }

  StorageEngine engine() {
    StorageEngine opened = engine;
    if (opened == null) {
      throw new IllegalStateException("the engine is not open");
    }
    return opened;
  }

  Durability durability() {
    return spec.durability();
  }

  long nanos() {
    return environment.clock().nanos();
  }

  long wallMillis() {
    return environment.clock().wallMillis();
  }
}
