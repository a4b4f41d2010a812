package org.rumbench.harness.plan.catalogue;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.experiment.YamlValue;

/// The settings that no longer exist. A stored run may name them, but a user may not.
public final class RetiredSettings {
  private static final List<String> NAMES = List.of(
      "cluster.maxReadLanes", "memory.fitKeys", "memory.fitValues", "requestsFirst", "sweep.separately",
      "workload.skipLongOpenLoops", "workload.zipfLoadedFirst");
  /// The fields of stored inputs that set, sweep or label a key.
  private static final Pattern PLACE = Pattern.compile("(set\\.sweep(?!\\.separately)|set"
      + "|experiment\\.(settings|ifSimulated|sweep|labels|points\\.[^.]+\\.settings|aliases\\.[^.]+))"
      + "\\.(?<key>[^=]+)(=.*)?");
  private static final Pattern MAY_BE_EMPTY = Pattern.compile("set|experiment(\\.points\\.[^.]+)?");

  private RetiredSettings() {}

  /// Refuses a retired key in a message that names `origin`.
  public static void refuse(String key, String origin) {
    UserException.require(!NAMES.contains(key),
        origin + ": the setting " + key + " no longer exists; leave it out, and see CHANGELOG.md");
  }

  /// Stored inputs without these settings, and without the aliases that set nothing else.
  public static YamlValue droppedFrom(YamlValue inputs) {
    YamlValue rest = without(NAMES, inputs);
    Set<String> aliases = new HashSet<>(inputs.get("experiment").get("aliases").map().keySet());
    aliases.removeAll(rest.get("experiment").get("aliases").map().keySet());
    return without(aliases, rest);
  }

  private static YamlValue without(Collection<String> names, YamlValue node) {
    if (!node.isMap()) {
      return node;
    }
    Map<String, YamlValue> kept = new LinkedHashMap<>();
    node.map().forEach((key, value) -> {
      YamlValue rest = without(names, value);
      boolean isEmptied = value.isMap() && !value.map().isEmpty() && rest.map().isEmpty();
      Matcher place = PLACE.matcher(value.field());
      boolean isNamed = place.matches() && names.contains(place.group("key"));
      if (!isNamed && (!isEmptied || MAY_BE_EMPTY.matcher(value.field()).matches())) {
        kept.put(key, rest);
      }
    });
    return node.withEntries(kept);
  }
}
