package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.MissingValue;
import org.rumbench.analysis.NextStep;
import org.rumbench.analysis.RunAnswer;
import org.rumbench.harness.plan.ExperimentPlan;
import org.rumbench.harness.plan.PlannedRun;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// The experiment `queue` in miniature, on a real engine.
class QueueTest {
  private static final Path CHECKOUT = Path.of("../..");

  @TempDir private Path directory;

  private RunRecord run(int scans) throws IOException {
    String small = Files.readString(CHECKOUT.resolve("workloads/experiments/queue.yaml"))
        .replace("[10000, 50000]", "[500, 5000]").replace("records: 30000", "records: 6000")
        .replace("budgetMiB: 4", "budgetMiB: 1").replace("scanproportion: 400", "scanproportion: " + scans);
    Path file = Files.writeString(directory.resolve("small.yaml"), small);
    Path out = directory.resolve("run");
    PublishedRunTest.assertStatus(0, CHECKOUT, "run", file.toString(), "--engines", "leveled", "--out", out.toString(),
        "--set", "jvm.jitWarmUpSeconds=0");
    return RunStore.load(out).record();
  }

  @Test
  @Tag("deep")
  void scansReadMoreAsDeletesAddUpWithEitherMethod() throws IOException {
    RunRecord run = run(60);

    for (String method : List.of("point", "range")) {
      List<Double> reads = run.cells().stream().filter(cell -> cell.sweep().containsValue(method))
          .map(cell -> Metric.SCAN_FILE_READS.of(cell).orElseThrow()).toList();
      assertThat(reads.getLast()).as(method).isGreaterThan(5 * reads.getFirst());
    }
    RunAnswer answer = RunAnswer.of(run, List.of());
    assertThat(answer.details()).contains("that cost belongs to our implementation", "fit in the cache");
    assertThat(NextStep.alternatives(run, answer).toString()).doesNotContain("max.seconds");
    assertThat(run.cells()).hasSize(4).allMatch(Cell::isComplete)
        .allMatch(cell -> Metric.SCAN_P50.of(cell).isPresent());
  }

  @Test
  @Tag("deep")
  void tooFewScansAreTheReasonForAMissingMedian() throws IOException {
    RunRecord run = run(8);

    assertThat(MissingValue.reason(Metric.SCAN_P50, CellSummary.of(run).getFirst())).hasValue("few samples");
    assertThat(RunAnswer.of(run, List.of()).warnings()).anyMatch(each -> each.detail().endsWith("needs 20 scans."));
  }

  @Test
  void theCommandLineMayChangeOnePropertyOfAQueue() {
    Map<String, String> given = Map.of("engines", "leveled", "workload.ycsb.scanstart", "head",
        "workload.ycsb.deletebatch", "2000");

    assertThat(PlannedRun.of("queue", CHECKOUT.resolve("workloads/experiments"), given).plan().cells())
        .allMatch(cell -> ExperimentPlan.workload(cell.configuration()).queue().deleteBatch() == 2000);
  }

  @Test
  void batchesThatMatchTheInsertsKeepTheSize() {
    ExperimentPlan plan = PlannedRun.of("queue", CHECKOUT.resolve("workloads/experiments"),
        Map.of("engines", "leveled", "workload.overwrites", "2")).plan();

    assertThat(plan.cells()).allSatisfy(cell ->
        assertThat(cell.script().growth(ExperimentPlan.workload(cell.configuration()))).isCloseTo(0, within(0.01)));
  }
}
