package org.rumbench.reference.rocksdb;

import static java.util.Map.entry;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.engine.EngineOptions;

/// Translates between a design's named options and RocksDB's own.
final class NamedOptions {
  private static final Map<String, String> ROCKSDB_NAMES = Map.ofEntries(
      entry("memtableBytes", "write_buffer_size"),
      entry("maxImmutableMemtables", "max_write_buffer_number"),
      entry("blockBytes", "block_size"),
      entry("bloomBitsPerKey", "filter_policy"),
      entry("blockCacheBytes", "block_cache"),
      entry("blobCacheBytes", "blob_cache"),
      entry("compression", "compression"),
      entry("checksum", "checksum"),
      entry("backgroundJobs", "max_background_jobs"),
      entry("l0CompactionTrigger", "level0_file_num_compaction_trigger"),
      entry("l0SlowdownTrigger", "level0_slowdown_writes_trigger"),
      entry("l0StopTrigger", "level0_stop_writes_trigger"),
      entry("tableBytes", "target_file_size_base"),
      entry("baseLevelBytes", "max_bytes_for_level_base"),
      entry("levelMultiplier", "max_bytes_for_level_multiplier"),
      entry("sizeRatioPercent", "compaction_options_universal.size_ratio"),
      entry("minMergeWidth", "compaction_options_universal.min_merge_width"),
      entry("maxSizeAmplificationPercent", "compaction_options_universal.max_size_amplification_percent"),
      entry("minBlobBytes", "min_blob_size"),
      entry("blobFileBytes", "blob_file_size"),
      entry("gcAgeCutoff", "blob_garbage_collection_age_cutoff"),
      entry("gcForceThreshold", "blob_garbage_collection_force_threshold"));
  private static final Pattern BLOOM = Pattern.compile("bloomfilter:([0-9.]+)(?::false)?");

  private NamedOptions() {}

  /// The named options that these entries replace.
  static Set<String> replacedBy(List<OptionEntry> entries) {
    Set<String> names = entries.stream().flatMap(NamedOptions::names).map(name -> name.toLowerCase(Locale.ROOT))
        .collect(Collectors.toSet());
    return ROCKSDB_NAMES.entrySet().stream().filter(each -> names.contains(each.getValue())).map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private static Stream<String> names(OptionEntry entry) {
    Stream<OptionEntry> members =
        OptionString.hasMembers(entry.value()) ? OptionString.members(entry).stream() : Stream.empty();
    return Stream.concat(Stream.of(entry.name()), members.map(member -> entry.name() + "." + member.name()));
  }

  /// The named options with the values that RocksDB runs with.
  static SortedMap<String, String> inEffect(EngineOptions given, ResolvedOptions resolved) {
    SortedMap<String, String> texts = new TreeMap<>(given.texts());
    if (DesignRules.hasBlobs(resolved.written())) {
      // A variant or a file can give blobs to any design.
      texts.putIfAbsent("minBlobBytes", "");
    }
    ROCKSDB_NAMES.forEach((name, own) -> texts.computeIfPresent(name, (_, _) -> switch (name) {
      case "maxImmutableMemtables" -> Long.toString(Long.parseLong(resolved.written().get(own, "2")) - 1);
      case "bloomBitsPerKey" -> bloomBits(resolved.written().get(own, "nullptr"));
      case "blockCacheBytes" ->
          resolved.written().get("no_block_cache", "").equals("true") ? "0" : capacity(resolved.text(), own);
      case "blobCacheBytes" -> capacity(resolved.text(), own);
      case "compression" -> word(resolved.written().get("compression_per_level", resolved.written().get(own, "")));
      case "checksum" -> word(resolved.written().get(own, ""));
      default -> number(name, resolved.written().get(own, ""));
    }));
    texts.put("readAheadBytes", number("Bytes", resolved.written().get("compaction_readahead_size", "")));
    texts.put("fileBufferBytes", number("Bytes", resolved.written().get("writable_file_max_buffer_size", "")));
    return texts;
  }

  /// The bits per key of a Bloom filter, 0 for none, and any other filter as it is.
  static String bloomBits(String filterPolicy) {
    Matcher bloom = BLOOM.matcher(filterPolicy);
    return bloom.matches() ? bloom.group(1) : filterPolicy.equals("nullptr") ? "0" : filterPolicy;
  }

  static long blockCacheBytes(OptionsText text) {
    return new EngineOptions(new TreeMap<>(Map.of("block_cache", capacity(text, "block_cache")))).longOf("block_cache");
  }

  private static String capacity(OptionsText text, String cache) {
    return number("Bytes", text.get(cache + ".capacity", text.get(cache, "0").replace("nullptr", "0")));
  }

  /// `lz4` for `kLZ4Compression`.
  private static String word(String constants) {
    return constants.replace("kNoCompression", "none").replaceAll("\\bk|Compression", "").toLowerCase(Locale.ROOT);
  }

  private static String number(String name, String text) {
    if (!OptionNumbers.isNumber(text)) {
      return text;
    }
    BigDecimal value = new BigDecimal(text);
    String unit = "";
    for (String larger : name.endsWith("Bytes") && value.signum() > 0 ? List.of("k", "m", "g") : List.<String>of()) {
      BigDecimal[] parts = value.divideAndRemainder(BigDecimal.valueOf(1024));
      if (parts[1].signum() != 0) {
        break;
      }
      value = parts[0];
      unit = larger;
    }
    return value.stripTrailingZeros().toPlainString() + unit;
  }
}
