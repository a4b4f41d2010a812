package org.rumbench.reference.rocksdb;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Keeps a user's options from losing data, from hiding bytes, and from being another design than its name says.
final class DesignRules {
  /// For a fork, whose name does not say which design it is.
  static final String ANY_DESIGN = "";
  static final String STYLE = "compaction_style";
  static final String LEVELED = "kCompactionStyleLevel";
  static final String UNIVERSAL = "kCompactionStyleUniversal";
  private static final String BLOBS = "enable_blob_files";
  private static final String BLOB_GC = "enable_blob_garbage_collection";
  private static final String BLOB_DESIGN = "rocksdb-blobdb";
  private static final String BLOB_COMPRESSION = "blob_compression_type";
  static final String NO_COMPRESSION = "kNoCompression";
  private static final String UNSET_COMPRESSION = "kDisableCompressionOption";

  private DesignRules() {}

  /// The design that the options are for; empty if none.
  static String designOf(OptionsText text) {
    return switch (text.get(STYLE, LEVELED)) {
      case LEVELED -> hasBlobs(text) ? BLOB_DESIGN : "rocksdb-leveled";
      case UNIVERSAL -> "rocksdb-universal";
      default -> "";
    };
  }

  /// Whether [#designOf] depends on it.
  static boolean choosesDesign(OptionEntry entry) {
    return entry.name().equalsIgnoreCase(STYLE) || entry.name().equalsIgnoreCase(BLOBS);
  }

  /// Whether any level, or the blob files, are compressed.
  static boolean compresses(OptionsText written) {
    String ofLevels = written.get("compression_per_level", written.get("compression", NO_COMPRESSION));
    String ofBlobs = hasBlobs(written) ? written.get(BLOB_COMPRESSION, "") : "";
    return Stream.of(String.join(":", ofLevels, lastLevelCompression(written), ofBlobs).split(":", -1))
        .anyMatch(each -> !each.isEmpty() && !each.equals(NO_COMPRESSION));
  }

  /// Turns the options of a file for one design into those of another, so that the two can be compared.
  static void convert(OptionsEditor editor, String design) {
    String own = designOf(editor.text);
    if (!isConverted(own, design)) {
      return;
    }
    boolean hasBlobs = design.equals(BLOB_DESIGN);
    List<String> replaced = new ArrayList<>();
    replace(editor, STYLE, LEVELED, design.equals("rocksdb-universal") ? UNIVERSAL : LEVELED, replaced);
    replace(editor, BLOBS, "false", Boolean.toString(hasBlobs), replaced);
    if (hasBlobs) {
      replace(editor, BLOB_GC, "false", "true", replaced);
    }
    editor.changed(STYLE, "runs the file, which is for " + own + ", with " + String.join(", ", replaced));
  }

  static boolean isConverted(String designOfFile, String design) {
    return !designOfFile.isEmpty() && !design.equals(ANY_DESIGN) && !designOfFile.equals(design);
  }

  static boolean hasBlobs(OptionsText text) {
    return text.get(BLOBS, "false").equals("true");
  }

  /// Gives a converted file's values the compression that they have in its own design, or says that they have another.
  /// Blob files ignore `compression`, and tables ignore `blob_compression_type`. `written` are the options as RocksDB
  /// would run them now.
  static void keepCompression(OptionsEditor editor, boolean hadBlobs, Supplier<OptionsText> written) {
    if (hadBlobs == hasBlobs(editor.text)) {
      return;
    }
    OptionsText effective = written.get();
    String ofTables = lastLevelCompression(effective);
    String ofBlobs = effective.get(BLOB_COMPRESSION, NO_COMPRESSION);
    String name = hadBlobs ? "compression" : BLOB_COMPRESSION;
    String before = hadBlobs ? ofBlobs : ofTables;
    String now = hadBlobs ? ofTables : ofBlobs;
    if (now.equals(NO_COMPRESSION) && !before.equals(NO_COMPRESSION) && !editor.namesInExtra.contains(name)) {
      editor.set(name, before);
      editor.applied.remove(name);
      now = hadBlobs ? lastLevelCompression(written.get()) : before;
      editor.changed(name, "keeps the compression of the values, with " + name + "=" + before);
    }
    if (!now.equals(before)) {
      editor.changed(name, "stores the values with " + now + ", but the file's own design with " + before
          + ", so part of any difference is due to compression; to compare the designs alone, make compression and "
          + BLOB_COMPRESSION + " equal in extra");
    }
  }

  /// The last level holds most values.
  static String lastLevelCompression(OptionsText text) {
    String bottommost = text.get("bottommost_compression", UNSET_COMPRESSION);
    String perLevel = text.get("compression_per_level", "");
    if (!bottommost.equals(UNSET_COMPRESSION)) {
      return bottommost;
    }
    return perLevel.isEmpty()
        ? text.get("compression", NO_COMPRESSION)
        : perLevel.substring(perLevel.lastIndexOf(':') + 1);
  }

  private static void replace(OptionsEditor editor, String name, String usual, String value, List<String> replaced) {
    if (!editor.text.get(name, usual).equals(value)) {
      editor.set(name, value);
      editor.applied.remove(name);
      replaced.add(name + "=" + value);
    }
  }

  /// Throws an [IllegalArgumentException] that names the option.
  static void check(OptionsEditor editor, String design) {
    require(editor, "comparator", "leveldb.BytewiseComparator", "keys must be in byte order");
    require(editor, "table_factory", "BlockBasedTable", "other formats are not supported");
    require(editor, "manual_wal_flush", "false", "a buffered write must survive kill -9");
    require(editor, "best_efforts_recovery", "false", "recovery must replay the WAL");
    require(editor, "wal_compression", "kNoCompression", "RocksDB counts the WAL's bytes before compression");
    require(editor, "enable_blob_direct_write", "false", "RocksDB neither counts nor recovers those blobs");
    String fitting = designOf(editor.text);
    if (fitting.isEmpty()) {
      require(editor, STYLE, LEVELED, "only leveled and universal keep all data");
    }
    if (!design.equals(ANY_DESIGN) && !fitting.equals(design)) {
      throw new IllegalArgumentException("with extra, these options are those of " + fitting + "; run that design");
    }
    if (hasBlobs(editor.text) && editor.text.get(BLOB_GC, "false").equals("false")) {
      editor.changed(BLOB_GC, BLOB_GC + " is false, so RocksDB pays no writes for the garbage in its blob files");
    }
  }

  private static void require(OptionsEditor editor, String name, String value, String reason) {
    OptionEntry entry = editor.applied.get(name);
    if (entry != null && !entry.value().equals(value)) {
      throw entry.refused("but " + reason + "; set it to " + value + ", in the file or in "
          + editor.build.stringOption());
    }
  }
}
