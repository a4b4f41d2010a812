package org.rumbench.harness.cell;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.sizing.JvmMemory;
import org.rumbench.harness.plan.sizing.Turns;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.WorkloadSettings;

/// Consecutive [UntimedCells] of a plan, which run side by side. Either all are simulated or none is.
///
/// @param cells    in the order in which they start
/// @param sharing  those of them that run in the [SharedJvm]
/// @param separate the others, each of which has its own process
/// @param width    how many run at a time
public record Batch(List<PlannedCell> cells, List<PlannedCell> sharing, List<PlannedCell> separate, int width) {
  /// Of the work of one cell, what each further core adds. A cell's background threads use spare cores, too.
  private static final double GAIN_PER_CORE = 0.7;

  public static Batch of(List<PlannedCell> cells, int width) {
    Map<Boolean, List<PlannedCell>> bySharing =
        cells.stream().collect(Collectors.partitioningBy(cell -> neighboursOf(cell) == Neighbours.SAME_JVM));
    return new Batch(
        List.copyOf(cells), bySharing.getOrDefault(true, List.of()), bySharing.getOrDefault(false, List.of()), width);
  }

  /// Those of a plan on a machine with enough memory and disk space.
  public static List<Batch> of(ExperimentPlan plan, int cores) {
    UntimedCells untimed = new UntimedCells(plan);
    List<List<PlannedCell>> stretches = new ArrayList<>();
    boolean isOpen = false;
    for (Turns.Group group : Turns.groups(plan.cells())) {
      for (PlannedCell cell : group.cells()) {
        boolean isUntimed = !group.isInTurns() && untimed.contains(cell);
        if (isUntimed && isOpen && isSimulated(stretches.getLast().getLast()) == isSimulated(cell)) {
          stretches.getLast().add(cell);
        } else if (isUntimed) {
          stretches.add(new ArrayList<>(List.of(cell)));
        }
        isOpen = isUntimed;
      }
    }
    return stretches.stream()
        .map(cells -> of(cells, Math.min(cores, cells.size())))
        .filter(Batch::isWorthwhile)
        .toList();
  }

  /// Simulated cells gain from one JVM even one at a time. Others would lose their timings for little.
  public boolean isWorthwhile() {
    return isSimulated() ? cells.size() > 1 : width > 1;
  }

  public boolean isSimulated() {
    return isSimulated(cells.getFirst());
  }

  private static boolean isSimulated(PlannedCell cell) {
    return cell.configuration().target().hasVirtualTime();
  }

  /// The kernel counts by process, so it cannot count or audit one of several cells in a JVM. It does so for external
  /// engines, plugins and synced writes.
  public static Neighbours neighboursOf(PlannedCell cell) {
    if (isSimulated(cell)) {
      return Neighbours.SAME_JVM;
    }
    EngineFactory design = Engines.named(cell.design(), cell.configuration());
    boolean isSynced = StoreKeys.isSynced(cell.configuration());
    return design.isOutside() || Engines.isPlugin(design) || isSynced
        ? Neighbours.OTHER_PROCESSES
        : Neighbours.SAME_JVM;
  }

  /// It with one cell fewer at a time.
  public Batch narrower() {
    return new Batch(cells, sharing, separate, width - 1);
  }

  /// The most memory that its processes take. The shared JVM keeps its heap while other processes run.
  public long memoryMib() {
    long sharedMib = sharing.stream().mapToLong(JvmMemory::localMib).max().orElse(0) * Math.min(width, sharing.size());
    return sharedMib + separate.stream()
        .map(Batch::processMib)
        .sorted(Comparator.reverseOrder())
        .limit(width)
        .reduce(0L, Long::sum);
  }

  /// An external engine without a budget may cache all its data outside the heap.
  private static long processMib(PlannedCell cell) {
    Configuration settings = cell.configuration();
    boolean isUnbounded = MemoryBudget.bytes(settings) == 0 && Engines.named(cell.design(), settings).isOutside();
    return JvmMemory.localMib(cell) + (isUnbounded ? WorkloadSettings.workload(settings).loadedBytes() >> 20 : 0);
  }

  /// About how many times as fast it is as its cells' forecasts together. Those of simulated cells assume two at once.
  public double speedup() {
    if (isSimulated()) {
      return (1 + GAIN_PER_CORE * (width - 1)) / (1 + GAIN_PER_CORE);
    }
    double[] seconds = cells.stream().mapToDouble(TimeForecast::seconds).toArray();
    double overLongest = Arrays.stream(seconds).sum() / Arrays.stream(seconds).max().orElseThrow();
    return Math.min(overLongest, 1 + GAIN_PER_CORE * (width - 1));
  }
}
