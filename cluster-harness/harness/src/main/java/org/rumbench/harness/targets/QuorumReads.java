package org.rumbench.harness.targets;

/// The point reads that a node has coordinated.
///
/// @param answered reads that met their quorum
/// @param extra    replicas asked beyond those that the quorums needed
public record QuorumReads(long answered, long extra) {
  /// No reads.
  public static final QuorumReads NONE = new QuorumReads(0, 0);

  /// The sum of both.
  public QuorumReads plus(QuorumReads other) {
    return new QuorumReads(answered + other.answered, extra + other.extra);
  }
}
