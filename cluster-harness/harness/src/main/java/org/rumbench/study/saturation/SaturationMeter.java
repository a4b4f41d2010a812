package org.rumbench.study.saturation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.replica.Preload;
import org.rumbench.harness.machine.EmulatedDisks;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.CellScript.Kind;
import org.rumbench.harness.plan.sizing.Concurrency;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.StoreSettings;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.plan.workload.WriteMix;
import org.rumbench.harness.targets.DiskTime;
import org.rumbench.result.BlockInterval;
import org.rumbench.result.Phase;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.DrivenSecond;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseResult;
import org.rumbench.workload.RecordKeys;

/// Measures the saturation throughput of a cell's open loops, from the disk time of their operations.
///
/// Writes and scans cost what they do only over whole compaction cycles. So unless a phase spans those, only the disk
/// time of its gets counts, and the rest is that of the ageing or of the amplification phase. One owner.
public final class SaturationMeter {
  /// On a fuller disk, a design keeps more garbage and so writes less.
  public static final double MAX_UTILISATION = 0.97;
  /// The simulated CPU saturates above this rate of gets, before a fast disk does, or one that caches spare.
  public static final double MAX_GETS_PER_SECOND = 40_000;

  /// The names under which an ageing records the disk time of one operation.
  static final String INSERT = "insert";
  static final String UPDATE = "update";
  static final String SCAN = "scan";
  private static final String GET = "get";
  private static final int GAUGED_GETS = 4_000;

  private final StudyContext context;
  private final OperationMix mix;
  private final Optional<EmulatedDisks> emulated;
  private DiskWork beforeStep;
  private DiskWork countedWrites = DiskWork.NONE;
  private DiskWork countedScans = DiskWork.NONE;
  /// The totals at the start of a phase and after each of its seconds; empty outside one.
  private final List<DiskWork> seconds = new ArrayList<>();

  /// A saturation throughput.
  ///
  /// @param blocks the same in each block of its phase; none if other phases contribute to it
  public record Reading(double operationsPerSecond, List<Double> blocks) {}

  public SaturationMeter(StudyContext context) {
    this.context = context;
    this.mix = WorkloadSettings.workload(context.settings()).mix();
    this.emulated = EmulatedDisks.present().filter(_ -> Emulation.isOn(context.settings()));
    this.beforeStep = total(0);
  }

  /// The time of all requests to the cell's disks so far.
  public DiskTime used() {
    return total(0).all();
  }

  private DiskWork total(double operations) {
    return emulated.map(disks -> DiskWork.of(disks, operations))
        .orElseGet(() -> DiskWork.of(context.target().pageCaches(), operations));
  }

  /// A step of the cell's script has ended, and compaction has caught up.
  public void afterStep(CellScript.Step step) {
    DiskWork work = workOf(step);
    beforeStep = total(0);
    if (step.kind() == Kind.COUNTED) {
      countedWrites = countedWrites.plus(work.over(step.writes()));
    } else if (step.kind() == Kind.SCANS) {
      countedScans = countedScans.plus(work.over(work.operations() * step.mix().shareOf(OperationType.SCAN)));
    }
  }

  /// The work of a step that has ended, until [#afterStep] is called.
  DiskWork workOf(CellScript.Step step) {
    return total((double) step.operations()).since(beforeStep);
  }

  /// Records the disk time of the counted writes and scans so far, for the clones of this cell's store.
  void recordCounted(Map<String, Double> observations) {
    if (countedWrites.operations() > 0) {
      countedWrites.each().writes().record(UPDATE, observations);
    }
    if (countedScans.operations() > 0) {
      countedScans.each().scans().record(SCAN, observations);
    }
  }

