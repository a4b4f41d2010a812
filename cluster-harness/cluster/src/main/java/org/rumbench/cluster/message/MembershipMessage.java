package org.rumbench.cluster.message;

import org.agrona.concurrent.UnsafeBuffer;

/// A message about the cluster view. These are rare, so each is a new object.
public final class MembershipMessage implements Message {
  /// What it says. The order gives the codes on the wire.
  public enum Kind {
    /// The sender's layout.
    VIEW,
    /// The sender as a member, with its present address. On a peer link it has also passed its directory check.
    ANNOUNCE,
    /// The sender has stored the receiver's present life.
    WITNESSED,
    /// A node that is no member yet asks to join.
    JOIN,
    /// One line on why it cannot.
    REFUSED,
    /// Paxos, phase 1a.
    PREPARE,
    /// Paxos, phase 1b, with the layout accepted so far, if any.
    PROMISE,
    /// Paxos, phase 2a, with a layout.
    ACCEPT,
    /// Paxos, phase 2b.
    ACCEPTED,
    /// The sender has promised this higher ballot.
    REJECTED,
    /// The sender has stored the joint view and finished all requests of older epochs.
    FENCED,
    /// As [#FENCED], and it has copied and synced its new partitions or, if it leaves, handed off its hints.
    READY,
    /// Asks for a [#PURGE_REPORT].
    PURGE_POLL,
    /// The sender's clock, and how far it is with the purge.
    PURGE_REPORT
  }

  /// What it says.
  public Kind kind = Kind.VIEW;
  /// The sender's epoch.
  public int epoch;
  /// The Paxos ballot; otherwise 0.
  public long ballot;
  /// Of a promise, the ballot of the accepted layout; otherwise 0.
  public long acceptedBallot;
  /// Depends on the kind.
  public byte[] payload = {};

  /// A message without ballot and payload.
  public static MembershipMessage of(Kind kind, int epoch) {
    MembershipMessage message = new MembershipMessage();
    message.kind = kind;
    message.epoch = epoch;
    return message;
  }

  /// Sets the payload.
  public MembershipMessage with(byte[] bytes) {
    payload = bytes;
    return this;
  }

  @Override
  public int type() {
    return MessageType.MEMBERSHIP;
  }

  @Override
  public int boundBytes() {
    return FIXED_BYTES + payload.length;
  }

  @Override
  public void encode(WireWriter out) {
    out.putByte(kind.ordinal()).putInt(epoch).putLong(ballot).putLong(acceptedBallot);
    out.putBytes(new ByteRegion().wrap(new UnsafeBuffer(payload), 0, payload.length));
  }

  @Override
  public void decode(WireReader in) {
    kind = Kind.values()[in.getCode(Kind.values().length - 1)];
    epoch = in.getCount();
    ballot = in.getLong();
    acceptedBallot = in.getLong();
    ByteRegion bytes = new ByteRegion();
    in.getBytes(bytes, 0, MAX_BYTES);
    payload = new byte[bytes.length()];
    bytes.buffer().getBytes(bytes.offset(), payload);
  }
}
