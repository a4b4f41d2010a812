package org.rumbench.harness.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.harness.cell.LiveFigures;
import org.rumbench.harness.cell.TurnReport;
import org.rumbench.harness.cell.TurnToken;
import org.rumbench.harness.machine.StopSignals;

/// The process of a cell that takes turns, as its parent sees it. One owner; [#end] from any thread.
final class TurnMember {
  /// A cell stops again if its token is late, so SIGCONT is repeated.
  private static final int POLLS_PER_RESUME = 100;
  private static final long POLL_MILLIS = 10;
  /// If the waiting parent is this late too, the cause is outside the cell.
  private static final long MIN_PAUSE_NANOS = 50_000_000;
  private static final long STOP_POLL_NANOS = 300_000;
  /// After this long without the kernel's report of a stop, the states of the threads are read.
  private static final long REPORT_WAIT_NANOS = 20_000_000;

  private final CellProcess process;
  /// Empty when the process has ended.
  private final BlockingQueue<Optional<TurnReport>> reports = new LinkedBlockingQueue<>();
  private final CompletableFuture<Integer> exit = new CompletableFuture<>();
  private @Nullable TurnReport report;
  private volatile boolean isEnding;

  /// What the parent saw of a turn.
  ///
  /// @param wasPaused     whether the whole machine or container paused
  /// @param stopWaitNanos from the cell's report until all its threads had stopped
  record Observed(boolean wasPaused, long stopWaitNanos) {
    static final Observed NOTHING = new Observed(false, 0);
  }

  /// Takes over a process that has just started, and passes on its output. The thread that started the process must
  /// outlive it; see [StopSignals#prepareThisProcess].
  TurnMember(CellProcess process, Consumer<String> onProgress, Consumer<LiveFigures> onFigures) {
    this.process = process;
    Thread.ofPlatform().daemon().name("cell reports").start(() -> read(onProgress, onFigures));
  }

  private void read(Consumer<String> onProgress, Consumer<LiveFigures> onFigures) {
    try {
      int status = process.run(onProgress, onFigures, each -> reports.add(Optional.of(each)));
      exit.complete(status);
    } catch (IOException | InterruptedException | RuntimeException e) {
      process.handle().destroyForcibly();
      exit.completeExceptionally(e);
    } finally {
      reports.add(Optional.empty());
    }
  }

  /// Where it is stopped; empty if it has ended.
  Optional<TurnReport> report() {
    return Optional.ofNullable(report);
  }

  /// Continues it, and returns when it has stopped again or ended.
  Observed giveTurn(TurnToken token) throws InterruptedException {
    resume(token);
    return awaitStop();
  }

  /// Continues it without waiting; [#awaitStop] must follow.
  void resume(TurnToken token) {
    process.send(token);
    StopSignals.resume(process.handle());
  }

  /// Returns when all its threads have stopped, so that none of its I/O reaches into another turn, or when it has ended.
  /// [CellProcess#run] kills a process that neither reports nor stops, which ends this wait.
  Observed awaitStop() throws InterruptedException {
    boolean wasPaused = false;
    Optional<TurnReport> next = null;
    long polledNanos = System.nanoTime();
    for (long polls = 1; next == null; polls++) {
      if (polls % POLLS_PER_RESUME == 0) {
        StopSignals.resume(process.handle());
      }
      long dueNanos = polledNanos + TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS);
      next = reports.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
      polledNanos = System.nanoTime();
      wasPaused |= polledNanos - dueNanos >= MIN_PAUSE_NANOS;
    }
    report = next.orElse(null);
    long stopWaitNanos = report == null ? 0 : awaitThreads();
    return new Observed(wasPaused, stopWaitNanos);
  }

  /// Waits until all its threads have stopped. Returns how long that took, without the pauses of this process.
  private long awaitThreads() {
    long waitedNanos = 0;
    boolean isStopped = false;
    while (!isStopped && !isEnding && !exit.isDone()) {
      long startNanos = System.nanoTime();
      isStopped = StopSignals.hasReportedStop(process.handle())
          || (waitedNanos > REPORT_WAIT_NANOS && StopSignals.isStopped(process.handle()));
      if (!isStopped) {
        LockSupport.parkNanos(STOP_POLL_NANOS);
      }
      waitedNanos += Math.min(System.nanoTime() - startNanos, MIN_PAUSE_NANOS);
    }
    process.onStopped();
    return waitedNanos;
  }

  /// Has it end with what it has measured, without waiting for that. It is killed if it does not.
  synchronized void end() {
    if (isEnding || exit.isDone()) {
      return;
    }
    isEnding = true;
    process.send(TurnToken.END);
    Thread.ofPlatform().daemon().name("cell stop").start(process::stop);
    Thread.ofPlatform().daemon().name("cell resume").start(() -> {
      // It may have been about to stop.
      while (!exit.isDone()) {
        StopSignals.resume(process.handle());
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
    });
  }

  /// Runs `action` when it has exited, before [#giveTurn] or [#awaitStop] returns for that reason.
  void onExit(Runnable action) {
    var _ = exit.whenComplete((_, _) -> action.run());
  }

  /// Waits for its exit status.
  int awaitExit() throws InterruptedException {
    try {
      return exit.get();
    } catch (ExecutionException e) {
      throw new UncheckedIOException(new IOException("cannot read the output of a cell", e.getCause()));
    }
  }

  CellProcess process() {
    return process;
  }
}
