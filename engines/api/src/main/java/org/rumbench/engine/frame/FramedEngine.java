package org.rumbench.engine.frame;

import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.GuardedEngine;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.Snapshot;
import org.rumbench.engine.StorageEngine;
import org.rumbench.storage.IoPurpose;

/// The base of a design: implements the calls that its [EngineFrame] can answer. A design with ordered scans or
/// snapshots overrides those calls. Its `close` calls [EngineFrame#close], and its opening returns [#guarded].
public abstract class FramedEngine implements StorageEngine {
  /// Shared with the design's parts.
  protected final EngineFrame frame;

  /// An engine with the lifecycle of `frame`.
  protected FramedEngine(EngineFrame frame) {
    this.frame = frame;
  }

  /// This engine as its owner gets it: closing waits for calls in progress and refuses later ones.
  public final StorageEngine guarded() {
    return new GuardedEngine(this, frame.calls());
  }

  @Override
  public void onWritable(Runnable listener) {
    frame.stalls().onWritable(listener);
  }

  @Override
  public @Nullable String stallCause() {
    return frame.stalls().reason();
  }

  @Override
  public void get(
      DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, Snapshot snapshot,
      ReadResult result) {
    throw new UnsupportedOperationException("this design keeps no snapshots");
  }

  @Override
  public Snapshot snapshot() {
    throw new UnsupportedOperationException("this design keeps no snapshots");
  }

  @Override
  public Cursor scan(
      @Nullable DirectBuffer from, @Nullable DirectBuffer to, IoPurpose purpose, long nowMillis,
      @Nullable Snapshot snapshot) {
    throw new UnsupportedOperationException("this design has no order to scan in");
  }

  @Override
  public void setPurgeVersion(long version) {
    frame.versions().purge.accumulateAndGet(version, Math::max);
  }

  @Override
  public void setEarliestReadMillis(long millis) {
    frame.versions().earliestReadMillis.accumulateAndGet(millis, Math::max);
  }

  @Override
  public @Nullable RuntimeException failure() {
    return frame.failure();
  }

  @Override
  public long highestVersion() {
    return frame.versions().highest();
  }
}
