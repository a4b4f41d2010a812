package org.rumbench.harness.plan;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a study asks of a cell while `key` is on. The planner knows studies only through this.
///
/// @param lines    its lines in the plan, by name
/// @param ownPhase how it runs the measured phase; null if it leaves that to the phase's settings
public record StudyPlan(Key<?> key, Set<Need> needs, Map<String, String> lines, @Nullable OwnPhase ownPhase) {
  /// What a study may depend on.
  public enum Need {
    /// Its probe stops nodes or cuts links.
    FAULT_INJECTION,
    MEMBERSHIP_CHANGES,
    /// A trace would not do.
    GENERATED_WORKLOAD,
    /// Its probe starts rounds of anti-entropy.
    REPAIR,
    /// Its probe deletes a bounded number of records, and purges their tombstones.
    PURGE,
    /// Its probe skips phases, so the cell cannot take turns.
    OWN_SCHEDULE,
    /// Its probe chooses the rates, which are no shares of a closed loop's throughput.
    OWN_RATES
  }

  /// A measured phase that a study steers.
  ///
  /// @param operations what the clients do, in place of the workload's mix
  /// @param until      what ends the phase before its time is up
  /// @param seconds    about how long that takes
  public record OwnPhase(String operations, String until, double seconds) {}

  /// A plan of needs alone.
  public static Optional<StudyPlan> of(Key<?> key, Need... needs) {
    return Optional.of(new StudyPlan(key, Set.of(needs), Map.of(), null));
  }

  /// The plans of the studies that these settings turn on.
  public static Stream<StudyPlan> all(Configuration settings) {
    return PlanExtension.ALL.stream().flatMap(each -> each.plans(settings)).filter(plan -> plan.key.isOn(settings));
  }

  /// The key of a study that is on and has this need.
  public static Optional<Key<?>> needing(Need need, Configuration settings) {
    return all(settings).filter(plan -> plan.needs.contains(need)).<Key<?>>map(StudyPlan::key).findFirst();
  }

  /// Whether a study chooses the rates of the phases.
  public static boolean choosesRates(Configuration settings) {
    return needing(Need.OWN_RATES, settings).isPresent();
  }

  /// How a study runs the measured phase, if one does.
  public static Optional<OwnPhase> ownPhase(Configuration settings) {
    return all(settings).flatMap(plan -> Stream.ofNullable(plan.ownPhase)).findFirst();
  }
}
