package org.rumbench.result;

import org.jspecify.annotations.Nullable;

/// A file call of an engine during a stall.
///
/// @param operation what the call did, such as FSYNC or DELETE.
/// @param node id of the node.
/// @param file name of the file; empty for a directory fsync.
/// @param purpose purpose of a read, else of the file; absent if unknown.
/// @param job the background job that made the call; absent if none did.
/// @param overlapNanos how much of the stall's longest request it overlapped.
public record StallCall(
    String operation, int node, String file, @Nullable String purpose, @Nullable String job, long overlapNanos) {}
