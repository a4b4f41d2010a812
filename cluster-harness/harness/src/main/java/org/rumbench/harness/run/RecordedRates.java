package org.rumbench.harness.run;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.RateSource;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.workload.MeasuredPhase;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;

/// The offered rates that an earlier run derived from its throughput, for a rerun to offer again. They are derived once
/// more from its cells, because a phase records the rate that its random arrivals came to and not the setting.
///
/// @param texts operations per second, by `rate.base` and sweep point, or by `PHASE.rate` and cell
record RecordedRates(Map<String, String> texts) {
  static final RecordedRates NONE = new RecordedRates(Map.of());

  /// Whether setting a key asks for other rates than the recorded ones.
  static boolean isOverriddenBy(String key) {
    return key.equals(CommonRate.BASE) || key.matches("[^.]+\\.(rate|rateShare|rateOf|commonShare)");
  }

  /// These rates, which `run` itself reused, and those that it chose. `plan` is the plan of that run.
  RecordedRates withChoicesOf(ExperimentPlan plan, RunRecord run) {
    ChosenRates chosen = new ChosenRates(this);
    chosen.replay(plan, run);
    Map<String, Cell> complete = new HashMap<>();
    run.cells().stream().filter(Cell::isComplete).forEach(cell -> complete.put(cell.id(), cell));
    Map<String, String> all = new TreeMap<>(texts);
    for (PlannedCell cell : plan.cells()) {
      PlannedCell asRun = chosen.apply(cell);
      Configuration settings = asRun.configuration();
      if (settings.doubleOf(CommonRate.BASE) != cell.configuration().doubleOf(CommonRate.BASE)) {
        all.put(baseKey(cell), settings.text(CommonRate.BASE));
      }
      ofShares(plan, asRun, complete).forEach((phase, rate) -> all.put(rateKey(cell, phase), rate));
    }
    return new RecordedRates(all);
  }

  /// The rates of a cell's phases that are shares of a throughput in `complete`, by id. A variant has its default's.
  static Map<PhasePlan, String> ofShares(ExperimentPlan plan, PlannedCell cell, Map<String, Cell> complete) {
    String baseline = plan.experiment().against().getOrDefault(cell.design(), cell.design());
    Map<PhasePlan, String> rates = new HashMap<>();
    for (MeasuredPhase step : cell.measured()) {
      if (step.rate() instanceof RateSource.OfPhase source) {
        String design = source.isOfBaseline() ? baseline : cell.design();
        Optional.ofNullable(complete.get(Cell.idOf(design, cell.point(), cell.repeat())))
            .flatMap(basis -> CommonRate.ofStudy(basis, CommonRate.BASE).isPresent()
                ? CommonRate.ofStudy(basis, CommonRate.OBSERVED + step.plan().name())
                : basis.phase(source.phase())
                    .map(closed -> RateSource.atShare(source.share(), closed.sustainedOperationsPerSecond())))
            .ifPresent(rate -> rates.put(step.plan(), Double.toString(rate)));
      }
    }
    return rates;
  }

  /// The cell with the rates that are recorded for it.
  PlannedCell apply(PlannedCell cell) {
    Map<String, String> rates = new HashMap<>();
    rates.computeIfAbsent(CommonRate.BASE, _ -> texts.get(baseKey(cell)));
    for (PhasePlan phase : cell.phases()) {
      rates.computeIfAbsent(phase.name() + ".rate", _ -> texts.get(rateKey(cell, phase)));
    }
    return rates.isEmpty() ? cell : cell.with(rates);
  }

  private static String baseKey(PlannedCell cell) {
    return Cell.idOf(CommonRate.BASE, cell.point(), 1).replaceFirst("_r1$", "");
  }

  private static String rateKey(PlannedCell cell, PhasePlan phase) {
    return phase.name() + ".rate_" + cell.id();
  }
}
