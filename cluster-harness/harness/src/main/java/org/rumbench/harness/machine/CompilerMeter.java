package org.rumbench.harness.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The CPU time of the JIT compiler's threads in this process and those that it started. One owner.
///
/// The JVM's own total is elapsed time, which includes the turns of other cells. A thread that ends between two
/// readings is missed, and with more than three CPUs the JVM ends idle compiler threads.
final class CompilerMeter {
  /// `utime` and `stime` in a thread's `stat`, counted after its name.
  private static final int USER_TICKS = 11;
  private static final int SYSTEM_TICKS = 12;

  private Map<Path, Long> ticksByThread = read();

  /// The time since the last call; null if no compiler thread is visible.
  @Nullable Double takeSeconds() {
    Map<Path, Long> before = ticksByThread;
    ticksByThread = read();
    long ticks = ticksByThread.entrySet().stream()
        .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
        .sum();
    return ticksByThread.isEmpty() ? null : Double.valueOf(ticks / ProcessMeter.TICKS_PER_SECOND);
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
