package org.rumbench.harness.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.machine.Home;

class OverloadEndingTest {
  @TempDir private Path directory;

  /// The answer is about a count, so none of its warnings names the overload.
  @Test
  @Tag("deep")
  void aRunThatExitsWithThreeSaysWhy() throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("own.yaml"), """
        designs: [bitcask]
        answer: {metrics: [engine-write]}
        timings: false
        settings:
          target: simulated
          cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
          cpu.taskMicros: 1000
          workload.records: 100
        phases: [{name: rush, rate: 600, seconds: 1}]
        """);
    Path out = directory.resolve("run");
    ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    ExperimentRun run = new ExperimentRun(new Home(directory), "run", new PrintStream(terminal, true, UTF_8));
    run.setBrief(true);
    String reason = "OVERLOADED (exit code 3) bitcask: phase rush answered";

    assertThat(run.run(file.toString(), Map.of(), out)).isEqualTo(ExperimentRun.OVERLOADED);
    assertThat(terminal.toString(UTF_8)).contains(reason);

    terminal.reset();
    assertThat(run.resume(out.toString(), null, Map.of())).isEqualTo(ExperimentRun.OVERLOADED);
    assertThat(terminal.toString(UTF_8)).contains("is complete", reason);
  }
}
