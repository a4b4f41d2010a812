package org.rumbench.harness.machine;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;

/// The CPU time of the JIT compiler's threads in this process and those that it started. One owner.
///
/// The JVM's own total is elapsed time, which includes the turns of other cells. A thread that ends between two
/// readings is missed, so our JVMs keep their idle compiler threads.
public final class CompilerMeter {
  private ThreadTicks ticks = read();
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
    ThreadTicks before = ticks;
    ticks = read();
    return ticks.isEmpty() ? (elapsedMillis - beforeMillis) / 1e3 : ticks.secondsSince(before).sum();
  }

  private static ThreadTicks read() {
    return new ThreadTicks(name -> name.equals("C1 CompilerThre") || name.equals("C2 CompilerThre"));
  }
}
