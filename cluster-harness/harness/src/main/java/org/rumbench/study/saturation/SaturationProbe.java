package org.rumbench.study.saturation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.rumbench.analysis.metric.LoadInterval;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.CellScript.Kind;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.targets.DiskTime;
import org.rumbench.harness.targets.SimulatedLimits;
import org.rumbench.result.BlockInterval;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.Phase;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.DrivenSecond;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.PhaseResult;

/// Finds the saturation throughput of a load and of the phase `run`, and chooses the base rate before that phase.
/// One owner.
final class SaturationProbe implements Probe {
  private final StudyContext context;
  private final CellScript script;
  private final OperationMix mix;
  private final SaturationMeter meter;
  private final Map<String, Double> observations = new TreeMap<>();
  private Optional<SimulatedLimits> limits;
  private int endedSteps;
  /// The steps of the preparation that had the workload's own mix.
  private DiskWork gauge = DiskWork.NONE;

  SaturationProbe(StudyContext context) {
    this.context = context;
    this.script = context.cell().script();
    this.mix = WorkloadSettings.workload(context.settings()).mix();
    this.limits = SimulatedLimits.watch(context.target());
    this.meter = new SaturationMeter(context);
  }

  @Override
  public void afterStep(CellScript.Step step) {
    DiskWork work = meter.workOf(step);
    meter.afterStep(step);
    if (step.kind() == Kind.LOAD && script.pausesLoad()) {
      observe(Saturation.OF_LOAD, work.operationsPerSecond(), work.operations());
      if (script.agesForOthers()) {
        work.each().writes().record(SaturationMeter.INSERT, observations);
      }
    }
    if (script.agesForOthers()) {
      meter.recordCounted(observations);
      if (++endedSteps == script.load().size() + script.warmUp().size()) {
        meter.recordGets(observations);
      }
    }
    boolean isWarm = script.startsPrepared() || List.of(Kind.COUNTED, Kind.READS, Kind.SCANS).contains(step.kind());
    if (isWarm && step.mix().equals(mix) && !context.cell().phases().isEmpty()) {
      gauge = gauge.plus(work);
      observations.put(CommonRate.BASE, baseRate(work.operations()));
    }
    limits = SimulatedLimits.watch(context.target());
  }

  /// Records a saturation throughput, or else that the disk is no limit. Returns whether it is one.
  private boolean observe(MetricSpec metric, double operationsPerSecond, double operations) {
    boolean isOfDisk = isLimitOfDisk(operationsPerSecond, operations);
    observations.put(isOfDisk ? metric.key() : Saturation.unlimitedKey(metric), isOfDisk ? operationsPerSecond : 1);
    return isOfDisk;
  }

  /// Whether the modelled CPU and links could serve a rate, by their time for the `operations` since [#limits] began.
  private boolean isLimitOfDisk(double operationsPerSecond, double operations) {
    double nanosEach = limits.map(SimulatedLimits::busiestNanosBesideDisks).orElse(0.0) / operations;
    return operationsPerSecond * nanosEach <= 1e9;
  }

  /// An estimate for the slowest design, which the run corrects if it was wrong. A rate that another cell has chosen is
  /// recorded too, so that a resumed run finds it.
  private double baseRate(double operations) {
    double given = context.settings().doubleOf(CommonRate.BASE);
    double slowest = script.store().diskTimes().values().stream()
        .filter(aged -> mix.scan() == 0 || DiskTime.recorded(SaturationMeter.SCAN, aged).isPresent())
        .mapToDouble(aged -> meter.overCycles(gauge, aged))
        .reduce(meter.overCycles(gauge), Math::min);
    double ofCpu =
        SaturationMeter.MAX_GETS_PER_SECOND / PhaseWork.costInGets(WorkloadSettings.workload(context.settings()), mix);
    double limit = isLimitOfDisk(slowest, operations) ? slowest : Math.min(slowest, ofCpu);
    return given > 0 ? given : CommonRate.baseOf(limit, context.settings());
  }

  @Override
  public void beforePhase(String phase) {
    if (phase.equals(Phase.RUN)) {
      limits = SimulatedLimits.watch(context.target());
      meter.beforePhase();
    }
  }

  @Override
  public void onSecond(DrivenSecond second) {
    meter.onSecond(second);
  }

  @Override
  public void afterPhase(PhaseResult result) {
    meter.afterPhase(result).ifPresent(reading -> observeRun(reading, result.totals().started()));
  }

  private void observeRun(SaturationMeter.Reading reading, long operations) {
    boolean isOfDisk = observe(Saturation.OF_RUN, reading.operationsPerSecond(), (double) operations);
    BlockInterval interval = BlockInterval.of(reading.operationsPerSecond(), reading.blocks());
    if (isOfDisk && interval != null) {
      observations.put(LoadInterval.lowOf(Saturation.OF_RUN.key()).key(), interval.low());
      observations.put(LoadInterval.highOf(Saturation.OF_RUN.key()).key(), interval.high());
    }
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }
}
