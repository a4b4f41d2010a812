package org.rumbench.harness.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.result.Directories;
import org.rumbench.result.RunStore;

/// The directory of a run's prepared stores. It outlives an unfinished run, so a hidden file beside the run names it.
///
/// @param run where the run is published
record StoreDirectory(Path run) {
  static final String PREFIX = "rumbench-prepared-";
  private static final String SUFFIX = ".prepared";
  /// Names the run in turn, so that a copied or edited pointer deletes nothing.
  private static final String OWNER = "run";

  /// Those of the runs in a directory that are not running.
  static List<StoreDirectory> leftIn(Path runs) throws IOException {
    List<StoreDirectory> found = new ArrayList<>();
    if (!Files.isDirectory(runs)) {
      return found;
    }
    try (Stream<Path> files = Files.list(runs)) {
      for (String file : files.map(each -> each.getFileName().toString()).sorted().toList()) {
        String name = file.replaceFirst("^\\.(.+)\\" + SUFFIX + "$", "$1");
        if (!name.equals(file) && !new RunStore(runs).isRunning(name)) {
          found.add(new StoreDirectory(runs.resolve(name)));
        }
      }
    }
    return found;
  }

  Optional<Path> find() throws IOException {
    if (!Files.isRegularFile(pointer())) {
      return Optional.empty();
    }
    Path directory = Path.of(Files.readString(pointer()));
    Path owner = directory.resolve(OWNER);
    return Files.isRegularFile(owner) && Files.readString(owner).equals(pointer().toRealPath().toString())
        ? Optional.of(directory)
        : Optional.empty();
  }

  /// Creates it in `parent`, unless it exists.
  Path open(Path parent) throws IOException {
    Optional<Path> existing = find();
    if (existing.isPresent()) {
      return existing.get();
    }
    Path directory = Files.createTempDirectory(parent, PREFIX).toAbsolutePath();
    Files.writeString(pointer(), directory.toString());
    Files.writeString(directory.resolve(OWNER), pointer().toRealPath().toString());
    return directory;
  }

  long sizeBytes() throws IOException {
    Optional<Path> directory = find();
    return directory.isPresent() ? Directories.sizeBytes(directory.get()) : 0;
  }

  void delete() throws IOException {
    Optional<Path> directory = find();
    if (directory.isPresent()) {
      Directories.delete(directory.get());
    }
    Files.deleteIfExists(pointer());
  }

  private Path pointer() {
    return run.resolveSibling("." + run.getFileName() + SUFFIX);
  }
}
