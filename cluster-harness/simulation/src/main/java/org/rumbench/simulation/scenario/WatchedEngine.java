package org.rumbench.simulation.scenario;

import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.analysis.history.Copy;
import org.rumbench.analysis.history.Operation;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.Fence;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionsCodec;
import org.rumbench.engine.Durability;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.RecordView;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.engine.frame.ForwardingEngine;
import org.rumbench.runtime.Environment;
import org.rumbench.storage.IoPurpose;

/// A node's engine that reports every record it takes to a listener, and stalls when `faults` say so.
final class WatchedEngine extends ForwardingEngine {
  private static final int USUAL_VALUE_BYTES = 1 << 10;

  /// Notified of each record that an engine has taken, with the time at which the engine was given it.
  interface Listener {
    void onWritten(String key, long version, long nanos);
  }

  private final Environment environment;
  private final EngineFaults faults;
  private final Listener listener;

  WatchedEngine(StorageEngine engine, Environment environment, EngineFaults faults, Listener listener) {
    super(engine);
    this.environment = environment;
    this.faults = faults;
    this.listener = listener;
  }

  StorageEngine engine() {
    return inner;
  }

  /// What the engine holds for a key; a record that `fence` has purged counts as none.
  Copy copy(int node, String key, Fence fence) {
    UnsafeBuffer name = new UnsafeBuffer(key.getBytes(StandardCharsets.US_ASCII));
    UnsafeBuffer value = new UnsafeBuffer(new byte[USUAL_VALUE_BYTES]);
    ReadResult result = new ReadResult(value);
    inner.get(name, 0, name.capacity(), IoPurpose.HARNESS, fence.expiredMillis(), result);
    if (result.outcome() == ReadOutcome.VALUE && !result.isCopied()) {
      value.wrap(new byte[result.valueLength()]);
      inner.get(name, 0, name.capacity(), IoPurpose.HARNESS, fence.expiredMillis(), result);
    }
    return switch (result.outcome()) {
      case ABSENT -> new Copy(node, key, 0, Operation.ABSENT);
      case TOMBSTONE ->
          new Copy(node, key, fence.isPurged(true, result.version(), 0) ? 0 : result.version(), Operation.ABSENT);
      case VALUE -> new Copy(node, key, result.version(), text(result));
    };
  }

  /// Whether the engine stores any record of a key, purged or not.
  boolean stores(String key, Fence fence) {
    UnsafeBuffer name = new UnsafeBuffer(key.getBytes(StandardCharsets.US_ASCII));
    ReadResult result = new ReadResult(new UnsafeBuffer(new byte[0]));
    inner.get(name, 0, name.capacity(), IoPurpose.HARNESS, fence.expiredMillis(), result);
    return result.outcome() != ReadOutcome.ABSENT;
  }

  /// The value, or with siblings their clock and names, and a hash of all that the replica knows.
  private static String text(ReadResult result) {
    int length = result.valueLength();
    VersionMode mode = StoredValue.mode(result.buffer().getByte(0));
    DottedVersions state = mode.hasSiblings() ? VersionsCodec.decode(mode, result.buffer(), 0, length) : null;
    return state == null
        ? UniqueValue.read(result.buffer(), StoredValue.HEADER_BYTES, length - StoredValue.HEADER_BYTES)
        : state.clock() + " " + state.siblings().stream().map(UniqueValue::nameOf).toList() + " "
            + Long.toHexString(KeyHash.of(result.buffer(), 0, length));
  }

  @Override
  public WriteStatus write(WriteBatch batch, Durability durability, WriteCompletion completion) {
    if (faults.isStalled()) {
      return WriteStatus.STALLED;
    }
    long beganNanos = environment.clock().nanos();
    WriteStatus status = inner.write(batch, durability, completion);
    if (status != WriteStatus.STALLED) {
      RecordView record = new RecordView();
      for (int at = 0; at < batch.lengthBytes(); ) {
        at = record.wrap(batch.buffer(), at, batch.lengthBytes());
        listener.onWritten(
            record.buffer().getStringWithoutLengthAscii(record.keyOffset(), record.keyLength()), record.version(),
            beganNanos);
      }
    }
    return status;
  }

  @Override
  public void onWritable(Runnable told) {
    if (faults.isStalled()) {
      faults.afterStall(() -> environment.scheduler().execute(told));
    } else {
      inner.onWritable(told);
    }
  }
}
