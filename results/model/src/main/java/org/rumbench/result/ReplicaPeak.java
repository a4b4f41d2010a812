package org.rumbench.result;

import org.jspecify.annotations.Nullable;

/// The fullest disk of any node, in the window of the mean space.
///
/// @param allocatedBytes allocated bytes of that node's files.
/// @param nodes nodes that shared the live bytes: those with files at that sample, but no more than at the first.
/// @param liveBytes live bytes of all copies at that sample; only for a growing store, whose largest sample is the one
///     with the most space per live byte.
public record ReplicaPeak(long allocatedBytes, int nodes, @Nullable Long liveBytes) {}
