package org.rumbench.engine.frame;

import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.OwnAccount;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.Snapshot;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.runtime.JobHandle;
import org.rumbench.storage.IoPurpose;

/// Forwards every call to another engine. A wrapper overrides the calls that it changes.
public abstract class ForwardingEngine implements StorageEngine {
  /// The wrapped engine.
  protected final StorageEngine inner;

  /// Wraps `inner`.
  protected ForwardingEngine(StorageEngine inner) {
    this.inner = inner;
  }

  @Override
  public WriteStatus write(WriteBatch batch, Durability durability, WriteCompletion completion) {
    return inner.write(batch, durability, completion);
  }

  @Override
  public void onWritable(Runnable listener) {
    inner.onWritable(listener);
  }

  @Override
  public @Nullable String stallCause() {
    return inner.stallCause();
  }

  @Override
  public void get(
      DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, ReadResult result) {
    inner.get(key, offset, length, purpose, nowMillis, result);
  }

  @Override
  public void get(
      DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, Snapshot snapshot,
      ReadResult result) {
    inner.get(key, offset, length, purpose, nowMillis, snapshot, result);
  }

  @Override
  public Cursor scan(
      @Nullable DirectBuffer from, @Nullable DirectBuffer to, IoPurpose purpose, long nowMillis,
      @Nullable Snapshot snapshot) {
    return inner.scan(from, to, purpose, nowMillis, snapshot);
  }

  @Override
  public Cursor entries(KeyPredicate wanted, IoPurpose purpose) {
    return inner.entries(wanted, purpose);
  }

  @Override
  public Snapshot snapshot() {
    return inner.snapshot();
  }

  @Override
  public void setPurgeVersion(long version) {
    inner.setPurgeVersion(version);
  }

  @Override
  public void setEarliestReadMillis(long millis) {
    inner.setEarliestReadMillis(millis);
  }

  @Override
  public @Nullable RuntimeException failure() {
    return inner.failure();
  }

  @Override
  public long highestVersion() {
    return inner.highestVersion();
  }

  @Override
  public JobHandle flush() {
    return inner.flush();
  }

  @Override
  public JobHandle compactAll() {
    return inner.compactAll();
  }

  @Override
  public boolean supportsDiscard() {
    return inner.supportsDiscard();
  }

  @Override
  public JobHandle discard(KeyPredicate unwanted) {
    return inner.discard(unwanted);
  }

  @Override
  public JobHandle settle() {
    return inner.settle();
  }

  @Override
  public void setDeletionsLimited(boolean isLimited) {
    inner.setDeletionsLimited(isLimited);
  }

  @Override
  public List<String> describeFiles() {
    return inner.describeFiles();
  }

  @Override
  public EngineMetrics metrics() {
    return inner.metrics();
  }

  @Override
  public @Nullable OwnAccount account() {
    return inner.account();
  }

  @Override
  public void close() {
    inner.close();
  }
}
