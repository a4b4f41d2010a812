package org.rumbench.harness.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.cell.TimeForecast;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.LargeMachine;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.Phase;

/// Plans of `production-size` and the suite; none of them runs.
@ExtendWith(LargeMachine.class)
final class MachineLimitsTest {
  private static final String LARGE = "workload.records=100000000";

  private static ExperimentPlan plan(String... settings) {
    Map<String, String> given = Stream.of(settings).map(each -> each.split("=", 2))
        .collect(Collectors.toMap(each -> each[0], each -> each[1]));
    return ExperimentPlan.of(
        ExperimentFile.find("production-size", Path.of("../../workloads/experiments")), given, Engines.all());
  }

  @Test
  void heapAndDirectMemoryFollowTheRecords() {
    Configuration large = plan(LARGE).base();

    // The driver's 16 B and a tree's 26 B per record, and Bitcask's 63 B.
    assertThat(large.longOf("jvm.heapMiB") << 20).isBetween(2 * 42 * 100_000_000L, 4 * 42 * 100_000_000L);
    assertThat(large.longOf("jvm.directMiB") << 20).isGreaterThan(2 * 63 * 100_000_000L);
    assertThat(large.longOf("memory.budgetMiB")).isBetween(19_000L, 20_000L);
    assertThat(plan("workload.records=1000").base().longOf("jvm.heapMiB")).isEqualTo(1024);
  }

  @Test
  void memoryThatIsSetTooLowIsRefused() {
    assertThatThrownBy(() -> plan(LARGE, "jvm.heapMiB=1024")).isInstanceOf(UserException.class)
        .hasMessageContainingAll("jvm.heapMiB is 1,024", "100,000,000 records", "set it to");
    assertThatThrownBy(() -> plan(LARGE, "jvm.directMiB=1024")).hasMessageContaining("jvm.directMiB is 1,024");
    assertThat(plan(LARGE, "jvm.directMiB=1024", "engines=leveled").cells()).hasSize(1);
  }

  @Test
  void aMachineWithTooLittleMemoryOrTooFewOpenFilesIsRefused() {
    ExperimentPlan plan = plan(LARGE, "engines=leveled");

    new MachineLimits(64 << 10, 65_536).check(plan);
    assertThatThrownBy(() -> new MachineLimits(16 << 10, 65_536).check(plan))
        .hasMessageContainingAll("the machine has 16,384", "lower --data");
    assertThatThrownBy(() -> new MachineLimits(64 << 10, 1024).check(plan))
        .hasMessageContainingAll("limit of 1,024", "ulimit -n", "engine.leveled.tableBytes");
  }

  @Test
  void aSimulationThatCannotHoldItsFilesIsRefusedWithRemediesThatWork() {
    String[] large = {"target=simulated", "size.forecast=false", "engines=leveled", "workload.dataBytes=20GB"};
    ExperimentPlan plan = plan(large);

    assertThatThrownBy(() -> new MachineLimits(8 << 10, 65_536).check(plan))
        .hasMessageContainingAll("lower --data", "--set target=embedded").hasMessageNotContaining("jvm.heapMiB");
    String[] inSmallHeap = Stream.concat(Stream.of(large), Stream.of("jvm.heapMiB=2048")).toArray(String[]::new);
    assertThatThrownBy(() -> plan(inSmallHeap))
        .hasMessageContainingAll("the files are in the heap", "leave it out");
  }

  @Test
  void theHeapsOfNodeProcessesCount() {
    ExperimentPlan plan = plan("workload.records=1000", "engines=leveled", "size.forecast=false", "target=processes",
        "cluster.nodes=5");

    new MachineLimits(8 << 10, 65_536).check(plan);
    assertThatThrownBy(() -> new MachineLimits(6 << 10, 65_536).check(plan))
        .hasMessageContainingAll("a heap of 1,024 per JVM", "the machine has 6,144");
  }

  @Test
  void theSharedJvmHasTheHeapAndTheDirectMemoryOfTheLargestCellForEachThread() {
    PlannedCell cell = plan("workload.records=1000").cells().getFirst();
    List<PlannedCell> cells = List.of(cell, cell.with(Map.of("jvm.directMiB", "2000")));

    assertThat(ConcurrentCells.memorySettings(cells, 4))
        .isEqualTo(Map.of("jvm.heapMiB", "4096", "jvm.directMiB", "8000"));
  }

  @Test
  void aDiskThatHoldsTheRecordsButNotTheirCompactionIsRefused() {
    long freeBytes = Path.of(System.getProperty("java.io.tmpdir")).toFile().getUsableSpace();
    ExperimentPlan plan = plan("engines=size-tiered", "workload.ycsb.fieldlength=100000",
        "workload.dataBytes=" + freeBytes * 3 / 4);

    assertThatThrownBy(() -> RunDirectories.checkSpace(plan, 0)).hasMessageContainingAll("size-tiered", "at its peak");
  }

  @ParameterizedTest
  @CsvSource({"9000GB,1000000,auto,MB are free", "9000GB,1000000,off,MB free",
      "10MB,100000000,auto,MiB of memory"})
  void aPlanThatIsTooLargeIsPrintedBeforeItIsRefused(
      String data, String heapMib, String prepared, String reason, @TempDir Path directory) {
    String file = "../../workloads/experiments/ycsb-suite.yaml";
    Map<String, String> given = Map.of("engines", "leveled", "points", "a", "workload.dataBytes", data,
        "jvm.heapMiB", heapMib, "workload.prepared", prepared, "workload.ycsb.fieldlength", "1000",
        "target", "embedded");
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    ExperimentRun run = new ExperimentRun(new Home(directory), "", new PrintStream(printed, true, UTF_8));
    run.setBrief(true);

    List<ThrowingCallable> commands =
        List.of(() -> run.printPlan(file, given), () -> run.run(file, given, directory.resolve("out")));
    for (ThrowingCallable command : commands) {
      printed.reset();
      assertThatThrownBy(command).isInstanceOf(UserException.class).hasMessageContaining(reason);
      assertThat(printed.toString(UTF_8)).containsOnlyOnce("\ntime: about ").containsOnlyOnce("\ndisk: about ");
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void theTimeFollowsTheForecastWriteAmplification() {
    Map<String, Double> seconds = plan(LARGE, "engines=leveled,bitcask").cells().stream()
        .collect(Collectors.toMap(PlannedCell::design, cell -> TimeForecast.phases(cell).get(Phase.WARM_UP)));

    assertThat(seconds.get("leveled")).isGreaterThan(seconds.get("bitcask"));
  }
}
