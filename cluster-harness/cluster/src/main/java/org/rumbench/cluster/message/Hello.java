package org.rumbench.cluster.message;

/// The handshake: the first frame in either direction, the dialler's first. What does not match closes the connection.
public final class Hello implements Message {
  /// Sender id of a client.
  public static final int CLIENT_ID = Integer.MAX_VALUE;

  /// The cluster's name.
  public final ByteRegion clusterName = new ByteRegion();
  /// Reserved: proof that the sender knows the cluster's secret; empty for none.
  public final ByteRegion secret = new ByteRegion();
  /// The sender's node id, or [#CLIENT_ID].
  public int senderId;
  /// Whether the sender, a node, serves.
  public boolean isServing;
  /// The newest version that the sender, a node, knows; 0 for none.
  public long newestVersion;
  /// Which life of the sender, a node, this is ([org.rumbench.cluster.membership.NodeLife]); 0 for a client.
  public long life;
  /// The latest life of the receiver that the sender has met; 0 for none.
  public long receiverLife;
  /// The node that the sender, a node, expects at the other end.
  public int receiverId;
  /// A hash of the version mode and first partition table of the sender, a node; it covers N and Q.
  public long clusterId;
  /// The epoch of the sender's view; 0 for a client.
  public int epoch;

  @Override
  public int type() {
    return MessageType.HELLO;
  }

  @Override
  public int boundBytes() {
    return FIXED_BYTES + clusterName.length() + secret.length();
  }

  @Override
  public void encode(WireWriter out) {
    out.putInt(MessageType.MAGIC);
    out.putInt(MessageType.PROTOCOL_VERSION);
    out.putInt(senderId);
    out.putByte(isServing ? 1 : 0);
    out.putLong(newestVersion);
    out.putLong(life);
    out.putLong(receiverLife);
    out.putInt(receiverId);
    out.putLong(clusterId);
    out.putInt(epoch);
    out.putBytes(clusterName);
    out.putBytes(secret);
  }

  @Override
  public void decode(WireReader in) {
    if (in.getInt() != MessageType.MAGIC || in.getInt() != MessageType.PROTOCOL_VERSION) {
      in.refuse();
    }
    senderId = in.getCount();
    isServing = in.getCode(1) == 1;
    newestVersion = in.getLong();
    life = in.getLong();
    receiverLife = in.getLong();
    receiverId = in.getCount();
    clusterId = in.getLong();
    epoch = in.getCount();
    in.getBytes(clusterName, 0, 255);
    in.getBytes(secret, 0, 255);
  }
}
