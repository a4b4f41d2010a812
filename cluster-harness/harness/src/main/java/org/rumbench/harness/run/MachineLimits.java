package org.rumbench.harness.run;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.stream.Stream;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.cost.Costs;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.sizing.DataSize;
import org.rumbench.harness.plan.sizing.JvmMemory;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.harness.plan.workload.TraceSettings;

/// Refuses a plan with a cell that would run out of this machine's memory or open files.
///
/// @param memoryMib    0 if it is unknown
/// @param maxOpenFiles of one process
record MachineLimits(long memoryMib, long maxOpenFiles) {
  /// Jars, sockets and logs.
  private static final int OTHER_FILES = 200;
  /// An SSTable that is aligned with the level below ends early.
  private static final double MEAN_FILL = 0.7;
  /// The rest is for the operating system, the JVM itself and this process.
  private static final double USABLE_MEMORY = 0.9;

  static MachineLimits ofThisMachine() {
    return new MachineLimits(Machine.physicalMemoryBytes() >> 20,
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : Long.MAX_VALUE);
  }

  void check(ExperimentPlan plan) {
    for (PlannedCell cell : plan.cells()) {
      if (cell.repeat() == 1 && !NodeHosts.isOn(cell.configuration())) {
        checkMemory(cell);
        cell.costs().ifPresent(costs -> checkOpenFiles(cell, costs));
      }
    }
  }

  private void checkMemory(PlannedCell cell) {
    Configuration settings = cell.configuration();
    long neededMib = JvmMemory.localMib(cell);
    String remedy = TraceSettings.isOn(settings)
        ? TraceSettings.SHRINK + ", or lower memory.budgetMiB or jvm.heapMiB"
        : "lower --data, workload.records, memory.budgetMiB or jvm.heapMiB";
    if (settings.target().hasVirtualTime()) {
      remedy = "a simulation keeps its files in the heap, so "
          + (TraceSettings.isOn(settings) ? TraceSettings.SHRINK : "lower --data")
          + ", or measure with --set target=embedded";
    }
    UserException.require(memoryMib == 0 || neededMib <= USABLE_MEMORY * memoryMib, String.format(Locale.ROOT,
        "%s needs %,d MiB of memory, with a heap of %,d per JVM, but the machine has %,d, and a tenth must stay free; %s",
        cell.id(), neededMib, settings.longOf("jvm.heapMiB"), memoryMib, remedy));
  }

  /// Every data file stays open, and under direct reads twice.
  private void checkOpenFiles(PlannedCell cell, Costs costs) {
    Configuration settings = cell.configuration();
    String prefix = KeyNames.ENGINE_PREFIX + cell.design() + ".";
    EngineOptions options = new EngineOptions(settings.under(prefix));
    long descriptors = switch (settings.text("storage")) {
      case "memory" -> 0;
      case "direct-reads" -> 2;
      default -> 1;
    };
    long engines = settings.target().controlsNodes() ? settings.longOf("cluster.nodes") : 1;
    Stream.of("segmentBytes", "tableBytes").filter(name -> DataSize.bytesOf(options, name) > 0).findFirst()
        .ifPresent(name -> {
          double files = costs.peakDiskBytes() / (MEAN_FILL * DataSize.bytesOf(options, name));
          long needed = OTHER_FILES + Math.round(files * descriptors * engines);
          UserException.require(needed <= maxOpenFiles, String.format(Locale.ROOT,
              "%s keeps about %,d files open, above the limit of %,d; raise that with ulimit -n, or raise %s%s",
              cell.id(), needed, maxOpenFiles, prefix, name));
        });
  }
}
