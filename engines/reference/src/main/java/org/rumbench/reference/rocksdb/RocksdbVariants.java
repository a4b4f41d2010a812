package org.rumbench.reference.rocksdb;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rumbench.engine.DesignVariant;

/// The changes that an operator of RocksDB would try first, as far as the options do not have them.
final class RocksdbVariants {
  private static final String TRIGGER = "level0_file_num_compaction_trigger";
  private static final String BASE_LEVEL = "max_bytes_for_level_base";
  private static final String BLOB_CACHE = "# in code, set blob_cache to the block cache (RocksDB 7.5 or later)";
  private static final String LZ4 = "kLZ4Compression";
  /// A larger buffer stands for "no limit".
  private static final double MAX_BUFFER_BYTES = 1L << 40;

  private final OptionsText written;
  private final String earlierChanges;
  private final List<DesignVariant> variants = new ArrayList<>();

  private RocksdbVariants(OptionsText written, String earlierChanges) {
    this.written = written;
    this.earlierChanges = earlierChanges;
  }

  /// `written` are the options as RocksDB runs them. `earlierChanges` precede the lines of each variant.
  static List<DesignVariant> of(OptionsText written, String earlierChanges) {
    RocksdbVariants all = new RocksdbVariants(written, earlierChanges);
    boolean isLeveled = written.get(DesignRules.STYLE, DesignRules.LEVELED).equals(DesignRules.LEVELED);
    if (written.get("filter_policy", "nullptr").equals("nullptr")) {
      all.add("Bloom filter", List.of("filter_policy=bloomfilter:10:false", "whole_key_filtering=true"));
    }
    // Level 0 is also compacted when it outgrows the base level, which would overrule a later trigger.
    List<String> baseLevel = isLeveled ? all.doubled(BASE_LEVEL) : List.of();
    if (all.number("write_buffer_size") < MAX_BUFFER_BYTES) {
      List<String> buffers = all.doubled("write_buffer_size", "db_write_buffer_size", "max_total_wal_size");
      all.add("twice the write buffer", Stream.concat(buffers.stream(), baseLevel.stream()).toList());
    }
    if (all.number(TRIGGER) > 0) {
      all.add("later level-0 trigger", Stream.concat(all.laterTrigger().stream(), baseLevel.stream()).toList());
    }
    if (isLeveled) {
      all.add("dynamic levels", List.of("level_compaction_dynamic_level_bytes=true"));
    }
    if (!DesignRules.compresses(written)) {
      all.add("LZ4 compression", all.compression());
    }
    if (isLeveled) {
      all.add("universal compaction", List.of(DesignRules.STYLE + "=" + DesignRules.UNIVERSAL));
    }
    if (!DesignRules.hasBlobs(written)) {
      all.add("BlobDB", List.of("enable_blob_files=true", "enable_blob_garbage_collection=true",
          "blob_compression_type=" + DesignRules.lastLevelCompression(written)), BLOB_CACHE);
    }
    return List.copyOf(all.variants);
  }

  /// Keeps the lines that change something, and the variant if any does.
  private void add(String label, List<String> lines, String... comments) {
    List<String> changing = lines.stream().filter(line -> {
      String[] nameAndValue = line.split("=", 2);
      return !written.get(nameAndValue[0], "").equals(nameAndValue[1]);
    }).toList();
    if (!changing.isEmpty()) {
      String changes = earlierChanges + String.join(";", changing);
      List<String> printed = Stream.concat(bySection(changing).stream(), Stream.of(comments)).toList();
      variants.add(new DesignVariant(label, Map.of(RocksdbOverrides.CHANGES, changes), printed));
    }
  }

  /// A file may have each section only once, so a comment names it.
  private List<String> bySection(List<String> lines) {
    List<String> printed = new ArrayList<>();
    for (OptionSection section : OptionSection.values()) {
      List<String> own = lines.stream()
          .filter(line -> written.sectionOf(line.split("=", 2)[0]).orElse(OptionSection.FAMILY) == section).toList();
      if (!own.isEmpty()) {
        printed.add("# in [" + section.title + "], in place of their present lines");
        printed.addAll(own);
      }
    }
    return printed;
  }

  /// A line for each of these sizes that sets a limit.
  private List<String> doubled(String... names) {
    return Stream.of(names).filter(name -> number(name) > 0 && number(name) < MAX_BUFFER_BYTES)
        .map(name -> name + "=" + 2 * (long) number(name)).toList();
  }

  /// The thresholds of write stalls keep their distance from the trigger.
  private List<String> laterTrigger() {
    long step = (long) number(TRIGGER);
    return List.of(TRIGGER, "level0_slowdown_writes_trigger", "level0_stop_writes_trigger").stream()
        .map(name -> name + "=" + Math.min(Integer.MAX_VALUE, (long) number(name) + step)).toList();
  }

  private List<String> compression() {
    List<String> lines = new ArrayList<>(List.of("compression=" + LZ4));
    if (!written.get("compression_per_level", "").isEmpty()) {
      lines.add("compression_per_level=" + LZ4);
    }
    if (written.get("bottommost_compression", "").equals(DesignRules.NO_COMPRESSION)) {
      lines.add("bottommost_compression=" + LZ4);
    }
    if (DesignRules.hasBlobs(written)) {
      lines.add("blob_compression_type=" + LZ4);
    }
    return lines;
  }

  private double number(String name) {
    return Double.parseDouble(written.get(name, "0"));
  }
}
