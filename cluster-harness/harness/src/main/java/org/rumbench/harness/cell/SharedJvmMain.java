package org.rumbench.harness.cell;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.rumbench.harness.machine.UncaughtException;
import org.rumbench.result.DraftLock;
import org.rumbench.runtime.system.OrderlyExit;

/// The program of a [SharedJvm]. It reads a request from each line of its input, and prints what [CellMain] would, after
/// the cell's number.
public final class SharedJvmMain {
  /// Precedes the number of the cell, from 0, in each line.
  static final String CELL = "@cell ";
  /// Marks a cell's exit status, its last line.
  static final String EXIT = "@exit ";

  private static final long STOP_SECONDS = 18;
  /// The number of the cell that started a thread.
  private static final InheritableThreadLocal<Integer> OWNER = new InheritableThreadLocal<>();

  private final ExecutorService threads;
  private final Map<Integer, CellRun> running = new ConcurrentHashMap<>();
  private final Map<Integer, CellWatchdog> watchdogs = new ConcurrentHashMap<>();
  private final DeadBuffers deadBuffers = new DeadBuffers(System::gc);
  private volatile boolean isStopped;

  private SharedJvmMain(int threadCount) {
    this.threads = Executors.newFixedThreadPool(threadCount, Thread.ofPlatform().daemon().name("cell-", 0).factory());
  }

  /// Runs as many cells at a time as the only argument says, until its input ends.
  public static void main(String[] arguments) throws IOException {
    SharedJvmMain jvm = new SharedJvmMain(Integer.parseInt(arguments[0]));
    Thread.setDefaultUncaughtExceptionHandler(jvm::onUncaught);
    OrderlyExit.addHook(Thread.ofPlatform().unstarted(jvm::stop));
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
    var _ = timer.scheduleWithFixedDelay(jvm::showFigures, 1, 1, TimeUnit.SECONDS);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    DraftLock lock = null;
    int count = 0;
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      CellRequest request = CellRequest.ofLine(line);
      lock = lock == null ? DraftLock.join(Path.of(request.output())) : lock;
      jvm.submit(count++, request);
    }
    System.exit(0);
  }

  /// Fails the cell of the thread. If it has none, or the shared memory ran out, the parent runs all cells again alone.
  private void onUncaught(Thread thread, Throwable exception) {
    Integer number = OWNER.get();
    CellWatchdog watchdog = number == null ? null : watchdogs.get(number);
    if (watchdog == null || exception instanceof OutOfMemoryError) {
      die();
    } else {
      watchdog.uncaughtException(thread, exception);
    }
  }

  private static void die() {
    Runtime.getRuntime().halt(1);
  }

  private synchronized void submit(int number, CellRequest request) {
    if (!isStopped) {
      threads.execute(() -> {
        int status = measure(number, request);
        deadBuffers.onCellEnded(request.settings());
        print(number, EXIT + status);
      });
    }
  }

  private int measure(int number, CellRequest request) {
    CellRun run = new CellRun(request, line -> print(number, CellMain.PROGRESS + line));
    run.setTraceOutput(line -> print(number, line));
    running.put(number, run);
    OWNER.set(number);
    try (CellWatchdog watchdog = new CellWatchdog(run, request.settings(), Thread.currentThread(),
        (reason, trace) -> printAbort(number, reason, trace), SharedJvmMain::die)) {
      watchdogs.put(number, watchdog);
      watchdog.start();
      int status = isStopped ? 1 : CellMain.measure(request, run, line -> print(number, line));
      return isStopped ? 1 : status;
    } catch (RuntimeException e) {
      printAbort(number, UncaughtException.line(Thread.currentThread(), e), UncaughtException.trace(e));
      return 1;
    } finally {
      watchdogs.remove(number);
      running.remove(number);
    }
  }

  private static void printAbort(int number, String reason, List<String> trace) {
    print(number, CellMain.ABORT + reason);
    trace.forEach(line -> print(number, line));
  }

  private void showFigures() {
    running.forEach((number, run) -> print(number, CellMain.LIVE + run.present().encode()));
  }

  private static void print(int number, String line) {
    System.out.println(CELL + number + " " + line);
  }

  /// The running cells write what they have measured.
  private void stop() {
    synchronized (this) {
      isStopped = true;
      threads.shutdown();
    }
    running.values().forEach(CellRun::stop);
    try {
      var _ = threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
