package org.rumbench.cluster.message;

/// What a replica says of one request. Codes are the protocol's.
public enum ReplicaStatus {
  /// Done, as durable as configured.
  OK(0),
  /// The node is still opening its engine.
  STARTING(1),
  /// Too many requests wait for the engine already; not executed.
  OVERLOADED(2),
  /// The engine failed; a write's fate is indeterminate.
  FAILED(3),
  /// The coordinator's time was over before the engine was reached; not applied.
  EXPIRED(4),
  /// The engine cannot do this.
  UNSUPPORTED(5),
  /// The write's version is further ahead of this node's clock than anybody follows; not applied.
  CLOCK_AHEAD(6),
  /// The key has too many siblings, or too large ones, to take another; not applied.
  TOO_LARGE(7),
  /// Partitions have begun to move since the epoch of the request; not executed.
  WRONG_EPOCH(8),
  /// A client's write is at or below the closed purge fence; not applied.
  TOO_OLD(9);

  private static final ReplicaStatus[] BY_CODE = values();

  private final int code;

  ReplicaStatus(int code) {
    this.code = code;
  }

  /// The code on the wire.
  public int code() {
    return code;
  }

  /// The highest code.
  public static int highestCode() {
    return BY_CODE.length - 1;
  }

  /// The status of a code, which the caller has checked.
  public static ReplicaStatus ofCode(int code) {
    return BY_CODE[code];
  }
}
