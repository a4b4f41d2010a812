package org.rumbench.harness.cell;

import java.util.List;
import org.rumbench.result.Steadiness;
import org.rumbench.result.SteadyRate;
import org.rumbench.workload.DrivenSecond;
import org.rumbench.workload.PhaseResult;

/// Finds the rate that a closed loop can go on with, in the seconds that the driver saw.
final class SteadyRates {
  /// A phase is judged by so many seconds at least, where it has them.
  private static final int LEAST_SECONDS = 8;
  private static final long SECOND = 1_000_000_000L;

  private SteadyRates() {}

  /// Whether the seconds so far say that the rate is steady.
  static boolean isSteady(List<Long> okPerSecond) {
    double[] all = okPerSecond.stream().mapToDouble(Long::doubleValue).toArray();
    return Steadiness.of(Steadiness.latest(all, LEAST_SECONDS)).isSteady();
  }

  /// The rate of a phase that began at `beginSeconds` of its cell: over all its whole seconds, or only the last ones if
  /// it could be extended until they were steady.
  static SteadyRate of(PhaseResult result, double beginSeconds, boolean isExtensible) {
    List<DrivenSecond> whole = wholeRows(result);
    if (whole.isEmpty()) {
      return new SteadyRate((long) beginSeconds, 0, result.donePerSecond(), 0, 0, false);
    }
    double[] all = wholeSeconds(result);
    double[] counted = isExtensible ? Steadiness.latest(all, LEAST_SECONDS) : all;
    long beginNanos = Math.round(beginSeconds * SECOND) + (whole.getLast().second() + 1 - counted.length) * SECOND;
    return SteadyRate.of(beginNanos / SECOND, counted);
  }

  /// The successful operations of each whole second.
  static double[] wholeSeconds(PhaseResult result) {
    return wholeRows(result).stream().mapToDouble(DrivenSecond::okCount).toArray();
  }

  private static List<DrivenSecond> wholeRows(PhaseResult result) {
    PhaseResult.Totals totals = result.totals();
    return result.timeline().stream()
        .filter(row -> row.lengthNanos() >= SECOND)
        .filter(row -> row.startNanos() + row.lengthNanos() <= totals.windowEndNanos()) // Later, operations only end.
        .toList();
  }
}
