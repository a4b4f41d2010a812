package org.rumbench.cluster.message;

/// A coordinator asks a replica for its records in key order.
public final class ReplicaScan implements Message {
  /// Chosen by the asker, returned in the answer.
  public long requestId;
  /// The epoch of the view that chose this replica.
  public int epoch;
  /// Time the asker still waits; work not begun by then is not begun.
  public int budgetMillis;
  /// Most records wanted.
  public int count;
  /// First key, inclusive; empty for the first of all.
  public final ByteRegion from = new ByteRegion();

  @Override
  public int type() {
    return MessageType.REPLICA_SCAN;
  }

  @Override
  public int boundBytes() {
    return FIXED_BYTES + from.length();
  }

  @Override
  public void encode(WireWriter out) {
    out.putLong(requestId);
    out.putByte(0);
    out.putInt(budgetMillis);
    out.putInt(epoch);
    out.putInt(count);
    out.putBytes(from);
  }

  @Override
  public void decode(WireReader in) {
    requestId = in.getLong();
    in.getCode(0);
    budgetMillis = in.getCount();
    epoch = in.getCount();
    count = in.getCount();
    in.getBytes(from, 0, MAX_KEY_BYTES + 1); // Just after the longest key.
  }
}
