package org.rumbench.lsm;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.engine.DesignVariant;
import org.rumbench.engine.EngineOptions;

/// The variants of the options that all trees of SSTables share.
public final class TreeVariants {
  private static final double USUAL_BLOOM_BITS = 10;

  private TreeVariants() {}

  /// Those that every compaction policy has.
  static List<DesignVariant> of(EngineOptions options) {
    return List.of(largerMemtable(options), largerBlocks(options), index(options), filter(options),
        compression(options));
  }

  /// Twice the memtable, and twice the sizes that trigger a compaction of level 0, so that it holds as many tables.
  public static DesignVariant largerMemtable(EngineOptions options) {
    return new DesignVariant("larger memtable", Stream.of("memtableBytes", "baseLevelBytes", "l0CompactionBytes")
        .filter(name -> options.texts().containsKey(name) && options.longOf(name) > 0)
        .collect(Collectors.toMap(name -> name, name -> options.times(name, 2))));
  }

  /// Four times the block size.
  public static DesignVariant largerBlocks(EngineOptions options) {
    return new DesignVariant("larger blocks", Map.of("blockBytes", options.times("blockBytes", 4)));
  }

  private static DesignVariant index(EngineOptions options) {
    return options.text("index").equals("two-level")
        ? new DesignVariant("index in memory", Map.of("index", "block"))
        : new DesignVariant("two-level index", Map.of("index", "two-level"));
  }

  private static DesignVariant filter(EngineOptions options) {
    double bits = options.doubleOf("bloomBitsPerKey");
    if (options.text("filter").equals("none") || bits == 0) {
      return new DesignVariant("Bloom filter", Map.of("filter", "blocked", "bloomBitsPerKey", "10"));
    }
    return new DesignVariant("more Bloom bits",
        Map.of("bloomBitsPerKey", Long.toString(Math.round(Math.max(USUAL_BLOOM_BITS, 1.5 * bits)))));
  }

  private static DesignVariant compression(EngineOptions options) {
    return options.text("compression").equals("none")
        ? new DesignVariant("compression", Map.of("compression", "lz4"))
        : new DesignVariant("no compression", Map.of("compression", "none"));
  }
}
