package org.rumbench.study.saturation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.LoadInterval;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.CellScript.Kind;
import org.rumbench.harness.plan.store.StoreSettings;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.plan.workload.WriteMix;
import org.rumbench.harness.targets.SimulatedLimits;
import org.rumbench.result.AgedStore;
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
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseResult;

/// Finds the saturation throughput of a load and of the phase `run`, and chooses the base rate before that phase.
///
/// Writes and scans cost what they do only over whole compaction cycles. So unless the phase spans those, only the disk
/// time of its gets counts, and the rest is that of the ageing or of the amplification phase. One owner.
final class SaturationProbe implements Probe {
  private static final String INSERT = "insert";
  private static final String UPDATE = "update";
  private static final String SCAN = "scan";

  private final StudyContext context;
  private final CellScript script;
  private final OperationMix mix;
  private final Map<String, Double> observations = new TreeMap<>();
  private Optional<SimulatedLimits> limits;
  private boolean isLimitedElsewhere;
  private DiskWork beforeStep;
  private DiskWork countedWrites = DiskWork.NONE;
  private DiskWork countedScans = DiskWork.NONE;
  /// The steps of the preparation that had the workload's own mix.
  private DiskWork gauge = DiskWork.NONE;
  /// The totals at the start of the phase `run` and after each of its seconds; empty outside it.
  private final List<DiskWork> seconds = new ArrayList<>();

  SaturationProbe(StudyContext context) {
    this.context = context;
    this.script = context.cell().script();
    this.mix = WorkloadSettings.workload(context.settings()).mix();
    this.limits = SimulatedLimits.watch(context.target());
    this.beforeStep = total(0);
  }

  private DiskWork total(double operations) {
    return DiskWork.of(context.target().pageCaches(), operations);
  }

  @Override
  public void afterStep(CellScript.Step step) {
    DiskWork work = total((double) step.operations()).since(beforeStep);
    beforeStep = total(0);
    if (step.kind() == Kind.LOAD && script.pausesLoad()) {
      observe(Saturation.OF_LOAD, work.operationsPerSecond());
      recordForClones(INSERT, work.each().writes());
    } else if (step.kind() == Kind.COUNTED) {
      countedWrites = countedWrites.plus(work.over(step.writes()));
      recordForClones(UPDATE, countedWrites.each().writes());
    } else if (step.kind() == Kind.SCANS) {
      countedScans = countedScans.plus(work.over(work.operations() * step.mix().shareOf(OperationType.SCAN)));
      recordForClones(SCAN, countedScans.each().scans());
    }
    if (List.of(Kind.COUNTED, Kind.READS, Kind.SCANS).contains(step.kind()) && step.mix().equals(mix)
        && !context.cell().phases().isEmpty()) {
      gauge = gauge.plus(work);
      observations.put(CommonRate.BASE, baseRate());
    }
  }

  private void recordForClones(String operation, DiskTime time) {
    if (script.agesForOthers()) {
      time.record(operation, observations);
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
        .filter(aged -> mix.scan() == 0 || DiskTime.recorded(SCAN, aged).isPresent())
        .mapToDouble(aged -> overCycles(gauge, aged))
        .reduce(overCycles(gauge), Math::min);
    double ofCpu =
        SaturationStudy.MAX_BASE_RATE / PhaseWork.costInGets(WorkloadSettings.workload(context.settings()), mix);
    return given > 0 ? given : CommonRate.baseOf(Math.min(slowest, ofCpu), context.settings());
  }

  private double overCycles(DiskWork sample) {
    return overCycles(sample, script.store().diskTimes().getOrDefault(context.cell().design(), Map.of()));
  }

  /// The saturation throughput of a sample of the workload, if its writes and scans cost what they did in an ageing,
  /// or else in this cell's amplification phase. Every replica gets a write, but only a read quorum gets a scan.
  private double overCycles(DiskWork sample, Map<String, Double> aged) {
    double writeShare = WriteMix.writeShare(mix);
    double insertShare = mix.shareOf(OperationType.INSERT);
    double scanShare = mix.shareOf(OperationType.SCAN);
    ClusterConfig.Quorums quorums = StoreSettings.cluster(context.settings()).quorums();
    DiskTime scans = DiskTime.recorded(SCAN, aged)
        .map(each -> each.times(scanShare * quorums.readQuorum() / quorums.replicas()))
        .orElse(countedScans.operations() > 0 ? countedScans.each().scans().times(scanShare) : sample.each().scans());
    DiskTime writes = DiskTime.recorded(UPDATE, aged)
        .flatMap(update -> DiskTime.recorded(INSERT, aged)
            .map(insert -> insert.times(insertShare).plus(update.times(writeShare - insertShare))))
        .orElse(
            countedWrites.operations() > 0 ? countedWrites.each().writes().times(writeShare) : sample.each().writes());
    return new DiskWork(1, sample.each().gets(), scans, writes).operationsPerSecond();
  }

  @Override
  public void beforePhase(String phase) {
    if (phase.equals(Phase.RUN)) {
      limits = SimulatedLimits.watch(context.target());
      seconds.add(total(0));
    }
  }

  @Override
  public void onSecond(DrivenSecond second) {
    if (!seconds.isEmpty()) {
      seconds.add(total(seconds.getLast().operations() + (double) second.okCount()));
    }
  }

  @Override
  public void afterPhase(PhaseResult result) {
    if (seconds.size() > 1) {
      DiskWork whole = seconds.getLast().since(seconds.getFirst());
      PhaseResult.Totals totals = result.totals();
      double utilisation = whole.operations() / whole.operationsPerSecond() / result.windowSeconds();
      boolean spansCycles = totals.acceptedWrites() >= AgedStore.SETTLED_OVERWRITES * script.records();
      boolean keepsUp = utilisation <= SaturationStudy.MAX_UTILISATION
          && totals.answeredInWindow() >= Phase.SUSTAINED_FRACTION * totals.offered();
      observe(Saturation.OF_RUN, spansCycles && keepsUp ? whole.operationsPerSecond() : overCycles(whole));
      if (spansCycles && keepsUp) {
        observeInterval(whole.operationsPerSecond());
      }
    }
    seconds.clear();
  }

  private void observeInterval(double operationsPerSecond) {
    List<DiskWork> borders = IntStream.rangeClosed(0, BlockInterval.BLOCKS)
        .mapToObj(border -> seconds.get(border * (seconds.size() - 1) / BlockInterval.BLOCKS)).toList();
    List<Double> blocks = IntStream.range(0, BlockInterval.BLOCKS)
        .mapToObj(block -> borders.get(block + 1).since(borders.get(block)).operationsPerSecond()).toList();
    BlockInterval interval = BlockInterval.of(operationsPerSecond, blocks);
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
