package org.rumbench.cluster.purge;

/// Counters of purging on one node.
///
/// @param purges        purges of the whole cluster since it was founded
/// @param tooOldWrites  client writes that the replica refused at the fence
/// @param droppedWrites hints and repairs that it dropped at the fence
/// @param cleanups      finished discards of moved partitions
/// @param cleanupBytes  bytes that flushes, compactions and garbage collection wrote while those ran
/// @param isCleaningUp  whether one is running
public record PurgeMetrics(
    long purges, long tooOldWrites, long droppedWrites, long cleanups, long cleanupBytes, boolean isCleaningUp) {
}
