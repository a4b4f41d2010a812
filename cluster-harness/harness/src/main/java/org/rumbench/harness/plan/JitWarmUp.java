package org.rumbench.harness.plan;

import java.util.List;
import java.util.Optional;
import org.rumbench.workload.OperationType;

/// The plan of the phase that rehearses the measured ones until the JIT compiler is nearly idle.
public final class JitWarmUp {
  public static final Key<Long> MAX_SECONDS = Key.count("jvm.jitWarmUpSeconds", 0,
      "time limit of the phase jitWarmUp, which rehearses the measured phases until the JIT compiler is nearly "
          + "idle; 0: no such phase").atMost(86_400).with(Key.Trait.SWITCH);

  /// The rehearsal overwrites where the workload inserts, which suits only a workload that inserts little.
  private static final double MAX_INSERT_SHARE = 0.1;

  private JitWarmUp() {}

  /// Why a cell cannot have it. Its length differs between designs, so it must not change the set of records.
  public static Optional<String> obstacle(Configuration settings, List<PhasePlan> phases) {
    if (settings.target().hasVirtualTime()) {
      return Optional.of("target is " + settings.text(Settings.TARGET));
    }
    if (TraceSettings.isOn(settings) || Share.of(settings).isPart() || StudyPlan.ownPhase(settings).isPresent()) {
      return Optional.of("a trace, a shared load and a study's own phase cannot be rehearsed");
    }
    if (phases.isEmpty() || settings.longOf(phases.getFirst().name() + ".operations") > 0) {
      return Optional.of("the first phase is limited by operations");
    }
    // Without a warm-up, amplification would count overwrites that the workload does not have.
    double maxInsertShare = WarmUp.OVERWRITES.isOn(settings) ? MAX_INSERT_SHARE : 0;
    boolean changesRecords = ExperimentPlan.workload(settings).hasTtls() || PhaseWork.mixes(settings, phases)
        .anyMatch(mix -> mix.delete() > 0 || mix.shareOf(OperationType.INSERT) > maxInsertShare);
    return Optional.of("the workload deletes, expires or inserts records").filter(_ -> changesRecords);
  }

  static long maxSeconds(Configuration settings, List<PhasePlan> phases) {
    return MAX_SECONDS.isOn(settings) && obstacle(settings, phases).isEmpty() ? MAX_SECONDS.in(settings) : 0;
  }
}
