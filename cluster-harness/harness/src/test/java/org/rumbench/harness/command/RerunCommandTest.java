package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.planner.RunInputs;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunStore;

/// `rerun --plan` of a golden record of another commit.
class RerunCommandTest {
  @TempDir
  private Path directory;

  private Path unpacked() throws IOException {
    return RunArchive.unpack(Path.of("src/test/resources/golden/packed-points-v1.zip"), directory);
  }

  private String planOf(Path run) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    new ExperimentRun(new Home(directory), "test", new PrintStream(text, true, StandardCharsets.UTF_8))
        .printRerunPlan(run, null, Map.of());
    return text.toString(StandardCharsets.UTF_8);
  }

  @Test
  void storedRetiredSettingsAreDropped() throws IOException {
    Path run = unpacked();
    String plain = planOf(run);
    Path inputs = run.resolve(RunInputs.FILE);
    Files.writeString(inputs, Files.readString(inputs)
        .replace("\nset:\n", "\nset:\n  memory.fitKeys: 'false'\n  sweep.separately: 'true'\n")
        .replace("\n  settings:\n", "\n  settings:\n    cluster.maxReadLanes: '3'\n    requestsFirst: 'true'\n")
        .replace("\n      settings:\n", "\n      settings:\n        memory: {fitValues: 'false'}\n"));

    assertThat(inputs).content().contains("fitKeys", "maxReadLanes", "requestsFirst", "fitValues");
    assertThat(planOf(run)).contains("experiment: quorum-tail").isEqualTo(plain);
  }

  @Test
  void adviseRefusesARetiredSettingToo() {
    StringWriter text = new StringWriter();
    String[] words = "advise --workload a --data 1GB --memory 1GiB --plan --set memory.fitKeys=false".split(" ", -1);

    assertThat(RumbenchCommand.execute(new PrintWriter(text, true), words)).isEqualTo(2);
    assertThat(text.toString()).contains("no longer exists", "CHANGELOG.md");
  }

  @Test
  void oneLineNamesTheCommitForAnExactRepeat() throws IOException {
    Path run = unpacked();
    String commit = RunStore.load(run).record().provenance().commit();

    assertThat(planOf(run).lines()).filteredOn(line -> line.contains("check out")).singleElement().asString()
        .endsWith("to repeat it exactly, check out " + commit);
  }

  @Test
  void theCommitOfThisBuildIsNotNamed() throws IOException {
    Path run = unpacked();
    String commit = RunStore.load(run).record().provenance().commit();
    Files.writeString(directory.resolve("build.properties"), "commit=" + commit);

    assertThat(planOf(run)).contains("rerun of").doesNotContain("check out");
  }
}
