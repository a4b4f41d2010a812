package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.harness.cell.CellLauncher;
import org.rumbench.harness.cell.TestCellLauncher;
import org.rumbench.harness.machine.Home;
import org.rumbench.result.Cell;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunJson;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Runs and verifies experiments, with their cells in this JVM.
final class SmallRuns {
  private final Path directory;
  private final ByteArrayOutputStream told = new ByteArrayOutputStream();
  private final CellLauncher launcher;
  private Path out;

  SmallRuns(Path directory) {
    this(directory, new TestCellLauncher());
  }

  SmallRuns(Path directory, CellLauncher launcher) {
    this.launcher = launcher;
    this.directory = directory;
    this.out = directory;
  }

  /// `experiment` is the name of a built-in one, or the text of a file. `settings` are `key=value`, between spaces.
  RunRecord run(String experiment, String settings) throws IOException, InterruptedException {
    Path file = experiment.contains(":")
        ? Files.writeString(directory.resolve("small.yaml"), experiment)
        : Path.of("../../workloads/experiments", experiment + ".yaml");
    out = Files.createTempDirectory(directory, "run").resolve("run");
    told.reset();
    PrintStream terminal = new PrintStream(told, true, StandardCharsets.UTF_8);
    Map<String, String> given = Stream.of(settings.split(" ", -1)).map(each -> each.split("=", 2))
        .collect(Collectors.toMap(each -> each[0], each -> each[1]));
    ExperimentRun command =
        new ExperimentRun(new Home(directory), "./rumbench run small", terminal, launcher);

    assertThat(command.run(file.toString(), given, out)).as("%s", told).isZero();
    assertThat(RunChecks.verify(out)).isEmpty();
    return last().record();
  }

  /// What the last run printed.
  String told() {
    return told.toString(StandardCharsets.UTF_8);
  }

  StoredRun last() throws IOException {
    return RunStore.load(out);
  }

  static double value(RunRecord run, String design, String metric) {
    Cell cell = run.cells().stream().filter(each -> each.design().equals(design)).findFirst().orElseThrow();
    return MetricCatalogue.find(MetricCatalogue.of(run), metric).orElseThrow().of(cell).orElseThrow();
  }

  /// The run as the last release would have recorded it, without these fields.
  static RunRecord without(RunRecord run, String... fields) {
    JsonNode tree = JsonMapper.shared().readTree(RunJson.write(run));
    for (String field : fields) {
      tree.findParents(field).forEach(parent -> ((ObjectNode) parent).remove(field));
    }
    return RunJson.read(tree.toString());
  }

  /// The keys of the metrics on which `compare` gives no verdict, because the methods differ.
  static List<String> unjudged(RunRecord base, RunRecord candidate) {
    return RunComparison.of(base, candidate, true).changes().stream()
        .filter(change -> change.note().contains("methods differ")).map(change -> change.metric().key()).distinct()
        .toList();
  }
}
