package org.rumbench.cluster.replica;

import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.engine.EngineMetrics;

/// What became of the requests of a replica; the fields are those of [ReplicaMetrics]. Belongs to the node's loop.
final class RequestCounts {
  final AcceptedBytes.Counters accepted = new AcceptedBytes.Counters();
  long reads;
  long returnedBytes;
  long writes;
  long scans;
  long parkedEver;
  long overloaded;
  long refusedWrites;
  private long expired;
  private long failed;
  private long expiredWrites;
  private long failedWrites;
  private String firstFailure = "";

  /// A request was not done, for the reason in `text` if there is one.
  void notDone(ReplicaStatus status, String text) {
    if (status == ReplicaStatus.EXPIRED) {
      expired++;
    } else {
      failed++;
    }
    if (status == ReplicaStatus.FAILED && firstFailure.isEmpty()) {
      firstFailure = text;
    }
  }

  void writeNotDone(ReplicaStatus status, String text) {
    notDone(status, text);
    if (status == ReplicaStatus.EXPIRED) {
      expiredWrites++;
    } else {
      failedWrites++;
    }
  }

  ReplicaMetrics metrics(@Nullable EngineMetrics engine, int parkedNow) {
    return new ReplicaMetrics(
        engine, accepted.snapshot(), reads, returnedBytes, writes, scans, parkedNow, parkedEver, overloaded, expired, failed,
        refusedWrites, expiredWrites, failedWrites, firstFailure);
  }
}
