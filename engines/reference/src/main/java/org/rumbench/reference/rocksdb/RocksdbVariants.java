package org.rumbench.reference.rocksdb;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.rumbench.engine.DesignVariant;

/// The changes that an operator of RocksDB would try first, as far as the options do not have them.
final class RocksdbVariants {
  private static final String TRIGGER = "level0_file_num_compaction_trigger";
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
    if (all.number("write_buffer_size") < MAX_BUFFER_BYTES) {
      all.add("twice the write buffer", List.of("write_buffer_size=" + 2 * (long) all.number("write_buffer_size")));
    }
    all.add("later level-0 trigger", all.laterTrigger());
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
          "blob_compression_type=" + DesignRules.lastLevelCompression(written)));
    }
    return List.copyOf(all.variants);
  }

  /// Keeps the lines that change something, and the variant if any does.
  private void add(String label, List<String> lines) {
    List<String> changing = lines.stream().filter(line -> {
      String[] nameAndValue = line.split("=", 2);
      return !written.get(nameAndValue[0], "").equals(nameAndValue[1]);
    }).toList();
    if (!changing.isEmpty()) {
      String changes = earlierChanges + String.join(";", changing);
      variants.add(new DesignVariant(label, Map.of(RocksdbOverrides.CHANGES, changes)));
    }
  }

  /// The thresholds of write stalls keep their distance from the trigger.
  private List<String> laterTrigger() {
    long step = Math.max(0, (long) number(TRIGGER));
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
