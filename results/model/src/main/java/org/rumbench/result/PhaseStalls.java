package org.rumbench.result;

import java.util.List;

/// The stalls of a traced phase. A stall is a period in which at least one slow request was outstanding.
///
/// @param thresholdNanos response time from which a request is slow.
/// @param count number of stalls, including those that are not listed.
/// @param longest the stalls with the longest requests, in order of time.
public record PhaseStalls(long thresholdNanos, long count, List<RequestStall> longest) {
  /// Copies the list.
  public PhaseStalls {
    longest = List.copyOf(longest);
  }
}
