package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunStore;

/// A reader can tell which build made a result, and whether the file from which users plot was edited.
class EditedSummaryTest {
  private static final String NOT_CHECKED = "summary.csv was not checked";

  private final String home = System.getProperty("rumbench.home");

  @TempDir private Path directory;
  private Path run = Path.of("");
  private Path archive = Path.of("");

  /// Only a checkout unpacks archives below itself.
  @BeforeEach
  void unpackAnOlderRun() throws IOException {
    Files.createFile(directory.resolve("pom.xml"));
    System.setProperty("rumbench.home", directory.toString());
    archive = Files.copy(Path.of("src/test/resources/golden/packed-points-v1.zip"), directory.resolve("run.zip"));
    run = RunArchive.unpack(archive, directory.resolve("runs"));
  }

  @AfterEach
  void restoreTheHome() {
    System.getProperties().compute("rumbench.home", (_, _) -> home);
  }

  @Test
  void theVersionNamesTheCommitOfAPackage() throws IOException {
    Files.delete(directory.resolve("pom.xml"));
    Files.writeString(directory.resolve("build.properties"), "commit=136c2e15\nhasChanges=true\n");

    assertThat(output(0, "--version")).isEqualTo("rumbench 0.1.0, commit 136c2e15 with uncommitted changes\n");
  }

  @Test
  void anOlderArchiveIsSoundWithoutThatCheck() {
    assertThat(output(0, "verify " + archive)).contains(NOT_CHECKED, "sound: ");
  }

  @Test
  void anArchiveThatWasEditedAfterPackingFails() throws IOException {
    output(0, "results pack " + run + " " + archive);
    assertThat(output(0, "verify " + archive)).startsWith("sound: " + archive);

    try (FileSystem zip = FileSystems.newFileSystem(archive)) {
      edit(zip.getPath(RunStore.SUMMARY_FILE));
    }

    assertThat(output(1, "verify " + archive)).contains("digest: summary.csv: ").doesNotContain("sound");
    // This regenerates the summary in the unpacked copy, but not in the archive.
    output(0, "report " + archive);
    output(1, "verify " + archive);
    output(1, "results pack " + archive + " " + directory.resolve("again.zip"));
  }

  @Test
  void aDirectoryThatWasEditedIsNotPackedUntilItsSummaryIsRegenerated() throws IOException {
    output(0, "report " + run);
    edit(run.resolve(RunStore.SUMMARY_FILE));

    assertThat(output(1, "results pack " + run + " " + archive)).contains("./rumbench report");
    output(0, "report " + run);
    assertThat(output(0, "verify " + run)).doesNotContain(NOT_CHECKED);
  }

  /// Returns what the command printed.
  private static String output(int status, String line) {
    ByteArrayOutputStream told = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(told, true, UTF_8));
    try {
      int actual = RumbenchCommand.execute(new PrintWriter(told, true, UTF_8), line.split(" ", -1));
      assertThat(actual).as("%s: %s", line, told).isEqualTo(status);
      return told.toString(UTF_8);
    } finally {
      System.setOut(before);
    }
  }

  private static void edit(Path summary) throws IOException {
    Files.writeString(summary, Files.readString(summary).replaceFirst("[1-9]\\.", "0."));
  }
}
