package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.text.Groups;
import org.rumbench.harness.cell.CellLauncher;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.harness.cell.CellRequest;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.cell.RunningCell;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// The suite with one cell at a time and with eight. Its cells wait for each other's rates, and one rate is corrected.
///
/// Nightly, because it makes two runs in their own JVMs. [OwnSuiteTest] also has a corrected rate, and
/// [SimulatedCellsTest] compares cells that run side by side with separate ones.
@Tag("nightly")
@Tag(JvmGuard.FORKS)
class SuiteWidthTest {
  private static final String SMALL = "workload.records=700 workload.ycsb.fieldlength=400 memory.budgetMiB=1 "
      + "cluster.nodes=1 run.seconds=1 workload.overwrites=3 jvm.heapMiB=96 jvm.directMiB=32 jvm.compiler=c1 "
      + "engines=leveled,no-bloom engine.no-bloom.design=leveled engine.no-bloom.bloomBitsPerKey=0 sweep.workload=a,c,";

  @TempDir private Path directory;

  @Test
  void theDigitsAndTheRatesDoNotDependOnTheCores() throws Exception {
    Path growing = Files.writeString(directory.resolve("growing.properties"),
        "readproportion=0.7\nupdateproportion=0\ninsertproportion=0.3\n");
    SmallRuns narrow = new SmallRuns(directory, new Cores(1));
    SmallRuns wide = new SmallRuns(directory, new Cores(8));
    narrow.run("ycsb-suite", SMALL + growing);
    RunRecord run = wide.run("ycsb-suite", SMALL + growing);

    assertThat(wide.told()).contains("[again]").doesNotContain("runs again alone");
    assertThat(wide.last().directory().resolve(RunStore.SUMMARY_FILE))
        .hasSameTextualContentAs(narrow.last().directory().resolve(RunStore.SUMMARY_FILE));
    assertThat(Groups.grouped(CellSummary.ofWorkloads(run), CellSummary::pointName).values()).hasSize(3)
        .allSatisfy(point -> assertThat(point.stream()
            .map(each -> CommonRate.ofStudy(each.shown(), CommonRate.BASE).orElseThrow()).distinct()).hasSize(1));
  }

  private record Cores(int cores) implements CellLauncher {
    @Override
    public RunningCell start(CellRequest request) throws IOException {
      return CellProcess.start(request);
    }

    @Override
    public boolean probesMachine() {
      return false;
    }
  }
}
