package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.TestTraces;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;

/// Settings on which two rules of the planner could disagree.
class OrderOfRulesTest {
  private final Path directory;
  private final Plans plans;

  OrderOfRulesTest(@TempDir Path directory) {
    this.directory = directory;
    plans = new Plans(directory);
  }

  @Test
  void aWhatIfWithoutTimingsReplaysTheWholeTrace() throws IOException {
    Path trace = TestTraces.write(directory.resolve("trace"), 1, 0);
    ExperimentPlan plan = plans.of(
        Plans.leveled("settings: {target: engine, skipUndecidedTimings: true, max.seconds: 15}, phases: [max, run]"),
        "whatIf=true", "workload.trace=" + trace);

    assertThat(plan.cells()).hasSizeGreaterThan(1).allSatisfy(cell -> {
      assertThat(cell.phases()).map(PhasePlan::name).containsExactly("max");
      assertThat(cell.configuration().longOf("max.operations")).isEqualTo(401);
      assertThat(cell.configuration().longOf("max.seconds")).isEqualTo(TraceSettings.UNLIMITED_SECONDS);
    });
  }

  @Test
  void oneThreadOnAnEmulatedDiskHasNoReadThreads() throws IOException {
    String yaml = Plans.leveled("settings: {target: engine, device: cloud}");

    assertThat(Plans.values(plans.of(yaml, "threads=1"), "readThreads")).containsExactly("0");
    assertThat(Plans.values(plans.of(yaml), "readThreads")).containsExactly("16");
  }

  @Test
  void aSizeLoadsAllItsRecordsWhateverPartTheWorkloadFileLoads() throws IOException {
    Path file = Files.writeString(directory.resolve("part"), "recordcount=100000\ninsertcount=5000\n");
    ExperimentPlan plan = plans.of(Plans.leveled("name: x"), "workload.spec=" + file, "workload.dataBytes=1GB");

    assertThat(WorkloadSettings.workload(plan.base()).loadedBytes()).isCloseTo(1_000_000_000, within(1_000_000L));
  }

  @Test
  void anAutomaticBudgetFollowsTheDataThatFillTheTree() throws IOException {
    ExperimentPlan plan = plans.of(Plans.leveled("settings: {target: engine, workload.fillTree: true}"),
        "memory.autoRatio=10", "engine.leveled.memtableBytes=64m");

    assertThat(WorkloadSettings.workload(plan.base()).loadedBytes() / (double) MemoryBudget.bytes(plan.base()))
        .isCloseTo(10, within(0.2));
  }
}
