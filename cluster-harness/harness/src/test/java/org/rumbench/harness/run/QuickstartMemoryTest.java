package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.sizing.DirectReads;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.run.RunDirectories.Naming;
import org.rumbench.result.Cell;
import org.rumbench.result.MetricValue;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.Host;

/// The quickstart has equal memory and direct reads where it can, and says so where it cannot.
class QuickstartMemoryTest {
  private static final Home HOME = new Home(Path.of("../..").toAbsolutePath().normalize());
  private static final Path TMPFS = Path.of("/dev/shm");

  @TempDir private Path directory;

  private static Map<String, String> given(String settings) {
    return Stream.of(settings.split(" ", -1)).map(each -> each.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }

  private static ExperimentPlan plan(String settings) {
    return ExperimentPlan.of(ExperimentFile.find("quickstart", HOME.experiments()), given(settings), Engines.all());
  }

  @ParameterizedTest
  @CsvSource({"floor=true, 4", "workload.records=1000, 4", "workload.records=100000, 20",
      "workload.records=800000, 156", "workload.records=2000000 jvm.heapMiB=768, 0",
      "workload.records=1000000 jvm.heapMiB=1024, 170",
      "workload.records=9000000, 1756", "workload.records=100000 workload.ycsb.fieldlength=2, 18",
      "workload.records=100000 cluster.nodes=6, 10", "workload.records=100000 target=engine, 20", "memory.budgetMiB=7, 7",
      "memory.budgetMiB=0, 0", "target=simulated, 4", "target=simulated device=cloud, 4"})
  void theBudgetFollowsTheData(String settings, int budgetMib) {
    assertThat(plan(settings).cells()).allSatisfy(cell ->
        assertThat(cell.configuration().intOf(MemoryBudget.KEY)).isEqualTo(budgetMib));
  }

  @Test
  void thePlanSaysWhenTheDataAreSmallOrThereIsNoBudget() {
    assertThat(PlanText.lines(plan("workload.records=2000"))).anyMatch(line -> line.contains("data are only 0.4"));
    assertThat(PlanText.lines(plan("workload.records=9000000 jvm.heapMiB=768")))
        .anyMatch(line -> line.contains("the run has each design's default memory"));
    assertThat(PlanText.lines(plan("floor=true"))).noneMatch(line -> line.matches("notice: .*budget.*"));
  }

  @Test
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void aDirectoryWithoutDirectIoIsKeptAndTheNoticeSaysWhatThatMeans() {
    assumeThat(Machine.isInMemory(TMPFS)).isTrue();
    ExperimentPlan plan = plan("data.dir=" + TMPFS.resolve("not/made/yet"));
    assertThat(plan.base().texts()).containsEntry("storage", "channel").containsEntry(MemoryBudget.KEY, "4");
    assertThat(PlanText.lines(plan)).anyMatch(line -> line.startsWith("notice: reads go through the page cache"));
    assertThat(plan("storage=direct-reads data.dir=" + TMPFS).base().text("storage")).isEqualTo("direct-reads");
  }

  @Test
  void aTemporaryDirectoryOnTmpfsGivesWayToOneOnADisk() throws IOException {
    assumeThat(Machine.isInMemory(TMPFS)).isTrue();
    Host.assumeDirectIo(Path.of("."));
    String usual = System.setProperty("java.io.tmpdir", TMPFS.toString());
    try {
      ExperimentPlan plan = plan("floor=true");
      assertThat(plan.base().text("storage")).isEqualTo("direct-reads");
      assertThat(PlanText.lines(plan)).anyMatch(line -> line.contains("with direct I/O, so the data go to"));
      try (RunDirectories directories = RunDirectories.open(directory.resolve("run"), plan, Naming.GIVEN)) {
        assertThat(Machine.isInMemory(directories.data())).isFalse();
      }
    } finally {
      System.setProperty("java.io.tmpdir", usual);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("deep")
  @Tag(JvmGuard.FORKS)
  void designsFitTheBudgetAndTheKernelCountsOnlyDirectReads(boolean isOnDisk) throws IOException, InterruptedException {
    assumeThat(isOnDisk || Machine.isInMemory(TMPFS)).isTrue();
    Host.assume(!isOnDisk || DirectReads.temporaryParent().isPresent(), "direct I/O");
    Host.assumeIoCounters();
    Path out = directory.resolve("run");
    String data = isOnDisk ? "-" : TMPFS.resolve(directory.getFileName()).toString();
    int status = new ExperimentRun(HOME, "test", System.out).run("quickstart", given("data.dir=" + data
        + " engines=leveled workload.records=8000 workload.overwrites=0 max.operations=8000 max.seconds=300"
        + " run.mix=read=1 run.operations=8000 run.seconds=300 run.rate=4000 run.inFlight=16"
        + " cluster.timeoutMillis=20000"
        + " floor=false jvm.heapMiB=256 jvm.compiler=c1 jvm.jitWarmUpSeconds=0"), out);
    assertThat(status).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
    assertThat(RunChecks.verify(out)).isEmpty();
    assertThat(Files.readString(out.resolve(RunStore.REPORT_FILE)).contains("leave out the disk")).isEqualTo(!isOnDisk);
    Cell cell = RunStore.load(out).record().cells().getFirst();
    Map<String, Double> memory = Objects.requireNonNull(cell.studyResults().get("memory")).metrics().stream()
        .collect(Collectors.toMap(each -> each.metric().key(), MetricValue::value));
    assertThat(memory).containsEntry("memory.over-budget", 0.0);
    // The last phase only reads a settled store, so the kernel and the ledger count the same reads.
    assertThat(memory.get("memory.device-share")).isBetween(isOnDisk ? 0.5 : 0, isOnDisk ? 2 : 0.1);
  }
}
