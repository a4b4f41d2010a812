package org.rumbench.cluster.message;

import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.ConsistencyLevel;

/// The quorum field of a client's request: 0 for the configured quorum, a number of replicas, or one of these codes.
public final class QuorumCode {
  /// A majority of the replicas in the coordinator's data centre.
  public static final int LOCAL = ClusterConfig.MAX_REPLICAS + 1;
  /// A majority of the replicas in each data centre.
  public static final int EACH = LOCAL + 1;

  static final int HIGHEST = EACH;

  private QuorumCode() {}

  /// The field for a level.
  public static int of(ConsistencyLevel level, int replicas) {
    return switch (level) {
      case LOCAL_QUORUM -> LOCAL;
      case EACH_QUORUM -> EACH;
      case ONE, QUORUM, ALL, STRONG -> level.quorumOf(replicas);
    };
  }

  /// Whether the field asks for more replicas than exist.
  public static boolean exceeds(int code, int replicas) {
    return code > replicas && code < LOCAL;
  }

  /// The field as it precedes "replicas" in a message.
  public static String text(int code) {
    return code == LOCAL ? "a local quorum of" : code == EACH ? "each data centre's quorum of" : Integer.toString(code);
  }
}
