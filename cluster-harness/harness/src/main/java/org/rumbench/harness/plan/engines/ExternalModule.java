package org.rumbench.harness.plan.engines;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;

/// The names in the optional module of external engines, which are known even where it is not installed.
public final class ExternalModule {
  /// The option of an external engine that holds lines of its own options file, separated by `;`.
  public static final String OWN_LINES = "changes";

  private static final String LIBRARY = "library";
  private static final String PACKAGE = "org/rumbench/reference/";
  private static final String NOT_INSTALLED = "; the external engines are not installed: in a checkout ./rumbench "
      + "engines builds engines/reference, next to a package unpack rumbench-external-engines-VERSION.tar.gz";

  private ExternalModule() {}

  /// Whether a key names code or a file for an engine to load, which a stored run must never supply.
  public static boolean namesFile(String key) {
    return key.matches(KeyNames.ENGINE_PREFIX + ".*\\.(" + LIBRARY + "|optionsFile)");
  }

  /// For an unknown design or key: the clause that names their module if they are of external engines; else empty.
  public static String missingModule(String name, List<String> installed) {
    boolean isExternal = name.matches("(engine\\.)?(rocksdb-(leveled|universal|blobdb)|sqlite|mvstore|native)(\\..*)?")
        || namesFile(name) || name.matches("engine\\.\\*\\.(extra|columnFamily|fileIsBaseline)");
    return isExternal && !installed.contains("rocksdb-leveled")
        ? NOT_INSTALLED
        : "";
  }

  /// For a plugin that cannot be loaded: the clause that names their module if it lacks a class of that; else empty.
  static String missingModule(Throwable failure, ClassLoader loader) {
    boolean needsModule =
        failure instanceof NoClassDefFoundError && String.valueOf(failure.getMessage()).startsWith(PACKAGE);
    return needsModule && loader.getResource(PACKAGE + "library/JavaLibrary.class") == null ? NOT_INSTALLED : "";
  }

  /// The jar that has to come first on the class path of a design's cell.
  public static Optional<Path> jar(String design, Configuration settings) {
    return library(design, settings).filter(path -> path.endsWith(".jar")).map(path -> Path.of(path).toAbsolutePath());
  }

  /// The option `library` of a design, if it has one.
  public static Optional<String> library(String design, Configuration settings) {
    return Optional.ofNullable(settings.texts().get(KeyNames.ENGINE_PREFIX + design + "." + LIBRARY));
  }
}
