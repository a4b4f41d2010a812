package org.rumbench.ycsb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.system.WorkloadFiles;

/// Goal: the stock client drives one bare engine, and does what our own driver does with the same workload file.
class StockClientOnEngineTest {
  private static final int RECORDS = 1_000;

  @TempDir
  private static Path directory;

  private static StockClient client() {
    return new StockClient(Map.of(
        "rumbench.data.dir", directory.resolve("data").toString(), "rumbench.target", "engine", "threadcount", "2",
        "fieldlength", "10", "maxscanlength", "10"));
  }

  @BeforeAll
  static void load() throws Exception {
    client().load(RECORDS).assertAllOk(RECORDS);
  }

  /// The client draws each operation by itself, so a share p of n operations has the standard deviation
  /// sqrt(p (1 - p) / n): 0.20 % for a half of 62,500 and 0.15 % for 95 % of 20,000. The bound is five of them or more.
  @ParameterizedTest
  @CsvSource({"a, 62500", "b, 20000", "c, 1000", "d, 20000", "e, 20000", "f, 62500"})
  @Tag("deep")
  void runsTheMixOfOurOwnDriver(String workload, int operations) throws Exception {
    StockClient.Output output = client().run(workload, RECORDS, operations);

    output.assertAllOk(operations);
    OperationMix ours = WorkloadFiles.load(workload, Map.of()).mix();
    for (OperationType type : OperationType.values()) {
      assertThat((double) output.count(type) / operations).as(type.name()).isCloseTo(ours.shareOf(type), within(0.01));
    }
  }

  @Test
  void startsWithTheFlagsOfTheLauncher() throws IOException {
    assertThat(Files.readAllLines(StockClient.OPTIONS).stream().filter(line -> !line.startsWith("#")))
        .isEqualTo(CellProcess.REQUIRED_FLAGS);
  }
}
