package org.rumbench.lsm;

import java.util.List;
import java.util.Map;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.OptionSpec.Kind;
import org.rumbench.lsm.compaction.UnifiedPolicy;
import org.rumbench.lsm.tree.LsmOptions;

/// The design `unified`: an LSM tree with unified compaction, after Cassandra.
public final class UnifiedFactory extends LsmFactory {
  /// For the service loader.
  public UnifiedFactory() {
    super(
        "unified",
        "LSM tree, unified compaction (Cassandra 5): levels by density, each tiered or leveled",
        LsmOptions.specs(48, 96),
        List.of(
            new OptionSpec("scalingParameters", Kind.TEXT, "T4",
                "per level, separated by commas: Tn (tiered), Ln (leveled) or N, such as T4,L10; the last entry "
                    + "applies to all deeper levels"),
            new OptionSpec("targetTableBytes", Kind.LONG, "16m", "target SSTable size").scaledWithBudget(),
            new OptionSpec("minShardBytes", Kind.LONG, "1m", "minimum size of an SSTable shard").scaledWithBudget(),
            new OptionSpec("baseShards", Kind.LONG, "4", "shards of the key space at low density"),
            new OptionSpec("maxThreshold", Kind.LONG, "32", "maximum overlapping SSTables per compaction")),
        Map.of("targetTableBytes", "4k", "minShardBytes", "1k"));
  }

  @Override
  public List<Map<String, String>> spaceLadder() {
    return List.of(
        Map.of("scalingParameters", "L10"), Map.of("scalingParameters", "L4"), Map.of(), Map.of("scalingParameters", "T8"));
  }

  @Override
  protected UnifiedPolicy policy(EngineOptions given) {
    return new UnifiedPolicy(
        UnifiedPolicy.scalingOf(given.text("scalingParameters")),
        given.longOf("memtableBytes"),
        given.longOf("targetTableBytes"),
        given.longOf("minShardBytes"),
        given.intOf("baseShards"),
        given.intOf("maxThreshold"));
  }
}
