package org.rumbench.engine.budget;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;

/// The rule by which the built-in designs fit their options to a memory budget: each keeps the proportions of its
/// defaults, unless a variant dominated them.
public final class BudgetOptions {
  /// A block cache that just recycles the buffers of reads in progress.
  public static final long MIN_BLOCK_CACHE_BYTES = 160 << 10;
  /// The option by which a design learns its budget, to divide it by itself.
  public static final String MEMORY_TARGET = "memoryTargetBytes";

  /// The budget at which [OptionSpec#scaledDefault] gives the defaults.
  private static final long DEFAULTS_BUDGET_BYTES = 16L << 20;
  private static final String BLOCK_CACHE = "blockCacheBytes";
  private static final String IMMUTABLES = "maxImmutableMemtables";

  /// The options that are all the memory of `memory`, of a library, of SQLite and of MVStore.
  private static final List<String> WHOLE_MEMORY =
      List.of("memoryBytes", "budgetBytes", "cacheBytes", "cacheMebibytes");

  private BudgetOptions() {}

  /// The defaults of the options that are declared to scale, and of undeclared ones among `sizes`, in proportion to the
  /// budget. A block cache gives way to the budget's read cache, and keeps just enough to recycle the buffers of
  /// reads in progress.
  public static Map<String, String> scaled(List<OptionSpec> specs, long budgetBytes, String... sizes) {
    EngineOptions defaults = EngineOptions.of(specs, Map.of());
    Map<String, String> options = new TreeMap<>();
    specs.stream()
        .filter(spec -> spec.scaling() == OptionSpec.Scaling.WITH_BUDGET
            || (spec.scaling() == OptionSpec.Scaling.UNDECLARED && List.of(sizes).contains(spec.name())))
        .forEach(spec -> options.put(spec.name(), spec.scaledDefault(budgetBytes)));
    if (defaults.texts().containsKey(BLOCK_CACHE)) {
      options.put(BLOCK_CACHE, (MIN_BLOCK_CACHE_BYTES >> 10) + "k");
    }
    if (defaults.texts().containsKey(MEMORY_TARGET)) {
      options.put(MEMORY_TARGET, (budgetBytes >> 10) + "k");
    }
    // Arenas are kept for reuse, so one burst of writes would otherwise take half the budget permanently.
    if (defaults.texts().containsKey(IMMUTABLES)) {
      options.put(IMMUTABLES, Long.toString(Math.min(2, defaults.longOf(IMMUTABLES))));
    }
    return Collections.unmodifiableMap(options);
  }

  /// What an LSM tree changes in a small budget: it keeps its default memtable and base level as long as the
  /// memtable is at most a quarter of the budget, and has one immutable memtable instead of two. That saves a quarter
  /// of a leveled tree's writes, for a few per cent more reads; the other trees follow it for equal terms.
  public static Map<String, String> ofSmallLeveledTree(List<OptionSpec> specs, long budgetBytes) {
    Map<String, String> options = new TreeMap<>();
    if (budgetBytes < DEFAULTS_BUDGET_BYTES) {
      long sizesBytes = Math.min(2 * budgetBytes, DEFAULTS_BUDGET_BYTES);
      specs.stream().filter(spec -> List.of("memtableBytes", "logReserveBytes", "baseLevelBytes").contains(spec.name()))
          .filter(spec -> spec.scaling() != OptionSpec.Scaling.FIXED)
          .forEach(spec -> options.put(spec.name(), spec.scaledDefault(sizesBytes)));
      options.put(IMMUTABLES, "1");
    }
    return options;
  }

  /// The design's options for a budget of `sizesBytes`. One with a memory target gets that, and its block cache, for
  /// the budget that it really has. So does an external engine, which has no other cache, and so does a design whose
  /// memory is one option.
  public static Map<String, String> withSizes(EngineFactory design, long budgetBytes, long sizesBytes) {
    Map<String, String> options = new TreeMap<>(design.optionsForBudget(sizesBytes));
    if (options.containsKey(MEMORY_TARGET) || design.isOutside()) {
      Map<String, String> real = design.optionsForBudget(budgetBytes);
      List.of(MEMORY_TARGET, BLOCK_CACHE).forEach(name -> options.computeIfPresent(name, (_, _) -> real.get(name)));
    }
    WHOLE_MEMORY.forEach(
        name -> options.computeIfPresent(name, (_, _) -> design.optionsForBudget(budgetBytes).get(name)));
    return options;
  }
}
