package org.rumbench.lsm;

import java.util.Map;
import java.util.stream.Stream;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.OptionSpec.Kind;
import org.rumbench.lsm.compaction.TimeWindowPolicy;
import org.rumbench.lsm.tree.LsmOptions;

/// The design `time-window`: an LSM tree with time-window compaction, after Cassandra.
public final class TimeWindowFactory extends LsmFactory {
  /// For the service loader.
  public TimeWindowFactory() {
    super(
        "time-window",
        "LSM tree, time-window compaction (Cassandra): one SSTable per window, dropped whole on expiry",
        LsmOptions.specs(24, 40).stream().filter(option -> !LsmOptions.OF_AGEING.contains(option.name())).toList(),
        Stream.concat(
                SizeTieredFactory.BUCKETS.stream(),
                Stream.of(
                    new OptionSpec("windowMillis", Kind.LONG, "3600000",
                        "window length, by arrival time; SSTables of different windows merge only to purge tombstones")))
            .toList(),
        Map.of("minTableBytes", "1k", "windowMillis", "1000"));
  }

  @Override
  protected TimeWindowPolicy policy(EngineOptions given) {
    return new TimeWindowPolicy(given.longOf("windowMillis"), SizeTieredFactory.bucketsOf(given));
  }
}
