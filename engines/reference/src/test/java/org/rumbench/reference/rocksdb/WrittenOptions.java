package org.rumbench.reference.rocksdb;

import java.util.Map;
import java.util.Objects;
import org.rocksdb.RocksDB;
import org.rumbench.engine.EngineOptions;

/// What RocksDB writes into its OPTIONS file for options of `rocksdb-leveled`.
final class WrittenOptions {
  private WrittenOptions() {}

  static OptionsText of(Map<String, String> given) {
    RocksDB.loadLibrary();
    RocksdbFactory design = new RocksdbLeveledFactory();
    EngineOptions options = EngineOptions.of(design.options(), given);
    try (NativeOptions chosen = new NativeOptions(
        design.name(), RocksdbOptions.of(options), design.shape(options), RocksdbOverrides.of(options))) {
      return Objects.requireNonNull(chosen.resolved).written();
    }
  }
}
