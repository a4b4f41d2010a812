package org.rumbench.runtime.system;

/// The system on which this JVM runs.
public final class OperatingSystem {
  private OperatingSystem() {}

  /// Whether it is a 64-bit Linux, where the storage layer makes its own system calls instead of using file channels.
  public static boolean isLinux64() {
    return System.getProperty("os.name", "").equals("Linux") && System.getProperty("os.arch", "").endsWith("64");
  }
}
