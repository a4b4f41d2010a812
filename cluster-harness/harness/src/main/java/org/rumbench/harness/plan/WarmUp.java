package org.rumbench.harness.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.rumbench.harness.plan.CellScript.Kind;
import org.rumbench.harness.plan.CellScript.Step;
import org.rumbench.result.AgedStore;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// The amount of work between loading and the measured phases: the same for every design, so that their amplifications
/// are comparable, and enough for the virtual machine to have compiled the code paths.
///
/// A read-heavy workload would read for very long before it has written enough. The first half of its warm-up therefore
/// omits the reads. The second half has the workload's own mix, so read amplification is measured under that mix.
/// After [Ageing], all of it has that mix.
public final class WarmUp {
  /// Its length.
  public static final Key<Double> OVERWRITES = Key.decimal("workload.overwrites", "3",
      "counted writes of the warm-up, as a multiple of the data set; equal for every design, and the basis of "
          + "amplification; more narrow its interval; 0: no warm-up. Skipped if the first phase is limited by "
          + "operations");
  /// The overwrites that age the store before the counted ones.
  public static final Key<Double> PRECONDITIONING = Key.decimal("workload.preconditioning", "3",
      "uncounted blind overwrites that begin the warm-up of a workload that mostly overwrites, with its keys, as a "
          + "multiple of the records; unless set, 0 with workload.ageing or fewer than three workload.overwrites")
      .within(0, 1_000_000);
  static final Key<Boolean> SHARP = Key.bool("workload.sharp", false,
      "count twelve overwrites for narrow intervals, unless workload.overwrites is set or the workload changes the "
          + "set of records; --what-if turns it on").with(Key.Trait.SWITCH);
  /// Counts as an external cluster must, which cannot wait for compaction without a flush.
  public static final Key<Boolean> FORCED_FLUSHES = Key.bool("workload.forcedFlushes", false,
      "count amplification with ten forced flushes, and without preconditioning or an interval; on in an experiment "
          + "with an external cluster").with(Key.Trait.SWITCH);
  static final List<Key<?>> SETTINGS =
      List.of(OVERWRITES, PRECONDITIONING, SHARP, FORCED_FLUSHES, JitWarmUp.MAX_SECONDS, Prepared.SETTING,
          PhaseLength.OVERWRITES);

  private static final String SHARP_OVERWRITES = "12";
  /// A workload with a smaller share of writes is read-heavy.
  private static final double MIN_WRITE_SHARE = 0.1;
  /// Random draws may yield slightly fewer writes than their share.
  private static final double ALLOWANCE = 1.02;

  /// Probes, and the flushes of [#FORCED_FLUSHES], follow each slice.
  private static final int SLICES = 10;

  private WarmUp() {}

  /// Derives the settings that the experiment and the user did not set (`explicit`).
  static Configuration effective(Configuration settings, Set<String> explicit, boolean hasExternalTarget) {
    Map<String, String> derived = new TreeMap<>();
    if (hasExternalTarget) {
      derived.put(FORCED_FLUSHES.name(), "true");
    }
    if (explicit.contains(Ageing.OVERWRITES.name()) || OVERWRITES.in(settings) < AgedStore.SETTLED_OVERWRITES) {
      derived.put(PRECONDITIONING.name(), "0");
    }
    boolean isSharp = explicit.contains(SHARP.name()) ? SHARP.in(settings) : Variants.SETTING.in(settings);
    if (isSharp && !hasExternalTarget && gainsFromLength(settings)) {
      derived.put(OVERWRITES.name(), SHARP_OVERWRITES);
    }
    derived.keySet().removeAll(explicit);
    return settings.with(derived);
  }

  private static boolean gainsFromLength(Configuration settings) {
    if (forcesFlushes(settings) || !settings.text(TraceSettings.KEY).equals("-")) {
      return false;
    }
    WorkloadSpec spec = ExperimentPlan.workload(settings);
    boolean isOnlyRead = hasFewWrites(spec.mix()) && Ageing.OVERWRITES.isOn(settings);
    return mostlyOverwrites(spec) && spec.mix().insert() + spec.mix().delete() == 0 && !isOnlyRead;
  }

  static boolean forcesFlushes(Configuration settings) {
    return FORCED_FLUSHES.in(settings) || settings.target().isExternal() || Share.of(settings).isPart();
  }

  static boolean mostlyOverwrites(WorkloadSpec spec) {
    OperationMix mix = spec.mix();
    return mix.update() + mix.readModifyWrite() > mix.insert() + mix.delete() && !spec.hasTtls();
  }

  /// None if the first phase is limited by operations, which is equal work of its own.
  static List<Step> steps(Configuration settings, List<PhasePlan> phases, WorkloadSpec spec) {
    OperationMix mix = spec.mix();
    double perRecord = OVERWRITES.in(settings) / (hasFewWrites(mix) ? 0.5 : writeShare(mix));
    long operations = (long) Math.ceil(ALLOWANCE * perRecord * spec.records());
    if (operations == 0 || (!phases.isEmpty() && settings.longOf(phases.getFirst().name() + ".operations") > 0)) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>();
    long uncounted = (long) Math.ceil(PRECONDITIONING.in(settings) * (double) spec.insertCount());
    if (uncounted > 0 && mostlyOverwrites(spec) && !forcesFlushes(settings)) {
      steps.add(new Step(Kind.PRECONDITIONING, Ageing.UPDATES, uncounted));
    }
    if (operations >= SLICES && hasFewWrites(mix) && !Ageing.steps(settings, spec).isEmpty()) {
      // The first slice gives the rate at which the rest is paced.
      steps.add(new Step(Kind.READS, mix, operations / SLICES));
      steps.add(new Step(Kind.READS, mix, operations - operations / SLICES));
    } else if (isReadHeavy(mix) && !Share.of(settings).isPart()) { // Drivers that share a load cannot change its mix.
      steps.addAll(slices(Kind.COUNTED, withoutReads(mix), operations / 2));
      steps.add(new Step(Kind.READS, mix, operations - operations / 2));
    } else {
      steps.addAll(slices(Kind.COUNTED, mix, operations));
    }
    return steps;
  }

  static List<Step> slices(Kind kind, OperationMix mix, long operations) {
    List<Step> slices = new ArrayList<>();
    for (long done = 0; done < operations; done += slices.getLast().operations()) {
      slices.add(new Step(kind, mix, Math.min(operations - done, operations / SLICES + 1)));
    }
    return slices;
  }

  /// The fraction of the operations that write a record.
  static double writeShare(OperationMix mix) {
    return mix.shareOf(OperationType.UPDATE) + mix.shareOf(OperationType.INSERT)
        + mix.shareOf(OperationType.READ_MODIFY_WRITE);
  }

  static boolean hasFewWrites(OperationMix mix) {
    return writeShare(mix) < MIN_WRITE_SHARE;
  }

  /// Where deletes outnumber the writes, omitting the reads would only empty the store sooner.
  private static boolean isReadHeavy(OperationMix mix) {
    return hasFewWrites(mix) && writeShare(mix) > mix.shareOf(OperationType.DELETE);
  }

  private static OperationMix withoutReads(OperationMix mix) {
    return new OperationMix(
        0, mix.update(), mix.insert(), 0, mix.readModifyWrite(), mix.delete(), mix.isDeleteOldest());
  }
}
