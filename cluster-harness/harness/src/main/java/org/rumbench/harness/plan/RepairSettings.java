package org.rumbench.harness.plan;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.rumbench.cluster.RepairConfig;

/// The settings of anti-entropy.
public final class RepairSettings {
  /// The pause between two periodic rounds.
  public static final String INTERVAL = "cluster.repairSeconds";
  /// Turns the outages of the repair study on.
  public static final String MISSED_PERCENTS = "repair.missedPercents";
  /// The shortest time over which that study measures latency.
  public static final String WINDOW = "repair.windowMillis";

  static final String RATE = "cluster.repairBytesPerSecond";
  static final String LEAVES = "cluster.repairLeaves";
  static final String LISTING = "cluster.repairListingBytes";

  /// All of them.
  public static final List<Setting> ALL = List.of(
      new Setting(INTERVAL, Setting.Kind.COUNT, "0", List.of(), "pause between two rounds of anti-entropy; 0: off"),
      positive(RATE, RepairConfig.DEFAULT.bytesPerSecond(), "how fast a node may read for repairs and transfers"),
      positive(LEAVES, RepairConfig.DEFAULT.leaves(), "limit on the leaves of a node's Merkle trees; 48 bytes each"),
      positive(LISTING, RepairConfig.DEFAULT.listingBytes(), "keys and versions that two nodes compare in one pass"),
      new Setting(MISSED_PERCENTS, Setting.Kind.TEXT, "-", List.of(),
          "percentages of the keys that the last node misses in turn, separated by ','; '-': no such outages"),
      positive(WINDOW, 1_000, "shortest time over which latency is measured once that node is back"));

  private RepairSettings() {}

  private static Setting positive(String key, long defaultValue, String description) {
    return new Setting(key, Setting.Kind.POSITIVE, Long.toString(defaultValue), List.of(), description);
  }

  /// The configuration of the nodes.
  public static RepairConfig config(Configuration settings) {
    return new RepairConfig(TimeUnit.SECONDS.toMillis(settings.longOf(INTERVAL)), settings.longOf(RATE),
        settings.intOf(LEAVES), settings.longOf(LISTING));
  }

  /// Whether rounds run in the background, on their own or as a step of each purge.
  public static boolean isPeriodic(Configuration settings) {
    return settings.longOf(INTERVAL) > 0 || settings.longOf(PurgeSettings.INTERVAL) > 0;
  }

  /// Whether the repair study kills a node.
  public static boolean hasOutages(Configuration settings) {
    return !settings.texts().getOrDefault(MISSED_PERCENTS, "-").equals("-");
  }
}
