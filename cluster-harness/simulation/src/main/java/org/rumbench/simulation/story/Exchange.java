package org.rumbench.simulation.story;

import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.RecordState;

/// One question of a coordinator to a replica about one key, and its answer once there is one. Times are virtual.
final class Exchange {
  /// Why the replica is asked.
  enum Purpose {
    /// A client reads.
    READ,
    /// A client writes.
    WRITE,
    /// A read found that the replica is behind.
    REPAIR,
    /// The replica missed a write, which was kept for it.
    HINT
  }

  /// The answer; `refusal` is empty if the replica did what it was asked. The rest is what it knows about the key, for
  /// a read.
  record Answer(long nanos, String refusal, RecordState state, long version, long expiryMillis, String value) {}

  final long nanos;
  final int coordinator;
  final int replica;
  final Purpose purpose;
  /// The node that the replica stands in for; -1 for none.
  final int standsInFor;
  final String key;
  /// Of the record to be written; 0 for a read.
  final long version;
  @Nullable Answer answer;

  Exchange(
      long nanos, int coordinator, int replica, Purpose purpose, int standsInFor, String key, long version) {
    this.nanos = nanos;
    this.coordinator = coordinator;
    this.replica = replica;
    this.purpose = purpose;
    this.standsInFor = standsInFor;
    this.key = key;
    this.version = version;
  }
}
