package org.rumbench.workload;

import org.rumbench.runtime.Entropy;

/// Decides when a phase's next operation is meant to start. One owner.
sealed interface Pacer {
  /// There is no next operation.
  long NEVER = Long.MAX_VALUE;

  /// The intended start of the next operation on the driver's clock, or [#NEVER]; closed loops always mean now.
  long nextIntendedNanos(long nowNanos);

  /// The next operation has started.
  void onStarted();

  /// No more operations start, not even those meant to start before `nowNanos`.
  void stop(long nowNanos);

  /// Whether as many operations have started as the phase is limited to.
  boolean isCountReached();

  /// Operations meant to start up to `nowNanos`, which must not go back from call to call.
  long offeredBy(long nowNanos);

  /// When the window closes, or [#NEVER] if only the number of operations limits the phase.
  long windowEndNanos();

  /// The pacer of a phase that starts now, for one driver out of several.
  static Pacer of(DrivenPhase phase, long startNanos, long loadCount, DriverSettings settings, Entropy entropy) {
    return switch (phase) {
      case DrivenPhase.Load _ -> new Closed(NEVER, loadCount);
      case DrivenPhase.Max max -> new Closed(plus(startNanos, max.nanos()), share(max.operations(), settings));
      case DrivenPhase.Run run -> new Open(schedule(run, settings, entropy), schedule(run, settings, entropy),
          startNanos, plus(startNanos, run.nanos()), share(run.operations(), settings));
    };
  }

  /// The intended times of an open loop, the same on every call.
  static Arrivals.Schedule schedule(DrivenPhase.Run run, DriverSettings settings, Entropy entropy) {
    return run.arrivals().shareOf(settings.shards())
        .schedule(entropy.stream("arrivals " + run.name() + " " + settings.shard()));
  }

  private static long plus(long startNanos, long nanos) {
    return nanos == NEVER ? NEVER : startNanos + nanos;
  }

  private static long share(long operations, DriverSettings settings) {
    return operations == NEVER
        ? NEVER
        : (operations - settings.shard() + settings.shards() - 1) / settings.shards();
  }

  /// The next operation is meant to start at once.
  final class Closed implements Pacer {
    private final long windowEndNanos;
    private long left;
    private long started;

    Closed(long windowEndNanos, long operations) {
      this.windowEndNanos = windowEndNanos;
      this.left = operations;
    }

    @Override
    public long nextIntendedNanos(long nowNanos) {
      return left > 0 && nowNanos < windowEndNanos ? nowNanos : NEVER;
    }

    @Override
    public void onStarted() {
      left--;
      started++;
    }

    @Override
    public boolean isCountReached() {
      return left == 0;
    }

    @Override
    public void stop(long nowNanos) {
      left = 0;
    }

    @Override
    public long offeredBy(long nowNanos) {
      return started;
    }

    @Override
    public long windowEndNanos() {
      return windowEndNanos;
    }
  }

  /// The next operation is meant to start when the schedule says.
  ///
  /// The schedule is held twice: one copy has advanced as far as the operations started, the other as far as the clock.
  final class Open implements Pacer {
    private final Times starts;
    private final Times clocked;
    private final long windowEndNanos;
    private long offered;
    private long stoppedNanos = NEVER;

    Open(
        Arrivals.Schedule starts,
        Arrivals.Schedule clocked,
        long startNanos,
        long windowEndNanos,
        long operations) {
      this.starts = new Times(starts, startNanos, windowEndNanos, operations);
      this.clocked = new Times(clocked, startNanos, windowEndNanos, operations);
      this.windowEndNanos = windowEndNanos;
    }

    @Override
    public long nextIntendedNanos(long nowNanos) {
      return stoppedNanos == NEVER ? starts.nextNanos : NEVER;
    }

    @Override
    public void onStarted() {
      starts.advance();
    }

    @Override
    public boolean isCountReached() {
      return starts.isCountReached;
    }

    @Override
    public void stop(long nowNanos) {
      stoppedNanos = Math.min(stoppedNanos, nowNanos);
    }

    @Override
    public long offeredBy(long nowNanos) {
      long until = Math.min(nowNanos, stoppedNanos);
      while (clocked.nextNanos <= until && clocked.nextNanos != NEVER) {
        clocked.advance();
        offered++;
      }
      return offered;
    }

    @Override
    public long windowEndNanos() {
      return windowEndNanos;
    }

    private static final class Times {
      private final Arrivals.Schedule schedule;
      private final long startNanos;
      private final long windowEndNanos;
      private long left;
      private long nextNanos;
      private boolean isCountReached;

      Times(Arrivals.Schedule schedule, long startNanos, long windowEndNanos, long operations) {
        this.schedule = schedule;
        this.startNanos = startNanos;
        this.windowEndNanos = windowEndNanos;
        this.left = operations;
        advance();
      }

      void advance() {
        if (nextNanos == NEVER) {
          return;
        }
        if (left == 0) {
          isCountReached = true;
          nextNanos = NEVER;
          return;
        }
        left--;
        nextNanos = startNanos + schedule.nextNanos();
        if (nextNanos >= windowEndNanos) {
          nextNanos = NEVER;
        }
      }
    }
  }
}
