package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.UserException;

class PluginsOptionTest {
  @ParameterizedTest
  @ValueSource(strings = {"engines", "settings", "run tour --plan", "rerun r", "advise --plan --data 1GB --memory 1GiB",
      "cluster", "node n", "crash --engine leveled", "sim", "dump f", "results pack r r.zip"})
  void everyCommandThatNamesAnEngineLoadsThemFirst(String command, @TempDir Path directory) {
    Path missing = directory.resolve("missing.jar");
    StringWriter told = new StringWriter();
    String[] arguments =
        Stream.concat(Stream.of(command.split(" ", -1)), Stream.of("--plugins", missing.toString()))
            .toArray(String[]::new);

    assertThat(RumbenchCommand.execute(new PrintWriter(told, true), arguments)).isEqualTo(UserException.BAD_INPUT);
    assertThat(told.toString()).hasLineCount(1).contains(missing + " does not exist");
  }

  @Test
  void anEmptyEntryIsNotTheWorkingDirectory() {
    StringWriter told = new StringWriter();
    assertThat(RumbenchCommand.execute(new PrintWriter(told, true), "engines", "--plugins", ""))
        .isEqualTo(UserException.BAD_INPUT);
    assertThat(told.toString()).contains("empty entry");
  }
}
