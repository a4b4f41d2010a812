package org.rumbench.result.micro;

/// One JVM's measurement of a benchmark: a repeat.
///
/// @param score       mean over its measured iterations
/// @param isDisturbed whether other processes kept the machine busy meanwhile
public record MicroFork(double score, boolean isDisturbed) {}
