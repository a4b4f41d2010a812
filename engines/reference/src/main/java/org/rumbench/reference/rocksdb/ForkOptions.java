package org.rumbench.reference.rocksdb;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.reference.system.UserFile;

/// The options of a user's own build of RocksDB, which pass the same rules as those of the bundled one. Failures are
/// [IllegalArgumentException]s.
///
/// @param optionsFile  replaces the sizes for the budget
/// @param columnFamily whose options the file gives
/// @param options      an option string, applied last
/// @param budgetBytes  memory for write buffers and block cache; 0: no budget
/// @param directReads  whether reads bypass the page cache
public record ForkOptions(
    UserFile optionsFile, String columnFamily, String options, long budgetBytes, boolean directReads) {
  /// The design's option that holds the option string.
  public static final String OPTIONS = "options";

  /// Releases differ in their default cache.
  private static final long CACHE_BYTES = 32 << 20;
  /// In place of a fork's own defaults.
  private static final Map<String, String> DEFAULTS = new TreeMap<>(Map.of(
      "manual_wal_flush", "false",
      "wal_compression", DesignRules.NO_COMPRESSION,
      "wal_recovery_mode", ResolvedFork.STRICT_RECOVERY,
      "info_log_level", "WARN_LEVEL"));
  private static final Set<String> OF_BUDGET = Set.of("memtableBytes", "maxImmutableMemtables", "blockCacheBytes");

  /// Applies the rules, and tries the result on an empty database of the library.
  public ResolvedFork resolve(ForkLibrary library) {
    RocksdbOverrides overrides = overrides();
    ForkBuild build = new ForkBuild(library);
    boolean hasBudget = budgetBytes > 0 && !optionsFile.isSet();
    OptionsText start = hasBudget ? sizesForBudget() : new OptionsText();
    OptionsText known = OptionsText.of(build.knownFile());
    DEFAULTS.forEach((name, value) -> known.sectionOf(name).ifPresent(section -> start.set(section, name, value)));
    long cacheBytes = hasBudget ? budgetBytes / 8 * 3 : CACHE_BYTES;
    ResolvedOptions resolved = ResolvedOptions.of(build, start, cacheBytes, overrides, DesignRules.ANY_DESIGN);

    List<String> notices = new ArrayList<>(resolved.notices());
    if (hasBudget && NamedOptions.replacedBy(overrides.extra()).stream().anyMatch(OF_BUDGET::contains)) {
      notices.add("takes its write buffers or cache from " + OPTIONS + ", so budgetBytes does not hold for it");
    }
    EffectiveOptions effective = new EffectiveOptions(named(resolved), notices,
        DesignRules.compresses(resolved.written()), resolved.memtablesPerFlush(), "");
    return new ResolvedFork(resolved, effective, build.knownFile(), directReads);
  }

  /// What a replica does differently.
  public List<String> noticesOfReplica() {
    return overrides().noticesOfReplica();
  }

  private RocksdbOverrides overrides() {
    return RocksdbOverrides.ofFork(optionsFile, columnFamily, OptionString.flattened(options, OPTIONS), directReads);
  }

  /// Two write buffers take half of the budget, and the cache three eighths.
  private OptionsText sizesForBudget() {
    OptionsText text = new OptionsText();
    text.set(OptionSection.FAMILY, "write_buffer_size", Long.toString(budgetBytes / 4));
    text.set(OptionSection.FAMILY, "target_file_size_base", Long.toString(budgetBytes / 4));
    text.set(OptionSection.FAMILY, "max_bytes_for_level_base", Long.toString(budgetBytes));
    text.set(OptionSection.TABLES, "filter_policy", "bloomfilter:10:false");
    return text;
  }

  /// The values under the names of the bundled designs, by which the plan compares and sizes them.
  private SortedMap<String, String> named(ResolvedOptions resolved) {
    boolean isUniversal = resolved.written().get(DesignRules.STYLE, "").equals(DesignRules.UNIVERSAL);
    OptionSpec[] ofShape = isUniversal ? RocksdbShape.Universal.SPECS : RocksdbShape.Leveled.SPECS;
    SortedMap<String, String> texts = new TreeMap<>(Map.of("blobCacheBytes", ""));
    Stream.concat(RocksdbOptions.specs().stream(), Stream.of(ofShape)).forEach(spec -> texts.put(spec.name(), ""));
    texts.put("directReads", Boolean.toString(directReads));
    return NamedOptions.inEffect(new EngineOptions(texts), resolved);
  }
}
