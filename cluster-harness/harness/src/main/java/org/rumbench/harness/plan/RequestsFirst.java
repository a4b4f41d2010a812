package org.rumbench.harness.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.IdlePriority;

/// Idle priority for background threads in open loops, so that requests do not wait for a CPU that compacts.
public final class RequestsFirst {
  public static final Key<Boolean> SETTING = Key.bool("requestsFirst", false,
      "background and JIT compiler threads get idle priority in open loops, whose latencies then leave out "
          + "compaction's CPU time; needs an idle machine").with(Key.Trait.SWITCH);

  private static final String OWN_THREADS = "background-";
  private static final String ROCKSDB_THREADS = "rocksdb:";
  private static final Set<String> ROCKSDB = Set.of("rocksdb-leveled", "rocksdb-blobdb");

  private RequestsFirst() {}

  /// Why the setting applies to none of the designs of a point.
  static Optional<String> obstacle(PlannedPoint point, List<EngineFactory> installed) {
    Configuration settings = point.configuration();
    TargetKind target = settings.target();
    if (target.hasVirtualTime() || target.isExternal() || target.hasNodeProcesses()) {
      return Optional.of("target is " + settings.text(Settings.TARGET));
    }
    if (PlannedFaults.needsInjection(settings) || PlannedChanges.mayChange(settings)) {
      return Optional.of("faults and membership changes start new threads");
    }
    List<PhasePlan> fromOpenLoop = point.phases().stream().dropWhile(phase -> phase.isClosed(settings)).toList();
    if (fromOpenLoop.isEmpty()) {
      return Optional.of("no phase is an open loop");
    }
    if (fromOpenLoop.stream().anyMatch(phase -> phase.isClosed(settings))) {
      return Optional.of("a closed loop follows an open one, and idle priority cannot be undone");
    }
    if (point.designs().contains("rocksdb-universal")) {
      return Optional.of("rocksdb-universal reports no backlog, so starved compaction would go unnoticed");
    }
    if (!IdlePriority.isAvailable()) {
      return Optional.of("this system has no idle priority for threads");
    }
    return installed.stream()
        .filter(design -> design.isOutside() && point.designs().contains(design.name()))
        .filter(design -> !ROCKSDB.contains(design.name()) || !IdlePriority.hasGlibc())
        .map(design -> "the background threads of " + design.name() + " are unknown, so no design gets idle priority")
        .findFirst();
  }

  /// A cell of `point`, with the setting off if it cannot apply there.
  static PlannedCell effective(PlannedCell cell, PlannedPoint point, List<EngineFactory> installed) {
    return SETTING.in(point.configuration()) && obstacle(point, installed).isPresent()
        ? cell.with(Map.of(SETTING.name(), "false"))
        : cell;
  }

  /// Permanently lowers the priority of this process's threads, and returns their number.
  public static int apply(String design) {
    int ownCount = IdlePriority.giveTo(OWN_THREADS);
    int rocksdbCount = IdlePriority.giveTo(ROCKSDB_THREADS);
    UserException.require((ROCKSDB.contains(design) ? rocksdbCount : ownCount) > 0,
        "the background threads of " + design + " cannot be given idle priority; set " + SETTING.name() + "=false");
    return ownCount + rocksdbCount + IdlePriority.giveTo("C1 Compiler") + IdlePriority.giveTo("C2 Compiler");
  }
}
