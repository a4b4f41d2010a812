package org.rumbench.study.ladder;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.LoadInterval;
import org.rumbench.analysis.metric.RateBounds;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.sizing.RequestMemory;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.Phase;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// Treats the open-loop phases of a cell as steps of rising load, if the cell has a latency target.
public final class LadderStudy implements Study {
  static final String NAME = "ladder";
  static final MetricSpec RATE_AT_TARGET = MetricSpec.of(
      "ladder.rate-at-target", "Max rate within target", "op/s", Direction.HIGHER, MetricKind.TIMED);
  static final MetricSpec SUSTAINED_RATE = MetricSpec.of(
      "ladder.sustained-rate", "Max sustained rate", "op/s", Direction.HIGHER, MetricKind.TIMED);

  static final MetricSpec MAX_RATE = MetricSpec.of(
      "ladder.max-rate", "Rate within target", "op/s", Direction.HIGHER, MetricKind.TIMED);
  static final MetricSpec SPACE = MetricSpec.of(
      "ladder.space", "Mean space amplification", "×", Direction.LOWER, MetricKind.TIMED).inPhase(Phase.RUN);

  static final MetricSpec DISK_LOAD = MetricSpec.of(
      LoadInterval.KEY, "Saturation throughput", "op/s", Direction.HIGHER, MetricKind.TIMED).inPhase(Phase.RUN);
  static final MetricSpec DISK_LOAD_SPACE = MetricSpec.of(
      "ladder.disk-load-space", "Mean space amplification", "×", Direction.LOWER, MetricKind.TIMED)
      .inPhase(Phase.RUN);

  private static final double MAX_IN_FLIGHT = 65_536;
  private static final double MAX_IN_FLIGHT_BYTES = 64e6;

  private static final Key<String> TARGET = Key.text("ladder.target", "-",
      "latency target such as 20ms; makes the open-loop phases a rate sweep that ends at overload; '-': no sweep");
  private static final Key<String> PERCENTILE = Key.choice("ladder.percentile", "p99", List.of("p50", "p99", "p99.9"),
      "percentile that must meet ladder.target, for every operation type").onlyIf(TARGET);

  public static boolean isOn(Configuration settings) {
    return TARGET.isOn(settings);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(RATE_AT_TARGET, SUSTAINED_RATE, MAX_RATE, RateBounds.LOW, RateBounds.HIGH, SPACE, DISK_LOAD,
        LoadInterval.LOW, LoadInterval.HIGH, DISK_LOAD_SPACE);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(
        TARGET, PERCENTILE, DiskLadder.ON, DiskLadder.STEPS, DiskLadder.OVERWRITES, DiskLadder.BACKGROUND_SHARE);
  }

  @Override
  public boolean omits(Configuration settings, PhasePlan phase) {
    return DiskLadder.omits(settings, phase);
  }

  @Override
  public Map<String, String> defaults(Configuration settings, List<PhasePlan> phases) {
    DiskLadder.ON.needs(!DiskLadder.ON.in(settings) || (DeviceSettings.isOn(settings) && TARGET.isOn(settings)),
        "a modelled device and " + TARGET);
    if (!TARGET.isOn(settings) || settings.target().isExternal()) {
      return Map.of();
    }
    Map<String, String> defaults = new TreeMap<>();
    DiskLadder.of(settings).filter(_ -> !TraceSettings.isOn(settings))
        .ifPresent(ladder -> defaults.putAll(ladder.defaults(phases)));
    Configuration fitted = settings.with(defaults);
    long bound = settings.target().hasOwnNodes() ? RequestMemory.openLoopBound(fitted, phases) : Long.MAX_VALUE;
    phases.stream().filter(phase -> !phase.isClosed(settings)).forEach(step ->
        defaults.put(step.name() + ".inFlight", Long.toString(Math.min(bound, inFlight(fitted, step)))));
    return Collections.unmodifiableMap(defaults);
  }

  /// Stalled writes keep their places in the driver until they time out. If those were all, reads would wait there.
  private static long inFlight(Configuration settings, PhasePlan step) {
    double untilTimeout = CommonRate.isPending(settings, step) || step.takesShare(settings)
        ? MAX_IN_FLIGHT
        : CommonRate.of(settings, step, settings.doubleOf(CommonRate.BASE)) * StoreKeys.TIMEOUT.in(settings) / 1e3;
    double fitting = MAX_IN_FLIGHT_BYTES / WorkloadSettings.workload(settings).shape().greatestBytes();
    return (long) Math.clamp(Math.min(untilTimeout, fitting), (double) PhasePlan.run().inFlight(), MAX_IN_FLIGHT);
  }

