package org.rumbench.harness.cell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.Cell;

/// Plans and runs the cells of an experiment on the calling thread.
final class TestCells {
  private TestCells() {}

  /// `settings` are `key=value`, separated by spaces.
  static ExperimentPlan plan(Path directory, String experiment, String settings) throws IOException {
    Map<String, String> given = new TreeMap<>();
    for (String setting : settings.strip().split(" +", -1)) {
      given.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
    }
    Path file = Files.writeString(directory.resolve("cells.yaml"), experiment);
    return ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), given, Engines.all());
  }

  static Cell runLast(Path directory, String experiment, String settings) throws IOException {
    PlannedCell cell = plan(directory, experiment, settings).cells().getLast();
    CellRequest request = new CellRequest(cell, Files.createTempDirectory(directory, "output").toString(),
        Files.createTempDirectory(directory, "data").toString());
    return new CellRun(request, _ -> {}).run().cell();
  }
}
