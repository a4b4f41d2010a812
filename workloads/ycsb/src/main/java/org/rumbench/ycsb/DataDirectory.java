package org.rumbench.ycsb;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Properties;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.targets.StoreSetup;

/// Where the data files are, between the process that loads and those that run.
///
/// A file in it, `ycsb.properties`, says what decides where and how records lie, because another design, or a ring of
/// other nodes, would look for them in vain and answer that there are none.
final class DataDirectory {
  static final String FILE = "ycsb.properties";

  private static final String FORMAT = "format";
  private static final String VERSION = "1";
  private static final String MODE = "version.mode";

  private DataDirectory() {}

  /// The directory of the settings, made and marked if the client is about to load. Refuses one that cannot be used,
  /// has other contents, or was loaded with other settings, with a [UserException].
  static Path of(StoreSetup setup, boolean isLoading) {
    String key = StoreProperties.PREFIX + StoreProperties.DIRECTORY;
    String text = setup.settings().text(StoreProperties.DIRECTORY);
    if (setup.settings().text("storage").equals("memory")) {
      throw new UserException(StoreProperties.PREFIX + "storage is memory, which ends with the process, but YCSB loads "
          + "in one process and runs in the next; leave it out");
    }
    if (text.equals("-")) {
      throw new UserException(
          key + " is missing: the directory where -load leaves the data and -t finds them; add -p " + key + "=PATH");
    }
    Path directory = Path.of(text).toAbsolutePath();
    try {
      Path file = directory.resolve(FILE);
      if (Files.exists(file)) {
        check(text, directory, setup);
      } else if (!isLoading) {
        throw new UserException(key + " " + text + " has no data of this client; run it with -load first");
      } else if (Files.isDirectory(directory) && !isEmpty(directory)) {
        throw new UserException(key + " " + text + " has other contents; give an empty or a new directory");
      } else {
        Files.createDirectories(directory);
        write(file, layout(setup));
      }
      return directory;
    } catch (FileAlreadyExistsException e) {
      throw new UserException(key + " " + text + ": " + e.getFile() + " is a file, not a directory");
    } catch (IOException e) {
      throw new UserException(key + " " + text + " cannot be used: " + reason(e));
    }
  }

  private static SequencedMap<String, String> layout(StoreSetup setup) {
    Configuration settings = setup.settings();
    SequencedMap<String, String> layout = new LinkedHashMap<>();
    layout.put(StoreProperties.TARGET, setup.settings().target().isBare() ? "engine" : "cluster");
    layout.put(StoreProperties.ENGINE, setup.factory().name());
    layout.put("storage", settings.text("storage"));
    if (!setup.settings().target().isBare()) {
      for (String key : List.of("cluster.nodes", "cluster.replicas", "cluster.virtualNodes", MODE)) {
        layout.put(key, settings.text(key));
      }
    }
    return layout;
  }

  private static void write(Path file, SequencedMap<String, String> layout) throws IOException {
    List<String> lines = new ArrayList<>(List.of(FORMAT + "=" + VERSION));
    layout.forEach((key, text) -> lines.add(key + "=" + text));
    Files.write(file, lines);
  }

  private static void check(String directory, Path path, StoreSetup setup) throws IOException {
    Properties loaded = new Properties();
    try (Reader reader = Files.newBufferedReader(path.resolve(FILE))) {
      loaded.load(reader);
    }
    if (!loaded.getProperty(FORMAT, "").equals(VERSION)) {
      throw new UserException(directory + " was loaded by another version of this client; load into another directory");
    }
    layout(setup).forEach((key, text) -> {
      // Earlier releases did not record the mode. It comes last, so the engine and storage are known to be right.
      String then = key.equals(MODE) && !loaded.containsKey(MODE)
          ? StoredMode.of(setup, path).text()
          : loaded.getProperty(key, "");
      if (!then.equals(text)) {
        String name = StoreProperties.PREFIX + key;
        throw new UserException(name + " is " + text + ", but " + directory + " was loaded with " + then + "; add -p "
            + name + "=" + then + ", or give another directory");
      }
    });
  }

  private static boolean isEmpty(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.allMatch(entry -> entry.endsWith("lost+found"));
    }
  }

  private static String reason(IOException e) {
    return e instanceof FileSystemException failure && failure.getReason() != null
        ? failure.getReason()
        : e.getClass().getSimpleName() + ": " + e.getMessage();
  }
}
