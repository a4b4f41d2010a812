package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.storage.system.ScratchFile;

class CalibrateCommandTest {
  private final StringWriter output = new StringWriter();
  @TempDir private Path directory;
  private Path disk;

  /// The system's temporary directory may be in memory.
  @BeforeEach
  void createDirectoryOnDisk() throws IOException {
    disk = Files.createDirectories(Path.of("target", directory.getFileName() + "-disk"));
  }

  private int execute(String... arguments) {
    return RumbenchCommand.execute(new PrintWriter(output, true), arguments);
  }

  @Test
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void writesSettingsThatARunAcceptsAndLeavesNothingElse() throws IOException {
    Path settings = directory.resolve("my disk.args");
    Path experiment = Files.writeString(directory.resolve("e.yaml"), "question: How fast?\ndesigns: [leveled]\n");

    assertThat(execute("calibrate", disk.toString(), "--seconds=0.1", "--size-mib=2", "--out=" + settings))
        .as("%s", output).isZero();

    assertThat(disk).isEmptyDirectory();
    assertThat(output.toString()).containsPattern("read p99.* [+-]\\d+ %").contains("'@" + settings + "'");
    assertThat(settings).content().containsPattern("--set device.readIops=[1-9]");
    assertThat(execute("run", experiment.toString(), "@" + settings, "--plan")).as("%s", output).isZero();
  }

  @Test
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void theScratchFileHasNoNameThatAKilledProcessCouldLeave() throws IOException {
    try (ScratchFile file = new ScratchFile(disk)) {
      file.write(0, ScratchFile.buffer(4096));
      assertThat(disk).isEmptyDirectory();
    }
  }

  @ParameterizedTest
  @CsvSource({
      "absent, new, --seconds=1, absent is not a writable directory",
      "., old, --seconds=1, already exists",
      "., absent/new, --seconds=1, name another file with --out",
      "., new, --seconds=NaN, is not a duration",
      "., new, --size-mib=0, must be at least 1"})
  void refusesBadInputInOneLineBeforeMeasuring(String dir, String out, String option, String message)
      throws IOException {
    Path old = Files.writeString(directory.resolve("old"), "kept");

    assertThat(execute("calibrate", disk.resolve(dir).toString(), "--out=" + directory.resolve(out), option))
        .isEqualTo(2);

    assertThat(output.toString()).contains(message).hasLineCount(1);
    assertThat(old).hasContent("kept");
    assertThat(directory.resolve("new")).doesNotExist();
    assertThat(disk).isEmptyDirectory();
  }

  @Test
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void refusesAScratchFileThatWouldFillTheDisk() throws IOException {
    refusesBadInputInOneLineBeforeMeasuring(".", "new", "--size-mib=2000000000", "is over half of the");
  }
}
