package org.rumbench.reference.rocksdb;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rumbench.storage.StorageException;

/// The named options or a user's file, with everything on top, checked against an empty database that was opened with
/// them. Failures are [IllegalArgumentException]s.
///
/// @param text         what RocksDB is given
/// @param written      what it makes of that
/// @param hasUserCache whether the user's own options describe the block cache
/// @param notices      what is skipped or changed
/// @param baseline     the design that the user's options describe, if it is to be the baseline; or empty
record ResolvedOptions(
    OptionsText text, OptionsText written, boolean hasUserCache, List<String> notices, String baseline) {
  /// From this on, as at 0 and below, a value asks RocksDB to choose.
  private static final BigDecimal SENTINEL = BigDecimal.valueOf(1L << 62);
  private static final String WITHOUT_SENTINEL =
      "level0_.*|write_buffer_size|m.._write_buffer_number.*|num_levels|max_bytes_for_level_.*|block_.*|.*_ratio";
  /// Only the data directory needs direct I/O, not that of the empty database.
  private static final List<String> OF_DIRECT_WRITES =
      List.of("use_direct_io_for_flush_and_compaction", "use_direct_io_for_compaction_reads");

  static ResolvedOptions of(Options named, long blockCacheBytes, RocksdbOverrides overrides, String design) {
    String namedFile = RocksdbDefaults.optionsFileOf(named);
    OptionsText start = overrides.optionsFile().isSet() ? new OptionsText() : OptionsText.of(namedFile);
    return of(new BindingBuild(namedFile), start, blockCacheBytes, overrides, design);
  }

  /// The user's options are added to `start`.
  static ResolvedOptions of(
      RocksdbBuild build, OptionsText start, long blockCacheBytes, RocksdbOverrides overrides, String design) {
    OptionsEditor editor = new OptionsEditor(start, build);
    List<String> notices = new ArrayList<>();
    String designOfFile = design;
    boolean hadBlobs = DesignRules.hasBlobs(editor.text);
    boolean isBaseline = overrides.isBaseline() && overrides.optionsFile().isSet();
    Predicate<OptionEntry> isConverted = entry -> isBaseline && DesignRules.choosesDesign(entry);
    if (overrides.optionsFile().isSet()) {
      OptionsFile file = overrides.file();
      file.entries().forEach(entry -> editor.addOfFile(entry, file.isGenerated()));
      overrides.extra().stream().filter(isConverted).forEach(editor::addOfExtra);
      designOfFile = DesignRules.designOf(editor.text);
      hadBlobs = DesignRules.hasBlobs(editor.text);
      DesignRules.convert(editor, design);
      notices.add("runs the options of " + OptionEntry.quoted(overrides.optionsFile().name()));
      if (!file.otherFamilies().isEmpty()) {
        notices.add("runs the column family " + OptionEntry.quoted(overrides.columnFamily())
            + "; columnFamily chooses among the others: " + file.otherFamilies());
      }
    }
    addCaches(editor, blockCacheBytes, overrides);
    overrides.extra().stream().filter(isConverted.negate()).forEach(editor::addOfExtra);
    if (editor.applied.containsKey("block_cache") && !editor.applied.containsKey("no_block_cache")) {
      editor.set("no_block_cache", "false");
    }
    OptionEntry mapped = editor.applied.get("allow_mmap_reads");
    if (overrides.directReads() && mapped != null && mapped.value().equals("true")) {
      throw mapped.refused("but the storage has direct reads; leave it out, or set storage=channel");
    }
    DesignRules.check(editor, design);
    if (DesignRules.isConverted(designOfFile, design)) {
      DesignRules.keepCompression(editor, hadBlobs, () -> written(editor));
    }
    overrides.changes().forEach(editor::addOfExtra);
    DesignRules.check(editor, DesignRules.designOf(editor.text));

    OptionsText written = written(editor);
    editor.applied.values().forEach(entry -> compare(entry, written, editor));
    if (written.get("whole_key_filtering", "true").equals("false")
        && written.get("prefix_extractor", "nullptr").equals("nullptr")
        && !written.get("filter_policy", "nullptr").equals("nullptr")) {
      notices.add("no filter serves its reads, because whole_key_filtering is false and no prefix_extractor runs; set "
          + "one of them in " + build.stringOption());
    }
    notices.addAll(0, editor.notices());
    return new ResolvedOptions(editor.text, written, editor.applied.containsKey("block_cache"), List.copyOf(notices),
        isBaseline ? designOfFile : "");
  }

  int memtablesPerFlush() {
    return Integer.parseInt(written.get("min_write_buffer_number_to_merge", "1"));
  }

  static boolean isLoadedAtLeast(int major, int minor) {
    RocksDB.Version loaded = RocksDB.rocksdbVersion();
    return loaded.getMajor() > major || (loaded.getMajor() == major && loaded.getMinor() >= minor);
  }

  /// RocksDB writes no cache into a file. One that a user has added there stays.
  private static void addCaches(OptionsEditor editor, long blockCacheBytes, RocksdbOverrides overrides) {
    boolean isCacheOff = editor.applied.containsKey("no_block_cache")
        && editor.text.get("no_block_cache", "").equals("true");
    if (!editor.applied.containsKey("block_cache") && !isCacheOff) {
      editor.set("no_block_cache", Boolean.toString(blockCacheBytes == 0));
      if (blockCacheBytes > 0) {
        editor.set("block_cache", Long.toString(blockCacheBytes));
      }
    }
    if (overrides.blobCacheBytes() > 0 && !editor.applied.containsKey("blob_cache")) {
      editor.set("blob_cache", Long.toString(overrides.blobCacheBytes()));
    }
    if (overrides.indexesInCache() && !isCacheOff) {
      editor.set("cache_index_and_filter_blocks", "true");
      editor.set("metadata_cache_options", "{unpartitioned_pinning=kAll}");
      editor.applied.remove("cache_index_and_filter_blocks");
    }
  }

  /// A copy for an empty database in the temporary directory.
  static OptionsText forTrial(OptionsText text) {
    OptionsText copy = text.copy();
    OF_DIRECT_WRITES.forEach(copy.section(OptionSection.DATABASE)::remove);
    return copy;
  }

  private static OptionsText written(OptionsEditor editor) {
    String file;
    try {
      file = editor.build.optionsFileOf(forTrial(editor.text));
    } catch (IllegalArgumentException | StorageException e) {
      editor.applied.values().forEach(entry -> parseAlone(entry, editor));
      Throwable reason = Objects.requireNonNullElse(e.getCause(), e);
      throw new IllegalArgumentException("RocksDB refuses these options (" + reason.getMessage()
          + "); change them in optionsFile or " + editor.build.stringOption(), e);
    }
    return OptionsText.of(file);
  }

  /// RocksDB does not say which line it refuses.
  private static void parseAlone(OptionEntry entry, OptionsEditor editor) {
    try {
      editor.build.parse(
          OptionsText.of(editor.text.sectionOf(entry.name()).orElseThrow(), entry.name(), entry.value()));
    } catch (IllegalArgumentException e) {
      throw entry.refused("which RocksDB refuses (" + e.getMessage() + "); correct the value");
    }
  }

  /// RocksDB ignores an object that it cannot create, and moves some numbers into their range.
  private static void compare(OptionEntry entry, OptionsText written, OptionsEditor editor) {
    String name = entry.name();
    String value = entry.value();
    String actual = written.get(name, OptionNames.CALLBACKS.contains(name) ? "nullptr" : value);
    String absent = Map.of(
        "memtable_factory", "(.*[{;]id=)?(SkipListFactory|skip_list)\\b.*|nullptr",
        "flush_block_policy_factory", ".*FlushBlockBySize.*|nullptr").getOrDefault(name, "nullptr|");
    if (!value.matches(absent) && actual.matches(absent)) {
      if (OptionNames.CALLBACKS.contains(name)) {
        editor.skip(name + "=" + value, OptionsEditor.NEEDS_CODE);
      } else if (value.matches("(?i).*(prefix_hash|hash_linkedlist|Hash\\w+ListRep).*")) {
        editor.changed(name, "RocksDB changes " + name + " to a skip list, because there is no prefix_extractor");
      } else if (editor.namesClassOfWriter(entry)) {
        editor.skip(name + "=" + value, OptionsEditor.NEEDS_CODE);
      } else {
        throw entry.refused(
            "which RocksDB cannot create; set one of its own, or nullptr, in " + editor.build.stringOption());
      }
    } else if (isChanged(value, actual) && !isLeftToRocksdb(entry) && !OF_DIRECT_WRITES.contains(name)) {
      editor.changed(name, "RocksDB changes " + name + " from " + value + " to " + actual);
    }
  }

  private static boolean isChanged(String value, String actual) {
    if (!OptionNumbers.isNumber(value) || !OptionNumbers.isNumber(actual)) {
      return value.matches("true|false") && !value.equals(actual);
    }
    // RocksDB writes six decimal places.
    return new BigDecimal(value).subtract(new BigDecimal(actual)).abs().doubleValue() >= 1e-6;
  }

  private static boolean isLeftToRocksdb(OptionEntry entry) {
    if (!OptionNumbers.isNumber(entry.value())) {
      return false;
    }
    BigDecimal value = new BigDecimal(entry.value());
    return value.compareTo(SENTINEL) >= 0 || (value.signum() <= 0 && !entry.name().matches(WITHOUT_SENTINEL));
  }
}
