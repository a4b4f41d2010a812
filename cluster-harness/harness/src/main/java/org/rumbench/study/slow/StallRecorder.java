package org.rumbench.study.slow;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.Stream;
import org.rumbench.cluster.trace.FileCall;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.RequestPath;
import org.rumbench.result.PhaseStalls;
import org.rumbench.result.RequestStall;
import org.rumbench.result.StallCall;
import org.rumbench.storage.IoPurpose;

/// Joins the overlapping slow requests of one phase into stalls, and keeps the longest. One owner; allocates nothing
/// per request.
final class StallRecorder {
  static final long THRESHOLD_NANOS = 10_000_000;
  static final int CAPACITY = 100;

  private static final class Stall {
    final FileCall call = new FileCall();
    long beginNanos;
    long endNanos;
    long requests;
    long longestNanos;
    /// The response time of the request that the fields below describe.
    long explainedNanos;
    LatencyCause cause = LatencyCause.UNATTRIBUTED;
    long causeNanos;
    /// 0 without a call.
    long callNanos;
  }

  private final RequestCauses causes;
  private final Stall[] kept = new Stall[CAPACITY];
  private Stall present = new Stall();
  private long count;

  StallRecorder(RequestCauses causes) {
    this.causes = causes;
    Arrays.setAll(kept, _ -> new Stall());
  }

  /// Takes each request, in the order of their ends.
  void onEnded(RequestPath path, long beginNanos, long endNanos) {
    long responseNanos = endNanos - beginNanos;
    if (responseNanos < THRESHOLD_NANOS) {
      return;
    }
    if (beginNanos > present.endNanos) {
      endStall();
    }
    present.beginNanos = present.requests++ == 0 ? beginNanos : Math.min(present.beginNanos, beginNanos);
    present.endNanos = endNanos;
    present.longestNanos = Math.max(present.longestNanos, responseNanos);
    // Under overload nearly every request is the longest so far, and splitting each would add to the load.
    if (responseNanos > present.explainedNanos + present.explainedNanos / 32) {
      explain(path, beginNanos, endNanos);
    }
  }

  private void explain(RequestPath path, long beginNanos, long endNanos) {
    long[] partNanos = causes.split(path, beginNanos, endNanos);
    present.explainedNanos = endNanos - beginNanos;
    present.cause = causes.largest();
    present.causeNanos = partNanos[present.cause.ordinal()];
    FileCall call = causes.callOf(present.cause);
    present.callNanos = call == null ? 0 : call.overlapNanos(beginNanos, endNanos);
    if (call != null) {
      present.call.copyFrom(call);
    }
  }

  private void endStall() {
    if (present.requests == 0) {
      return;
    }
    count++;
    int shortest = 0;
    for (int i = 1; i < CAPACITY; i++) {
      shortest = kept[i].longestNanos < kept[shortest].longestNanos ? i : shortest;
    }
    if (present.longestNanos > kept[shortest].longestNanos) {
      Stall spare = kept[shortest];
      kept[shortest] = present;
      present = spare;
    }
    present.requests = 0;
    present.longestNanos = 0;
    present.explainedNanos = 0;
  }

  /// Ends the phase, which began at `startNanos`.
  PhaseStalls finish(long startNanos) {
    endStall();
    return new PhaseStalls(THRESHOLD_NANOS, count, Stream.of(kept)
        .filter(stall -> stall.requests > 0)
        .sorted(Comparator.comparingLong(stall -> stall.beginNanos))
        .map(stall -> recordOf(stall, startNanos))
        .toList());
  }

  private static RequestStall recordOf(Stall stall, long startNanos) {
    return new RequestStall((stall.beginNanos - startNanos) / 1e9, (stall.endNanos - startNanos) / 1e9, stall.requests,
        stall.longestNanos, stall.cause.name(), (double) stall.causeNanos / stall.explainedNanos,
        stall.callNanos == 0 ? null : recordOf(stall.call, stall.callNanos));
  }

  private static StallCall recordOf(FileCall call, long overlapNanos) {
    IoPurpose purpose = call.purpose();
    return new StallCall(call.kind().name(), call.node(), call.file(),
        purpose == null ? null : purpose.name(), call.job(), overlapNanos);
  }
}
