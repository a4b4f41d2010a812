package org.rumbench.harness.plan.engines;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.result.BaseDesign;

/// The designs on the class path, those in the folder `plugins`, and those that were added by [Plugins#add].
public final class Engines {
  private static final Pattern LIBRARY_KEY = Pattern.compile("engine\\.([^.*]+)\\.library");
  private static final Pattern DESIGN_KEY = Pattern.compile("engine\\.(.+)\\." + BaseDesign.OPTION);
  /// What tables and files call the cell that stores nothing.
  private static final List<String> RESERVED_NAMES = List.of("floor");

  private Engines() {}

  /// All designs by name, test engines last. [UserException] if one cannot be loaded, or if two have the same name.
  public static List<EngineFactory> all() {
    Plugins.addInstalled();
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

  /// All designs, and those that `settings` name with `engine.NAME.library` or `engine.NAME.design`.
  public static List<EngineFactory> all(Map<String, String> settings) {
    return withNamed(all(), settings);
  }

  public static List<EngineFactory> withNamed(List<EngineFactory> installed, Map<String, String> settings) {
    List<EngineFactory> bases = withLibraries(installed, settings);
    Stream<EngineFactory> named = namesIn(settings).stream()
        .filter(name -> bases.stream().noneMatch(each -> each.name().equals(name) && hasOptionDesign(each)))
        .map(name -> underName(name, settings, bases));
    return Stream.concat(bases.stream(), named).toList();
  }

  /// Each NAME of `engine.NAME.design`, in order.
  public static List<String> namesIn(Map<String, String> settings) {
    return settings.keySet().stream().map(DESIGN_KEY::matcher).filter(Matcher::matches).map(key -> key.group(1))
        .sorted().toList();
  }

  private static EngineFactory underName(String name, Map<String, String> settings, List<EngineFactory> designs) {
    String baseName = BaseDesign.of(name, settings).strip();
    String key = BaseDesign.key(checkedName(name, BaseDesign.OPTION));
    List<String> known = designs.stream().map(EngineFactory::name).toList();
    UserException.require(!known.contains(name) && !RESERVED_NAMES.contains(name),
        key + ": the name " + name + " is taken; choose another");
    UserException.require(known.contains(baseName), key + ": unknown engine '" + baseName + "'; known: "
        + String.join(", ", known) + ExternalModule.missingModule(baseName, known));
    EngineFactory base = designs.get(known.indexOf(baseName));
    UserException.require(!hasOptionDesign(base),
        key + ": " + baseName + " has an option of its own that is called design; rename that option");
    String library = settings.getOrDefault(KeyNames.ENGINE_PREFIX + name + ".library", "-");
    return new NamedDesign(name, base.withLibrary(baseName, library).orElse(base));
  }

  private static boolean hasOptionDesign(EngineFactory design) {
    return design.options().stream().anyMatch(option -> option.name().equals(BaseDesign.OPTION));
  }

  /// The base of a named design, and any other design itself.
  public static EngineFactory baseOf(EngineFactory design) {
    return design instanceof NamedDesign named ? named.base() : design;
  }

  private static List<EngineFactory> withLibraries(List<EngineFactory> designs, Map<String, String> settings) {
    Map<String, EngineFactory> byName = new LinkedHashMap<>();
    designs.forEach(design -> byName.put(design.name(), design));
    new TreeMap<>(settings).forEach((key, library) -> {
      Matcher matcher = LIBRARY_KEY.matcher(key);
      // A jar belongs to RocksDB, whose mistyped name must stay an unknown key.
      // A named design has this option from its base.
      if (matcher.matches() && !library.endsWith(".jar") && !settings.containsKey(BaseDesign.key(matcher.group(1)))) {
        String name = matcher.group(1);
        Stream<EngineFactory> hosts = byName.containsKey(name) ? Stream.of(byName.get(name)) : designs.stream();
        hosts.flatMap(host -> host.withLibrary(name, library).stream()).findFirst()
            .ifPresent(design -> byName.put(checkedName(name, "library"), design));
      }
    });
    return List.copyOf(byName.values());
  }

  /// A name is part of the names of files.
  private static String checkedName(String name, String option) {
    UserException.require(name.matches("[a-z][a-z0-9-]{0,39}"), KeyNames.ENGINE_PREFIX + name + "." + option
        + ": a design's name has up to 40 lower-case letters, digits and '-', and begins with a letter");
    return name;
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
    return named(name, Map.of());
  }

  /// The same, among those of [#all(Map)].
  public static EngineFactory named(String name, Configuration settings) {
    return named(name, settings.texts());
  }

  /// The same.
  public static EngineFactory named(String name, Map<String, String> settings) {
    List<EngineFactory> all = all(settings);
    List<String> known = all.stream().map(EngineFactory::name).toList();
    return all.stream()
        .filter(factory -> factory.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new UserException(
            "unknown engine '" + name + "'; known: "
                + String.join(", ", known) + ExternalModule.missingModule(name, known) + missingServices(known)));
  }

  /// Whether a design's code comes from elsewhere.
  public static boolean isPlugin(EngineFactory named) {
    EngineFactory design = baseOf(named);
    String source = String.valueOf(design.getClass().getProtectionDomain().getCodeSource().getLocation());
    boolean isInOtherJar = source.matches(".*/(?!rumbench-)[^/]*\\.jar") && !design.isTestEngine();
    return isInOtherJar || !design.getClass().getName().startsWith("org.rumbench.");
  }

  /// Each module has a service file of the same name, and a merged jar may have kept only one.
  private static String missingServices(List<String> known) {
    return known.containsAll(List.of("leveled", "bitcask", "wisckey")) ? ""
        : "; a jar with all dependencies must merge their META-INF/services files, as Maven Shade's "
            + "ServicesResourceTransformer does";
  }
}
