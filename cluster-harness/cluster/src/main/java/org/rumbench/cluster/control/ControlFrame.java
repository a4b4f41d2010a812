package org.rumbench.cluster.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInput;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.MessageType;
import org.rumbench.cluster.message.WireReader;
import org.rumbench.cluster.message.WireWriter;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.topology.LayoutCodec;

/// A control request or its reply: [MessageType#CONTROL], magic, protocol version, kind, and the body up to the end.
///
/// @param kind what it says
/// @param body as the kind describes, in the encoding of [java.io.DataOutput]
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record ControlFrame(Kind kind, byte[] body) {
  private static final int HEADER_BYTES = 10;

  /// The ordinal is sent, so new kinds go at the end.
  public enum Kind {
    /// The reply to a request that succeeded.
    DONE,
    /// The reply to one that did not, with one line of UTF-8.
    REFUSED,
    /// A version tag and the client's random id, ahead of its handshake. Answered only if it is refused.
    CLAIM_TAG,
    /// Asks for a [NodeReport].
    DESCRIBE,
    /// Runs a round of anti-entropy. The reply to this and the following kinds is one line of UTF-8.
    REPAIR,
    /// The id of a running node that is to leave.
    LEAVE,
    /// The id of a stopped node that is lost for good.
    REMOVE,
    /// Aborts the membership change in progress.
    ABORT,
    /// Purges tombstones.
    PURGE,
    /// Has a move go on without the keys that this node could not copy. The reply is empty if there are none.
    ACCEPT
  }

  /// A frame without a body.
  public static ControlFrame of(Kind kind) {
    return new ControlFrame(kind, new byte[0]);
  }

  /// A frame with a text.
  public static ControlFrame of(Kind kind, String text) {
    return new ControlFrame(kind, text.getBytes(UTF_8));
  }

  /// A frame with a node id.
  public static ControlFrame of(Kind kind, int nodeId) {
    return new ControlFrame(kind, LayoutCodec.bytesOf(out -> out.writeInt(nodeId)));
  }

  /// The body as text.
  public String text() {
    return new String(body, UTF_8);
  }

  /// The body as a node id; throws [IllegalArgumentException] if it is none.
  public int nodeId() {
    Integer id = LayoutCodec.parse(body, DataInput::readInt);
    if (id == null) {
      throw new IllegalArgumentException("the request has no node id");
    }
    return id;
  }

  /// Null if the frame is of another type or protocol version, or malformed. Allocates nothing for other types.
  public static @Nullable ControlFrame decode(UnsafeBuffer buffer, int offset, int length) {
    if (length < HEADER_BYTES || buffer.getByte(offset) != MessageType.CONTROL) {
      return null;
    }
    WireReader in = new WireReader().wrap(buffer, offset + 1, offset + HEADER_BYTES);
    if (in.getInt() != MessageType.MAGIC || in.getInt() != MessageType.PROTOCOL_VERSION) {
      return null;
    }
    int code = in.getCode(Kind.values().length - 1);
    byte[] body = new byte[length - HEADER_BYTES];
    buffer.getBytes(offset + HEADER_BYTES, body);
    return in.isWhole() ? new ControlFrame(Kind.values()[code], body) : null;
  }

  /// Sends it, unless the connection is closed.
  public void sendTo(Connection connection) {
    if (connection.isOpen()) {
      int offset = connection.claim(HEADER_BYTES + body.length);
      new WireWriter().wrap(connection.buffer(), offset).putByte(MessageType.CONTROL).putInt(MessageType.MAGIC)
          .putInt(MessageType.PROTOCOL_VERSION).putByte(kind.ordinal());
      connection.buffer().putBytes(offset + HEADER_BYTES, body);
      connection.commit(HEADER_BYTES + body.length);
    }
  }
}
