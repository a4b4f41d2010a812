package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.study.BuiltInRun;

class UncountedWritesTest {
  /// Our own ledger counts every byte, and stands for counters that miss none.
  @Test
  @Tag("deep")
  @Tag(JvmGuard.FORKS)
  void onlyCountersThatMissWritesGetTheWarning(@TempDir Path directory) throws IOException, InterruptedException {
    Files.writeString(directory.resolve("x.yaml"), """
        designs: [bitcask]
        settings: {target: engine, floor: false, memory.budgetMiB: 8, workload.records: 20000, max.operations: 1}
        phases: [max]
        """);
    Cell cell = BuiltInRun.of(directory, "x.yaml").stored().record().cells().getFirst();
    assumeThat(cell.phase(Phase.LOAD).map(Phase::process).map(use -> use.deviceWrittenBytes()).orElse(0L))
        .as("bytes that reached a disk").isPositive();

    assertThat(UncountedWrites.mark(cell.phases(), cell.ledger())).isEmpty();
    assertThat(UncountedWrites.mark(cell.phases(), List.of())).isPresent();
  }
}
