package org.rumbench.cluster.coordinator;

/// Counters of a coordinator since its start.
///
/// @param reads                   reads answered with their quorum
/// @param writes                  writes answered with their quorum
/// @param scans                   scan pages answered
/// @param unavailable             requests refused because too few replicas were live
/// @param timedOut                requests that timed out
/// @param overloaded              requests refused by a full queue, here or at replicas
/// @param failed                  requests that failed otherwise
/// @param staleReads              reads that found replicas disagreeing
/// @param repairWrites            writes sent to stale replicas
/// @param missedReplicaWrites     writes not sent to a replica because it was not live
/// @param lostReplicaWrites       writes sent to a replica whose connection was lost before it answered
/// @param slowReplicaWaits        writes that had their quorum but were answered later because a replica was behind
/// @param slowReplicaWaitNanos    total delay of those answers
/// @param extraReads              replicas asked beyond those that a quorum needs
/// @param inFlight                requests in flight now
/// @param unansweredReplicaWrites writes that were sent to replicas and are not answered yet
public record CoordinatorMetrics(
    long reads,
    long writes,
    long scans,
    long unavailable,
    long timedOut,
    long overloaded,
    long failed,
    long staleReads,
    long repairWrites,
    long missedReplicaWrites,
    long lostReplicaWrites,
    long slowReplicaWaits,
    long slowReplicaWaitNanos,
    long extraReads,
    int inFlight,
    long unansweredReplicaWrites) {}
