package org.rumbench.study.slow;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.trace.CallOverlaps;
import org.rumbench.cluster.trace.FileCall;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.RequestPath;

/// Splits one request at a time by cause: along its path, then by GC pauses, then by file calls. One owner.
final class RequestCauses {
  private static final LatencyCause[] CAUSES = LatencyCause.values();

  private final GcWindows gc;
  private final CallOverlaps calls;
  private final long[] partNanos = new long[LatencyCause.COUNT];
  private final long[] groupNanos = new long[CauseGroup.values().length];

  RequestCauses(GcWindows gc, CallOverlaps calls) {
    this.gc = gc;
    this.calls = calls;
  }

  /// The time of a request by cause, valid until the next request.
  long[] split(RequestPath path, long beginNanos, long endNanos) {
    path.extend(LatencyCause.UNATTRIBUTED, endNanos, null);
    path.split(beginNanos, endNanos, partNanos);
    gc.attribute(path, beginNanos, partNanos);
    calls.attribute(path, beginNanos, endNanos, partNanos);
    return partNanos;
  }

  /// The largest cause in the largest group, so that storage does not lose for having many causes.
  LatencyCause largest() {
    Arrays.fill(groupNanos, 0);
    for (LatencyCause cause : CAUSES) {
      groupNanos[CauseGroup.of(cause).ordinal()] += partNanos[cause.ordinal()];
    }
    LatencyCause largest = LatencyCause.UNATTRIBUTED;
    for (LatencyCause cause : CAUSES) {
      long lead = groupNanos[CauseGroup.of(cause).ordinal()] - groupNanos[CauseGroup.of(largest).ordinal()];
      if (lead > 0 || (lead == 0 && partNanos[cause.ordinal()] > partNanos[largest.ordinal()])) {
        largest = cause;
      }
    }
    return largest;
  }

  /// The file call that accounts for most of a cause, and for at least a quarter of it.
  @Nullable FileCall callOf(LatencyCause cause) {
    return calls.largest(cause, partNanos[cause.ordinal()] / 4);
  }
}
