package org.rumbench.lsm;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.rumbench.engine.EngineFactory;
import org.rumbench.testkit.PolicyContract;
import org.rumbench.testkit.RangeDeleteContract;

/// The design `time-window` under what a policy can spoil.
@Tag("deep")
final class TimeWindowContractTest extends PolicyContract implements RangeDeleteContract {
  @Override
  public EngineFactory factory() {
    return new TimeWindowFactory();
  }

  @Override
  public List<Map<String, String>> optionSets() {
    return List.of(
        Map.of(),
        Map.of("memtableBytes", "256k"),
        Map.of("blockBytes", "64", "blockCacheBytes", "0", "bloomBitsPerKey", "1", "logReserveBytes", "0",
            "logBlockBytes", "128", "memtable", "unrolled"),
        Map.of("blockBytes", "64k", "blockCacheBytes", "16m", "bloomBitsPerKey", "20", "memtable", "btree",
            "logBlockBytes", "32k"),
        Map.of("compression", "lz4", "index", "two-level", "indexPartitionBytes", "64", "filter", "classic"),
        Map.of("compression", "zstd", "index", "hash", "filterAllocation", "monkey", "bloomBitsPerKey", "4.5"),
        Map.of("filter", "none", "dataBlockHashRatio", "0.75", "deleteBytesPerSecond", "4k"),
        Map.of("windowMillis", "1", "maxImmutableMemtables", "1"),
        Map.of("windowMillis", "100", "minThreshold", "2", "compactionJobs", "4"),
        Map.of("windowMillis", "3600000", "compactionJobs", "1"));
  }

  @Override
  public Map<String, String> oneJobAtATime() {
    return Map.of("compactionJobs", "1");
  }
}
