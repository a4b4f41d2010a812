package org.rumbench.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A failure can be replayed only if its seed came from [Seeds].
class SeedSourcesTest {
  private static final Path CHECKOUT = Path.of("../..");
  private static final Pattern UNSEEDED = Pattern.compile(
      "get(Long|Integer|Property)\\(\"seed\"|new (Splittable)?Random\\((\\)|System\\.)|(?i:seed) = System\\.");

  @Test
  void everyTestTakesItsSeedFromSeeds() throws IOException {
    List<Path> modules;
    try (Stream<Path> paths = Files.walk(CHECKOUT, 2)) {
      modules = paths.map(path -> path.resolve("src/test/java")).filter(Files::isDirectory).toList();
    }
    assertThat(modules).hasSizeGreaterThan(10);
    for (Path module : modules) {
      try (Stream<Path> files = Files.walk(module)) {
        for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
          assertThat(UNSEEDED.matcher(Files.readString(file)).results().map(MatchResult::group))
              .as("take the seed of %s from Seeds", file).isEmpty();
        }
      }
    }
  }
}
