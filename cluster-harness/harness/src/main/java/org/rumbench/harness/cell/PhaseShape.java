package org.rumbench.harness.cell;

import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.workload.Arrivals;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.Driver;

/// The arrivals and the concurrency of the measured phase `phase`, at an offered `rate` that a closed loop ignores.
record PhaseShape(Configuration settings, String phase, double rate) {
  /// A phase of this shape for `driver`, which ends after `nanos` or `operations`.
  DrivenPhase driven(String name, Driver driver, long nanos, long operations) {
    int inFlight = settings.intOf(phase + ".inFlight");
    String arrival = settings.text(phase + ".arrival");
    if (arrival.equals("closed")) {
      return new DrivenPhase.Max(name, inFlight, nanos, operations);
    }
    Arrivals arrivals = switch (arrival) {
      case PhasePlan.RECORDED -> driver.recordedArrivals();
      case "uniform" -> new Arrivals.Uniform(rate);
      case "ramp" -> new Arrivals.Ramp(rate, settings.doubleOf(phase + PhasePlan.PEAK), nanos);
      case "burst" -> new Arrivals.Burst(rate, settings.intOf(phase + ".burst"));
      default -> new Arrivals.Poisson(rate);
    };
    return new DrivenPhase.Run(name, inFlight, arrivals, nanos, operations);
  }
}
