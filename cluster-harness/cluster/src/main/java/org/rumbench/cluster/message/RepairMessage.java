package org.rumbench.cluster.message;

import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/// A request or reply of anti-entropy. These are off the request path, so each is a new object that owns its arrays.
public final class RepairMessage implements Message {
  private static final int HEADER_BYTES = 3 + 5 * Integer.BYTES;
  /// Indexes are sent as gaps of one byte; this value announces a gap of four bytes.
  private static final int WIDE_GAP = 255;

  /// What a message means. The ordinals are the protocol's codes.
  public enum Kind {
    /// Build the trees of the partitions in `indexes`; `values` are the partition count, the leaves of a tree, the ended
    /// moves, and 1 if the pass is to wait for a [#STREAM]. The reply has the epoch of the node's view, and the bytes
    /// of a listing of all its keys.
    BUILD,
    /// Pull the partitions in `indexes` from the node in `values`. The reply's `values` are the counts of the exchange,
    /// and its `bytes` a note. With a second value, the source streams them.
    PULL,
    /// Return the hashes of the tree nodes in `indexes`.
    HASHES,
    /// Prepare to send records of the leaves in `indexes`. The reply has the node's wall time.
    SELECT,
    /// As [#SELECT], for the partitions in `indexes`, and with the pass that builds the trees.
    STREAM,
    /// `bytes` list records that the sender holds in those leaves.
    LISTING,
    /// Return the next page of records that the sender lacks; an empty page is the end.
    FETCH,
    /// Fsync.
    SYNC,
    /// Return the key ranges that are corrupt, in `bytes`.
    CORRUPT,
    /// The pulls have refilled the corrupt ranges; serve them again.
    REFILLED,
    /// The round is over; not answered.
    END,
    /// The reply to a request that succeeded.
    OK,
    /// The reply to a request that failed, with the reason in `bytes`.
    FAILED
  }

  /// Identifies a round.
  ///
  /// @param leaderId   the node that leads it
  /// @param isTransfer whether it is a transfer rather than a repair
  /// @param number     counts the leader's rounds
  public record RoundId(int leaderId, boolean isTransfer, int number) {}

  /// What it means.
  public Kind kind = Kind.END;
  /// The round that it belongs to.
  public RoundId round = new RoundId(0, false, 0);
  /// Chosen by the sender of a request, returned in the reply.
  public int requestId;
  /// Partitions or tree nodes, ascending.
  public int[] indexes = {};
  /// Hashes or other numbers.
  public long[] values = {};
  /// A page of records, or a text.
  public byte[] bytes = {};

  /// A message without content.
  public static RepairMessage of(Kind kind, RoundId round) {
    RepairMessage message = new RepairMessage();
    message.kind = kind;
    message.round = round;
    return message;
  }

  /// Sets [#indexes].
  public RepairMessage indexes(int[] ascending) {
    indexes = ascending;
    return this;
  }

  /// Sets [#values].
  public RepairMessage values(long... numbers) {
    values = numbers;
    return this;
  }

  /// Sets [#bytes].
  public RepairMessage bytes(byte[] content) {
    bytes = content;
    return this;
  }

  @Override
  public int type() {
    return MessageType.REPAIR;
  }

  /// The exact encoded length.
  @Override
  public int boundBytes() {
    int varintBytes = Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(bytes.length | 1), 7);
    int length = HEADER_BYTES + values.length * Long.BYTES + varintBytes + bytes.length;
    for (int i = 0; i < indexes.length; i++) {
      length += gap(i) < WIDE_GAP ? 1 : 1 + Integer.BYTES;
    }
    return length;
  }

  private int gap(int i) {
    return indexes[i] - (i == 0 ? 0 : indexes[i - 1]);
  }

  @Override
  public void encode(WireWriter out) {
    out.putByte(kind.ordinal()).putInt(round.leaderId).putByte(round.isTransfer ? 1 : 0).putInt(round.number);
    out.putInt(requestId).putInt(indexes.length);
    for (int i = 0; i < indexes.length; i++) {
      out.putByte(Math.min(gap(i), WIDE_GAP));
      if (gap(i) >= WIDE_GAP) {
        out.putInt(gap(i));
      }
    }
    out.putInt(values.length);
    for (long value : values) {
      out.putLong(value);
    }
    out.putBytes(new ByteRegion().wrap(new UnsafeBuffer(bytes), 0, bytes.length));
  }

  @Override
  public void decode(WireReader in) {
    kind = Kind.values()[in.getCode(Kind.FAILED.ordinal())];
    round = new RoundId(in.getCount(), in.getCode(1) == 1, in.getInt());
    requestId = in.getInt();
    indexes = new int[arrayLength(in, 1)];
    int index = 0;
    for (int i = 0; i < indexes.length; i++) {
      int gap = in.getByte();
      index += gap < WIDE_GAP ? gap : in.getCount();
      if (index < 0) {
        in.refuse();
      }
      indexes[i] = index;
    }
    values = new long[arrayLength(in, Long.BYTES)];
    Arrays.setAll(values, _ -> in.getLong());
    ByteRegion region = new ByteRegion();
    in.getBytes(region, 0, MAX_BYTES);
    bytes = new byte[region.length()];
    region.buffer().getBytes(region.offset(), bytes);
  }

  private static int arrayLength(WireReader in, int elementBytes) {
    int length = in.getCount();
    if (length > in.remainingBytes() / elementBytes) {
      in.refuse();
      return 0;
    }
    return length;
  }
}
