package org.rumbench.cluster.antientropy;

import org.rumbench.cluster.message.RepairMessage;

/// What repairs, or transfers, have cost one node since its start. Bytes are those of whole frames.
///
/// @param completeRounds   rounds that it led to a complete end
/// @param incompleteRounds rounds that it led and that failed in part or were cancelled
/// @param passes           passes over its records
/// @param treeBytesSent    tree hashes, and the messages that steer a round
/// @param listingBytesSent keys and versions of differing leaves
/// @param recordBytesSent  records, and the requests for them
/// @param bytesReceived    all three kinds
/// @param recordsSent      records that it sent as a source
public record RepairMetrics(
    long completeRounds, long incompleteRounds, long passes, long treeBytesSent, long listingBytesSent,
    long recordBytesSent, long bytesReceived, long recordsSent) {
  /// No work.
  public static final RepairMetrics NONE = new Counters().snapshot();

  /// All bytes sent.
  public long bytesSent() {
    return treeBytesSent + listingBytesSent + recordBytesSent;
  }

  /// The sum of both.
  public RepairMetrics plus(RepairMetrics other) {
    return new RepairMetrics(completeRounds + other.completeRounds, incompleteRounds + other.incompleteRounds,
        passes + other.passes, treeBytesSent + other.treeBytesSent, listingBytesSent + other.listingBytesSent,
        recordBytesSent + other.recordBytesSent, bytesReceived + other.bytesReceived, recordsSent + other.recordsSent);
  }

  static final class Counters {
    long completeRounds;
    long incompleteRounds;
    long passes;
    long bytesReceived;
    long recordsSent;
    private long treeBytes;
    private long listingBytes;
    private long recordBytes;

    /// Counts a request of this kind, or its reply.
    void sent(RepairMessage.Kind kind, int bytes) {
      switch (kind) {
        case SELECT, STREAM, LISTING -> listingBytes += bytes;
        case FETCH -> recordBytes += bytes;
        default -> treeBytes += bytes;
      }
    }

    RepairMetrics snapshot() {
      return new RepairMetrics(
          completeRounds, incompleteRounds, passes, treeBytes, listingBytes, recordBytes, bytesReceived, recordsSent);
    }
  }
}
