package org.rumbench.cluster.message;

/// A client asks a coordinator to put or delete one key.
public final class ClientWrite implements Message {
  private static final int DELETE = 1;
  private static final int CONTEXT = 2;
  private static final int OVERWRITING = 4;
  private static final int NONCE = 16;
  private static final int EXPIRING = 32;

  /// Chosen by the asker, returned in the answer.
  public long requestId;
  /// Whether the key is deleted; [#value] is empty then.
  public boolean isDelete;
  /// Whether it replaces whatever is there, seen or not; never in last-write-wins mode, where all writes do.
  public boolean isOverwriting;
  /// W of this request; 0 for the configured one, or a [QuorumCode].
  public int writeQuorum;
  /// Time the asker still waits; work not begun by then is not begun.
  public int budgetMillis;
  /// The version that the client gives the write: the same one each time the write is sent.
  public long version;
  /// Where keys can have siblings, what the client drew to tell the write from others with its version; else 0, and not
  /// sent.
  public int nonce;

  /// Absolute expiry in wall milliseconds; 0 for none, and not sent.
  public long expiryMillis;
  /// The key.
  public final ByteRegion key = new ByteRegion();
  /// The user's value.
  public final ByteRegion value = new ByteRegion();
  /// What the client had seen of the key, as a clock; empty, and not sent, if it had seen nothing, and always in
  /// last-write-wins mode.
  public final ByteRegion context = new ByteRegion();

  @Override
  public int type() {
    return MessageType.CLIENT_WRITE;
  }

  @Override
  public int boundBytes() {
    return FIXED_BYTES + key.length() + value.length() + context.length();
  }

  @Override
  public void encode(WireWriter out) {
    out.putLong(requestId);
    out.putByte((isDelete ? DELETE : 0) | (context.length() > 0 ? CONTEXT : 0) | (isOverwriting ? OVERWRITING : 0)
        | (nonce != 0 ? NONCE : 0) | (expiryMillis != 0 ? EXPIRING : 0));
    out.putByte(writeQuorum);
    out.putInt(budgetMillis);
    out.putLong(version);
    if (nonce != 0) {
      out.putInt(nonce);
    }
    if (expiryMillis != 0) {
      out.putLong(expiryMillis);
    }
    out.putBytes(key);
    out.putBytes(value);
    if (context.length() > 0) {
      out.putBytes(context);
    }
  }

  @Override
  public void decode(WireReader in) {
    requestId = in.getLong();
    int flags = in.getCode(DELETE | CONTEXT | OVERWRITING | NONCE | EXPIRING);
    isDelete = (flags & DELETE) != 0;
    isOverwriting = (flags & OVERWRITING) != 0;
    writeQuorum = in.getCode(QuorumCode.HIGHEST);
    budgetMillis = in.getCount();
    version = in.getLong();
    nonce = (flags & NONCE) != 0 ? in.getInt() : 0;
    expiryMillis = (flags & EXPIRING) != 0 ? in.getLong() : 0;
    if (expiryMillis < 0) {
      in.refuse();
    }
    in.getBytes(key, 1, MAX_KEY_BYTES);
    in.getBytes(value, 0, MAX_BYTES);
    if ((flags & CONTEXT) != 0) {
      in.getBytes(context, 1, MAX_BYTES);
    } else {
      context.clear();
    }
  }
}
