package org.rumbench.harness.plan;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;

/// The designs on the class path, those in the folder `plugins`, and those that were added by [Plugins#add].
public final class Engines {
  private Engines() {}

  /// All designs by name, test engines last. [UserException] if one cannot be loaded, or if two have the same name.
  public static List<EngineFactory> all() {
    Plugins.addFolder(Home.present().plugins());
    List<EngineFactory> all;
    try {
      all = ServiceLoader.load(EngineFactory.class).stream()
          .map(ServiceLoader.Provider::get)
          .sorted(Comparator.comparing(EngineFactory::isTestEngine).thenComparing(EngineFactory::name))
          .toList();
    } catch (ServiceConfigurationError e) {
      Throwable cause = e.getCause();
      throw new UserException("an engine cannot be loaded: " + e.getMessage() + (cause == null ? "" : ": " + cause));
    }
    Map<String, EngineFactory> byName = new HashMap<>();
    for (EngineFactory factory : all) {
      EngineFactory other = byName.put(factory.name(), factory);
      if (other != null) {
        throw new UserException("two engines are called " + factory.name() + ": " + other.getClass().getName() + " and "
            + factory.getClass().getName() + "; remove one of them");
      }
    }
    return all;
  }

  /// Refuses an external engine where a simulated disk is needed.
  public static void checkCanBeSimulated(EngineFactory factory) {
    if (factory.isOutside()) {
      throw new UserException(
          factory.name() + " is an external engine with its own files and threads; it cannot run in a simulation");
    }
  }

  /// The design of a name.
  public static EngineFactory named(String name) {
    List<EngineFactory> all = all();
    return all.stream()
        .filter(factory -> factory.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new UserException(
            "unknown engine '" + name + "'; known: "
                + String.join(", ", all.stream().map(EngineFactory::name).toList())));
  }
}
