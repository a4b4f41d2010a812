package org.rumbench.harness.plan.sizing;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.ExternalModule;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.store.StoreSettings;

/// What the plan and a cell's JVM have to know of designs that do their own I/O.
public final class ExternalEngines {
  /// Where a run's configuration has [#files].
  public static final String FILES = "engines.files";

  /// The option by which such a design reads past the page cache.
  private static final String DIRECT_READS = "directReads";
  /// The option by which it starts the writeback of its files, and the interval of our own designs.
  private static final String WRITEBACK = "writebackBytes";
  private static final String OWN_WRITEBACK = "128k";
  private static final String STORAGE_THREADS = "cluster.storageThreads";
  /// The external engines whose caches and write buffers Rumbench sizes itself.
  private static final String SIZED_DESIGNS = "rocksdb-(leveled|universal|blobdb)|sqlite|mvstore";

  private ExternalEngines() {}

  public static String located(Path experiment, String file) {
    Path beside = experiment.resolveSibling(file);
    return !Files.exists(Path.of(file)) && Files.exists(beside) ? beside.toString() : file;
  }

  /// The name and digest of each such file of the cells, so that a resumed run notices a change.
  public static String files(List<PlannedCell> cells) {
    return named(cells).flatMap(ExternalEngines::optionsFilesOrItself).filter(Files::isRegularFile)
        .map(Plugins::identity).sorted().collect(Collectors.joining(", "));
  }

  /// The libraries and options files that the settings of the cells name.
  public static Stream<Path> named(List<PlannedCell> cells) {
    return cells.stream().flatMap(cell -> cell.configuration().texts().entrySet().stream())
        .filter(each -> ExternalModule.namesFile(each.getKey())).map(each -> Path.of(each.getValue())).distinct();
  }

  /// A database's directory stands for its OPTIONS files.
  public static Stream<Path> optionsFilesOrItself(Path path) {
    File[] files = path.toFile().listFiles((_, name) -> name.matches("OPTIONS-\\d+"));
    return files == null ? Stream.of(path) : Stream.of(files).map(File::toPath);
  }

  /// Whether such a design would be called on its node's event loop, which its stalls would stop.
  public static boolean wouldBlockLoop(Configuration settings) {
    return settings.target().isRealCluster() && !settings.target().isExternal() && settings.longOf(STORAGE_THREADS) == 0;
  }

  /// For a store without a plan: with storage threads where they are needed, and with what [#derive] gives.
  public static Configuration forStore(Configuration settings, EngineFactory design) {
    PointSettings store = PointSettings.of(settings, List.of());
    derive(store, List.of(design));
    if (design.isOutside() && wouldBlockLoop(settings)) {
      store.derive(Rule.QUEUE_DEPTH, STORAGE_THREADS, Concurrency.STORAGE_THREADS);
    }
    return store.current();
  }

  /// Derives direct reads and early writeback where the storage has them.
  public static void derive(PointSettings point, List<EngineFactory> designs) {
    for (EngineFactory design : designs.stream().filter(EngineFactory::isOutside).toList()) {
      Map.of(DIRECT_READS, "true", WRITEBACK, OWN_WRITEBACK).forEach((option, text) -> {
        if (point.current().text("storage").equals(StoreKeys.DIRECT_READS) && hasOption(design, option)) {
          point.derive(Rule.EXTERNAL_IO, KeyNames.ENGINE_PREFIX + design.name() + "." + option, text);
        }
      });
    }
  }

  /// The changes that make these designs read through the page cache again.
  public static Map<String, String> withoutDirectReads(Configuration settings) {
    return settings.texts().keySet().stream()
        .filter(key -> key.startsWith(KeyNames.ENGINE_PREFIX) && key.endsWith("." + DIRECT_READS))
        .collect(Collectors.toMap(key -> key, _ -> "false"));
  }

  private static boolean hasOption(EngineFactory design, String name) {
    return design.options().stream().anyMatch(option -> option.name().equals(name));
  }

  /// Whether such a design starts the writeback of what it writes, and so pays for it in its own turn.
  static boolean startsWriteback(PlannedCell cell) {
    return !Key.isOff(
        cell.configuration().texts().getOrDefault(KeyNames.ENGINE_PREFIX + cell.design() + "." + WRITEBACK, "0"));
  }

  /// Whether the memory budget bounds what such a design caches: it has options for one, no larger block cache is set,
  /// and it uses the page cache only if its rivals do.
  static boolean keepsToBudget(PlannedCell cell) {
    Configuration settings = cell.configuration();
    long budgetBytes = MemoryBudget.bytes(settings);
    EngineOptions options = new EngineOptions(settings.under(KeyNames.ENGINE_PREFIX + cell.design() + "."));
    return budgetBytes > 0
        && !Engines.named(cell.design(), settings).optionsForBudget(budgetBytes).isEmpty()
        && DataSize.bytesOf(options, "blockCacheBytes") <= budgetBytes
        && (!settings.text("storage").startsWith("direct") || "true".equals(options.texts().get(DIRECT_READS)));
  }

  /// Whether a design is a plugin or a library of the user's.
  public static boolean isUsers(String design, Configuration settings) {
    if (settings.target().isExternal() || settings.baseOf(design).matches(SIZED_DESIGNS)) {
      return false;
    }
    EngineFactory factory = Engines.named(design, settings);
    return factory.isOutside() || Engines.isPlugin(factory);
  }

  /// The designs that have a budget which Rumbench can only pass on: the external engines that the user brings.
  public static List<String> notBoundByBudget(List<PlannedCell> cells) {
    Map<String, Configuration> budgeted = new TreeMap<>();
    cells.stream()
        .filter(cell -> MemoryBudget.bytes(cell.configuration()) > 0)
        .filter(cell -> !cell.configuration().baseOf(cell.design()).matches(SIZED_DESIGNS))
        .forEach(cell -> budgeted.putIfAbsent(cell.design(), cell.configuration()));
    return budgeted.keySet().stream()
        .filter(design -> Engines.named(design, Objects.requireNonNull(budgeted.get(design))).isOutside())
        .toList();
  }

  /// Says so if a design reads through the page cache although its rivals do not.
  public static Optional<String> cachedReads(EngineFactory design, Configuration settings) {
    if (!design.isOutside() || !settings.text("storage").equals(StoreKeys.DIRECT_READS)) {
      return Optional.empty();
    }
    return "true".equals(StoreSettings.effectiveOptions(design, settings).texts().get(DIRECT_READS))
        ? Optional.empty()
        : Optional.of(design.name() + " reads through the page cache, which no memory budget bounds"
            + (Emulation.isOn(settings) ? "; it bypasses the emulated disk, so its timings are not compared" : ""));
  }
}
