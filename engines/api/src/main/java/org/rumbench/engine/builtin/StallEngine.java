package org.rumbench.engine.builtin;

import org.jspecify.annotations.Nullable;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.engine.frame.StallAccount;

/// A heap map that stalls writes for a fixed time after every so many of them.
final class StallEngine extends HeapEngine {
  private static final String CAUSE = "test engine stalls by plan";

  private final long afterWrites;
  private final long stallNanos;
  private final StallAccount stalls;
  private long writesUntilStall;

  StallEngine(EngineContext context) {
    super(context);
    stalls = new StallAccount(context);
    afterWrites = Math.max(1, context.options().longOf("afterWrites"));
    stallNanos = Math.max(0, context.options().longOf("stallNanos"));
    writesUntilStall = afterWrites;
  }

  @Override
  public synchronized WriteStatus write(WriteBatch batch, Durability durability, WriteCompletion completion) {
    if (stalls.isStalled()) {
      return WriteStatus.STALLED;
    }
    WriteStatus status = super.write(batch, durability, completion);
    if (--writesUntilStall == 0) {
      writesUntilStall = afterWrites;
      stalls.begin(CAUSE);
      context().environment().scheduler().schedule(stallNanos, stalls::end);
    }
    return status;
  }

  @Override
  public void onWritable(Runnable listener) {
    stalls.onWritable(listener);
  }

  @Override
  public @Nullable String stallCause() {
    return stalls.reason();
  }

  @Override
  protected EngineMetrics.Stalls stalls() {
    return stalls.metrics();
  }
}
