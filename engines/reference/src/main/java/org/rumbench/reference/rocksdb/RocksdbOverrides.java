package org.rumbench.reference.rocksdb;

import static org.rumbench.engine.OptionCheck.atLeast;
import static org.rumbench.reference.rocksdb.RocksdbOptions.spec;

import java.util.List;
import org.rocksdb.RocksDB;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.OptionSpec.Kind;
import org.rumbench.reference.system.UserFile;

/// What the user brings beyond the named options, and what a memory budget needs that the Java binding cannot set.
///
/// @param library        a rocksdbjni jar, which the harness puts first on the class path
/// @param optionsFile    replaces the named options, except for the caches
/// @param columnFamily   whose options the file gives
/// @param extra          RocksDB's own options, applied last
/// @param changes        applied even later, and free to change the design
/// @param isBaseline     whether the design that the file and `extra` describe is the baseline of the others
/// @param indexesInCache whether indexes and filters are pinned in the block cache
/// @param sharedCache    whether the block cache is a [SharedCache]
/// @param blobCacheBytes capacity of the blob cache; 0 for none
/// @param directReads    whether reads bypass the page cache
/// @param writebackBytes bytes of a file after which its writeback starts; 0 leaves that to the kernel
/// @param compactionBytesPerSecond rate limit for the reads of compactions; 0 for none
record RocksdbOverrides(
    UserFile library, UserFile optionsFile, String columnFamily, List<OptionEntry> extra, List<OptionEntry> changes,
    boolean isBaseline, boolean indexesInCache, boolean sharedCache, long blobCacheBytes, boolean directReads,
    long writebackBytes, long compactionBytesPerSecond) {
  static final String EXTRA = "extra";
  static final String CHANGES = "changes";
  static final List<OptionSpec> SPECS = List.of(
      spec("optionsFile", Kind.TEXT, UserFile.NONE,
          "an OPTIONS file as RocksDB writes it, or a database for its newest, in place of the named options; "
              + "its paths are ignored, and caches that it lacks are set here"),
      spec("columnFamily", Kind.TEXT, "default", "the column family of optionsFile whose options are used"),
      spec(EXTRA, Kind.TEXT, UserFile.NONE,
          "RocksDB's own options, applied last, such as 'write_buffer_size=64M;max_subcompactions=2'"),
      spec(CHANGES, Kind.TEXT, UserFile.NONE,
          "like extra and after it, but may also change the compaction style or add blob files; --what-if sets it"),
      spec("fileIsBaseline", Kind.BOOLEAN, "false",
          "the design that optionsFile describes, after extra, becomes the baseline of the experiment"),
      spec("library", Kind.TEXT, UserFile.NONE, "a rocksdbjni jar to run in place of the bundled one"),
      spec("indexesInCache", Kind.BOOLEAN, "false", "pin indexes and filters in the block cache, whose size then bounds them"),
      spec("sharedCache", Kind.BOOLEAN, "false",
          "charge memtables and blobs to the cache of blockCacheBytes; "
              + "a memory budget turns it on unless that is set"),
      spec("blobCacheBytes", Kind.LONG, "0",
          "separate LRU cache of blobs; 0: none, or the block cache under sharedCache, fileIsBaseline or --what-if"),
      spec("compactionBytesPerSecond", Kind.LONG, "0",
          "a RateLimiter for the reads of compactions, in place of any other, and never lifted; 0: none"),
      spec("directReads", Kind.BOOLEAN, "false", "use_direct_reads; storage=direct-reads turns it on"),
      spec("writebackBytes", Kind.LONG, "0",
          "start the WAL's writeback after so many bytes, and use it as bytes_per_sync unless that is set; "
              + "storage=direct-reads sets the 128k of our designs; 0: off"));

  static RocksdbOverrides of(EngineOptions options) {
    atLeast("blobCacheBytes", options.longOf("blobCacheBytes"), 0);
    atLeast("writebackBytes", options.longOf("writebackBytes"), 0);
    atLeast("compactionBytesPerSecond", options.longOf("compactionBytesPerSecond"), 0);
    return new RocksdbOverrides(new UserFile("library", options.text("library")),
        new UserFile("optionsFile", options.text("optionsFile")).orNewestIn("OPTIONS-"), options.text("columnFamily"),
        entries(options, EXTRA), entries(options, CHANGES), options.booleanOf("fileIsBaseline"),
        options.booleanOf("indexesInCache"), options.booleanOf("sharedCache"), options.longOf("blobCacheBytes"),
        options.booleanOf("directReads"), options.longOf("writebackBytes"), options.longOf("compactionBytesPerSecond"));
  }

  /// Those that a [ForkLibrary] can be given.
  static RocksdbOverrides ofFork(
      UserFile optionsFile, String columnFamily, List<OptionEntry> extra, boolean directReads) {
    return new RocksdbOverrides(new UserFile("library", UserFile.NONE), optionsFile, columnFamily, extra, List.of(),
        false, false, false, 0, directReads, 0, 0);
  }

  private static List<OptionEntry> entries(EngineOptions options, String name) {
    String text = options.text(name);
    return OptionString.flattened(text.equals(UserFile.NONE) ? "" : text, name);
  }

  /// What can be checked without loading RocksDB.
  void check() {
    if (library.isSet() && !library.checked().toString().endsWith(".jar")) {
      throw new IllegalArgumentException("library is " + library.path() + ", but must be a rocksdbjni jar");
    }
    if (optionsFile.isSet()) {
      var _ = file().entries();
    }
  }

  /// Refuses to run another RocksDB than the one that was named.
  void checkLoaded() {
    if (library.isSet() && !library.isSourceOf(RocksDB.class)) {
      throw new IllegalArgumentException("library " + library.path() + " is not the RocksDB that is loaded; name a "
          + "rocksdbjni jar, and outside of ./rumbench run put it in place of the bundled one");
    }
  }

  List<String> noticesOfReplica() {
    boolean isOwn = optionsFile.isSet()
        || extra.stream().anyMatch(entry -> entry.name().matches("wal_recovery_mode|paranoid_checks"));
    return isOwn
        ? List.of("as a replica, refuses a corrupt WAL: paranoid_checks is true, and wal_recovery_mode is "
            + "kTolerateCorruptedTailRecords unless it is kAbsoluteConsistency")
        : List.of();
  }

  boolean needsText() {
    return optionsFile.isSet() || !extra.isEmpty() || !changes.isEmpty() || indexesInCache || sharedCache
        || blobCacheBytes > 0;
  }

  OptionsFile file() {
    return OptionsFile.parse(optionsFile.text(), columnFamily);
  }

  String fileComments() {
    return library.comment() + optionsFile.comment();
  }
}
