package org.rumbench.study.saturation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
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
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.Phase;
import org.rumbench.result.TimelineRow;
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
  private boolean isLimitedElsewhere;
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
      observe(Saturation.OF_LOAD, work.operationsPerSecond());
      if (script.agesForOthers()) {
        work.each().writes().record(SaturationMeter.INSERT, observations);
      }
    }
    if (script.agesForOthers()) {
      meter.recordCounted(observations);
    }
    if (List.of(Kind.COUNTED, Kind.READS, Kind.SCANS).contains(step.kind()) && step.mix().equals(mix)
        && !context.cell().phases().isEmpty()) {
      gauge = gauge.plus(work);
      observations.put(CommonRate.BASE, baseRate());
    }
  }

  private void observe(MetricSpec metric, double operationsPerSecond) {
    observations.put(metric.key(), operationsPerSecond);
    isLimitedElsewhere |= limits.filter(SimulatedLimits::isAnyBusierThanDisks).isPresent();
  }

  /// That of the slowest design, whose gets are taken to cost what they do here. A rate that another cell has chosen is
  /// recorded too, so that a resumed run finds it.
  private double baseRate() {
    double given = context.settings().doubleOf(CommonRate.BASE);
    double slowest = script.store().diskTimes().values().stream()
        .filter(aged -> mix.scan() == 0 || DiskTime.recorded(SaturationMeter.SCAN, aged).isPresent())
        .mapToDouble(aged -> meter.overCycles(gauge, aged))
        .reduce(meter.overCycles(gauge), Math::min);
    double ofCpu =
        SaturationMeter.MAX_GETS_PER_SECOND / PhaseWork.costInGets(WorkloadSettings.workload(context.settings()), mix);
    return given > 0 ? given : CommonRate.baseOf(Math.min(slowest, ofCpu), context.settings());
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
    meter.afterPhase(result).ifPresent(this::observeRun);
  }

  private void observeRun(SaturationMeter.Reading reading) {
    observe(Saturation.OF_RUN, reading.operationsPerSecond());
    BlockInterval interval = BlockInterval.of(reading.operationsPerSecond(), reading.blocks());
    if (interval != null) {
      observations.put(LoadInterval.lowOf(Saturation.OF_RUN.key()).key(), interval.low());
      observations.put(LoadInterval.highOf(Saturation.OF_RUN.key()).key(), interval.high());
    }
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }

  @Override
  public Cell amend(Cell cell, List<TimelineRow> timeline) {
    Mark mark = new Mark(MarkKind.HARNESS_LIMIT,
        "the simulated CPU or network would saturate before the disk; use a slower disk, or the real clock");
    return isLimitedElsewhere
        ? cell.withMarks(Stream.concat(cell.marks().stream(), Stream.of(mark.ofStudy(Saturation.STUDY))).toList())
        : cell;
  }
}
