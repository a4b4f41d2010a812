package org.rumbench.harness.cell;

import java.io.IOException;
import java.util.ServiceLoader;

/// Starts the cells of a run. The product gives each a JVM of its own. Tests register a launcher as a service that runs
/// them in the test's JVM, as JMH's `-f 0` does.
public interface CellLauncher {
  /// The launcher on the harness's own class path, or else the one that forks.
  static CellLauncher find() {
    return ServiceLoader.load(CellLauncher.class, CellLauncher.class.getClassLoader())
        .findFirst()
        .orElse(CellProcess::start);
  }

  /// Starts a cell, which writes its result to the request's output directory.
  RunningCell start(CellRequest request) throws IOException;

  /// Whether its cells are [CellProcess]es, and so can take turns.
  default boolean forks() {
    return true;
  }

  /// The most cells that run side by side.
  default int cores() {
    return Runtime.getRuntime().availableProcessors();
  }

  /// A new cooldown for the exits of its cells.
  default Cooldown cooldown() {
    return new Cooldown(System::currentTimeMillis, Cooldown.MAX_MILLIS);
  }

  /// The clock by which its cells take time.
  default long nanos() {
    return System.nanoTime();
  }

  /// Whether the run first measures the machine's fsync time and timer delays, which takes over a second.
  default boolean probesMachine() {
    return true;
  }
}
