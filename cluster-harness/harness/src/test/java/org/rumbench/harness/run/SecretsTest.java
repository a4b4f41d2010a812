package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.harness.Main;
import org.rumbench.harness.cell.HostProfiler;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.system.JvmFlags;

/// Plants a secret in workload properties, the command line, JVM options and the environment of a profiled run, and
/// searches every file of the run for it.
class SecretsTest {
  private static final String SECRET = "made-up-secret";

  @TempDir
  private Path directory;

  @Test
  void sweptSecretsDoNotNameTheCells() throws IOException {
    Path file = Files.writeString(directory.resolve("sweep.yaml"),
        "designs: [bitcask]\nphases: [max]\nsweep: {workload.ycsb.db.Passwd: [a, b]}");
    assertThat(ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), Map.of(), Engines.all()).cells())
        .flatExtracting(cell -> cell.sweep().values()).containsExactly("REDACTED-1", "REDACTED-2");
  }

  @Test
  @Tag("deep")
  void aProfiledRunLeadsToItsFlameGraphAndContainsNoSecret() throws Exception {
    var _ = HostProfiler.assume();
    Process process = start("max.operations=50000");
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();

    assertNoSecret();
    assertThat(directory.resolve("run")).isDirectoryContaining("glob:**.jfr");
    assertThat(Files.readString(directory.resolve("run/run.json")))
        .contains("cassandra.password", "db.passwd=REDACTED", "-Dstore.key=REDACTED", "-XX:TieredStopAtLevel=1");
    RunRecord run = RunStore.load(directory.resolve("run")).record();
    assertThat(ComparisonTable.render(run, run, RunComparison.of(run, run)))
        .contains("may differ between the runs: JDK_JAVA_OPTIONS=-Dlogin=REDACTED");

    Cell cell = run.cells().getFirst();
    String page = cell.id() + ".flame.html";
    assertThat(cell.marks()).filteredOn(mark -> mark.kind() == MarkKind.PROFILED).singleElement()
        .extracting(Mark::reason).asString().endsWith("see " + page);
    assertThat(directory.resolve("run").resolve(page)).content(StandardCharsets.UTF_8)
        .contains(">" + cell.id() + "</h1>");
    assertThat(directory.resolve("run").resolve(RunStore.REPORT_FILE)).content(StandardCharsets.UTF_8)
        .containsPattern("href=\"./[^\"]*\\.flame\\.html\"");
  }

  /// The last line that a killed JVM printed is its "Picked up JAVA_TOOL_OPTIONS".
  @Test
  @Tag("deep")
  void theFailureOfAKilledCellContainsNoSecret() throws Exception {
    Process process = start("max.seconds=600");
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      output.lines().filter(line -> line.matches("\\s+load .*op/s.*"))
          .forEach(_ -> process.children().forEach(ProcessHandle::destroyForcibly));
    }
    assertThat(process.waitFor()).isEqualTo(ExperimentRun.FAILED);

    assertNoSecret();
    assertThat(Files.readString(directory.resolve("run/run.json"))).contains("killed by signal 9");
  }

  private Process start(String bound) throws IOException {
    Path workload = Files.writeString(directory.resolve("login.properties"),
        "recordcount=500\nreadproportion=0.5\nupdateproportion=0.5\ncassandra.password=" + SECRET);
    Path experiment = Files.writeString(directory.resolve("small.yaml"), """
        designs: [bitcask]
        settings:
          target: engine
          jvm: {heapMiB: 64, gc: serial}
          workload.ycsb.mongodb.url: %1$s
        aliases:
          login: {workload.ycsb.db.login: "User={}; Password=%1$s"}
          token: {workload.ycsb.db.token: "{}"}
        points:
          only: {settings: {workload.ycsb.db.url: "Server=a; Password=%1$s", login: %1$s}}
        phases: [max]
        """.formatted(SECRET));
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(JvmFlags.REQUIRED);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), "-Drumbench.home=" + directory,
        Main.class.getName(), "run", experiment.toString(), "--profile", "--out", directory.resolve("run").toString(),
        "--details",
        "--set", bound, "--set", "token=it's " + SECRET,
        "--set", "workload.spec=" + workload, "--set", "workload.ycsb.db.passwd=" + SECRET));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(Map.of("API_TOKEN", SECRET, "JDK_JAVA_OPTIONS", "-Dlogin='me " + SECRET + "'",
        "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1\n-Dstore.key=" + SECRET));
    return builder.start();
  }

  private void assertNoSecret() throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("run"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(SECRET)).as("%s", file).isNegative();
      }
    }
  }
}
