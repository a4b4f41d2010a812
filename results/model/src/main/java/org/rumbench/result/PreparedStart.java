package org.rumbench.result;

/// The prepared store from which the replicas of a cell started. Such a cell is too short for a write or a space
/// amplification, and its phase `load` only fills the caches.
///
/// @param ageingCell id of the cell that loaded and aged the store, and has those amplifications.
/// @param sha256 digest of the names and contents of its files.
/// @param largestCompactionBytes the most that one compaction, merge or value-log GC read during the ageing.
public record PreparedStart(String ageingCell, String sha256, long largestCompactionBytes) {}
