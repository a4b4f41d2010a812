package org.rumbench.study.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.harness.run.PlanText;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.study.Studies;

class RepairStudyTest {
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");

  @TempDir private Path directory;

  private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();

  /// Runs an experiment of one cell, and returns the study's observations.
  private Map<String, Double> run(String experiment, Map<String, String> settings)
      throws IOException, InterruptedException {
    Path out = directory.resolve("run");
    new ExperimentRun(new Home(directory), "test", new PrintStream(terminal, true, StandardCharsets.UTF_8))
        .run(Files.writeString(directory.resolve("repair.yaml"), experiment).toString(), settings, out);
    assertThat(RunChecks.verify(out)).isEmpty();
    RunRecord record = RunStore.load(out).record();
    assertThat(Studies.verify(record)).isEmpty();
    Cell cell = record.cells().getFirst();
    assertThat(cell.marks()).map(Mark::kind).as("%s", cell.marks())
        .doesNotContain(MarkKind.FAILED, MarkKind.MISSED_WRITES, MarkKind.COPIES_DIFFER);
    return Objects.requireNonNull(Objects.requireNonNull(cell.studies()).get(RepairStudy.NAME)).observations();
  }

  @Tag("deep")
  @ParameterizedTest
  @ValueSource(strings = {"simulated", "embedded"})
  void bothWaysDeliverExactlyTheMissedRecords(String target) throws IOException, InterruptedException {
    String experiment = Files.readString(EXPERIMENTS.resolve("repair-cost.yaml")).split("points:", -1)[0];

    Map<String, Double> seen = run(experiment, Map.of("target", target, "engines", "bitcask", "run.rate", "200",
        "workload.records", "500", "repair.missedPercents", "0,10", "repair.windowMillis", "10",
        "cluster.timeoutMillis", "30000", "jvm.heapMiB", "256"));

    assertThat(seen).containsAllEntriesOf(Map.of("repair.records@merkle-10", 50.0, "repair.records@hints-10", 50.0,
        "repair.records@merkle-0", 0.0, "repair.passes@merkle-0", 3.0, "repair.diverged-keys", 0.0));
    for (String key : List.of("read@merkle-10", "sent-records@merkle-10", "written@merkle-10", "sent@hints-10",
        "written-payload@merkle-10")) {
      assertThat(seen.get("repair." + key)).as("%s: 50 records of 1 kB", key).isBetween(0.05, 0.06);
    }
    assertThat(terminal.toString(StandardCharsets.UTF_8)).contains("One pass over a replica read 0 MB in bitcask.");
  }

  @Tag("deep")
  @Test
  void periodicRoundsUnderWritesAreReported() throws IOException, InterruptedException {
    Map<String, Double> seen = run("""
        designs: [leveled]
        settings: {target: simulated, workload: {records: 300, overwrites: 0}, run: {rate: 300, seconds: 4}}
        phases: [run]
        """, Map.of("cluster.repairSeconds", "1", "jvm.heapMiB", "256"));

    assertThat(seen.get("repair.rounds")).isBetween(3.0, 5.0);
    assertThat(seen.get("repair.read")).isGreaterThan(2);
    assertThat(seen.get("repair.records")).as("only writes that were in flight").isLessThan(10);
    assertThat(terminal.toString(StandardCharsets.UTF_8)).contains("Trees sent", "Keys and values written");
  }

  @Test
  void planningRejectsWhatWouldFalsifyTheCounts() {
    ExperimentFile file = ExperimentFile.find("repair-cost", EXPERIMENTS);
    Map.of("repair.missedPercents", "1,101", "cluster.readRepair", "async", "cluster.repairSeconds", "5",
        "workload.distribution", "uniform", "cluster.hintMiB", "0", "cluster.repairLeaves", "9999999",
            "cluster.purgeIntervalSeconds", "5")
        .forEach((key, value) -> assertThatThrownBy(() -> ExperimentPlan.of(file, Map.of(key, value), Engines.all()))
            .isInstanceOf(UserException.class).hasMessageContaining(key));
  }

  @Test
  void thePlanDescribesTheLoadThatRuns() {
    ExperimentPlan plan = ExperimentPlan.of(ExperimentFile.find("repair-cost", EXPERIMENTS), Map.of(), Engines.all());

    assertThat(String.join("\n", PlanText.lines(plan))).doesNotContain("100 % update")
        .contains("workload: reads only", "until the last catch-up ends", "misses 0, 0.1, 1, 10 % of the keys");
  }
}
