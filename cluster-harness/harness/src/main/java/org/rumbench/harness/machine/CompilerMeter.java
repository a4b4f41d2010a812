package org.rumbench.harness.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/// The CPU time of the JIT compiler's threads in this process and those that it started. One owner.
///
/// The JVM's own total is elapsed time, which includes the turns of other cells. A thread that ends between two
/// readings is missed, so our JVMs keep their idle compiler threads.
public final class CompilerMeter {
  /// `utime` and `stime` in a thread's `stat`, counted after its name.
  private static final int USER_TICKS = 11;
  private static final int SYSTEM_TICKS = 12;

  private Map<Path, Long> ticksByThread = read();
  private long elapsedMillis = elapsedMillis();

  /// The time that this JVM has spent compiling, by its own count.
  public static long elapsedMillis() {
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    boolean isCounted = compiler != null && compiler.isCompilationTimeMonitoringSupported();
    return isCounted ? compiler.getTotalCompilationTime() : 0;
  }

  /// The time since the last call; by the JVM's own count if no compiler thread is visible, as on macOS.
  double takeSeconds() {
    long beforeMillis = elapsedMillis;
    elapsedMillis = elapsedMillis();
    Map<Path, Long> before = ticksByThread;
    ticksByThread = read();
    long ticks = ticksByThread.entrySet().stream()
        .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
        .sum();
    return ticksByThread.isEmpty() ? (elapsedMillis - beforeMillis) / 1e3 : ticks / ProcessMeter.TICKS_PER_SECOND;
  }

  private static Map<Path, Long> read() {
    Map<Path, Long> ticks = new HashMap<>();
    ProcessHandle self = ProcessHandle.current();
    for (ProcessHandle process : Stream.concat(Stream.of(self), self.descendants()).toList()) {
      try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
        threads.forEach(thread -> addIfCompiler(thread, ticks));
      } catch (IOException | UncheckedIOException e) {
        // The process has ended, or the system has no /proc.
      }
    }
    return ticks;
  }

  private static void addIfCompiler(Path thread, Map<Path, Long> ticks) {
    try {
      String stat = Files.readString(thread.resolve("stat"));
      if (stat.contains("(C1 CompilerThre)") || stat.contains("(C2 CompilerThre)")) {
        String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        ticks.put(thread, Long.parseLong(afterName[USER_TICKS]) + Long.parseLong(afterName[SYSTEM_TICKS]));
      }
    } catch (IOException e) {
      // The thread has ended.
    }
  }
}
