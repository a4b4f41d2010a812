package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// `run` as an engineer's CI calls it.
@Tag("deep")
class RunGateTest {
  private static final String EXPERIMENT = """
      designs: [bitcask, leveled]
      settings:
        target: simulated
        floor: false
        engine.bitcask: {segmentBytes: 4k, mergeMinimumDeadBytes: 1k, smallSegmentBytes: 512}
        run: {rate: 200, seconds: 2}
      phases: [run]
      figures: [read-p999]
      """;

  @TempDir
  private Path directory;
  private int runs;

  private int run(String goals, String... options) throws IOException {
    Path file = Files.writeString(directory.resolve("gate.yaml"), EXPERIMENT + goals);
    return RumbenchCommand.execute(new PrintWriter(new StringWriter()), Stream.concat(
        Stream.of("run", file.toString(), "--data", "50kB", "--set", "engines=bitcask",
            "--out", directory.resolve("run-" + ++runs).toString()),
        Stream.of(options)).toArray(String[]::new));
  }

  private static String goal(int mostWrites) {
    return "goals: [{name: few writes, metric: engine-write, of: value, atMost: " + mostWrites + "}]";
  }

  @Test
  void aMissedGoalFailsTheRunOnlyOnRequest() throws IOException {
    assertThat(run(goal(1))).isZero();
    assertThat(run(goal(1), "--require-goals")).isEqualTo(1);
    assertThat(run(goal(9), "--require-goals")).isZero();
    assertThat(run("", "--require-goals")).isEqualTo(2);
    assertThat(run("", "--require-goals", "--plan")).isEqualTo(2);
  }

  @Test
  void aGoalPassesOnlyIfItWasMeasured() throws IOException {
    String loose = "goals: [{name: loose, metric: engine-write, of: value, atMost: 60}, ";
    String ofLeveled = loose + "{name: other, designs: [leveled], metric: engine-write, of: value, atMost: 60}]";
    String check = loose + "{name: check, metric: engine-write, of: value, expected: 0.1, tolerance: 10%, "
        + "source: our last release, kind: measured}]";

    assertThat(run(goal(9), "--require-goals", "--set", "workload.overwrites=0")).as("unsettled").isEqualTo(1);
    assertThat(run(ofLeveled, "--require-goals")).as("design left out").isEqualTo(1);
    assertThat(run(check, "--require-goals")).as("missed check").isEqualTo(1);
    assertThat(run(check.replace("0.1, tolerance: 10%", "3, tolerance: 90%"), "--require-goals")).isZero();
  }

  @Test
  void theWordsOfAdviseDescribeTheLoadAndAScarcePercentileSaysWhatItNeeds() throws IOException {
    assertThat(run("", "--value-bytes", "200", "--reads", "70%", "--compression", "2")).isZero();
    RunRecord run = RunStore.load(directory.resolve("run-1")).record();

    assertThat(run.provenance().configuration()).containsEntry("workload.valueCompressibility", "0.5000");
    assertThat(run.experiment().plan()).anyMatch(line -> line.contains("70 % read, 30 % update"))
        .anyMatch(line -> line.matches("records: .* of 200 B; 5[01] kB with keys"))
        .contains("values: 1 field of 200 bytes");
    assertThat(RunAnswer.of(run, List.of()).warnings())
        .anyMatch(warning -> warning.detail().contains("p99.9 needs 10,000 samples and had")
            && warning.remedy().text().matches("add --seconds \\d\\d"));
  }
}
