package org.rumbench.study.slow;

import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import org.rumbench.cluster.trace.FileCall;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.RequestPath;
import org.rumbench.result.PhaseStalls;
import org.rumbench.result.RequestStall;
import org.rumbench.result.StallCall;
import org.rumbench.storage.IoPurpose;
import org.rumbench.study.TurnVerdict;

/// Joins the overlapping slow requests of one phase into stalls, and keeps the longest. One owner; allocates nothing
/// per request. A stall ends with its turn, and is left out if the round is dropped.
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

    void clear() {
      requests = 0;
      longestNanos = 0;
      explainedNanos = 0;
    }
  }

  /// The longest of some stalls, and the number of all.
  private static final class Longest {
    final Stall[] stalls = new Stall[CAPACITY];
    long count;

    Longest() {
      Arrays.setAll(stalls, _ -> new Stall());
    }

    /// Keeps `stall` if it is among the longest. Returns an empty one in exchange.
    Stall offer(Stall stall) {
      int shortest = 0;
      for (int i = 1; i < CAPACITY; i++) {
        shortest = stalls[i].longestNanos < stalls[shortest].longestNanos ? i : shortest;
      }
      Stall spare = stall;
      if (stall.longestNanos > stalls[shortest].longestNanos) {
        spare = stalls[shortest];
        stalls[shortest] = stall;
      }
      spare.clear();
      return spare;
    }

    void moveTo(Longest other) {
      for (int i = 0; i < CAPACITY; i++) {
        if (stalls[i].requests > 0) {
          stalls[i] = other.offer(stalls[i]);
        }
      }
      other.count += count;
      count = 0;
    }
  }

  private final RequestCauses causes;
  private final Longest turn = new Longest();
  private final Map<TurnVerdict.Round, Longest> byRound = new EnumMap<>(TurnVerdict.Round.class);
  private Stall present = new Stall();
  private TurnVerdict verdict = TurnVerdict.KEEP_ALL;

  StallRecorder(RequestCauses causes) {
    this.causes = causes;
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
    turn.count++;
    present = turn.offer(present);
  }

  /// Files the stalls since the previous call under the round of `latest`.
  void endTurn(TurnVerdict latest) {
    verdict = latest;
    endStall();
    turn.moveTo(byRound.computeIfAbsent(latest.round(), _ -> new Longest()));
  }

  /// Ends the phase, which began at `startNanos`.
  PhaseStalls finish(long startNanos) {
    endTurn(verdict);
    Longest kept = new Longest();
    byRound.forEach((round, stalls) -> {
      if (verdict.keeps(round)) {
        stalls.moveTo(kept);
      }
    });
    return new PhaseStalls(THRESHOLD_NANOS, kept.count, Stream.of(kept.stalls)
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
