package org.rumbench.lsm;

import java.util.List;
import java.util.Map;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.OptionSpec.Kind;
import org.rumbench.lsm.compaction.UniversalPolicy;
import org.rumbench.lsm.tree.LsmOptions;

/// The design `universal`: an LSM tree with universal compaction, after RocksDB and with its compaction defaults.
public final class UniversalFactory extends LsmFactory {
  /// For the service loader.
  public UniversalFactory() {
    super(
        "universal",
        "LSM tree, universal compaction (RocksDB): sorted runs by age, bounded space amplification",
        LsmOptions.specs(20, 36),
        List.of(
            new OptionSpec("runTrigger", Kind.LONG, "4",
                "sorted runs that trigger a compaction; larger: less write, more read and space amplification"),
            new OptionSpec("maxRuns", Kind.LONG, "0",
                "sorted runs above which the newest are compacted regardless of size; 0: runTrigger; larger: less "
                    + "write, more read amplification"),
            new OptionSpec("sizeRatio", Kind.DOUBLE, "0.01", 
                "fraction by which the next sorted run may exceed those already picked and still join the compaction"),
            new OptionSpec("minMergeWidth", Kind.LONG, "2",
                "minimum sorted runs per size-ratio compaction; larger: less write, more read amplification"),
            new OptionSpec("busyMergeWidth", Kind.LONG, "2",
                "minMergeWidth while another compaction runs; larger: less write amplification under a "
                    + "compaction backlog"),
            new OptionSpec("maxMergeWidth", Kind.LONG, "1000000", "maximum sorted runs per size-ratio compaction"),
            new OptionSpec("maxSpaceShare", Kind.DOUBLE, "2",
                "size of all newer sorted runs, relative to the oldest, that triggers a full compaction; smaller: less "
                    + "space, more write amplification"),
            new OptionSpec("tableBytes", Kind.LONG, "16m", "target size of the SSTables that a compaction writes")
                .scaledWithBudget()),
        Map.of(
            "tableBytes", "4k", "minMergeWidth", "4", "busyMergeWidth", "4", "maxRuns", "12", "maxSpaceShare", "2"));
  }

  @Override
  public List<Map<String, String>> spaceLadder() {
    return List.of(
        Map.of("maxSpaceShare", "0.25"), Map.of("maxSpaceShare", "0.5"), Map.of(), Map.of("runTrigger", "8"));
  }

  @Override
  protected UniversalPolicy policy(EngineOptions given) {
    return new UniversalPolicy(
        given.intOf("runTrigger"),
        given.intOf(given.intOf("maxRuns") == 0 ? "runTrigger" : "maxRuns"),
        given.doubleOf("sizeRatio"),
        given.intOf("minMergeWidth"),
        given.intOf("busyMergeWidth"),
        given.intOf("maxMergeWidth"),
        given.doubleOf("maxSpaceShare"),
        given.longOf("tableBytes"));
  }
}
