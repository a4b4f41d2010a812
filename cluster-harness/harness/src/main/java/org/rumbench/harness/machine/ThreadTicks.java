package org.rumbench.harness.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// The CPU time so far of some threads of this process and of those that it started, as Linux counts it. Empty on other
/// systems.
public final class ThreadTicks {
  /// `utime` and `stime` in a thread's `stat`, counted after its name.
  private static final int USER_TICKS = 11;
  private static final int SYSTEM_TICKS = 12;

  private final Map<Path, Long> ticksByThread = new HashMap<>();

  /// Reads the threads whose names are `wanted`. The kernel keeps 15 characters of a name.
  public ThreadTicks(Predicate<String> wanted) {
    ProcessHandle self = ProcessHandle.current();
    for (ProcessHandle process : Stream.concat(Stream.of(self), self.descendants()).toList()) {
      try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
        threads.forEach(thread -> addIf(wanted, thread));
      } catch (IOException | UncheckedIOException e) {
        // The process has ended, or the system has no /proc.
      }
    }
  }

  private void addIf(Predicate<String> wanted, Path thread) {
    try {
      String stat = Files.readString(thread.resolve("stat"));
      int nameEnd = stat.lastIndexOf(')');
      if (nameEnd > 0 && wanted.test(stat.substring(stat.indexOf('(') + 1, nameEnd))) {
        String[] afterName = stat.substring(nameEnd + 2).split(" ", -1);
        ticksByThread.put(thread, Long.parseLong(afterName[USER_TICKS]) + Long.parseLong(afterName[SYSTEM_TICKS]));
      }
    } catch (IOException e) {
      // The thread has ended.
    }
  }

  boolean isEmpty() {
    return ticksByThread.isEmpty();
  }

  /// The CPU time of each thread since an earlier reading.
  public DoubleStream secondsSince(ThreadTicks earlier) {
    return ticksByThread.entrySet().stream()
        .mapToLong(thread -> Math.max(0, thread.getValue() - earlier.ticksByThread.getOrDefault(thread.getKey(), 0L)))
        .mapToDouble(ticks -> ticks / ProcessMeter.TICKS_PER_SECOND);
  }
}
