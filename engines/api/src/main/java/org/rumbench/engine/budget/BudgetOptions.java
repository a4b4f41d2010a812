package org.rumbench.engine.budget;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;

/// The rule by which the built-in designs fit their options to a memory budget: each keeps the proportions of its
/// defaults, so that none is tuned more than another.
public final class BudgetOptions {
  private static final String BLOCK_CACHE = "blockCacheBytes";
  private static final String IMMUTABLES = "maxImmutableMemtables";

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
      options.put(BLOCK_CACHE, "160k");
    }
    // Arenas are kept for reuse, so one burst of writes would otherwise take half the budget permanently.
    if (defaults.texts().containsKey(IMMUTABLES)) {
      options.put(IMMUTABLES, Long.toString(Math.min(2, defaults.longOf(IMMUTABLES))));
    }
    return Collections.unmodifiableMap(options);
  }
}
