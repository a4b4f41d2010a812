package org.rumbench.lsm;

import java.util.List;
import java.util.Map;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.OptionSpec.Kind;
import org.rumbench.lsm.compaction.LazyLeveledPolicy;
import org.rumbench.lsm.tree.LsmOptions;

/// The design `lazy-leveled`: an LSM tree that is tiered but for its last level, after Dostoevsky.
public final class LazyLeveledFactory extends LsmFactory {
  /// For the service loader.
  public LazyLeveledFactory() {
    super(
        "lazy-leveled",
        "LSM tree, lazy leveling (Dostoevsky): tiered upper levels over a leveled last level",
        LsmOptions.specs(12, 20),
        List.of(
            new OptionSpec("sizeRatio", Kind.LONG, "4",
                "sorted runs per level, and the size ratio between levels; larger: fewer levels"),
            new OptionSpec("tableBytes", Kind.LONG, "2m", "target size of the SSTables that a compaction writes")
                .scaledWithBudget()),
        Map.of("tableBytes", "2k"));
  }

  @Override
  public List<Map<String, String>> spaceLadder() {
    return List.of(Map.of("sizeRatio", "2"), Map.of(), Map.of("sizeRatio", "8"));
  }

  @Override
  protected LazyLeveledPolicy policy(EngineOptions given) {
    return new LazyLeveledPolicy(given.intOf("sizeRatio"), given.longOf("memtableBytes"), given.longOf("tableBytes"));
  }
}
