package org.rumbench.lsm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rumbench.engine.DesignVariant;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.OptionSpec.Kind;
import org.rumbench.engine.cost.CostModel;
import org.rumbench.engine.cost.Costs;
import org.rumbench.engine.cost.Traffic;
import org.rumbench.lsm.compaction.SizeBuckets;
import org.rumbench.lsm.compaction.SizeTieredPolicy;
import org.rumbench.lsm.cost.TieredModel;
import org.rumbench.lsm.tree.LsmOptions;

/// The design `size-tiered`: an LSM tree with size-tiered compaction, after Cassandra.
public final class SizeTieredFactory extends LsmFactory implements CostModel {
  /// The options of size buckets.
  static final List<OptionSpec> BUCKETS =
      List.of(
          new OptionSpec("minThreshold", Kind.LONG, "4",
              "SSTables of similar size that trigger a compaction; larger: less write, more read amplification"),
          new OptionSpec("maxThreshold", Kind.LONG, "32", "maximum SSTables per compaction"),
          new OptionSpec("bucketLow", Kind.DOUBLE, "0.5", "smallest SSTable of a bucket, relative to its average"),
          new OptionSpec("bucketHigh", Kind.DOUBLE, "1.5", "largest SSTable of a bucket, relative to its average"),
          new OptionSpec("minTableBytes", Kind.LONG, "1m", "SSTables below this size go into one bucket")
              .scaledWithBudget());
  private static final List<OptionSpec> OWN =
      List.of(
          new OptionSpec("tombstoneThreshold", Kind.DOUBLE, "0.2",
              "fraction of tombstones that triggers a single-SSTable compaction, if all of them can be purged"),
          new OptionSpec("starvationCure", Kind.BOOLEAN, "true",
              "compact small SSTables first unless larger ones have waited too long, and the largest once all others "
                  + "reach maxDeadShare of it; false: Cassandra's order, largest first, which leaves dead records in "
                  + "the largest"),
          new OptionSpec("maxDeadShare", Kind.DOUBLE, "1",
              "with starvationCure: run a full compaction once all other SSTables reach this fraction of the largest"));

  /// For the service loader.
  public SizeTieredFactory() {
    super(
        "size-tiered",
        "LSM tree, size-tiered compaction (Cassandra): low write, high read and space amplification",
        LsmOptions.specs(24, 40),
        Stream.concat(BUCKETS.stream(), OWN.stream()).toList(),
        Map.of("minTableBytes", "1k"));
  }

  @Override
  public List<Map<String, String>> spaceLadder() {
    return List.of(
        Map.of("maxDeadShare", "0.1"), Map.of("maxDeadShare", "0.25"), Map.of("maxDeadShare", "0.5"), Map.of(),
        Map.of("maxDeadShare", "2", "minThreshold", "8"));
  }

  @Override
  public List<DesignVariant> variants(EngineOptions options, long budgetBytes) {
    List<DesignVariant> variants = new ArrayList<>(super.variants(options, budgetBytes));
    variants.add(new DesignVariant("wider compactions", Map.of("minThreshold", options.times("minThreshold", 2))));
    variants.add(new DesignVariant("earlier full compaction",
        Map.of("maxDeadShare", Double.toString(options.doubleOf("maxDeadShare") / 2))));
    return variants;
  }

  @Override
  protected SizeTieredPolicy policy(EngineOptions given) {
    return new SizeTieredPolicy(
        bucketsOf(given),
        given.doubleOf("tombstoneThreshold"),
        given.booleanOf("starvationCure"),
        given.doubleOf("maxDeadShare"));
  }

  /// The size buckets as the options say.
  static SizeBuckets bucketsOf(EngineOptions given) {
    return new SizeBuckets(
        given.intOf("minThreshold"),
        given.intOf("maxThreshold"),
        given.doubleOf("bucketLow"),
        given.doubleOf("bucketHigh"),
        given.longOf("minTableBytes"));
  }

  @Override
  public Costs costs(EngineOptions options, Traffic traffic) {
    return new TreeCosts(LsmOptions.of(options), traffic, traffic.data().valueBytes(),
        load -> TieredModel.of(policy(options), options.intOf("minThreshold"), load, traffic)).costs();
  }
}
