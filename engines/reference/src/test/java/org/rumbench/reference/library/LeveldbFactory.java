package org.rumbench.reference.library;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// The design `native` with the LevelDB example. A test that needs it is skipped without a compiler and the header.
public final class LeveldbFactory extends ExampleFactory {
  /// The example as it is.
  public static Path build() {
    return build("leveldb", "", "");
  }

  /// The example whose compactions nothing waits for.
  public static Path withoutPending() {
    return build("hiding", "int rumbench_pending(", "int other_pending(");
  }

  /// The example with other statements in `rumbench_pending`.
  static Path withPending(String name, String statements) {
    String head = "int rumbench_pending(void *opened) {";
    return build(name, head, head + statements);
  }

  private static Path build(String name, String text, String replacement) {
    assumeTrue(Files.exists(Path.of("/usr/include/leveldb/c.h")) && Files.exists(Path.of("/usr/bin/cc")),
        "needs cc and LevelDB");
    return compile(EXAMPLE, "leveldb", name, text, replacement);
  }

  @Override
  public Map<String, String> miniature() {
    return Map.of("library", build().toString(), "options", "write_buffer_size=64k,max_file_size=1m");
  }
}
