package org.rumbench.cluster.message;

import org.rumbench.cluster.membership.Member;

/// A node's heartbeat to its peers and clients: whether it serves, how far versions are, and which nodes it does not reach.
/// Sent regularly, and when it begins to serve.
public final class NodeStatus implements Message {
  /// Whether its engine is open and answers.
  public boolean isServing;
  /// The newest version that the sender knows; 0 for none.
  public long newestVersion;
  /// The epoch of the sender's view.
  public int epoch;
  /// How many it has sent in this life.
  public int heartbeat;
  /// Whom it does not reach: a bit for each node id, the lowest first; empty when it reaches everybody.
  public final ByteRegion unreached = new ByteRegion();

  @Override
  public int type() {
    return MessageType.NODE_STATUS;
  }

  @Override
  public int boundBytes() {
    return FIXED_BYTES + unreached.length();
  }

  @Override
  public void encode(WireWriter out) {
    out.putByte(isServing ? 1 : 0);
    out.putLong(newestVersion);
    out.putInt(epoch);
    out.putInt(heartbeat);
    out.putBytes(unreached);
  }

  @Override
  public void decode(WireReader in) {
    isServing = in.getCode(1) == 1;
    newestVersion = in.getLong();
    epoch = in.getCount();
    heartbeat = in.getCount();
    in.getBytes(unreached, 0, (Member.MAX_ID + Byte.SIZE) / Byte.SIZE);
  }
}
