package org.rumbench.cluster.message;

/// A coordinator asks a replica for one key.
public final class ReplicaRead implements Message {
  private static final int STANDING_IN = 1;
  private static final int VERSION_ONLY = 2;
  private static final int DURABLE = 4;

  /// Chosen by the asker, returned in the answer.
  public long requestId;
  /// The epoch of the view that chose this replica.
  public int epoch;
  /// The ring's partition of the key.
  public int partition;
  /// The key's token.
  public long keyHash;
  /// The node that is down and whose records are asked for, as far as this one keeps them; -1 for a replica.
  public int standsInFor = -1;
  /// Whether the value is left out of the answer.
  public boolean isVersionOnly;
  /// Whether the answer waits until what it shows is as durable as an acknowledged write.
  public boolean isDurable;
  /// Time the asker still waits; work not begun by then is not begun.
  public int budgetMillis;
  /// The key.
  public final ByteRegion key = new ByteRegion();

  @Override
  public int type() {
    return MessageType.REPLICA_READ;
  }

  @Override
  public int boundBytes() {
    return FIXED_BYTES + key.length();
  }

  @Override
  public void encode(WireWriter out) {
    out.putLong(requestId);
    out.putByte((standsInFor >= 0 ? STANDING_IN : 0) | (isVersionOnly ? VERSION_ONLY : 0) | (isDurable ? DURABLE : 0));
    out.putInt(partition);
    out.putLong(keyHash);
    out.putInt(budgetMillis);
    out.putInt(epoch);
    if (standsInFor >= 0) {
      out.putInt(standsInFor);
    }
    out.putBytes(key);
  }

  @Override
  public void decode(WireReader in) {
    requestId = in.getLong();
    int flags = in.getCode(STANDING_IN | VERSION_ONLY | DURABLE);
    isDurable = (flags & DURABLE) != 0;
    isVersionOnly = (flags & VERSION_ONLY) != 0;
    partition = in.getCount();
    keyHash = in.getLong();
    budgetMillis = in.getCount();
    epoch = in.getCount();
    standsInFor = (flags & STANDING_IN) != 0 ? in.getCount() : -1;
    in.getBytes(key, 1, MAX_KEY_BYTES);
  }
}
