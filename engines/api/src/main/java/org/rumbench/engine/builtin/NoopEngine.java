package org.rumbench.engine.builtin;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.agrona.DirectBuffer;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.engine.frame.EngineFrame;
import org.rumbench.engine.frame.FramedEngine;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.storage.IoPurpose;

/// Accepts every write, keeps nothing, and answers every point read with the same filler: the floor of a measurement.
///
/// A read answers VALUE, version 1, no expiry, `valueBytes` zero bytes, for any key, written or not; so a workload
/// moves values of the right size, and all replicas agree. It costs the copy of those bytes and no more.
/// Entries are empty. Any thread; no locks.
final class NoopEngine extends FramedEngine {
  private static final long FILLER_VERSION = 1;

  private final int valueBytes;
  private final LongAdder pointReads = new LongAdder();
  private final AtomicLong refusedWrites = new AtomicLong();

  NoopEngine(EngineContext context) {
    super(new EngineFrame(context));
    valueBytes = context.options().intOf("valueBytes");
    if (valueBytes < 0 || valueBytes > WriteBatch.MAX_VALUE_LENGTH) {
      throw new IllegalArgumentException(
          "engine option valueBytes is " + valueBytes + ", outside 0 to " + WriteBatch.MAX_VALUE_LENGTH);
    }
  }

  @Override
  public WriteStatus write(WriteBatch batch, Durability durability, WriteCompletion completion) {
    frame.checkOpen();
    if (batch.recordCount() == 0) {
      return WriteStatus.DONE;
    }
    if (batch.highestVersion() <= frame.versions().purgeVersion()) {
      refusedWrites.addAndGet(batch.recordCount());
    } else {
      frame.versions().note(batch.highestVersion());
    }
    return WriteStatus.DONE;
  }

  @Override
  public void get(DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, ReadResult result) {
    frame.checkOpen();
    if (purpose == IoPurpose.USER_READ) {
      pointReads.increment();
    }
    boolean fits = valueBytes <= result.buffer().capacity();
    if (fits) {
      result.buffer().setMemory(0, valueBytes, (byte) 0);
    }
    result.setValue(FILLER_VERSION, 0, valueBytes, fits);
  }

  @Override
  public Cursor entries(KeyPredicate wanted, IoPurpose purpose) {
    frame.checkOpen();
    return new ListCursor(List.of());
  }

  @Override
  public JobHandle flush() {
    return submit("flush");
  }

  @Override
  public JobHandle compactAll() {
    return submit("compact all");
  }

  @Override
  public JobHandle settle() {
    return submit("settle");
  }

  private JobHandle submit(String name) {
    return frame.jobs().submit(new NothingToDo(name), Priority.BACKGROUND);
  }

  @Override
  public EngineMetrics metrics() {
    return new EngineMetrics(
        new EngineMetrics.Memory(0, 0, 0, 0, 0),
        new EngineMetrics.Reads(pointReads.sum(), 0, 0, 0, 0, 0),
        new EngineMetrics.Work(0, 0, 0, 0, 0),
        List.of(),
        0,
        new EngineMetrics.Stalls(0, 0),
        refusedWrites.get(),
        -1);
  }

  @Override
  public void close() {
    frame.close(() -> {});
  }
}
