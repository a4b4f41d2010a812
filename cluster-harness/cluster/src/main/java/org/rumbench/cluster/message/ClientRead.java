package org.rumbench.cluster.message;

/// A client asks a coordinator for one key.
public final class ClientRead implements Message {
  private static final int STRONG = 1;
  private static final int VERSION_ONLY = 2;
  private static final int IN_SESSION = 4;

  /// Chosen by the asker, returned in the answer.
  public long requestId;
  /// R of this request; 0 for the configured one, or a [QuorumCode].
  public int readQuorum;
  /// Whether the newest record is written back to a majority of the replicas before it is answered, if they disagree.
  public boolean isStrong;
  /// Whether only the newest version is wanted, and no value.
  public boolean isVersionOnly;
  /// Whether it belongs to a session: what is answered must be as durable as an acknowledged write, so that the session
  /// meets it again.
  public boolean isInSession;
  /// In a session, the least version that the asker accepts while a replica may have it; 0 for any.
  public long leastVersion;
  /// Time the asker still waits; work not begun by then is not begun.
  public int budgetMillis;
  /// The key.
  public final ByteRegion key = new ByteRegion();

  @Override
  public int type() {
    return MessageType.CLIENT_READ;
  }

  @Override
  public int boundBytes() {
    return FIXED_BYTES + key.length();
  }

  @Override
  public void encode(WireWriter out) {
    out.putLong(requestId);
    out.putByte((isStrong ? STRONG : 0) | (isVersionOnly ? VERSION_ONLY : 0) | (isInSession ? IN_SESSION : 0));
    out.putByte(readQuorum);
    out.putInt(budgetMillis);
    if (isInSession) {
      out.putLong(leastVersion);
    }
    out.putBytes(key);
  }

  @Override
  public void decode(WireReader in) {
    requestId = in.getLong();
    int flags = in.getCode(STRONG | VERSION_ONLY | IN_SESSION);
    isStrong = (flags & STRONG) != 0;
    isVersionOnly = (flags & VERSION_ONLY) != 0;
    readQuorum = in.getCode(QuorumCode.HIGHEST);
    budgetMillis = in.getCount();
    isInSession = (flags & IN_SESSION) != 0;
    leastVersion = isInSession ? in.getLong() : 0;
    in.getBytes(key, 1, MAX_KEY_BYTES);
  }
}
