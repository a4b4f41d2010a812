package org.rumbench.cluster.message;

import org.rumbench.cluster.version.VersionMode;

/// A coordinator sends a replica one version of one key.
public final class ReplicaWrite implements Message {
  /// The text of [ReplicaStatus#TOO_OLD].
  public static final String TOO_OLD =
      "the write is older than the purge fence; write again, or raise cluster.purgeGraceSeconds";

  /// Why a write with an expiry is [ReplicaStatus#UNSUPPORTED].
  public static final String NO_EXPIRY = "the storage engine has no expiry; omit the TTL, or use another design";

  private static final int DELETE = 1;
  private static final int EXPIRING = 2;
  private static final int STANDING_IN = 4;
  private static final int EVENT = 8;
  private static final int OVERWRITING = 16;
  private static final int NONCE = 64;

  /// Chosen by the asker, returned in the answer.
  public long requestId;
  /// The epoch of the view that chose this replica.
  public int epoch;
  /// The ring's partition of the key.
  public int partition;
  /// The key's token.
  public long keyHash;
  /// The node that is down and gets the write later from this one, which does not write it itself; -1 for a replica.
  public int standsInFor = -1;
  /// Why it is written.
  public WriteOrigin origin = WriteOrigin.CLIENT;
  /// Whether the replica is to make a new event of it, and to answer with its state of the key; never in
  /// last-write-wins mode. Without this, other modes send a whole state, which the replica merges with its own.
  public boolean isEvent;
  /// Whether an event replaces whatever is there, whatever its client had seen.
  public boolean isOverwriting;
  /// Whether it is a tombstone; [#value] is empty then.
  public boolean isDelete;
  /// Whether another owner held the record after the latest purge, so that it passes the fence. Never sent.
  public boolean isBackfill;
  /// Time the asker still waits; work not begun by then is not begun.
  public int budgetMillis;
  /// Code of the [VersionMode] that version and clock belong to.
  public int versionMode = VersionMode.LAST_WRITE_WINS.code();
  /// The version; 0 when there is none.
  public long version;
  /// Of an event, what its client drew to tell it from other writes with its version; else 0, and not sent.
  public int nonce;
  /// Absolute expiry in wall milliseconds, 0 for none.
  public long expiryMillis;
  /// What the client of an event had seen of the key; empty in last-write-wins mode.
  public final ByteRegion clock = new ByteRegion();
  /// The key.
  public final ByteRegion key = new ByteRegion();
  /// The value in stored form ([org.rumbench.cluster.version.StoredValue]).
  public final ByteRegion value = new ByteRegion();

  @Override
  public int type() {
    return MessageType.REPLICA_WRITE;
  }

  @Override
  public int boundBytes() {
    return FIXED_BYTES + clock.length() + key.length() + value.length();
  }

  @Override
  public void encode(WireWriter out) {
    out.putLong(requestId);
    out.putByte((isDelete ? DELETE : 0) | (expiryMillis != 0 ? EXPIRING : 0) | (standsInFor >= 0 ? STANDING_IN : 0)
        | (isEvent ? EVENT : 0) | (isOverwriting ? OVERWRITING : 0)
        | (nonce != 0 ? NONCE : 0));
    out.putInt(partition);
    out.putLong(keyHash);
    out.putByte(origin.code());
    out.putInt(budgetMillis);
    out.putInt(epoch);
    out.putByte(versionMode);
    out.putLong(version);
    if (nonce != 0) {
      out.putInt(nonce);
    }
    if (expiryMillis != 0) {
      out.putLong(expiryMillis);
    }
    if (standsInFor >= 0) {
      out.putInt(standsInFor);
    }
    out.putBytes(clock);
    out.putBytes(key);
    out.putBytes(value);
  }

  @Override
  public void decode(WireReader in) {
    requestId = in.getLong();
    int flags = in.getCode(DELETE | EXPIRING | STANDING_IN | EVENT | OVERWRITING | NONCE);
    isDelete = (flags & DELETE) != 0;
    isEvent = (flags & EVENT) != 0;
    isOverwriting = (flags & OVERWRITING) != 0;
    partition = in.getCount();
    keyHash = in.getLong();
    origin = WriteOrigin.ofCode(in.getCode(WriteOrigin.highestCode()));
    budgetMillis = in.getCount();
    epoch = in.getCount();
    versionMode = in.getByte();
    if (!VersionMode.isKnown(versionMode)) {
      in.refuse();
    }
    version = in.getLong();
    nonce = (flags & NONCE) != 0 ? in.getInt() : 0;
    expiryMillis = (flags & EXPIRING) != 0 ? in.getLong() : 0;
    standsInFor = (flags & STANDING_IN) != 0 ? in.getCount() : -1;
    in.getBytes(clock, 0, MAX_BYTES);
    in.getBytes(key, 1, MAX_KEY_BYTES);
    in.getBytes(value, 0, MAX_BYTES);
  }
}
