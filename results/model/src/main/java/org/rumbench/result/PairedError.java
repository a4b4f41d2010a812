package org.rumbench.result;

/// How uncertain the ratio of a [PairedValue] to that of another cell is, for these two processes.
///
/// @param cell id of the other cell.
/// @param logRatioError standard error of the ratio's natural logarithm, by a block bootstrap over the rounds.
/// @param swapProbability how often swapping blocks between the two cells gives a ratio at least as far from 1.
public record PairedError(String cell, double logRatioError, double swapProbability) {}
