package org.rumbench.lsm;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.rumbench.engine.EngineFactory;
import org.rumbench.testkit.PolicyContract;
import org.rumbench.testkit.RangeDeleteContract;

/// The design `universal` under what a policy can spoil.
@Tag("deep")
final class UniversalContractTest extends PolicyContract implements RangeDeleteContract {
  @Override
  public EngineFactory factory() {
    return new UniversalFactory();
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
        Map.of("filter", "none", "dataBlockHashRatio", "0.75", "deleteBytesPerSecond", "4k",
            "deleteBacklogShare", "1000"),
        Map.of(
            "runTrigger", "2", "maxRuns", "2", "minMergeWidth", "2", "busyMergeWidth", "2", "l0SlowdownTrigger", "2",
            "l0StopTrigger", "3", "maxImmutableMemtables", "1"),
        Map.of("maxSpaceShare", "0.25", "tableBytes", "512", "compactionJobs", "4", "busyMergeWidth", "4"),
        Map.of("minMergeWidth", "2", "maxMergeWidth", "2", "sizeRatio", "1", "tableBytes", "1m", "compactionJobs", "1"));
  }

  @Override
  public Map<String, String> oneJobAtATime() {
    return Map.of("compactionJobs", "1");
  }
}
