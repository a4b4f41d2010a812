package org.rumbench.result;

import org.jspecify.annotations.Nullable;

/// Slow requests that overlap in time, with the largest cause of the longest one.
///
/// @param beginSeconds intended start of its first request, since the start of the phase by the cell's clock.
/// @param endSeconds end of its last request, likewise.
/// @param requests number of slow requests, including failed ones.
/// @param longestNanos longest response time.
/// @param cause largest cause, as in the observations of the study slow.
/// @param causeRatio fraction of the response time that this cause has.
/// @param call the file call that accounts for most of the cause; absent if none does.
public record RequestStall(
    double beginSeconds,
    double endSeconds,
    long requests,
    long longestNanos,
    String cause,
    double causeRatio,
    @Nullable StallCall call) {}
