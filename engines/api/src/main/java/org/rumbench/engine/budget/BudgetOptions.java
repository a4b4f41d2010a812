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
  /// The budget at which sizes are the defaults: an LSM tree's memtable is an eighth of it.
  private static final long REFERENCE_BYTES = 16L << 20;

  /// Sizes stop growing at this budget, with memtables of 64 MiB.
  private static final long MAX_SCALED_BYTES = 512L << 20;

  private static final String BLOCK_CACHE = "blockCacheBytes";
  private static final String IMMUTABLES = "maxImmutableMemtables";

  private BudgetOptions() {}

  /// The defaults of those `sizes` that `specs` has, in proportion to the budget. A block cache gives way to the
  /// budget's read cache, and keeps just enough to recycle the buffers of reads in progress.
  public static Map<String, String> scaled(List<OptionSpec> specs, long budgetBytes, String... sizes) {
    EngineOptions defaults = EngineOptions.of(specs, Map.of());
    double factor = Math.min(budgetBytes, MAX_SCALED_BYTES) / (double) REFERENCE_BYTES;
    Map<String, String> options = new TreeMap<>();
    for (String name : sizes) {
      if (defaults.texts().containsKey(name)) {
        options.put(name, (long) Math.ceil(defaults.longOf(name) * factor / 1024) + "k");
      }
    }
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
