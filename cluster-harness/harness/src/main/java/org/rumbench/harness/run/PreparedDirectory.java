package org.rumbench.harness.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
record PreparedDirectory(Path run) {
  static final String PREFIX = "rumbench-prepared-";
  private static final String SUFFIX = ".prepared";
  /// The file with the start time of the run that made the stores, which all attempts at that run share.
  private static final String OWNER = ".owner";
  private static final int MAX_PATH_BYTES = 4096;

  /// Those of the runs in a directory that are not running.
  static List<PreparedDirectory> leftIn(Path runs) throws IOException {
    List<PreparedDirectory> found = new ArrayList<>();
    if (!Files.isDirectory(runs)) {
      return found;
    }
    try (Stream<Path> files = Files.list(runs)) {
      for (String file : files.map(each -> each.getFileName().toString()).sorted().toList()) {
        String name = file.replaceFirst("^\\.(.+)\\" + SUFFIX + "$", "$1");
        PreparedDirectory each = new PreparedDirectory(runs.resolve(name));
        if (!name.equals(file) && each.named().isPresent() && !new RunStore(runs).isRunning(name)) {
          found.add(each);
        }
      }
    }
    return found;
  }

  Optional<Path> find() throws IOException {
    return named().filter(Files::isDirectory);
  }

  /// Empty unless the pointer is ours: it has the path of a directory with our kind of name.
  private Optional<Path> named() throws IOException {
    if (!Files.isRegularFile(pointer()) || Files.size(pointer()) > MAX_PATH_BYTES) {
      return Optional.empty();
    }
    String text = new String(Files.readAllBytes(pointer()), StandardCharsets.UTF_8);
    return Optional.of(text).filter(path -> path.matches("[^\\x00]*/" + PREFIX + "\\d+")).map(Path::of);
  }

  /// Creates it in `parent` for the run that began at `startTime`, unless it exists.
  Path open(Path parent, String startTime) throws IOException {
    Optional<Path> existing = find();
    if (existing.isPresent()) {
      return existing.get();
    }
    Path directory = Files.createTempDirectory(parent, PREFIX).toAbsolutePath();
    Files.writeString(directory.resolve(OWNER), startTime);
    Files.writeString(pointer(), directory.toString());
    return directory;
  }

  /// Deletes the stores of any other run that has had this name.
  void deleteUnlessOf(String startTime) throws IOException {
    Path owner = find().map(directory -> directory.resolve(OWNER)).filter(Files::isRegularFile).orElse(null);
    if (owner == null || !Files.readString(owner).equals(startTime)) {
      delete();
    }
  }

  long sizeBytes() throws IOException {
    Optional<Path> directory = find();
    return directory.isPresent() ? Directories.sizeBytes(directory.get()) : 0;
  }

  void delete() throws IOException {
    Optional<Path> directory = named();
    if (directory.isPresent()) {
      Directories.delete(directory.get());
      Files.deleteIfExists(pointer());
    }
  }

  private Path pointer() {
    return run.resolveSibling("." + run.getFileName() + SUFFIX);
  }
}
