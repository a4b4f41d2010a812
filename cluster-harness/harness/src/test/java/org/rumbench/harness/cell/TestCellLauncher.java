package org.rumbench.harness.cell;

import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rumbench.harness.plan.method.PlannedCell;

/// Starts the cells of tests: in the test's JVM, unless the test is tagged [JvmGuard#FORKS]. Every JVM that it or its
/// cell starts uses C1 and the serial collector and leaves its heap untouched, which saves a short cell most of its
/// CPU time.
public final class TestCellLauncher implements CellLauncher {
  /// A JVM without JUnit is a `rumbench` that a test has started, to see real processes.
  private static volatile boolean isForking = true;
  private static volatile boolean allowsNodeProcesses = true;

  static void configure(boolean forksCells, boolean forksNodes) {
    isForking = forksCells;
    allowsNodeProcesses = forksNodes;
  }

  @Override
  public RunningCell start(CellRequest request) throws IOException {
    SortedMap<String, String> settings = new TreeMap<>(request.configuration());
    if (!allowsNodeProcesses && "processes".equals(settings.get("target"))) {
      throw new AssertionError("target=processes starts a JVM for each node; tag the test deep");
    }
    settings.put("jvm.compiler", "c1");
    settings.put("jvm.gc", "serial");
    settings.put("jvm.preTouch", "false");
    PlannedCell cell = request.cell().with(settings);
    CellRequest cheap = new CellRequest(cell, request.output(), request.data(), 0, request.neighbours());
    return isForking ? CellProcess.start(cheap) : new InProcessCell(cheap);
  }

  @Override
  public boolean forks() {
    return isForking;
  }

  @Override
  public Cooldown cooldown() {
    return new Cooldown(System::currentTimeMillis, 0);
  }

  @Override
  public boolean probesMachine() {
    return isForking;
  }
}
