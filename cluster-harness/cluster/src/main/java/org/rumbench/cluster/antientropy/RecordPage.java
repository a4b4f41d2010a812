package org.rumbench.cluster.antientropy;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.message.WireReader;
import org.rumbench.cluster.message.WireWriter;
import org.rumbench.cluster.replica.RecordCursor;
import org.rumbench.cluster.replica.RecordPass;
import org.rumbench.cluster.ring.KeyHash;

/// Records on the wire, one after the other: flags, version, an optional expiry, key and value.
final class RecordPage {
  static final int MIN_HEADER_BYTES = 3 + Long.BYTES;
  /// A page ends with the record that takes it to this size.
  static final int FULL_BYTES = 256 * 1024;

  private static final int TOMBSTONE = 1;
  private static final int EXPIRING = 2;

  private final WireWriter out = new WireWriter();
  private byte[] bytes = {};
  private int count;

  void add(RecordCursor record, long expiryMillis, ByteRegion value) {
    add(record.key(), record.version(), record.isTombstone(), expiryMillis, value);
  }

  void add(ByteRegion key, long version, boolean isTombstone, long expiryMillis, ByteRegion value) {
    int needed = out.position() + Message.FIXED_BYTES + key.length() + value.length();
    if (needed > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(needed, 2 * bytes.length));
      out.wrap(new UnsafeBuffer(bytes), out.position());
    }
    out.putByte((isTombstone ? TOMBSTONE : 0) | (expiryMillis != 0 ? EXPIRING : 0)).putLong(version);
    if (expiryMillis != 0) {
      out.putLong(expiryMillis);
    }
    out.putBytes(key).putBytes(value);
    count++;
  }

  int count() {
    return count;
  }

  int lengthBytes() {
    return out.position();
  }

  byte[] toBytes() {
    return Arrays.copyOf(bytes, out.position());
  }

  /// A visitor that runs `adder` until this page is full.
  RecordPass.Visitor filledBy(Consumer<RecordCursor> adder) {
    return new RecordPass.Visitor() {
      @Override
      public boolean isFull() {
        return out.position() >= FULL_BYTES;
      }

      @Override
      public void visit(RecordCursor record) {
        adder.accept(record);
      }
    };
  }

  /// Where the records of a page start; null if it is malformed.
  static int @Nullable [] offsets(UnsafeBuffer page) {
    IntStream.Builder offsets = IntStream.builder();
    WireReader in = new WireReader().wrap(page, 0, page.capacity());
    ReplicaWrite record = new ReplicaWrite();
    while (in.remainingBytes() > 0) {
      offsets.add(page.capacity() - in.remainingBytes());
      read(in, record);
    }
    return in.isWhole() ? offsets.build().toArray() : null;
  }

  /// Reads the record at one of a page's [#offsets].
  static void read(UnsafeBuffer page, int offset, ReplicaWrite record) {
    read(new WireReader().wrap(page, offset, page.capacity()), record);
    record.keyHash = KeyHash.of(page, record.key.offset(), record.key.length());
  }

  private static void read(WireReader in, ReplicaWrite record) {
    int flags = in.getCode(TOMBSTONE | EXPIRING);
    record.isDelete = (flags & TOMBSTONE) != 0;
    record.version = in.getLong();
    record.expiryMillis = (flags & EXPIRING) != 0 ? in.getLong() : 0;
    in.getBytes(record.key, 1, Message.MAX_KEY_BYTES);
    in.getBytes(record.value, 0, Message.MAX_BYTES);
  }
}
