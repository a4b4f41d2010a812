package org.rumbench.result;

import org.jspecify.annotations.Nullable;

/// The node with the most space per live byte, in the window of the mean space.
///
/// @param allocatedBytes allocated bytes of that node's files.
/// @param shareRatio its share of the live bytes of all copies, as the load distributed them.
/// @param liveBytes live bytes of all copies at that sample; only for a growing store, whose largest sample is the one
///     with the most space per live byte.
public record ReplicaPeak(long allocatedBytes, double shareRatio, @Nullable Long liveBytes) {}
