package org.rumbench.reference.rocksdb;

import static org.rumbench.engine.OptionCheck.atLeast;
import static org.rumbench.reference.rocksdb.RocksdbOptions.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ConfigOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.OptionsUtil;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.OptionSpec.Kind;
import org.rumbench.reference.system.OwnFiles;
import org.rumbench.reference.system.UserFile;

/// What the user brings beyond the named options, and what a memory budget needs that the Java binding cannot set.
///
/// @param library        a rocksdbjni jar, which the harness puts first on the class path
/// @param optionsFile    replaces the named options, except for the caches
/// @param columnFamily   whose options the file gives
/// @param extra          RocksDB's own options, applied last
/// @param indexesInCache whether indexes and filters are pinned in the block cache
/// @param blobCacheBytes capacity of the blob cache; 0 for none
/// @param directReads    whether reads bypass the page cache
record RocksdbOverrides(
    UserFile library, UserFile optionsFile, String columnFamily, SequencedMap<String, String> extra, boolean indexesInCache,
    long blobCacheBytes, boolean directReads) {
  static final List<OptionSpec> SPECS = List.of(
      spec("optionsFile", Kind.TEXT, UserFile.NONE,
          "an OPTIONS file as RocksDB writes it, in place of the named options; its paths are ignored, and caches are set here"),
      spec("columnFamily", Kind.TEXT, "default", "the column family of optionsFile whose options are used"),
      spec("extra", Kind.TEXT, UserFile.NONE,
          "RocksDB's own options, applied last, such as 'write_buffer_size=64M;max_subcompactions=2'"),
      spec("library", Kind.TEXT, UserFile.NONE, "a rocksdbjni jar to run in place of the bundled one"),
      spec("indexesInCache", Kind.BOOLEAN, "false", "pin indexes and filters in the block cache, whose size then bounds them"),
      spec("blobCacheBytes", Kind.LONG, "0", "LRU cache of blobs; 0 for none"),
      spec("directReads", Kind.BOOLEAN, "false", "use_direct_reads; storage=direct-reads turns it on"));

  static RocksdbOverrides of(EngineOptions options) {
    String extra = options.text("extra");
    atLeast("blobCacheBytes", options.longOf("blobCacheBytes"), 0);
    return new RocksdbOverrides(new UserFile("library", options.text("library")),
        new UserFile("optionsFile", options.text("optionsFile")), options.text("columnFamily"),
        OptionsText.parseString(extra.equals(UserFile.NONE) ? "" : extra), options.booleanOf("indexesInCache"),
        options.longOf("blobCacheBytes"), options.booleanOf("directReads"));
  }

  /// What can be checked without loading RocksDB.
  void check(String design) {
    if (library.isSet() && !library.checked().toString().endsWith(".jar")) {
      throw new IllegalArgumentException("library is " + library.path() + ", but must be a rocksdbjni jar");
    }
    if (optionsFile.isSet() && extra.isEmpty()) {
      OptionsText.parse(optionsFile.text(), columnFamily).check(design);
    } else if (optionsFile.isSet()) {
      var _ = OptionsText.parse(optionsFile.text(), columnFamily);
    }
  }

  /// Refuses to run another RocksDB than the one that was named.
  void checkLoaded() {
    if (library.isSet() && !library.isSourceOf(RocksDB.class)) {
      throw new IllegalArgumentException("library " + library.path() + " is not the RocksDB that is loaded; name a "
          + "rocksdbjni jar, and outside of ./rumbench run put it in place of the bundled one");
    }
  }

  boolean needsText() {
    return optionsFile.isSet() || !extra.isEmpty() || indexesInCache || blobCacheBytes > 0;
  }

  /// All options as text: those of the file or else of `named`, and these on top.
  OptionsText text(Options named, long blockCacheBytes, String design) {
    OptionsText known = OptionsText.parse(RocksdbDefaults.optionsFileOf(named), "default");
    OptionsText text = optionsFile.isSet()
        ? OptionsText.parse(optionsFile.text(), columnFamily)
        : OptionsText.parse(known.toString(), "default");
    text.keepKnown(known);
    text.set("no_block_cache", Boolean.toString(blockCacheBytes == 0), known);
    if (blockCacheBytes > 0) {
      text.set("block_cache", Long.toString(blockCacheBytes), known);
    }
    if (blobCacheBytes > 0) {
      text.set("blob_cache", Long.toString(blobCacheBytes), known);
    }
    if (indexesInCache) {
      text.set("cache_index_and_filter_blocks", "true", known);
      text.set("metadata_cache_options", "{unpartitioned_pinning=kAll}", known);
    }
    extra.forEach((name, value) -> text.set(name, value, known));
    text.check(design);
    return text;
  }

  /// The options of a text. They share their table factory and caches with nothing that is left to free.
  static Options load(OptionsText text) {
    return OwnFiles.temporarily(files -> {
      List<ColumnFamilyDescriptor> families = new ArrayList<>();
      try (ConfigOptions reading = new ConfigOptions(); DBOptions database = new DBOptions()) {
        OptionsUtil.loadOptionsFromFile(reading, files.write("OPTIONS", text.toString()), database, families);
        return new Options(database, families.getFirst().getOptions());
      } catch (RocksDBException e) {
        throw new IllegalArgumentException("RocksDB refuses optionsFile or extra: " + e.getMessage(), e);
      } finally {
        families.forEach(family -> family.getOptions().close());
      }
    });
  }
}
