package org.rumbench.harness.targets;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.replica.LaneTask;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.RequestPath;
import org.rumbench.cluster.trace.TaskTrace;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.storage.IoPurpose;
import org.rumbench.workload.KeyValueTarget;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationCompletion;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.Request;
import org.rumbench.workload.system.PreciseLoop;

/// One client's requests to an [EngineTarget], executed on the client's own loop, or its reads on threads.
final class EnginePort implements KeyValueTarget {
  private final EngineTarget target;
  private final PreciseLoop loop;
  private final Executor toOwnLoop;
  private final @Nullable OperationPaths paths;
  /// Null if reads run on the loop.
  private final @Nullable Lanes readers;
  private final Deque<Parked> parked = new ArrayDeque<>();
  private boolean isStalled;

  /// A write that the engine did not accept yet.
  private record Parked(Operation operation, OperationCompletion completion, long sinceNanos) {}

  /// What one of the driver's reusable operations needs.
  private final class Slot implements LaneTask, WriteCompletion {
    private final Operation operation;
    private final ReadResult result;
    private final Runnable onSynced = this::onSynced;
    private OperationCompletion completion = (_, _) -> {};
    private OperationOutcome outcome = OperationOutcome.FAILED;

    Slot(Operation operation) {
      this.operation = operation;
      this.result = new ReadResult(operation.value());
    }

    @Override
    public boolean isWrite() {
      return false;
    }

    @Override
    public void run() {
      try {
        outcome = operation.request() == Request.GET ? get(operation) : scan(operation);
      } catch (RuntimeException e) {
        outcome = failed(e);
      }
    }

    @Override
    public void onThrown(RuntimeException cause) {
      outcome = failed(cause);
    }

    @Override
    public void onRan() {
      completion.onCompleted(operation, outcome);
    }

    @Override
    public void onWritten(@Nullable RuntimeException failure) {
      outcome = failure == null ? OperationOutcome.OK : failed(failure);
      toOwnLoop.execute(onSynced);
    }

    private void onSynced() {
      onWaited(operation, LatencyCause.FSYNC);
      completion.onCompleted(operation, outcome);
    }
  }

  /// `toOwnLoop` takes a task from the engine's loop to `loop`.
  EnginePort(
      EngineTarget target, PreciseLoop loop, Executor toOwnLoop, @Nullable OperationPaths paths,
      @Nullable Lanes readers) {
    this.target = target;
    this.loop = loop;
    this.toOwnLoop = toOwnLoop;
    this.paths = paths;
    this.readers = readers;
  }

  @Override
  public void submit(Operation operation, OperationCompletion completion) {
    Slot slot = slotOf(operation);
    slot.completion = completion;
    if (readers != null && (operation.request() == Request.GET || operation.request() == Request.SCAN)) {
      readers.submit(0, slot);
    } else {
      execute(operation, completion, null);
    }
  }

  /// Calls the engine, and completes the operation unless it has to wait. `retried` is null on the first attempt.
  private void execute(Operation operation, OperationCompletion completion, @Nullable Parked retried) {
    RequestPath path = paths == null ? null : paths.of(operation);
    TraceEndpoint tracing = target.tracing();
    TaskTrace trace = path == null || tracing == null ? TaskTrace.NONE : tracing.beginTask();
    trace.enterEngine();
    OperationOutcome outcome;
    try {
      outcome = switch (operation.request()) {
        case GET -> get(operation);
        case SCAN -> scan(operation);
        case PUT, DELETE, DELETE_RANGE -> write(operation, completion, retried);
      };
    } catch (RuntimeException e) {
      outcome = failed(e);
    }
    trace.leaveEngine();
    if (path != null) {
      trace.appendTo(path);
    }
    if (outcome != null) {
      completion.onCompleted(operation, outcome);
    }
  }

  private void onWaited(Operation operation, LatencyCause cause) {
    RequestPath path = paths == null ? null : paths.of(operation);
    if (path != null) {
      path.extend(cause, loop.nanos(), null);
    }
  }

  private OperationOutcome get(Operation operation) {
    ReadResult result = slotOf(operation).result;
    long nowMillis = target.readMillis();
    target.engine().get(operation.key(), 0, operation.keyLength(), IoPurpose.USER_READ, nowMillis, result);
    // The value may be lengthened or deleted between two reads.
    while (result.outcome() == ReadOutcome.VALUE && !result.isCopied()) {
      operation.ensureValueCapacity(result.valueLength());
      target.engine().get(operation.key(), 0, operation.keyLength(), IoPurpose.USER_READ, nowMillis, result);
    }
    if (result.outcome() != ReadOutcome.VALUE) {
      return OperationOutcome.NOT_FOUND;
    }
    operation.setValueLength(result.valueLength());
    target.onReturned(result.valueLength());
    return OperationOutcome.OK;
  }

  private Slot slotOf(Operation operation) {
    if (operation.attachment() instanceof Slot slot) {
      return slot;
    }
    Slot slot = new Slot(operation);
    operation.attach(slot);
    return slot;
  }

  private OperationOutcome scan(Operation operation) {
    if (!target.hasScan()) {
      return OperationOutcome.UNSUPPORTED;
    }
    operation.clearRows();
    UnsafeBuffer from = new UnsafeBuffer(operation.key(), 0, operation.keyLength());
    int headerBytes = target.valueHeaderBytes();
    int rows = 0;
    try (Cursor cursor = target.engine().scan(from, null, IoPurpose.SCAN, target.readMillis(), null)) {
      while (rows < operation.scanLimit() && cursor.next()) {
        if (cursor.outcome() == ReadOutcome.VALUE) {
          operation.addRow(cursor.keyBuffer(), cursor.keyOffset(), cursor.keyLength(), cursor.valueBuffer(),
              cursor.valueOffset() + headerBytes, cursor.valueLength() - headerBytes);
          rows++;
        }
      }
    }
    return OperationOutcome.OK;
  }

  /// Returns the outcome, or null if it comes later: the write waits for a sync, or is parked until a stall ends.
  private @Nullable OperationOutcome write(
      Operation operation, OperationCompletion completion, @Nullable Parked retried) {
    if (retried == null && !parked.isEmpty()) {
      parked.addLast(new Parked(operation, completion, loop.nanos()));
      return null;
    }
    WriteStatus status = target.write(operation, slotOf(operation));
    if (status == WriteStatus.STALLED) {
      parked.addFirst(retried == null ? new Parked(operation, completion, loop.nanos()) : retried);
      isStalled = true;
      target.engine().onWritable(() -> toOwnLoop.execute(this::retry));
      return null;
    }
    if (retried != null) {
      operation.addStallNanos(loop.nanos() - retried.sinceNanos());
    }
    return status == WriteStatus.DONE ? OperationOutcome.OK : null;
  }

  private void retry() {
    isStalled = false;
    while (!parked.isEmpty() && !isStalled) {
      Parked first = parked.removeFirst();
      onWaited(first.operation(), LatencyCause.WRITE_STALL);
      execute(first.operation(), first.completion(), first);
    }
  }

  private OperationOutcome failed(RuntimeException failure) {
    target.onFailure(failure);
    return OperationOutcome.FAILED;
  }
}