  @Override
  public Optional<StudyPlan> plan(Configuration settings) {
    Set<StudyPlan.Need> needs = EnumSet.of(StudyPlan.Need.OWN_SCHEDULE, StudyPlan.Need.GENERATED_WORKLOAD);
    if (DiskLadder.hasProbe(settings)) {
      needs.add(StudyPlan.Need.OWN_RATES);
    }
    return DiskLadder.of(settings).map(ladder -> new StudyPlan(DiskLadder.ON, needs, ladder.lines(), null))
        .or(() -> StudyPlan.of(TARGET, StudyPlan.Need.OWN_SCHEDULE));
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    if (!TARGET.isOn(settings)) {
      return;
    }
    TARGET.require(targetNanos(settings) > 0, settings, "must be " + Units.expected("ns"));
    TARGET.require(!Share.of(settings).isPart(), settings,
        "several drivers cannot share a rate sweep; sweep run.rate instead");
    List<PhasePlan> steps = phases.stream().filter(phase -> !phase.isClosed(settings)).toList();
    TARGET.require(!steps.isEmpty(), settings, "the experiment has no open-loop phase; add one for each step");
    for (PhasePlan step : steps) {
      if (!CommonRate.applies(settings, step) && settings.doubleOf(step.name() + ".rate") == 0
          && !DiskLadder.hasProbe(settings)) {
        throw new UserException("phase " + step.name() + " of the rate sweep would offer each design another rate; set "
            + step.name() + ".rate or " + step.name() + CommonRate.SHARE);
      }
    }
  }

  /// 0 unless the target is a number with a unit of time.
  private static double targetNanos(Configuration settings) {
    String text = TARGET.in(settings);
    try {
      return Character.isLetter(text.charAt(text.length() - 1)) ? Units.parse(text, "ns") : 0;
    } catch (IllegalArgumentException e) {
      return 0;
    }
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    Configuration settings = context.settings();
    return !TARGET.isOn(settings)
        ? Optional.empty()
        : Optional.of(new LadderProbe(
            context, Double.parseDouble(PERCENTILE.in(settings).substring(1)), targetNanos(settings)));
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    Ladder ladder = Ladder.of(cell, observations);
    List<MetricValue> values = new ArrayList<>(ofSteps(ladder, observations));
    DiskLoad.of(ladder, observations).ifPresent(load -> {
      values.add(new MetricValue(DISK_LOAD, load.operationsPerSecond()));
      values.add(new MetricValue(DISK_LOAD_SPACE, load.step().load().space()));
      load.interval().ifPresent(ends -> values.addAll(
          List.of(new MetricValue(LoadInterval.LOW, ends.low()), new MetricValue(LoadInterval.HIGH, ends.high()))));
    });
    return values;
  }

  private static List<MetricValue> ofSteps(Ladder ladder, Map<String, Double> observations) {
    MetricValue space = new MetricValue(SPACE, StepLoad.of(Phase.RUN, observations).space());
    if (observations.getOrDefault(DiskLadderView.ONLY_COMMON_STEP, 0.0) > 0) {
      // One step finds no highest rate. A cell without any metric would be missing from the view.
      return ladder.shortfall().isPresent() ? List.of(space, new MetricValue(SUSTAINED_RATE, 0)) : List.of(space);
    }
    return ladder.steps().isEmpty()
        ? List.of()
        : List.of(new MetricValue(RATE_AT_TARGET, ladder.rateAtTarget().orElse(Double.NaN)),
            new MetricValue(SUSTAINED_RATE, ladder.sustainedRate()),
            new MetricValue(MAX_RATE, Math.rint(ladder.interpolatedRate().orElse(Double.NaN))),
            new MetricValue(RateBounds.LOW, ladder.clearlyMetRate()),
            new MetricValue(RateBounds.HIGH, ladder.clearlyMissedRate().orElse(Double.NaN)),
            space);
  }

  @Override
  public boolean expectsOverload(Cell cell) {
    return cell.studyResults().containsKey(NAME);
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    return summaries.stream().anyMatch(DiskLadderView::applies)
        ? DiskLadderView.of(summaries)
        : LadderView.of(run.record().floor(), summaries);
  }
}
