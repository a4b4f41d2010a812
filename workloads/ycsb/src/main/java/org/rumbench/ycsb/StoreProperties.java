package org.rumbench.ycsb;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.catalogue.RetiredSettings;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.store.Stores;
import org.rumbench.workload.Likely;

/// What the client's properties say about the store: `rumbench.` and the name of a setting of `./rumbench`, and
/// `rumbench.engine` for the design. Every mistake is a [UserException].
final class StoreProperties {
  static final String PREFIX = "rumbench.";
  static final String ENGINE = "engine";
  static final String TARGET = "target";
  static final String DIRECTORY = "data.dir";
  static final String RECORD_LIMIT = "cluster.maxRecordBytes";

  private static final String USUAL_DESIGN = "leveled";
  private static final String CLUSTER = "embedded";
  private static final int MAX_RECORD_BYTES = 1 << 20;

  private StoreProperties() {}

  /// The store that the properties describe.
  static StoreSetup setup(Properties properties) {
    return setup(properties, Demands.UNKNOWN);
  }

  /// The same, fitted to a workload.
  static StoreSetup setup(Properties properties, Demands ofWorkload) {
    // Also for a stock client that was started without the launcher.
    Plugins.addFolder(Home.present().plugins());
    Settings catalogue = Settings.of(Engines.all(ours(properties)), List.of());
    Map<String, String> given = given(properties, catalogue);
    if (given.containsKey(ContactPoints.TLS)) {
      throw new UserException(PREFIX + ContactPoints.TLS + " needs " + PREFIX + ContactPoints.KEY);
    }
    String design = Objects.requireNonNullElse(given.remove(ENGINE), USUAL_DESIGN);
    given.put(TARGET, target(given.getOrDefault(TARGET, CLUSTER)));
    // So many operations the client has in flight.
    given.put("load.inFlight", properties.getProperty("threadcount", "1"));
    StoreSetup setup = Stores.setup(design, catalogue, given, PREFIX);
    Demands demands = ofWorkload.withStored(LastLoad.recordBytes(Path.of(setup.settings().text(DIRECTORY))));
    demands.checkDesign(setup.factory());
    demands.levels().check(setup.settings());
    if (!setup.settings().target().isBare() && demands.recordBytes() > setup.settings().longOf(RECORD_LIMIT)) {
      demands.checkRecords(MAX_RECORD_BYTES, "a cluster accepts; add -p " + PREFIX + TARGET + "=engine");
      if (given.containsKey(RECORD_LIMIT)) {
        demands.checkRecords(setup.settings().longOf(RECORD_LIMIT), PREFIX + RECORD_LIMIT + " allows; leave that out");
      }
      given.put(RECORD_LIMIT, Long.toString(demands.recordBytes()));
      setup = Stores.setup(design, catalogue, given, PREFIX);
    }
    Stores.unused(catalogue, given, setup).forEach(
        (key, reason) -> System.err.println("rumbench: notice: " + PREFIX + key + " has no effect: " + reason));
    return setup;
  }

  private static Map<String, String> ours(Properties properties) {
    Map<String, String> ours = new TreeMap<>();
    properties.stringPropertyNames().stream().filter(name -> name.startsWith(PREFIX))
        .forEach(name -> ours.put(name.substring(PREFIX.length()), properties.getProperty(name).strip()));
    return ours;
  }

  /// Our properties without their prefix.
  static Map<String, String> given(Properties properties, Settings catalogue) {
    if (!properties.getProperty("ttlseconds", "0").strip().equals("0")) {
      throw new UserException("the YCSB binding sets no TTL; use ./rumbench run, or add -p ttlseconds=0");
    }
    Set<String> known = new TreeSet<>(Set.of(ENGINE, ContactPoints.KEY, ContactPoints.TLS));
    known.addAll(catalogue.having(Key.Trait.YCSB).keySet());
    Map<String, String> given = ours(properties);
    given.keySet().forEach(key -> checkKnown(PREFIX + key, key, known));
    return given;
  }

  private static void checkKnown(String name, String key, Set<String> known) {
    if (!known.contains(key)) {
      RetiredSettings.refuse(key, name);
      String hint = Likely.of(key, known, Math.max(2, key.length() / 4))
          .map(likely -> "did you mean " + PREFIX + likely + "?")
          .orElse("there are engine, target, durability, storage, data.dir, memory.budgetMiB, and cluster.* and "
              + "engine.* as in ./rumbench settings");
      throw new UserException(name + " is no property of a store; " + hint);
    }
  }

  /// The target under the harness's name for it.
  private static String target(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "engine" -> "engine";
      case "cluster", CLUSTER -> CLUSTER;
      default -> throw new UserException(PREFIX + TARGET + " is '" + text + "', but must be engine or cluster");
    };
  }
}
