package org.rumbench.ycsb;

import java.nio.file.Path;
import java.util.Properties;
import org.rumbench.harness.UserException;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.store.LayoutFile;

/// Where the data files are, between the process that loads and those that run. Its [LayoutFile] is `ycsb.properties`.
final class DataDirectory {
  static final String FILE = "ycsb.properties";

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
    Path file = directory.resolve(FILE);
    if (LayoutFile.exists(file)) {
      check(LayoutFile.read(file, key + " " + text), text, directory, setup);
    } else if (isLoading) {
      LayoutFile.create(file, setup, key + " " + text);
    } else {
      throw new UserException(key + " " + text + " has no data of this client; run it with -load first");
    }
    return directory;
  }

  private static void check(Properties loaded, String directory, Path path, StoreSetup setup) {
    LayoutFile.layout(setup).forEach((key, text) -> {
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
}
