package org.rumbench.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/// The empty file `store.generation-ID`, which gets a new random name whenever a store has opened or closes.
///
/// Renaming is atomic, so a store has at most one such file after any kill or failure. A backup that is copied over
/// the store replaces the manifests and the [Inventory], but it cannot replace this file, and brings a second one.
final class Generation {
  static final String PREFIX = "store.generation-";

  private Generation() {}

  /// The names of these files in a store's directory, sorted; none if only earlier releases have opened it.
  static List<String> namesIn(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.map(entry -> String.valueOf(entry.getFileName())).filter(name -> name.startsWith(PREFIX))
          .sorted().toList();
    }
  }

  /// Gives the file a new name, or creates it. That is durable on return.
  static void renew(Path directory) throws IOException {
    List<String> names = namesIn(directory);
    // A counter would repeat its values in a store that was restored.
    Path next = directory.resolve(PREFIX + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()));
    try {
      if (names.isEmpty()) {
        Files.createFile(next);
      } else {
        Files.move(directory.resolve(names.getFirst()), next, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException full) {
      // A store must open even on a disk that has no room for another name.
      return;
    }
    StoreDirectory.fsync(directory);
  }
}
