package org.rumbench.harness.cell;

import java.util.function.LongSupplier;
import org.rumbench.workload.Arrivals;
import org.rumbench.workload.DrivenPhase;

/// Runs a part of the warm-up as an open loop, for as long as the JIT compiler is busy. One owner.
///
/// A closed loop never takes the branches of timers and idle threads, and on few cores it leaves the compiler no CPU.
/// The compiler would then catch up while latency is measured. The operations stay the same for every design.
final class WarmUpPacer {
  private static final double STRETCH_SECONDS = 2;
  /// Of the closed loop's throughput, which leaves the compiler about one of two cores.
  private static final double RATE_SHARE = 0.4;
  /// The compiler counts as busy if it works for this fraction of the time.
  private static final double BUSY_SHARE = 0.2;

  private final LongSupplier compilerMillis;
  private double leftSeconds;
  private long leftOperations;
  private double closedRate;
  private long compiledMillis;
  private boolean isWarm;

  /// Paces at most `seconds` and half of the warm-up's `operations`; `compilerMillis` is the compiler's total time.
  WarmUpPacer(double seconds, long operations, LongSupplier compilerMillis) {
    this.leftSeconds = seconds;
    this.leftOperations = operations / 2;
    this.compilerMillis = compilerMillis;
  }

  /// The next stretch of a slice of the warm-up, of which `rest` is still to do.
  DrivenPhase next(DrivenPhase.Max rest) {
    double rate = RATE_SHARE * closedRate;
    long operations =
        Math.min(Math.min(rest.operations(), leftOperations), (long) (rate * Math.min(STRETCH_SECONDS, leftSeconds)));
    if (isWarm || operations < 1) {
      return rest;
    }
    leftOperations -= operations;
    leftSeconds -= operations / rate;
    compiledMillis = compilerMillis.getAsLong();
    return new DrivenPhase.Run(rest.name(), rest.inFlight(), new Arrivals.Poisson(rate), Long.MAX_VALUE, operations);
  }

  /// Takes in that a stretch has started so many operations in so many seconds.
  void onEnded(DrivenPhase stretch, long operations, double seconds) {
    if (stretch instanceof DrivenPhase.Max) {
      closedRate = operations / seconds;
    } else if (seconds > STRETCH_SECONDS / 2) {
      // A compilation is counted when it ends, so a short stretch may show none.
      isWarm = (compilerMillis.getAsLong() - compiledMillis) / 1e3 < BUSY_SHARE * seconds;
    }
  }
}
