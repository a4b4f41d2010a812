package org.rumbench.harness.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// The work of a cell, step by step. The cell runs it, and the plan and the forecasts read it.
///
/// @param records  those that the store begins with
/// @param load     the steps of the phase `load`
/// @param warmUp   those of the phase `warmUp`; none without one
/// @param jitWarmUpSeconds the limit of the [JitWarmUp]; 0 without one
/// @param measured the phases that follow
/// @param forcesFlushes whether each step ends with a flush, instead of pausing often for compaction
public record CellScript(
    long records, List<Step> load, List<Step> warmUp, long jitWarmUpSeconds, List<Measured> measured,
    boolean forcesFlushes) {
  private static final OperationMix INSERTS = new OperationMix(0, 0, 1, 0, 0, 0, false);

  /// What a step of the preparation does.
  public enum Kind {
    /// Inserts every record.
    LOAD,
    /// The workload's operations on a [Prepared] store, in place of the load.
    CACHE_WARMING,
    /// Overwrites records, the same for every workload.
    AGEING,
    /// Overwrites records with the workload's key distribution.
    PRECONDITIONING,
    /// The workload's operations, over which write amplification and mean space are counted.
    COUNTED,
    /// The operations of a workload that hardly writes or has a prepared store, for its read amplification.
    READS
  }

  /// A closed loop that is the same for every design.
  public record Step(Kind kind, OperationMix mix, long operations) {
    /// The expected number of records that it writes.
    public double writes() {
      return (double) operations * WarmUp.writeShare(mix);
    }
  }

  /// A measured phase; `ownMix` is empty if it has the workload's.
  public record Measured(PhasePlan plan, Optional<OperationMix> ownMix, RateSource rate) {}

  /// Copies the lists.
  public CellScript {
    load = List.copyOf(load);
    warmUp = List.copyOf(warmUp);
    measured = List.copyOf(measured);
  }

  /// The script of a cell with these effective settings.
  public static CellScript of(Configuration settings, List<PhasePlan> phases) {
    WorkloadSpec spec = ExperimentPlan.workload(settings);
    List<Step> load = new ArrayList<>(List.of(new Step(Kind.LOAD, INSERTS, spec.insertCount())));
    load.addAll(Ageing.steps(settings, spec));
    List<Measured> measured = new ArrayList<>();
    String closedLoop = "";
    for (PhasePlan phase : phases) {
      measured.add(new Measured(phase, PhaseWork.ownMix(settings, phase), RateSource.of(settings, phase, closedLoop)));
      closedLoop = phase.isClosed(settings) ? phase.name() : closedLoop;
    }
    long jitSeconds = JitWarmUp.maxSeconds(settings, phases);
    if (Prepared.skipsLoad(settings)) {
      return new CellScript(spec.insertCount(), List.of(Prepared.cacheWarming(spec)), List.of(Prepared.reads(spec)),
          jitSeconds, measured, false);
    }
    return new CellScript(spec.insertCount(), load, WarmUp.steps(settings, phases, spec), jitSeconds, measured,
        WarmUp.forcesFlushes(settings));
  }

  /// The steps of these kinds, in order.
  public List<Step> steps(Kind... kinds) {
    return Stream.concat(load.stream(), warmUp.stream()).filter(step -> List.of(kinds).contains(step.kind)).toList();
  }

  /// The operations of some steps.
  public static long operations(List<Step> steps) {
    return steps.stream().mapToLong(Step::operations).sum();
  }

  /// The expected number of records that some steps write.
  public static double writes(List<Step> steps) {
    return steps.stream().mapToDouble(Step::writes).sum();
  }

  /// The writes of the steps of these kinds, as a multiple of the loaded records.
  public double overwrites(Kind... kinds) {
    return writes(steps(kinds)) / (double) Math.max(1, records);
  }

  /// Whether amplification is counted on an aged store, in which compaction keeps up.
  public boolean isSteady() {
    return !forcesFlushes && overwrites(Kind.AGEING, Kind.PRECONDITIONING) > 0 && overwrites(Kind.COUNTED) > 0;
  }

  /// The expected number of the warm-up's operations of a type.
  public double inWarmUp(OperationType type) {
    return warmUp.stream().mapToDouble(step -> (double) step.operations * step.mix.shareOf(type)).sum();
  }

  /// The records that the warm-up adds, per loaded record; negative if it deletes more.
  public double growth() {
    double added = inWarmUp(OperationType.INSERT) - inWarmUp(OperationType.DELETE);
    return added / (double) Math.max(1, records);
  }

  /// Whether the store is aged for a workload that hardly writes, so that only the ageing has compaction cycles.
  public boolean ageingReplacesWrites(WorkloadSpec spec) {
    return load.size() > 1 && WarmUp.hasFewWrites(spec.mix());
  }
}
