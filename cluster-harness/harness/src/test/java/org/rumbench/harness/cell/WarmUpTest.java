package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.CellScript.Kind;
import org.rumbench.harness.plan.method.CellScript.Step;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.OperationType;

/// The warm-up writes over the data as often as asked, whatever the workload's mix, and gives way to equal work that the
/// experiment brings along.
class WarmUpTest {
  private static final int RECORDS = 10_000;

  @TempDir private Path directory;

  private long operations(Map<String, String> given) throws IOException {
    return CellScript.operations(script(given).steps(Kind.COUNTED, Kind.READS));
  }

  private CellScript script(Map<String, String> given) throws IOException {
    Path file = Files.writeString(directory.resolve("x.yaml"),
        "designs: [bitcask]\nsettings: {workload.records: " + RECORDS + "}\nphases: [max, run]\n");
    ExperimentPlan plan =
        ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), new TreeMap<>(given), Engines.all());
    return plan.cells().getFirst().script();
  }

  @Test
  void writesThreeTimesTheData() throws IOException {
    assertThat(operations(Map.of("workload.spec", "a"))).as("half of them are updates").isBetween(60_000L, 62_000L);
    assertThat(operations(Map.of("workload.spec", "b"))).as("half of them omit the reads")
        .isBetween(60_000L, 62_000L);
    assertThat(operations(Map.of("workload.spec", "a", "workload.overwrites", "1"))).isBetween(20_000L, 21_000L);
    assertThat(operations(Map.of("workload.overwrites", "0"))).isZero();
  }

  @Test
  void writesAsMuchAtAnyShareOfReadsAndEndsWithTheWorkloadsMix() throws IOException {
    for (double reads : List.of(0.95, 0.99, 0.999)) {
      List<Step> steps = script(Map.of("workload.ycsb.readproportion", "" + reads)).steps(Kind.COUNTED, Kind.READS);

      assertThat(CellScript.operations(steps)).isLessThan(7 * RECORDS);
      assertThat(CellScript.writes(steps)).isBetween(3.0 * RECORDS, 3.3 * RECORDS);
      assertThat(steps).filteredOn(each -> each.mix().read() > 0).containsExactly(steps.getLast());
      assertThat(steps.getLast().mix().shareOf(OperationType.READ)).isCloseTo(reads, within(1e-9));
    }
  }

  @Test
  void theHeapIsCheckedForTheInsertsOfAnAgedStore() {
    assertThatThrownBy(() -> script(Map.of(
        "workload.spec", "d", "workload.ageing", "3", "workload.records", "10000000", "jvm.heapMiB", "128")))
        .hasMessageContaining("15,355,000 records");
  }

  /// The seconds that are paced while a compiler works for `busySeconds`, at 1,000 op/s in the closed loop.
  private static double pacedSeconds(double limitSeconds, long operations, double busySeconds) {
    double[] seconds = new double[1];
    WarmUpPacer pacer = new WarmUpPacer(limitSeconds, operations, () -> (long) (1e3 * Math.min(seconds[0], busySeconds)));
    DrivenPhase.Max slice = DrivenPhase.Max.forOperations("warmUp", 64, operations);
    assertThat(pacer.next(slice)).as("no throughput is known yet").isEqualTo(slice);
    pacer.onEnded(slice, 1_000, 1);
    while (pacer.next(slice) instanceof DrivenPhase.Run paced) {
      double length = paced.operations() / paced.arrivals().ratePerSecond();
      seconds[0] += length;
      pacer.onEnded(paced, paced.operations(), length);
    }
    return seconds[0];
  }

  @Test
  void isAnOpenLoopUntilTheCompilerIsIdleOrALimitIsReached() {
    assertThat(pacedSeconds(25, 100_000, 6)).isEqualTo(8);
    assertThat(pacedSeconds(25, 100_000, 60)).isEqualTo(25);
    assertThat(pacedSeconds(25, 4_000, 60)).as("2,000 operations at 400 op/s").isEqualTo(5);
    assertThat(pacedSeconds(0, 100_000, 60)).isZero();
  }

  @Test
  void givesWayToAFirstPhaseOfSoManyOperations() throws IOException {
    assertThat(operations(Map.of("max.operations", "5000"))).isZero();
    assertThat(operations(Map.of("run.operations", "5000"))).as("a later one does not come in its place").isPositive();
  }
}