  /// Records the disk time of a get in an aged store, by which one clone can estimate the gets of other designs.
  void recordGets(Map<String, Double> observations) {
    RecordKeys keys = context.driver().keys();
    long recordBytes = WorkloadSettings.workload(context.settings()).meanRecordBytes();
    long cachedRecords = Math.min(keys.count(), MemoryBudget.bytes(context.settings()) / recordBytes);
    int gets = (int) Math.min(GAUGED_GETS, keys.count());
    for (long done = 0; done < cachedRecords; done += gets) {
      context.target().preload(new Preload(keys.draw(gets), 0));
      context.onIdle().run();
    }
    DiskTime before = DiskTime.of(context.target().pageCaches());
    context.target().preload(new Preload(keys.draw(gets), 0));
    DiskTime.of(context.target().pageCaches()).since(before).times(1.0 / gets).record(GET, observations);
  }

  public void beforePhase() {
    seconds.add(total(0));
  }

  public void onSecond(DrivenSecond second) {
    if (!seconds.isEmpty()) {
      seconds.add(total(seconds.getLast().operations() + (double) second.okCount()));
    }
  }

  /// The saturation throughput of the phase that has ended; empty if that was not measured, or lasted under a second.
  public Optional<Reading> afterPhase(PhaseResult result) {
    Optional<Reading> reading = seconds.size() > 1 ? Optional.of(reading(result)) : Optional.empty();
    seconds.clear();
    return reading;
  }

  private Reading reading(PhaseResult result) {
    DiskWork whole = seconds.getLast().since(seconds.getFirst());
    PhaseResult.Totals totals = result.totals();
    double utilisation = whole.operations() / whole.operationsPerSecond() / result.windowSeconds();
    boolean spansCycles = context.cell().script().spansCycles(totals.acceptedWrites());
    boolean keepsUp =
        utilisation <= MAX_UTILISATION && totals.answeredInWindow() >= Phase.SUSTAINED_FRACTION * totals.offered();
    return (spansCycles && keepsUp) || !hasCountedCosts(PhasePlan.named(result.phase().name()))
        ? new Reading(whole.operationsPerSecond(), blocks())
        : new Reading(overCycles(whole), List.of());
  }

  /// Whether the writes and scans of a phase cost what the counted ones did. The disk time of fsyncs does not grow in
  /// step with the rate, and an emulated disk cannot tell gets from other requests.
  private boolean hasCountedCosts(PhasePlan phase) {
    Configuration settings = context.settings();
    return emulated.isEmpty() && !Concurrency.changesBytes(settings) && PhaseWork.ownMix(settings, phase).isEmpty();
  }

  private List<Double> blocks() {
    List<DiskWork> borders = IntStream.rangeClosed(0, BlockInterval.BLOCKS)
        .mapToObj(border -> seconds.get(border * (seconds.size() - 1) / BlockInterval.BLOCKS)).toList();
    return IntStream.range(0, BlockInterval.BLOCKS)
        .mapToObj(block -> borders.get(block + 1).since(borders.get(block)).operationsPerSecond()).toList();
  }

  /// The saturation throughput of a sample of the workload in this cell's design.
  double overCycles(DiskWork sample) {
    return overCycles(sample, ownAgeing());
  }

  private Map<String, Double> ownAgeing() {
    return context.cell().script().store().diskTimes().getOrDefault(context.cell().design(), Map.of());
  }

  /// How many times as much a get cost in an ageing as in that of this cell's design.
  private double factorOfGets(Map<String, Double> aged) {
    return DiskTime.recorded(GET, ownAgeing()).filter(own -> own.busiestNanos() > 0)
        .flatMap(own -> DiskTime.recorded(GET, aged).map(other -> other.busiestNanos() / own.busiestNanos()))
        .orElse(1.0);
  }

  /// The saturation throughput of a sample of the workload, if its operations cost what they did in an ageing,
  /// or else in this cell's amplification phase. Every replica gets a write, but only a read quorum gets a scan.
  double overCycles(DiskWork sample, Map<String, Double> aged) {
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
    return new DiskWork(1, sample.each().gets().times(factorOfGets(aged)), scans, writes).operationsPerSecond();
  }
}
