package org.rumbench.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.runtime.system.JvmFlags;

/// Stores for tests, their files, and programs in other JVMs.
final class StoreFixture {
  private static final String VALUE = "x".repeat(300);

  private StoreFixture() {}

  /// The design `cluster` is three nodes of `leveled`.
  static Store open(String design, Path directory) {
    return design.equals("cluster")
        ? Store.startCluster("leveled", directory, Map.of("cluster.timeoutMillis", "60000"))
        : Store.open(design, directory);
  }

  static void fill(Store store, int from, int to) {
    IntStream.range(from, to).forEach(number -> store.put("key" + number, VALUE));
  }

  /// Opens the store, and counts which of its first records it has.
  static long found(String design, Path directory, int count) {
    try (Store store = open(design, directory)) {
      return IntStream.range(0, count).filter(number -> store.get("key" + number).equals(Optional.of(VALUE))).count();
    }
  }

  /// Reads every file. Returns a hash of each by its relative path, and 0 for a directory.
  static SortedMap<Path, Integer> contents(Path directory) throws IOException {
    SortedMap<Path, Integer> contents = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.toList()) {
        int hash = Files.isDirectory(path) ? 0 : Arrays.hashCode(Files.readAllBytes(path));
        contents.put(directory.relativize(path), hash);
      }
    }
    return contents;
  }

  /// Copies a directory, and replaces the files of `target` that have the same names.
  static void copy(Path source, Path target) throws IOException {
    for (Path path : contents(source).keySet()) {
      if (Files.isDirectory(source.resolve(path))) {
        Files.createDirectories(target.resolve(path));
      } else {
        Files.copy(source.resolve(path), target.resolve(path), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  /// Deletes the file that earlier releases did not write, and that a store lacks until its first opening ends.
  static void deleteGeneration(Path directory) throws IOException {
    for (String name : Generation.namesIn(directory)) {
      Files.delete(directory.resolve(name));
    }
  }

  /// Starts `program` with a heap of 256 MiB.
  static Process start(Class<?> program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(JvmFlags.MINIMAL);
    command.addAll(List.of("--add-opens=java.base/sun.nio.ch=ALL-UNNAMED", "-Xmx256m", "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), program.getName()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  /// The output of a program that must succeed.
  static String run(Class<?> program, String... arguments) throws IOException {
    Process process = start(program, arguments);
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.onExit().join().exitValue()).as(output).isZero();
    return output;
  }
}
