package org.rumbench.harness.plan.catalogue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.experiment.YamlValue;

/// The settings that no longer exist. A stored run may name them, but a user may not.
public final class RetiredSettings {
  private static final List<String> NAMES = List.of(
      "cluster.maxReadLanes", "memory.fitKeys", "memory.fitValues", "sweep.separately", "workload.zipfLoadedFirst");

  private RetiredSettings() {}

  /// Refuses a retired key in a message that names `origin`.
  public static void refuse(String key, String origin) {
    UserException.require(!NAMES.contains(key),
        origin + ": the setting " + key + " no longer exists; leave it out, and see CHANGELOG.md");
  }

  /// Stored inputs without these settings, whether they are fixed, swept, or part of a point or an alias.
  public static YamlValue droppedFrom(YamlValue stored) {
    if (stored.items() != null) {
      return stored.withItems(stored.list().stream().map(RetiredSettings::droppedFrom).toList());
    }
    if (!stored.isMap()) {
      return stored;
    }
    Map<String, YamlValue> kept = new LinkedHashMap<>();
    stored.map().forEach((key, value) -> {
      if (NAMES.stream().noneMatch(name -> value.field().endsWith("." + name))) {
        kept.put(key, droppedFrom(value));
      }
    });
    return stored.withEntries(kept);
  }
}
