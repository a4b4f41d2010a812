package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.answer.NextStep;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.warning.Absence;
import org.rumbench.analysis.warning.MissingValue;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.run.PlanText;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// The experiment `queue` in miniature, on a real engine.
class QueueTest {
  private static final Path CHECKOUT = Path.of("../..");

  @TempDir private Path directory;

  private RunRecord run(UnaryOperator<String> change) throws IOException {
    String small = Files.readString(CHECKOUT.resolve("workloads/experiments/queue.yaml"))
        .replace("[100000, 200000]", "[100000]").replace("scanproportion: 400", "scanproportion: 60");
    Path file = Files.writeString(directory.resolve("small.yaml"), change.apply(small));
    Path out = directory.resolve("run");
    PublishedRunTest.assertStatus(0, CHECKOUT, "run", file.toString(), "--engines", "leveled", "--out", out.toString(),
        "--set", "jvm.jitWarmUpSeconds=0");
    return RunStore.load(out).record();
  }

  @Test
  @Tag("deep")
  void rangeDeletesSaveTheReadsOfAScanAndCostNoSpace() throws IOException {
    RunRecord run = run(UnaryOperator.identity());

    assertThat(run.cells()).hasSize(2).allMatch(Cell::isComplete).noneMatch(cell -> cell.hasMark(MarkKind.UNSETTLED));
    assertThat(value(run, "range", Metric.SCAN_FILE_BYTES))
        .isLessThan(value(run, "point", Metric.SCAN_FILE_BYTES) / 10);
    assertThat(value(run, "range", Metric.ENGINE_SPACE_MEAN)).isLessThan(1.5);
    RunAnswer answer = RunAnswer.of(run, List.of());
    assertThat(answer.details()).doesNotContain("our implementation", "fit in the cache");
    assertThat(NextStep.alternatives(run, answer).toString()).doesNotContain("max.seconds");
  }

  private static double value(RunRecord run, String method, Metric metric) {
    return metric.of(run.cells().stream().filter(cell -> cell.sweep().containsValue(method)).findFirst().orElseThrow())
        .orElseThrow();
  }

  @Test
  @Tag("deep")
  void tooFewScansAreTheReasonForAMissingMedian() throws IOException {
    RunRecord run = run(text -> text.replace("scanproportion: 60", "scanproportion: 8")
        .replace("scan-file-bytes", "scan-p50").replace("budgetMiB: 0", "budgetMiB: 4")
        .replace("phases: []", "  max: {inFlight: 1, seconds: 120, operations: 100000}\nphases: [max]"));

    assertThat(RunAnswer.of(run, List.of()).details()).contains("fit in the cache");
    assertThat(MissingValue.reason(Metric.SCAN_P50, CellSummary.of(run).getFirst())).isEqualTo(Absence.FEW_SAMPLES);
    assertThat(RunAnswer.of(run, List.of()).warnings()).anyMatch(each -> each.detail().endsWith("needs 20 scans."));
  }

  @Test
  void theCommandLineMayChangeOnePropertyOfAQueue() {
    Map<String, String> given = Map.of("engines", "leveled", "workload.ycsb.scanstart", "head",
        "workload.ycsb.deletebatch", "2000");

    assertThat(PlannedRun.of("queue", CHECKOUT.resolve("workloads/experiments"), given).plan().cells())
        .allMatch(cell -> WorkloadSettings.workload(cell.configuration()).queue().deleteBatch() == 2000);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 8, 100, 1000})
  void theLabelsHoldForAnyBatch(int batch) {
    ExperimentPlan plan = PlannedRun.of("queue", CHECKOUT.resolve("workloads/experiments"),
        Map.of("engines", "leveled", "workload.ycsb.deletebatch", Integer.toString(batch))).plan();

    for (int i = 0; i < plan.cells().size(); i++) {
      PlannedCell cell = plan.cells().get(i);
      WorkloadSpec spec = WorkloadSettings.workload(cell.configuration());
      long operations = CellScript.operations(cell.script().steps(CellScript.Kind.COUNTED));
      double deletes = operations * spec.mix().shareOf(OperationType.DELETE) * batch;
      assertThat(deletes / (i < 2 ? 100_000 : 200_000)).isCloseTo(1, within(0.02));
      assertThat(operations * spec.mix().shareOf(OperationType.INSERT)).isCloseTo(deletes, within(1.0));
      assertThat(operations * spec.mix().shareOf(OperationType.SCAN)).isCloseTo(400, within(8.0));
    }
    assertThat(PlanText.lines(plan)).noneMatch(line -> line.matches(".*(nearly empty|once past|proportion).*"));
  }

  @Test
  void tooFewBatchesAreRefusedWithASizeThatWorks() {
    Path experiments = CHECKOUT.resolve("workloads/experiments");
    String key = "workload.ycsb.deletebatch";

    assertThatThrownBy(() -> PlannedRun.of("queue", experiments, Map.of("engines", "leveled", key, "10000")))
        .hasMessageContaining("use at most 2465");
    assertThat(PlannedRun.of("queue", experiments, Map.of("engines", "leveled", key, "2465")).plan().cells())
        .hasSize(4);
  }

  @Test
  void aProportionIsScaledIfTheCommandLineGivesItsBatchToo() throws IOException {
    Path workload = Files.writeString(directory.resolve("queue.properties"),
        "readproportion=0\nupdateproportion=0\ninsertproportion=0.95\ndeletebatch=10\n");
    ExperimentPlan plan = PlannedRun.of("tour", CHECKOUT.resolve("workloads/experiments"),
        Map.of("engines", "leveled", "workload.spec", workload.toString(), "workload.referenceBatch", "100",
            "workload.ycsb.deleteproportion", "0.0095")).plan();

    assertThat(WorkloadSettings.workload(plan.base()).mix().delete()).isEqualTo(0.095);
    assertThat(PlanText.lines(plan)).noneMatch(line -> line.contains("asked for"));
  }

  @Test
  void theNumberOfDeletesHoldsForAnyDataSize() {
    ExperimentPlan plan = PlannedRun.of("queue", CHECKOUT.resolve("workloads/experiments"),
        Map.of("engines", "leveled", "workload.records", "90000", "workload.overwrites", "2")).plan();

    assertThat(plan.cells()).map(cell -> CellScript.operations(cell.script().steps(CellScript.Kind.COUNTED)))
        .containsExactly(100_000L, 100_000L, 200_000L, 200_000L);
    assertThat(plan.notices()).anyMatch(notice -> notice.contains("workload.countedOperations sets the length"));
  }

  @Test
  void batchesThatMatchTheInsertsKeepTheSize() {
    ExperimentPlan plan = PlannedRun.of("queue", CHECKOUT.resolve("workloads/experiments"),
        Map.of("engines", "leveled", "workload.overwrites", "2")).plan();

    assertThat(plan.cells()).allSatisfy(cell ->
        assertThat(cell.script().growth(WorkloadSettings.workload(cell.configuration()))).isCloseTo(0, within(0.01)));
  }
}
