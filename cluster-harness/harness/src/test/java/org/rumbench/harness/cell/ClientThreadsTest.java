package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;

final class ClientThreadsTest {
  /// The buffers are so small that writes stall.
  private static final String EXPERIMENT = """
      designs: [leveled, bitcask]
      settings:
        {target: engine, floor: false, clientThreads: 3, memory.budgetMiB: 1, jvm: {heapMiB: 256, compiler: c1},
         workload: {spec: a, records: 500, overwrites: 1}, max: {inFlight: 2, operations: 10000},
         run: {rate: 600, operations: 300}}
      phases: [max, run]
      """;

  @TempDir private Path directory;

  private List<Cell> run(String key, String value) throws IOException, InterruptedException {
    return run(EXPERIMENT, key, value);
  }

  private List<Cell> run(String experiment, String key, String value) throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("x.yaml"), experiment);
    Path out = directory.resolve("run");
    PrintStream terminal = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
    new ExperimentRun(new Home(directory), "test", terminal).run(file.toString(), Map.of(key, value), out);
    assertThat(RunChecks.verify(out)).isEmpty();
    return RunStore.load(out).record().cells();
  }

  @Test
  @Tag("deep")
  @Tag(JvmGuard.FORKS)
  void clientsReadAndWriteTheOperationsOfOneDriver() throws IOException, InterruptedException {
    assertThat(run("durability", "synced")).hasSize(2).allSatisfy(cell -> {
      assertThat(cell.isComplete()).isTrue();
      assertThat(cell.phase("max").orElseThrow().okOperations()).isEqualTo(10_000);
      assertThat(cell.phase("run").orElseThrow().okOperations()).isEqualTo(300);
    });
  }

  @Test
  @Tag("deep")
  @Tag(JvmGuard.FORKS)
  void twoHundredAndFiftySixThreadsFitTheAutomaticHeap() throws IOException, InterruptedException {
    Cell cell = run("""
        designs: [leveled]
        settings: {target: engine, floor: false, jvm: {compiler: c1, minHeapMiB: 256}, max.seconds: 2,
                   workload: {spec: f, records: 500, overwrites: 0}}
        phases: [max]
        """, "threads", "256").getFirst();

    Phase max = cell.phase("max").orElseThrow();
    assertThat(cell.isComplete()).isTrue();
    assertThat(max.okOperations()).isPositive();
  }

  @Test
  void isRefusedWithWhatNeedsOneDriver() {
    assertThatThrownBy(() -> run("readThreads", "2"))
        .isInstanceOf(UserException.class).hasMessageContainingAll("clientThreads", "readThreads=0");
  }
}
