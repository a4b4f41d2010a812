package org.rumbench.cluster.replica;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.version.Actor;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.Sibling;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VectorClock;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionsCodec;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.engine.ReadResult;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.StorageException;

/// A write to a key with siblings: reads what is stored, makes an event of the write or merges the state that was sent,
/// and writes the result.
///
/// No other write of the key comes between read and write, so no two events get the same number: either both run on
/// the one write lane, or [ConcurrentMerges] keeps the key's other writes behind it. A write that the engine has
/// refused with a stall reads again.
final class MergeTask extends WriteTask {
  /// A task with larger buffers is not used again: few keys have many siblings.
  private static final int MOST_KEPT_BYTES = 64 * 1024;
  /// Left in a message for a key, other fields and the records before it.
  private static final int RESERVED_BYTES = 512 * 1024;

  private static final UnsafeBuffer NOTHING = new UnsafeBuffer(new byte[0]);

  private final VersionMode mode;
  private Actor maker;
  private final int mostStateBytes;
  private final UnsafeBuffer stored = new UnsafeBuffer(new byte[4 * 1024]);
  private final ReadResult result = new ReadResult(stored);
  private UnsafeBuffer key = NOTHING;
  /// What an event is made of, else null.
  private @Nullable Sibling written;
  private @Nullable VectorClock context;
  private boolean isOverwriting;
  /// The state that was sent, if it is no event.
  private @Nullable DottedVersions sent;
  private UnsafeBuffer after = NOTHING;
  private ReplicaStatus failureStatus = ReplicaStatus.FAILED;
  /// Whether a read lane has made the batch for the first attempt.
  private boolean isPrepared;

  /// A task for any write to `replica`, which makes events while the key's state has at most
  /// `mostStateBytes`.
  MergeTask(Replica replica, VersionMode mode, int mostStateBytes) {
    super(replica);
    this.mode = mode;
    this.maker = replica.actor();
    this.mostStateBytes = mostStateBytes;
  }

  /// How many bytes of siblings a replica lets a key have. Replicas that do not reach each other may each take as much,
  /// and all of it together must fit into one message, or nobody could read the key again.
  static int mostStateBytes(int replicas) {
    return (Message.MAX_BYTES - RESERVED_BYTES) / replicas;
  }

  @Override
  void take(ReplicaWrite message) {
    isPrepared = false;
    maker = replica.actor();
    key = copy(message.key.buffer(), message.key.offset(), message.key.length());
    int valueOffset = message.value.offset();
    int valueLength = message.value.length();
    versionBytes = VERSION_BYTES + valueLength;
    valueBytes = 0;
    isOverwriting = message.isOverwriting;
    written = null;
    context = null;
    sent = null;
    if (message.isEvent) {
      context = VersionsCodec.decodeClock(message.clock.buffer(), message.clock.offset(), message.clock.length());
      written = message.isDelete
          ? Sibling.delete(message.version, message.nonce)
          : Sibling.put(message.version, message.nonce, copy(
              message.value.buffer(), valueOffset + StoredValue.HEADER_BYTES, valueLength - StoredValue.HEADER_BYTES));
      valueBytes = written.value().capacity();
    } else {
      sent = VersionsCodec.decode(mode, message.value.buffer(), valueOffset, valueLength);
      if (sent != null) {
        // Of a client's write its own value counts; the siblings that come along are a cost of clocks.
        valueBytes = sent.siblings().stream()
            .filter(sibling -> message.origin != WriteOrigin.CLIENT || sibling.version() == message.version)
            .mapToInt(sibling -> sibling.value().capacity()).sum();
      }
    }
    versionBytes -= valueBytes;
  }

  private static UnsafeBuffer copy(DirectBuffer source, int offset, int length) {
    byte[] bytes = new byte[length];
    source.getBytes(offset, bytes);
    return new UnsafeBuffer(bytes);
  }

  /// Reads and merges on a read lane.
  void prepareAhead() {
    if (isExpired(replica.nanos())) {
      return;
    }
    trace.enterEngine();
    try {
      merge();
      isPrepared = true;
    } catch (StorageException | IllegalStateException _) {
      // The write lane tries again, and reports the failure.
    } finally {
      trace.leaveEngine();
    }
  }

  @Override
  void prepare() {
    if (!isPrepared) {
      merge();
    }
    isPrepared = false;
  }

  private void merge() {
    failureStatus = ReplicaStatus.FAILED;
    DottedVersions before = read();
    // A merged state hides the bad block from later reads, so the range must be known after a crash.
    if (written != null || !replica.corrupt().isStored()) {
      replica.corrupt().check(key, key.capacity());
    }
    DottedVersions now = after(before);
    after = VersionsCodec.encode(mode, now);
    if (written != null && !now.siblings().equals(before.siblings())) {
      checkRoom(before, now);
    }
    batch.clear();
    batch.put(key, 0, key.capacity(), now.clock().newestStamp(), 0, after, 0, after.capacity());
  }

  /// Refuses to let siblings pile up; a put that replaces all of them is always taken.
  private void checkRoom(DottedVersions before, DottedVersions now) {
    int siblings = before.siblings().size();
    int bytes = siblings == 0 ? 0 : result.valueLength();
    boolean isTooLarge = now.siblings().size() > 1
        && (now.siblings().size() > Math.max(DottedVersions.MOST_SIBLINGS, siblings)
            || after.capacity() > Math.max(mostStateBytes, bytes));
    if (isTooLarge) {
      failureStatus = ReplicaStatus.TOO_LARGE;
      throw new IllegalStateException(
          "the key has " + siblings + " siblings of " + bytes + " bytes; get it and put what they come to");
    }
  }

  private DottedVersions after(DottedVersions before) {
    Sibling event = written;
    if (event == null) {
      return before.merge(valid(sent));
    }
    return isOverwriting ? before.overwrite(maker, event) : before.put(mode, maker, valid(context), event);
  }

  private DottedVersions read() {
    get();
    if (result.outcome() != ReadOutcome.VALUE) {
      return DottedVersions.NONE;
    }
    if (!result.isCopied()) {
      stored.wrap(new byte[result.valueLength()]);
      get();
    }
    return valid(VersionsCodec.decode(mode, stored, 0, result.valueLength()));
  }

  private void get() {
    replica.engine().get(key, 0, key.capacity(), IoPurpose.READ_BEFORE_WRITE, replica.wallMillis(), result);
  }

  private <T> T valid(@Nullable T decoded) {
    if (decoded == null) {
      throw new IllegalStateException("a clock or siblings that are not in the form of " + mode.text());
    }
    return decoded;
  }

  @Override
  ReplicaStatus failureStatus() {
    return failureStatus;
  }

  @Override
  boolean release() {
    written = null;
    context = null;
    sent = null;
    after = NOTHING;
    return stored.capacity() <= MOST_KEPT_BYTES && batch.buffer().capacity() <= MOST_KEPT_BYTES;
  }

  @Override
  void describe(ReplicaStatus outcome, ReplicaAck ack) {
    if (written != null && outcome == ReplicaStatus.OK) {
      ack.state.wrap(after, 0, after.capacity());
    } else {
      ack.state.clear();
    }
  }
}
