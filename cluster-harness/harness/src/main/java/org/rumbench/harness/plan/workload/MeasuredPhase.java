package org.rumbench.harness.plan.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.RateSource;
import org.rumbench.workload.OperationMix;

/// A measured phase with its offered rate, which a run may choose after planning.
///
/// @param ownMix empty if it has the workload's
public record MeasuredPhase(PhasePlan plan, Optional<OperationMix> ownMix, RateSource rate) {
  /// Those of a cell with these effective settings.
  public static List<MeasuredPhase> of(Configuration settings, List<PhasePlan> phases) {
    List<MeasuredPhase> measured = new ArrayList<>();
    String closedLoop = "";
    for (PhasePlan phase : phases) {
      RateSource rate = RateSource.of(settings, phase, closedLoop);
      measured.add(new MeasuredPhase(phase, PhaseWork.ownMix(settings, phase), rate));
      closedLoop = phase.isClosed(settings) ? phase.name() : closedLoop;
    }
    return measured;
  }
}
