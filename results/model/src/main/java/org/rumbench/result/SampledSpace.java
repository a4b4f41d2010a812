package org.rumbench.result;

/// The space of all engines over a window, from samples that are spaced and weighted by client writes. At a constant
/// write rate its means are time averages; time without writes has no weight.
///
/// @param samples number of samples.
/// @param meanUsedBytes mean of the bytes written to files, removed but still open ones included. SSTables that
///     wait to be deleted are left out, except in older runs.
/// @param meanReservedBytes mean of the bytes that files had preallocated and not yet written.
/// @param meanLiveBytes mean of the live key and value bytes, of every copy.
public record SampledSpace(int samples, double meanUsedBytes, double meanReservedBytes, double meanLiveBytes) {}
