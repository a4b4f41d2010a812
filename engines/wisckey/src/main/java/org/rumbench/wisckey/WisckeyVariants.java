package org.rumbench.wisckey;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.engine.DesignVariant;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.budget.BudgetOptions;
import org.rumbench.lsm.TreeVariants;

/// The variants of the design: how values are collected, and how the tree and the values share the memory.
final class WisckeyVariants {
  /// Relocation, with the GC threshold at which it needs about the same space as GC alone.
  static final Map<String, String> RELOCATION = Map.of("relocateInCompaction", "true", "collectDeadFraction", "0.8");

  private static final Map<String, String> GC_ALONE =
      Map.of("relocateInCompaction", "false", "collectDeadFraction", "0.6");
  private static final String CACHE = "blockCacheBytes";

  private WisckeyVariants() {}

  static List<DesignVariant> of(EngineOptions options, long budgetBytes) {
    // The memory target takes from a cache of the whole budget what the rest of the tree needs.
    String largerCache = budgetBytes == 0 ? options.times(CACHE, 4) : (budgetBytes >> 10) + "k";
    List<DesignVariant> variants = new ArrayList<>();
    if (WisckeyOptions.relocates(options)) {
      Map<String, String> cached = new TreeMap<>(GC_ALONE);
      cached.put(CACHE, largerCache);
      variants.add(new DesignVariant("no relocation", GC_ALONE));
      variants.add(new DesignVariant("no relocation, larger block cache", cached));
    } else {
      variants.add(new DesignVariant("relocation", RELOCATION));
    }
    if (budgetBytes == 0 || options.longOf(CACHE) < budgetBytes) {
      variants.add(new DesignVariant("larger block cache", Map.of(CACHE, largerCache)));
    }
    if (options.longOf(CACHE) > BudgetOptions.MIN_BLOCK_CACHE_BYTES) {
      variants.add(
          new DesignVariant("minimal block cache", Map.of(CACHE, (BudgetOptions.MIN_BLOCK_CACHE_BYTES >> 10) + "k")));
    }
    variants.add(laterGc(options));
    variants.add(new DesignVariant("earlier GC",
        Map.of("collectDeadShare", hundredths(options.doubleOf("collectDeadShare") * 2 / 3))));
    variants.add(TreeVariants.largerMemtable(options));
    variants.add(TreeVariants.largerBlocks(options));
    return variants;
  }

  /// Moves each threshold a quarter of the way to 1.
  private static DesignVariant laterGc(EngineOptions options) {
    Map<String, String> later = new TreeMap<>();
    for (String name : List.of("collectDeadFraction", "collectDeadShare")) {
      later.put(name, hundredths((3 * options.doubleOf(name) + 1) / 4));
    }
    return new DesignVariant("later GC", later);
  }

  private static String hundredths(double fraction) {
    return Double.toString(Math.round(100 * fraction) / 100.0);
  }
}
