package org.rumbench.runtime.system;

/// Whether this program closes its engines itself when the JVM is asked to exit. Only then do external engines wait
/// for that. Any thread.
public final class OrderlyExit {
  private static volatile boolean isPromised;

  private OrderlyExit() {}

  /// Adds a shutdown hook during which the program closes its engines.
  public static void addHook(Thread hook) {
    isPromised = true;
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /// Whether there is such a hook.
  public static boolean isPromised() {
    return isPromised;
  }
}
