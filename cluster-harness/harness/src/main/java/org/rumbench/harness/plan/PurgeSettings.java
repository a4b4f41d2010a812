package org.rumbench.harness.plan;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.rumbench.cluster.PurgeConfig;
import org.rumbench.harness.UserException;

/// The settings of tombstone purging and cleanup.
public final class PurgeSettings {
  /// The pause between two periodic purges.
  public static final String INTERVAL = "cluster.purgeIntervalSeconds";
  /// How far the fence stays behind the slowest clock.
  public static final String GRACE = "cluster.purgeGraceSeconds";
  static final String CLEANUP = "cluster.cleanup";

  /// All of them.
  public static final List<Setting> ALL = List.of(
      new Setting(INTERVAL, Setting.Kind.COUNT, "0", List.of(), "pause between two purges of tombstones; 0: off"),
      new Setting(GRACE, Setting.Kind.COUNT, Long.toString(PurgeConfig.DEFAULT.graceMillis() / 1_000), List.of(),
          "how far the purge fence stays behind the slowest node's clock; older client writes are refused"),
      new Setting(CLEANUP, Setting.Kind.BOOLEAN, "true", List.of(),
          "whether former owners discard moved partitions after a move; false: only before a purge"));

  private PurgeSettings() {}

  /// Refuses periodic purges where none could run, or where replicas are compared without knowing the fence.
  public static void check(Configuration settings) {
    if (settings.longOf(INTERVAL) > 0 && !settings.text("version.mode").equals("last-write-wins")) {
      throw new UserException(INTERVAL + " needs version.mode=last-write-wins");
    }
    if (settings.longOf(INTERVAL) > 0 && settings.text(Settings.TARGET).equals("processes")) {
      throw new UserException(INTERVAL + " needs target=embedded or target=simulated");
    }
  }

  /// The configuration of the nodes.
  public static PurgeConfig config(Configuration settings) {
    return new PurgeConfig(TimeUnit.SECONDS.toMillis(settings.longOf(INTERVAL)),
        TimeUnit.SECONDS.toMillis(settings.longOf(GRACE)), Boolean.parseBoolean(settings.text(CLEANUP)));
  }
}
