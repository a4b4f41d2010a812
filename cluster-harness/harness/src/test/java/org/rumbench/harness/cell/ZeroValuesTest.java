package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.JvmMemory;
import org.rumbench.harness.plan.sizing.ZeroValues;
import org.rumbench.harness.plan.workload.TestTraces;
import org.rumbench.result.Cell;
import org.rumbench.result.RunJson;
import org.rumbench.runtime.Seeds;

class ZeroValuesTest {
  private static final String EXPERIMENT = """
      designs: [leveled]
      settings:
        target: simulated
        device: cloud
        cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2}
        memory.budgetMiB: 2
        workload: {records: 600, overwrites: 2, ycsb: {fieldcount: 2, fieldlength: 3000}}
        run: {rate: 500, seconds: 2}
      phases: [run]
      """;

  @TempDir private Path directory;

  @ParameterizedTest
  @Tag("deep")
  @ValueSource(strings = {"engines=leveled device.directReads=true", "engines=size-tiered device=none",
      "engines=bitcask", "engines=wisckey device.directReads=true"})
  void theRecordIsThatOfRandomValues(String design) throws IOException {
    assertEqualRecords(EXPERIMENT, design + " workload.seed=" + Seeds.one(1));
  }

  /// Their ten fields become one, although these workloads update single ones.
  @ParameterizedTest
  @Tag("deep")
  @ValueSource(strings = {"workload.spec=a", "workload.spec=f", "workload.spec=f workload.update=whole-record"})
  void soIsThatOfLostUpdatesAndStaleReads(String workload) throws IOException {
    assertEqualRecords(EXPERIMENT, workload + " workload.records=100 workload.ycsb.fieldcount=10 "
        + "workload.ycsb.fieldlength=100 cluster.level=one link.slowShare=0.05 run.rate=5000 run.seconds=1 "
        + "workload.seed=" + Seeds.one(1));
  }

  @Test
  @Tag("deep")
  void soIsThatOfATrace() throws IOException {
    Path trace = TestTraces.write(directory.resolve("small.trace"), 1_000, 0);

    assertEqualRecords("designs: [wisckey]\nphases: [max]", "target=simulated workload.trace=" + trace);
  }

  private void assertEqualRecords(String experiment, String settings) throws IOException {
    PlannedCell planned = TestCells.plan(directory, experiment, settings).cells().getLast();
    Cell zeros = TestCells.runLast(directory, experiment, settings);
    Cell random = TestCells.runLast(directory, experiment, settings + " workload.zeroValues=false");

    assertThat(ZeroValues.apply(planned.design(), planned.configuration())).isTrue();
    assertThat(zeros.isComplete()).as(settings).isTrue();
    assertThat(RunJson.writeCell(zeros)).as(settings).isEqualTo(RunJson.writeCell(random));
  }

  @ParameterizedTest
  @CsvSource({
    "workload.seed=1, true",
    "device=none, true",
    "workload.valueCompressibility=0.5, true",
    "workload.zeroValues=false, false",
    "engine.leveled.compression=lz4, false",
    "engines=wisckey engine.wisckey.compression=zstd, false",
    "faults=kill\tnode=1\tat=1\tfor=0.5, false"})
  void onlyZerosLetTenGigabytesFitASmallHeap(String settings, boolean hasZeros) throws IOException {
    PlannedCell cell = TestCells.plan(directory, EXPERIMENT, "workload.records=550000 " + settings).cells().getLast();

    assertThat(ZeroValues.apply(cell.design(), cell.configuration())).isEqualTo(hasZeros);
    assertThat(JvmMemory.heapBytes(cell.configuration()) < 4L << 30).isEqualTo(hasZeros);
  }

  @Test
  void aRunOnTheRealClockKeepsItsValues() throws IOException {
    PlannedCell cell =
        TestCells.plan(directory, "designs: [leveled]", "target=engine storage=memory").cells().getLast();

    assertThat(ZeroValues.apply(cell.design(), cell.configuration())).isFalse();
  }

  @Test
  void aVariantThatCompressesKeepsItsValues() throws IOException {
    String variants = "variants: {packed: {engine.leveled.compression: lz4}}";

    assertThat(TestCells.plan(directory, EXPERIMENT + variants, "whatIf=true").cells())
        .map(cell -> ZeroValues.apply(cell.design(), cell.configuration())).startsWith(true).contains(false);
  }
}
