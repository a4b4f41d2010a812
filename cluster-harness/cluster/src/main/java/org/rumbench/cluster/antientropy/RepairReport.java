package org.rumbench.cluster.antientropy;

import java.util.List;

/// How a repair or a transfer ended.
///
/// @param durationNanos from its start to the last fsync
/// @param exchanges     the pulls that succeeded, in order
/// @param failures      one line for each distinct failure
/// @param unreadable    those of the failures that name keys which too few owners can read
/// @param notes         what was refilled or left out
public record RepairReport(
    long durationNanos, List<Exchange> exchanges, List<String> failures, List<String> unreadable, List<String> notes) {
  /// One node's pull from another.
  ///
  /// @param receiverId     the node that pulled
  /// @param sourceId       the node that it pulled from
  /// @param partitions     partitions whose roots it compared
  /// @param differingRoots trees that it descended into
  /// @param hashes         hashes that it compared, roots included
  /// @param leaves         leaves that it pulled
  /// @param listedKeys     keys that it listed for the source
  /// @param records        records that it received
  public record Exchange(
      int receiverId, int sourceId, int partitions, long differingRoots, long hashes, long leaves, long listedKeys,
      long records) {}

  /// Copies the lists.
  public RepairReport {
    exchanges = List.copyOf(exchanges);
    failures = List.copyOf(failures);
    unreadable = List.copyOf(unreadable);
    notes = List.copyOf(notes);
  }

  /// A report without corruption and notes.
  public RepairReport(long durationNanos, List<Exchange> exchanges, List<String> failures) {
    this(durationNanos, exchanges, failures, List.of(), List.of());
  }

  /// Whether a node could not be reached.
  public boolean hasLostANode() {
    return failures.stream().anyMatch(line -> line.contains(Calls.UNREACHABLE));
  }

  /// Whether all that could be read was copied and fsynced, but some keys could not be read.
  public boolean lacksOnlyUnreadable() {
    return !unreadable.isEmpty() && unreadable.size() == failures.size();
  }

  /// Whether every receiver has fsynced everything that its sources held at the start, or something newer.
  public boolean isComplete() {
    return failures.isEmpty();
  }

  /// The records that the exchanges carried.
  public long records() {
    return exchanges.stream().mapToLong(Exchange::records).sum();
  }
}
