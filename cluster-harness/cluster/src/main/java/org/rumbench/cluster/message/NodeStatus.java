package org.rumbench.cluster.message;

import org.rumbench.cluster.membership.Member;

/// A node's heartbeat to its peers and clients: whether it serves, how far versions are, and which nodes it does not reach.
/// Sent regularly, and when it begins to serve.
public final class NodeStatus implements Message {
  private static final int SERVING = 1;
  private static final int PROBE = 2;
  private static final int GOSSIP = 4;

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
  /// Whether the receiver must reply with its own status.
  public boolean isProbe;
  /// The sender's table of heartbeat counters; empty unless it gossips.
  public final ByteRegion gossip = new ByteRegion();

  @Override
  public int type() {
    return MessageType.NODE_STATUS;
  }

  @Override
  public int boundBytes() {
    return FIXED_BYTES + unreached.length() + gossip.length();
  }

  @Override
  public void encode(WireWriter out) {
    out.putByte((isServing ? SERVING : 0) | (isProbe ? PROBE : 0) | (gossip.length() > 0 ? GOSSIP : 0));
    out.putLong(newestVersion);
    out.putInt(epoch);
    out.putInt(heartbeat);
    out.putBytes(unreached);
    if (gossip.length() > 0) {
      out.putBytes(gossip);
    }
  }

  @Override
  public void decode(WireReader in) {
    int flags = in.getCode(SERVING | PROBE | GOSSIP);
    isServing = (flags & SERVING) != 0;
    isProbe = (flags & PROBE) != 0;
    newestVersion = in.getLong();
    epoch = in.getCount();
    heartbeat = in.getCount();
    in.getBytes(unreached, 0, (Member.MAX_ID + Byte.SIZE) / Byte.SIZE);
    gossip.clear();
    if ((flags & GOSSIP) != 0) {
      in.getBytes(gossip, 1, Integer.MAX_VALUE);
    }
  }
}
