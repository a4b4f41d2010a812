package org.rumbench.reference.rocksdb;

import java.util.List;
import java.util.Map;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;

/// The design `rocksdb-universal`.
public final class RocksdbUniversalFactory extends RocksdbFactory {
  /// For the service loader.
  public RocksdbUniversalFactory() {}

  @Override
  public String name() {
    return "rocksdb-universal";
  }

  @Override
  public String summary() {
    return "external engine: RocksDB with universal compaction";
  }

  @Override
  public List<OptionSpec> options() {
    return RocksdbOptions.specsAnd(RocksdbShape.Universal.SPECS);
  }

  @Override
  public List<Map<String, String>> spaceLadder() {
    return List.of(
        Map.of("maxSizeAmplificationPercent", "25"), Map.of("maxSizeAmplificationPercent", "50"), Map.of(),
        Map.of("l0CompactionTrigger", "8"));
  }

  @Override
  RocksdbShape shape(EngineOptions options) {
    return RocksdbShape.Universal.of(options);
  }
}
