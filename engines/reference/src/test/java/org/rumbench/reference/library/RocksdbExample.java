package org.rumbench.reference.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Builds the RocksDB example with its Makefile. A test that needs it is skipped without the tools and the header.
public final class RocksdbExample {
  private static final Path EXAMPLE = Path.of("../example-native");
  private static final String SOURCE = "rocksdb_engine.c";
  private static final Map<String, Path> BUILT = new ConcurrentHashMap<>();

  private RocksdbExample() {}

  /// The example as it is.
  public static Path build() {
    return build("base", "", "");
  }

  /// A fork that has other names for three of RocksDB's: the options `fork_buffer_bytes` and `fork_ratio`, of which the
  /// latter is a member of `compaction_options_universal`, and the filter `fork.Ribbons`.
  public static Path withOwnNames() {
    return build("named", "rocksdb_get_options_from_string(defaults, text, options, &error);", """
        const char *names[][2] = {
            {"fork_buffer_bytes", "write_buffer_size"}, {"fork_ratio", "size_ratio"}, {"fork.Ribbons", "ribbonfilter"}};
        char *own = strdup(text);
        for (int i = 0; i < 3; i++) {
          char *found = strstr(own, names[i][0]);
          if (found) memcpy(found, names[i][1], strlen(names[i][1]));
        }
        rocksdb_get_options_from_string(defaults, own, options, &error);
        free(own);
        """);
  }

  /// A library that has RocksDB read the text of `options` itself.
  public static Path readingItsOwnOptions() {
    return build("unchecked", "int rumbench_open_rocksdb(", "int rumbench_open(");
  }

  private static Path build(String name, String text, String replacement) {
    assumeTrue(Stream.of("/usr/include/rocksdb/c.h", "/usr/bin/cc", "/usr/bin/make").map(Path::of)
        .allMatch(Files::exists), "needs cc, make and RocksDB");
    return BUILT.computeIfAbsent(name, _ -> {
      try {
        Path directory = Files.createTempDirectory(Path.of("target"), "rocksdb").toAbsolutePath();
        for (String file : List.of("Makefile", "rumbench_engine.h")) {
          Files.copy(EXAMPLE.resolve(file), directory.resolve(file));
        }
        String source = Files.readString(EXAMPLE.resolve(SOURCE));
        assertThat(source).contains(text);
        Files.writeString(directory.resolve(SOURCE), source.replace(text, replacement));
        Process make = new ProcessBuilder("make", "-C", directory.toString(), "rocksdb", "NAME=" + name)
            .redirectErrorStream(true).start();
        String output = new String(make.getInputStream().readAllBytes(), UTF_8);
        assertThat(make.onExit().join().exitValue()).as(output).isZero();
        return directory.resolve("target/lib" + name + ".so");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }
}
