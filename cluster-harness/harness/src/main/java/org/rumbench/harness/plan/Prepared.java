package org.rumbench.harness.plan;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.rumbench.harness.plan.CellScript.Kind;
import org.rumbench.harness.plan.CellScript.Step;
import org.rumbench.result.Cell;
import org.rumbench.workload.WorkloadSpec;

/// The parts that cells have in prepared stores: one bare engine loads and ages a store, and the replicas of other
/// cells start from its files. [PreparedPoints] assigns them.
public final class Prepared {
  static final Key<String> SETTING = Key.choice("workload.prepared", "off", List.of("off", "auto", "on"),
      "age one bare engine per design, count write and space amplification there, and start every replica from its "
          + "files; auto: with --data").with(Key.Trait.SWITCH);
  /// Set by the planner alone: what follows the design in the id of the ageing cell, up to the repeat.
  public static final Key<String> STORE = Key.text("workload.preparedStore", "-", "the prepared store of a cell");

  /// Per record. They miss often enough to fill a cache of an eighth of the data.
  private static final double CACHE_WARMING_OPERATIONS = 0.1;
  private static final long MIN_CACHE_WARMING_OPERATIONS = 40_000;
  /// Per record, so that the inserts of a small store stay few.
  private static final long MAX_CACHE_WARMING_OPERATIONS = 3;
  /// File reads change with each compaction, so a workload that writes counts them for longer.
  private static final int WRITING_FACTOR = 2;

  private Prepared() {}

  /// Whether a cell with these settings ages a store for others.
  public static boolean isAgeing(Configuration settings) {
    return STORE.isOn(settings) && settings.target().isBare();
  }

  /// Whether a cell with these settings has no load of its own.
  public static boolean skipsLoad(Configuration settings) {
    return STORE.isOn(settings) && !settings.target().isBare();
  }

  /// The id of the cell from whose store the replicas of `cell` start. The floor stores nothing, and needs none.
  public static Optional<String> ageingOf(PlannedCell cell) {
    return skipsLoad(cell.configuration()) && cell.role() == PlannedCell.Role.MEASURE
        ? Optional.of(Cell.idOf(cell.design() + STORE.in(cell.configuration()), new TreeMap<>(), cell.repeat()))
        : Optional.empty();
  }

  /// Takes the place of the load.
  static Step cacheWarming(WorkloadSpec spec) {
    double gets = Math.min((double) MAX_CACHE_WARMING_OPERATIONS * spec.records(),
        Math.max(MIN_CACHE_WARMING_OPERATIONS, CACHE_WARMING_OPERATIONS * spec.records()));
    return new Step(Kind.CACHE_WARMING, spec.mix(), (long) Math.ceil(gets / PhaseWork.costInGets(spec, spec.mix())));
  }

  /// The warm-up, over which file reads are counted.
  static Step reads(WorkloadSpec spec) {
    int factor = WarmUp.hasFewWrites(spec.mix()) ? 1 : WRITING_FACTOR;
    return new Step(Kind.READS, spec.mix(), factor * cacheWarming(spec).operations());
  }
}
