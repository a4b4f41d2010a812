package org.rumbench.harness.cell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.plan.planner.PinnedPlans;
import org.rumbench.harness.plan.workload.TestTraces;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.result.RunJson;

/// Simulated records as text, which a refactoring of the harness must not change. After a change to an engine or to the
/// record, `-Drewrite` stores them anew.
@Tag("deep")
class PinnedCellsTest {
  private static final String EXPERIMENT = """
      designs: [leveled]
      settings:
        target: simulated
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        max: {seconds: 1, inFlight: 1}
        run: {operations: 200, rateShare: 0.5}
        engine.leveled: {memtableBytes: 32k, logReserveBytes: 32k, tableBytes: 32k, baseLevelBytes: 128k}
      phases: [max, run]
      variants:
        later: {engine.leveled.l0CompactionTrigger: 6}
      """;

  @TempDir private Path directory;

  @Test
  void theDefaultMethod() throws IOException {
    pin("cells.txt", "workload.spec=a", "workload.spec=b", "workload.spec=d", "workload.spec=c workload.ageing=3",
        "workload.spec=delete", "whatIf=true");
  }

  @Test
  void forcedFlushes() throws IOException {
    String forced = "workload.forcedFlushes=true workload.spec=";
    pin("cells-forced-flushes.txt", forced + "a", forced + "b", forced + "d workload.ageing=3");
  }

  @Test
  void trace() throws IOException {
    Path trace = TestTraces.write(directory.resolve("small.trace"), 1_000, 0);
    Cell cell = TestCells.runLast(directory, "designs: [leveled]\nphases: [max]",
        "target=simulated workload.trace=" + trace);

    PinnedPlans.compare("cells-trace.txt", describe(cell));
  }

  private void pin(String file, String... cases) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String settings : cases) {
      lines.add("== " + settings);
      lines.addAll(describe(TestCells.runLast(directory, EXPERIMENT, "workload.records=300 " + settings)));
    }
    PinnedPlans.compare(file, lines);
  }

  private static List<String> describe(Cell cell) {
    List<String> lines = new ArrayList<>();
    for (Phase phase : cell.phases()) {
      lines.add("phase " + phase.name() + " "
          + phase.operations().stream().map(count -> count.operation() + "=" + count.ok()).toList());
    }
    for (Metric metric : Headlines.DEFAULT) {
      metric.of(cell).ifPresent(value -> lines.add(String.format(Locale.ROOT, "%s %.4f", metric, value)));
    }
    cell.marks().forEach(mark -> lines.add(mark.kind() + " " + mark.reason()));
    lines.add("hash of the whole record " + RunJson.writeCell(cell).hashCode());
    return lines;
  }
}
