package org.rumbench.cluster.message;

import org.rumbench.cluster.version.VersionMode;

/// A coordinator answers a [ClientRead] or [ClientWrite].
public final class ClientAnswer implements Message {
  /// The text of an UNAVAILABLE answer or page that only congestion caused. A client tries another coordinator, and
  /// reports OVERLOADED if none is left.
  public static final String CONGESTED = "the connections to the replicas are congested";

  private static final int FOUND = 1;
  private static final int REPAIRED = 2;
  private static final int INDETERMINATE = 4;

  /// Chosen by the asker, returned in the answer.
  public long requestId;
  /// How it ended.
  public Outcome outcome = Outcome.OK;
  /// Whether a read found a value.
  public boolean isFound;
  /// Whether a read found stale replicas and wrote to them.
  public boolean isRepaired;
  /// Whether a write that is not OK may have been applied somewhere.
  public boolean isIndeterminate;
  /// Replicas that answered so far.
  public int answered;
  /// Code of the [VersionMode] that version and clock belong to.
  public int versionMode = VersionMode.LAST_WRITE_WINS.code();
  /// What a read found, 0 for nothing; of a write the newest version that the coordinator knows, so that the client's
  /// next write comes after it.
  public long version;
  /// The clock of other modes than last-write-wins; empty in that one.
  public final ByteRegion clock = new ByteRegion();
  /// One line on what went wrong; empty when nothing did.
  public final ByteRegion text = new ByteRegion();
  /// The user's value.
  public final ByteRegion value = new ByteRegion();

  @Override
  public int type() {
    return MessageType.CLIENT_ANSWER;
  }

  @Override
  public int boundBytes() {
    return FIXED_BYTES + clock.length() + text.length() + value.length();
  }

  @Override
  public void encode(WireWriter out) {
    out.putLong(requestId);
    out.putByte((isFound ? FOUND : 0) | (isRepaired ? REPAIRED : 0) | (isIndeterminate ? INDETERMINATE : 0));
    out.putByte(outcome.code());
    out.putInt(answered);
    out.putByte(versionMode);
    out.putLong(version);
    out.putBytes(clock);
    out.putBytes(text);
    out.putBytes(value);
  }

  @Override
  public void decode(WireReader in) {
    requestId = in.getLong();
    int flags = in.getCode(FOUND | REPAIRED | INDETERMINATE);
    isFound = (flags & FOUND) != 0;
    isRepaired = (flags & REPAIRED) != 0;
    isIndeterminate = (flags & INDETERMINATE) != 0;
    outcome = Outcome.ofCode(in.getCode(Outcome.highestCode()));
    answered = in.getCount();
    versionMode = in.getByte();
    if (!VersionMode.isKnown(versionMode)) {
      in.refuse();
    }
    version = in.getLong();
    in.getBytes(clock, 0, MAX_BYTES);
    in.getBytes(text, 0, MAX_BYTES);
    in.getBytes(value, 0, MAX_BYTES);
  }
}
