package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.cell.CellResult;
import org.rumbench.harness.machine.Home;
import org.rumbench.result.DriverCost;
import org.rumbench.result.Phase;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.TimelineRow;

@Tag("deep")
class DriverCostTest {
  private static final String EXPERIMENT = """
      designs: [bitcask]
      figures: [max-throughput]
      settings: {target: engine, workload: {records: 100, overwrites: 0}, max.operations: 200}
      phases: [max]
      points:
        gets: {settings: {workload.spec: c}}
        unasked: {settings: {workload.spec: b}}
        threads: {settings: {workload.spec: c, readThreads: 2, driverCost: true}}
        mixed: {settings: {workload.spec: a, driverCost: true}}
      """;

  @TempDir private Path directory;

  /// Gives a floor a slow first second, a stall and a partial last second.
  private static CellResult withSeconds(CellResult result) {
    return !result.cell().design().equals("noop") ? result : new CellResult(result.cell(),
        LongStream.of(10_000, 400_000, 20_000, 500_000, 100).mapToObj(operations -> new TimelineRow(result.cell().id(),
            Phase.MAX, 0, operations, 0, 0, 0, 0, new TreeMap<>(), null, null, null, null, null, null, 0)).toList());
  }

  @Test
  void theFirstScreenStatesTheDriversTimeAtTheFirstPointAndAtThoseThatAsk() throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Path out = directory.resolve("out");
    new ExperimentRun(new Home(directory), "test", new PrintStream(output, true, StandardCharsets.UTF_8),
        new PlantingLauncher((result, _) -> withSeconds(result)))
        .run(Files.writeString(directory.resolve("x.yaml"), EXPERIMENT).toString(), Map.of(), out);

    RunRecord run = RunStore.load(out).record();
    assertThat(RunChecks.verify(out)).isEmpty();
    assertThat(run.floor().driverCosts()).containsExactly(new DriverCost(new TreeMap<>(Map.of("point", "gets")), 2),
        new DriverCost(new TreeMap<>(Map.of("point", "mixed")), 2));
    double rate = run.cell("bitcask_point=gets_r1").closedLoop().orElseThrow().sustainedOperationsPerSecond();
    String sentence = "Per operation, the driver itself takes 2.00 µs with gets (" + Math.round(100 * rate / 500_000)
        + " % of the time of bitcask), 2.00 µs with mixed (";
    assertThat(output.toString(StandardCharsets.UTF_8).replace('\n', ' ')).contains(sentence);
    assertThat(Files.readString(out.resolve("report.html"))).contains(sentence);
  }
}
