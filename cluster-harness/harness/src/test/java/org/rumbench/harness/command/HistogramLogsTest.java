package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.GoldenRun;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;

/// The histogram logs of new runs suit other tools, and those of earlier releases still suit ours.
class HistogramLogsTest {
  private static final String EXPERIMENT = """
      name: logs
      question: Can other tools read the logs?
      designs: [bitcask]
      settings:
        target: simulated
        floor: false
        workload: {records: 100, overwrites: 0}
        cluster: {readQuorum: 3, writeQuorum: 3}
        run: {rate: 50, seconds: 4}
      phases: [run]
      faults:
        - {kind: kill, node: 1, at: 1, for: 1}
      """;

  @TempDir private Path directory;

  private static void execute(String... arguments) {
    StringWriter terminal = new StringWriter();
    assertThat(RumbenchCommand.execute(new PrintWriter(terminal, true), arguments)).as("%s", terminal).isZero();
  }

  @Test
  @Tag("deep")
  void theLogsOfAClusterWithFailedRequestsAreReadableAndShareATimeBase() throws IOException {
    Path file = Files.writeString(directory.resolve("logs.yaml"), EXPERIMENT);
    Path out = directory.resolve("run");

    execute("run", file.toString(), "--out", out.toString());

    StoredRun run = RunStore.load(out);
    assertThat(out).isDirectoryContaining("glob:**.not_ok.probe.hlog");
    HistogramLogChecks.assertReadable(run);
    HistogramLogChecks.assertOneTimeBase(run);
  }

  @Test
  void aRunWithTaggedLogsCanBePackedAndVerified() throws IOException {
    Path run = GoldenRun.unpack("node-loss", directory);
    Path archive = directory.resolve("packed.zip");
    assertThat(run.resolve("bitcask_r1.run.hiccup.probe.hlog")).content().contains("Tag=HICCUP");

    execute("results", "pack", run.toString(), archive.toString());

    assertThat(RunChecks.verify(RunArchive.unpack(archive, directory.resolve("unpacked")))).isEmpty();
  }
}
