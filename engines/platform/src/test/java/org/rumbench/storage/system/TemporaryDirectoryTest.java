package org.rumbench.storage.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryDirectoryTest {
  @TempDir
  private Path directory;

  @Test
  void anUnusableOneIsNamedWithTheRemedy() throws IOException {
    Path absent = directory.resolve("absent");
    Path file = Files.createFile(directory.resolve("file"));

    assertThatThrownBy(() -> new TemporaryDirectory(absent).newFile("a", ".tmp"))
        .hasMessageContaining(absent + " does not exist; set TMPDIR");
    assertThatThrownBy(() -> new TemporaryDirectory(file).newDirectory("a"))
        .hasMessageContaining(file + " cannot be written; set TMPDIR");
  }

  @Test
  void theProbeForNoexecLeavesNothing() {
    new TemporaryDirectory(directory).requireExecutable("a library");

    assertThat(directory).isEmptyDirectory();
  }
}
