package org.rumbench.cluster.coordinator;

import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.ClientWrite;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionMode;

/// A write in flight, with its record, which replicas that miss it are to get later.
final class WriteRequest extends KeyRequest {
  /// A buffer above this is not kept for the next write.
  private static final int MOST_KEPT_BYTES = 64 * 1024;

  private UnsafeBuffer record = new UnsafeBuffer(new byte[0]);
  private int keyLength;
  private int valueLength;
  private int contextLength;
  private boolean isDelete;
  private long expiryMillis;
  /// Whether no replica has made an event of it yet; never in last-write-wins mode.
  boolean isEvent;
  boolean isOverwriting;
  /// The target that was asked last to make one, and how old the request was then.
  int maker;
  long makerNanos;
  long version;
  int nonce;
  int acknowledged;
  /// Replicas that have certainly not made the event, and will not. They are not among the `asked`, and take the event
  /// of another one.
  int declined;
  /// Whether a replica failed in a way that may have left the write there.
  boolean isLeft;
  /// Since when its answer waits for a slow replica; of a held one.
  long heldNanos;
  boolean isHeld;

  void fill(ClientWrite message, VersionMode mode) {
    version = message.version;
    nonce = message.nonce;
    acknowledged = 0;
    declined = 0;
    isLeft = false;
    isHeld = false;
    isEvent = mode.hasSiblings();
    isOverwriting = message.isOverwriting;
    isDelete = message.isDelete;
    expiryMillis = isDelete ? 0 : message.expiryMillis;
    keyLength = message.key.length();
    valueLength = isDelete ? 0 : message.value.length() + StoredValue.HEADER_BYTES;
    contextLength = message.context.length();
    int length = keyLength + valueLength + contextLength;
    if (record.capacity() < length) {
      record = new UnsafeBuffer(new byte[Math.max(length, 2 * record.capacity())]);
    }
    record.putBytes(0, message.key.buffer(), message.key.offset(), keyLength);
    if (!isDelete) {
      record.putByte(keyLength, StoredValue.header(mode));
      record.putBytes(
          keyLength + StoredValue.HEADER_BYTES, message.value.buffer(), message.value.offset(), message.value.length());
    }
    if (contextLength > 0) {
      record.putBytes(
          keyLength + valueLength, message.context.buffer(), message.context.offset(), message.context.length());
    }
  }

  void decline(int target) {
    asked &= ~(1 << target);
    declined |= 1 << target;
  }

  /// The replicas that may have written it or still may: as long as one may make the event, also those that declined.
  int hopeful() {
    int open = asked & ~failed;
    return isEvent && open != 0 ? open | declined : open;
  }

  /// Refers to what the client had seen of the key.
  void copyContextInto(ByteRegion clock) {
    clock.wrap(record, keyLength + valueLength, contextLength);
  }

  /// Has another value written than the client's, in stored form.
  void replaceValue(ByteRegion stored) {
    if (record.capacity() < keyLength + stored.length()) {
      UnsafeBuffer larger = new UnsafeBuffer(new byte[keyLength + stored.length()]);
      larger.putBytes(0, record, 0, keyLength);
      record = larger;
    }
    record.putBytes(keyLength, stored.buffer(), stored.offset(), stored.length());
    isDelete = false;
    valueLength = stored.length();
    contextLength = 0;
  }

  /// Fills in key, value and version.
  void copyInto(ReplicaWrite order) {
    order.isDelete = isDelete;
    order.version = version;
    order.expiryMillis = expiryMillis;
    order.key.wrap(record, 0, keyLength);
    order.value.wrap(record, keyLength, valueLength);
  }

  /// Called when it is over and may be used again.
  void release() {
    if (record.capacity() > MOST_KEPT_BYTES) {
      record = new UnsafeBuffer(new byte[0]);
    }
  }

  boolean isWaitingFor(int target) {
    return (unanswered() & 1 << target) != 0;
  }

  /// The replicas that were asked and may still answer.
  int unanswered() {
    return asked & ~failed & ~acknowledged;
  }
}
