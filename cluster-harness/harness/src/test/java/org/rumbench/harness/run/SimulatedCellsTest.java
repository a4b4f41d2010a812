package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.result.Cell;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

@Tag("deep")
@Tag(JvmGuard.FORKS)
final class SimulatedCellsTest {
  /// The second design of each point takes its rate from the first.
  private static final String EXPERIMENT = """
      designs: [leveled, bitcask]
      settings:
        {target: simulated, device: nvme, floor: false, jvm: {heapMiB: 256, compiler: c1}, max.operations: 300,
         workload.overwrites: 1, run: {commonShare: 0.01, seconds: 1}}
      phases: [max, run]
      sweep: {workload.records: [100, 200]}
      """;

  @TempDir private Path directory;
  private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();
  private final AtomicReference<ExperimentRun> running = new AtomicReference<>();

  /// Interrupts the run when it prints `stopAt`.
  private int run(String name, Map<String, String> given, String stopAt) throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("x.yaml"), EXPERIMENT);
    running.set(new ExperimentRun(new Home(directory), "test", new PrintStream(terminal, true, StandardCharsets.UTF_8) {
      @Override
      public void println(String line) {
        super.println(line);
        if (line.contains(stopAt)) {
          running.get().interrupt();
        }
      }
    }));
    int status = running.get().run(file.toString(), given, directory.resolve(name));
    assertThat(RunChecks.verify(directory.resolve(name))).as("%s", terminal).isEmpty();
    return status;
  }

  @Test
  void aSharedJvmGivesTheResultsOfSeparateOnes() throws IOException, InterruptedException {
    assertThat(run("shared", Map.of(), "never")).as("%s", terminal).isZero();
    assertThat(terminal.toString(StandardCharsets.UTF_8)).containsPattern("simulated ones \\d+ at a time")
        .doesNotContain("runs again");
    assertThat(run("separate", Map.of("jvm.shared", "false"), "never")).isZero();

    for (String file : new String[] {RunStore.SUMMARY_FILE, RunStore.TIMELINE_FILE, RunStore.EVENTS_FILE}) {
      assertThat(directory.resolve("shared").resolve(file))
          .hasSameTextualContentAs(directory.resolve("separate").resolve(file));
    }
  }

  /// Every cell records that rate, since a resumed run may lack the cell that chose it.
  ///
  /// Nightly, because it makes several runs. The test above also compares shared cells with separate ones, at a common
  /// rate.
  @Test
  @Tag("nightly")
  void cellsThatStartAtAnAnnouncedRateHaveTheResultsOfThoseThatWait() throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("ladder.yaml"), """
        designs: [wisckey, bitcask]
        settings:
          {target: simulated, device: cloud, jvm: {heapMiB: 256, compiler: c1}, memory.budgetMiB: 2,
           cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1},
           workload: {records: 500, overwrites: 0, ycsb: {fieldcount: 1, fieldlength: 10000}},
           ladder: {target: 20ms, fitDevice: true, steps: common}}
        phases: [{name: probe, arrival: closed, seconds: 1}, {name: run, commonShare: 1, seconds: 4}]
        """);
    PrintStream output = new PrintStream(terminal, true, StandardCharsets.UTF_8);
    for (String isShared : List.of("true", "false")) {
      assertThat(new ExperimentRun(new Home(directory), "test", output)
          .run(file.toString(), Map.of("jvm.shared", isShared), directory.resolve(isShared)))
          .as("%s", terminal).isZero();
    }

    RunRecord record = RunStore.load(directory.resolve("true")).record();
    assertThat(record.cells()).map(cell -> CommonRate.ofStudy(cell, CommonRate.BASE).orElseThrow()).hasSize(2)
        .containsOnly(Double.valueOf(record.provenance().configuration().getOrDefault(CommonRate.BASE, "")));
    assertThat(directory.resolve("true").resolve(RunStore.TIMELINE_FILE))
        .hasSameTextualContentAs(directory.resolve("false").resolve(RunStore.TIMELINE_FILE));
  }

  @Test
  void noSimulatedCellRunsBesideOneInRealTime() throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("mixed.yaml"), """
        designs: [leveled]
        repeats: 2
        settings: {floor: false, jvm: {heapMiB: 256, compiler: c1}, max.operations: 100, workload.records: 100}
        phases: [max]
        sweep: {target: [engine, simulated]}
        """);
    List<Long> processes = new ArrayList<>();
    long before = ProcessHandle.current().children().count();
    PrintStream counting = new PrintStream(terminal, true, StandardCharsets.UTF_8) {
      @Override
      public void println(String line) {
        if (line.startsWith("      load ")) {
          processes.add(ProcessHandle.current().children().count() - before);
        }
      }
    };

    new ExperimentRun(new Home(directory), "test", counting).run(file.toString(), Map.of(), directory.resolve("run"));

    assertThat(terminal.toString(StandardCharsets.UTF_8))
        .containsSubsequence("engine_r1", "simulated_r1", "engine_r2", "simulated_r2");
    assertThat(processes).hasSize(4).allMatch(count -> count <= 1);
  }

  @Test
  void anInterruptLeavesNothingOfTheCellsThatRanAhead() throws IOException, InterruptedException {
    assertThat(run("run", Map.of("run.seconds", "100000"), "      throughput ")).isEqualTo(ExperimentRun.INTERRUPTED);

    Cell first = RunStore.load(directory.resolve("run")).record().cells().getFirst();
    assertThat(first.isComplete()).isFalse();
    assertThat(first.phase("max")).isPresent();
    try (Stream<Path> files = Files.list(directory.resolve("run"))) {
      assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.contains("_r1")))
          .isNotEmpty().allMatch(name -> name.startsWith(first.id()));
    }
  }
}
