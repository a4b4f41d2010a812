package org.rumbench.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PublicArchiveTest {
  @Test
  void leavesOutHiddenFilesAndSubdirectories(@TempDir Path root) throws IOException {
    Path run = Files.createDirectories(root.resolve("run/drafts")).getParent();
    for (String name : List.of("run.json", ".notes", "drafts/paper.txt")) {
      Files.writeString(root.resolve("run").resolve(name), "text");
    }
    RunArchive.packTopLevel(Objects.requireNonNull(run), root.resolve("run.zip"));
    try (ZipFile zip = new ZipFile(root.resolve("run.zip").toFile())) {
      assertThat(zip.stream().map(ZipEntry::getName)).containsExactly("run.json");
    }
  }
}
