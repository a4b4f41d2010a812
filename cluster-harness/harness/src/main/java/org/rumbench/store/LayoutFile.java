package org.rumbench.store;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.result.BaseDesign;
import org.rumbench.storage.system.LockFile;

/// The properties file in a store's directory, with the settings that decide where and how records lie. Another design,
/// or a ring of other nodes, would look for them in vain and answer that there are none.
///
/// Every failure is a [UserException], which calls the directory by `name`.
public final class LayoutFile {
  private static final String FORMAT = "format";
  private static final String VERSION = "1";

  private LayoutFile() {}

  /// What the file must say for this store.
  public static SequencedMap<String, String> layout(StoreSetup setup) {
    Configuration settings = setup.settings();
    SequencedMap<String, String> layout = new LinkedHashMap<>();
    layout.put("target", settings.target().isBare() ? "engine" : "cluster");
    layout.put("engine", setup.factory().name());
    String base = Engines.baseOf(Engines.named(setup.factory().name(), settings)).name();
    if (!base.equals(setup.factory().name())) {
      layout.put(BaseDesign.key(setup.factory().name()), base);
    }
    layout.put("storage", settings.text("storage"));
    if (!settings.target().isBare()) {
      for (String key : List.of("cluster.nodes", "cluster.replicas", "cluster.virtualNodes", "version.mode")) {
        layout.put(key, settings.text(key));
      }
    }
    return layout;
  }

  /// Whether the directory has its file. An interrupted [#create] may have left an empty one, which does not count.
  public static boolean exists(Path file) {
    return Files.exists(file)
        && (file.toFile().length() > 0 || Files.notExists(file.resolveSibling(StoreDirectory.NEW_MARKER)));
  }

  /// Writes the file into a directory that is absent or empty, and marks the store as new.
  public static void create(Path file, StoreSetup setup, String name) {
    Path directory = Objects.requireNonNull(file.getParent());
    List<String> lines = new ArrayList<>(List.of(FORMAT + "=" + VERSION));
    layout(setup).forEach((key, text) -> lines.add(key + "=" + text));
    try {
      Files.createDirectories(directory);
      Path marker = directory.resolve(StoreDirectory.NEW_MARKER);
      try (Stream<Path> entries = Files.list(directory)) {
        UserException.require(entries.allMatch(Set.of(directory.resolve("lost+found"), marker, file)::contains),
            name + " has other contents; give an empty or a new directory");
      }
      try (LockFile lock = LockFile.createAndTryLock(marker)) {
        if (lock == null || exists(file)) {
          throw LockFile.inUse(marker);
        }
        StoreDirectory.fsync(directory);
        Files.write(file, lines, CREATE, SYNC);
        StoreDirectory.fsync(directory);
      }
    } catch (IOException e) {
      throw unusable(name, e);
    }
  }

  /// The stored layout.
  public static Properties read(Path file, String name) {
    Properties stored = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      stored.load(reader);
    } catch (IOException e) {
      throw unusable(name, e);
    }
    UserException.require(VERSION.equals(stored.getProperty(FORMAT)),
        name + " was written by another release, or its " + file.getFileName() + " is corrupt; give another directory");
    return stored;
  }

  private static UserException unusable(String name, IOException cause) {
    if (cause instanceof FileAlreadyExistsException existing) {
      return new UserException(name + ": " + existing.getFile() + " is a file, not a directory");
    }
    return new UserException(name + " cannot be used: "
        + (cause instanceof FileSystemException failure && failure.getReason() != null
            ? failure.getReason()
            : cause.getClass().getSimpleName() + ": " + cause.getMessage()));
  }
}
