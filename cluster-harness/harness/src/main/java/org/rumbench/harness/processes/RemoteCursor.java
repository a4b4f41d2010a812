package org.rumbench.harness.processes;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.ReadOutcome;

/// The records in the engine of a node process, fetched in batches.
final class RemoteCursor implements Cursor {
  private final NodeProcess process;
  private final KeyPredicate wanted;
  private final UnsafeBuffer key = new UnsafeBuffer(new byte[0]);
  private final UnsafeBuffer value = new UnsafeBuffer(new byte[0]);
  private Pipe.StoredRecord[] batch;
  private int index = -1;

  RemoteCursor(NodeProcess process, KeyPredicate wanted) {
    this.process = process;
    this.wanted = wanted;
    this.batch = fetch(true);
  }

  /// The current record of a cursor, for the other end.
  static Pipe.StoredRecord copyOf(Cursor cursor) {
    byte[] key = new byte[cursor.keyLength()];
    cursor.keyBuffer().getBytes(cursor.keyOffset(), key);
    byte[] value = new byte[cursor.outcome() == ReadOutcome.TOMBSTONE ? 0 : cursor.valueLength()];
    if (value.length > 0) {
      cursor.valueBuffer().getBytes(cursor.valueOffset(), value);
    }
    return new Pipe.StoredRecord(key, value, cursor.outcome(), cursor.version(), cursor.expiryMillis());
  }

  private Pipe.StoredRecord[] fetch(boolean isFirst) {
    return TcpLoop.await(process.send(Pipe.Command.RECORDS, isFirst, Pipe.StoredRecord[].class));
  }

  @Override
  public boolean next() {
    while (batch.length > 0) {
      while (++index < batch.length) {
        key.wrap(batch[index].key());
        if (wanted.test(key, 0, key.capacity())) {
          value.wrap(batch[index].value());
          return true;
        }
      }
      batch = fetch(false);
      index = -1;
    }
    return false;
  }

  @Override
  public ReadOutcome outcome() {
    return batch[index].outcome();
  }

  @Override
  public long version() {
    return batch[index].version();
  }

  @Override
  public long expiryMillis() {
    return batch[index].expiryMillis();
  }

  @Override
  public DirectBuffer keyBuffer() {
    return key;
  }

  @Override
  public int keyOffset() {
    return 0;
  }

  @Override
  public int keyLength() {
    return key.capacity();
  }

  @Override
  public DirectBuffer valueBuffer() {
    return value;
  }

  @Override
  public int valueOffset() {
    return 0;
  }

  @Override
  public int valueLength() {
    return value.capacity();
  }

  /// The node closes its cursor after the last record, or before it opens the next one.
  @Override
  public void close() {}
}
