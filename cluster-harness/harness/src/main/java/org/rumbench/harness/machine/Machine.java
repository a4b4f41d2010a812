package org.rumbench.harness.machine;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/// What a run must say about the machine and the source it was made with.
///
/// @param commit      commit of the source tree, or `unknown`
/// @param isDirty     whether the tree had uncommitted changes; false if unknown
/// @param host        host name
/// @param cpu         processor model
/// @param cores       processors available
/// @param memoryBytes physical memory, or the control group's limit if lower
/// @param kernel      operating system and version
/// @param filesystem  type and device that hold the data
/// @param javaVersion runtime version
public record Machine(
    String commit,
    boolean isDirty,
    String host,
    String cpu,
    int cores,
    long memoryBytes,
    String kernel,
    String filesystem,
    String javaVersion) {

  /// The system property with which tests plan for a machine of another size. It limits nothing.
  public static final String MEMORY_MIB_PROPERTY = "rumbench.test.memoryMiB";

  /// Looks at this machine and at the source of the program; `data` is an existing directory for data files.
  public static Machine look(Home home, Path data) {
    Home.Source source = home.source();
    return new Machine(source.commit(), source.hasChanges(), hostName(), CpuModel.ofThisMachine(),
        Runtime.getRuntime().availableProcessors(), physicalMemoryBytes(),
        System.getProperty("os.name") + " " + System.getProperty("os.version"), filesystemOf(data),
        Runtime.version().toString());
  }

  /// Its name in the network.
  public static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (IOException e) {
      return "unknown";
    }
  }

  /// Physical memory, or the control group's limit if lower; 0 if unknown.
  public static long physicalMemoryBytes() {
    Long givenMib = Long.getLong(MEMORY_MIB_PROPERTY);
    if (givenMib != null) {
      return givenMib << 20;
    }
    java.lang.management.OperatingSystemMXBean bean = ManagementFactory.getOperatingSystemMXBean();
    return bean instanceof com.sun.management.OperatingSystemMXBean system ? system.getTotalMemorySize() : 0;
  }

  /// Whether files below a directory are kept in memory alone.
  public static boolean isInMemory(Path data) {
    return filesystemOf(data).matches("(tmpfs|ramfs) .*");
  }

  private static String filesystemOf(Path data) {
    try {
      FileStore store = Files.getFileStore(data);
      return store.type() + " on " + store.name();
    } catch (IOException e) {
      return "unknown";
    }
  }
}
