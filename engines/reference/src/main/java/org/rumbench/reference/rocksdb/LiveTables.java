package org.rumbench.reference.rocksdb;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rumbench.engine.EngineMetrics;

/// The SSTables of one super version of a database. Listing a hundred takes about a millisecond, which ten samples a
/// second would add to the tail latency.
///
/// @param superVersion changes with every flush and compaction
/// @param levels       those that have files
/// @param bytesByName  the length of each file
record LiveTables(long superVersion, List<EngineMetrics.Level> levels, Map<String, Long> bytesByName) {
  static final LiveTables UNKNOWN = new LiveTables(-1, List.of(), Map.of());

  /// These, or the database's if it has reached another super version.
  LiveTables at(long presentVersion, RocksDB database) {
    if (presentVersion == superVersion) {
      return this;
    }
    List<EngineMetrics.Level> filled = new ArrayList<>();
    Map<String, Long> lengths = new HashMap<>();
    for (LevelMetaData level : database.getColumnFamilyMetaData().levels()) {
      if (!level.files().isEmpty()) {
        filled.add(new EngineMetrics.Level("L" + level.level(), level.files().size(), level.size()));
      }
      level.files().forEach(file -> lengths.put(file.fileName().replace("/", ""), file.size()));
    }
    return new LiveTables(presentVersion, filled, lengths);
  }
}
