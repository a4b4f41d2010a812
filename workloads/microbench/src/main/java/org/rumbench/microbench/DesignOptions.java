package org.rumbench.microbench;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.store.Stores;

/// The engine options of `--set`, which reach the forks as system properties. As a parameter of JMH they would be part
/// of a score's name, and a result with them could not be compared with one without.
final class DesignOptions {
  private static final String PROPERTY = "rumbench.";
  /// Starts the JVM flag of each.
  static final String FLAG = "-D" + PROPERTY + KeyNames.ENGINE_PREFIX;

  private DesignOptions() {}

  /// The settings of `--set` arguments. A bare option is that of every design.
  static Map<String, String> parse(List<String> arguments) {
    Map<String, String> given = new TreeMap<>();
    for (String argument : arguments) {
      String[] parts = argument.split("=", 2);
      UserException.require(parts.length == 2, "--set " + argument + ": write it as engine.DESIGN.OPTION=VALUE");
      String key = (parts[0].contains(".") ? "" : KeyNames.SHARED_PREFIX) + parts[0].strip();
      UserException.require(key.startsWith(KeyNames.ENGINE_PREFIX),
          "--set " + key + ": micro takes only engine options; ./rumbench engines --options lists them");
      given.put(key, parts[1]);
    }
    return given;
  }

  /// The JVM flags for those settings; refuses one that no design takes.
  static List<String> flags(Map<String, String> set, Collection<String> designs) {
    Settings catalogue = Settings.of(Engines.all(set), List.of());
    Map<String, String> given = new TreeMap<>();
    for (Map.Entry<String, String> each : set.entrySet()) {
      String key = each.getKey();
      String text = catalogue.checked(key, each.getValue(), "--set " + key);
      UserException.require(catalogue.withoutShared(Map.of(key, text), List.copyOf(designs)).keySet().stream()
              .anyMatch(own -> designs.stream().anyMatch(design -> KeyNames.concerns(own, design))),
          "--set " + key + ": no selected design has this option; add one with --engines");
      given.put(key, text);
    }
    Map<String, String> options = new TreeMap<>();
    for (String design : given.isEmpty() ? List.<String>of() : designs) {
      Map<String, String> own = catalogue.withoutShared(given, List.of(design));
      own.keySet().removeIf(key -> !KeyNames.concerns(key, design));
      options.putAll(own);
      own.put(KeyNames.TARGET, "engine");
      var _ = Stores.setup(design, catalogue, own, "--set ");
    }
    return options.entrySet().stream().map(each -> "-D" + PROPERTY + each).toList();
  }

  /// The settings of a design in this fork.
  static Map<String, String> of(String design) {
    Map<String, String> settings = new TreeMap<>();
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith(PROPERTY + KeyNames.ENGINE_PREFIX + design + "."))
        .forEach(name -> settings.put(name.substring(PROPERTY.length()), System.getProperty(name)));
    return settings;
  }
}
