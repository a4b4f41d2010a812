package org.rumbench.harness.plan.store;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.budget.BudgetOptions;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.workload.WorkloadSettings;

/// The memory budget of a node, and the settings that follow from it.
public final class MemoryBudget {
  /// Key of the budget.
  public static final String KEY = "memory.budgetMiB";

  public static final String SIZES = "memory.sizesMiB";
  public static final long MAX_MIB = 64 << 20;

  public static final Key<Double> RATIO = Key.decimal("memory.dataRatio", "0",
      "live data of each node as a multiple of " + KEY + "; decides " + WorkloadSettings.RECORDS
          + " unless that is set; 0: off");

  public static final List<Key<?>> SETTINGS = List.of(
      Key.count(KEY, 0,
          "memory of each node's engine: memtables, indexes, key directory, and a read cache from what is left; scales "
              + "the engine's size options unless they are set; 0: no budget").atMost(MAX_MIB)
          .with(Key.Trait.NODE, Key.Trait.YCSB),
      Key.count(SIZES, 0,
          "keep the engine's size options at those for this budget, so that a larger one only adds read cache; 0: they "
              + "follow " + KEY).atMost(1 << 20).onlyIf(settings -> bytes(settings) > 0, "there is no memory budget"),
      RATIO);

  private static final Set<Rule> STRONGER_RULES = Set.of(Rule.SPACE_STEP, Rule.VALUE_SIZES);

  private MemoryBudget() {}

  /// The budget; 0 for none.
  public static long bytes(Configuration settings) {
    return settings.longOf(KEY) << 20;
  }

  /// Derives the engine options that follow from the budget, so that the run records them.
  public static void deriveOptions(PointSettings point, List<EngineFactory> designs) {
    Configuration settings = point.current();
    if (settings.longOf(KEY) == 0) {
      return;
    }
    settings.target().require(kind -> !kind.isExternal(), KEY);
    Map<String, String> derived = new TreeMap<>();
    for (EngineFactory design : designs) {
      String prefix = KeyNames.ENGINE_PREFIX + design.name() + ".";
      optionsOf(design, settings).forEach((name, text) -> derived.put(prefix + name, text));
      if (point.isSet(prefix + "blockCacheBytes")) {
        derived.remove(prefix + "sharedCache"); // A given size is meant for blocks alone.
      }
    }
    derived.keySet().removeIf(key -> point.ruleOf(key).filter(STRONGER_RULES::contains).isPresent());
    point.derive(Rule.BUDGET_OPTIONS, derived);
  }

  /// The options that the budget gives a design; none without a budget.
  public static Map<String, String> optionsOf(EngineFactory design, Configuration settings) {
    long sizesBytes = settings.longOf(SIZES) > 0 ? settings.longOf(SIZES) << 20 : bytes(settings);
    return bytes(settings) == 0 ? Map.of() : BudgetOptions.withSizes(design, bytes(settings), sizesBytes);
  }

  /// Over how many nodes one copy of the data is spread.
  public static double nodesPerCopy(Configuration settings) {
    return settings.target().isBare() ? 1 : settings.doubleOf("cluster.nodes") / settings.doubleOf("cluster.replicas");
  }
}
