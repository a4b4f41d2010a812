package org.rumbench.cluster.replica;

import org.agrona.DirectBuffer;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.ReadOutcome;

/// A cursor over records that are kept outside the engine, for a [RecordPass]. Its `next` fills [#entry].
public abstract class EntryCursor implements Cursor {
  private final ReplicaWrite entry = new ReplicaWrite();

  /// Before its first record.
  protected EntryCursor() {}

  /// The current record.
  protected final ReplicaWrite entry() {
    return entry;
  }

  @Override
  public final ReadOutcome outcome() {
    return entry.isDelete ? ReadOutcome.TOMBSTONE : ReadOutcome.VALUE;
  }

  @Override
  public final long version() {
    return entry.version;
  }

  @Override
  public final long expiryMillis() {
    return entry.expiryMillis;
  }

  @Override
  public final DirectBuffer keyBuffer() {
    return entry.key.buffer();
  }

  @Override
  public final int keyOffset() {
    return entry.key.offset();
  }

  @Override
  public final int keyLength() {
    return entry.key.length();
  }

  @Override
  public final DirectBuffer valueBuffer() {
    return entry.value.buffer();
  }

  @Override
  public final int valueOffset() {
    return entry.value.offset();
  }

  @Override
  public final int valueLength() {
    return entry.value.length();
  }

  @Override
  public final void close() {}
}
