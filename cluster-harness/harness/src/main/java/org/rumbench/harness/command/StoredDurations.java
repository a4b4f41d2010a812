package org.rumbench.harness.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32;
import org.rumbench.harness.UserException;
import org.rumbench.harness.cell.TimeForecast;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.run.QuickstartTails;

/// The forecast durations of the experiments in a directory. Planning them all takes seconds, so those of the built-in
/// ones are stored beside them. An entry holds while its experiment's file has the stored checksum.
final class StoredDurations {
  static final String FILE = "durations.tsv";

  private final List<String> lines;

  StoredDurations(Path directory) {
    lines = read(directory.resolve(FILE));
  }

  private static List<String> read(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException _) {
      return List.of();
    }
  }

  /// The stored duration, or else the planned one; [UserException] if the experiment cannot be planned.
  String of(ExperimentFile experiment) {
    return key(experiment)
        .flatMap(key -> lines.stream().filter(line -> line.startsWith(key)).findFirst()
            .map(line -> line.substring(key.length())))
        .orElseGet(() -> planned(experiment));
  }

  static String planned(ExperimentFile experiment) {
    return TimeForecast.text(plannedSeconds(experiment));
  }

  static double plannedSeconds(ExperimentFile experiment) {
    PlannedRun run = PlannedRun.of(experiment, Map.of());
    if (!experiment.path().endsWith(QuickstartTails.QUICKSTART + ".yaml")) {
      return TimeForecast.seconds(run.plan());
    }
    ExperimentPlan measured = QuickstartTails.measuredPart(run).orElse(run).plan();
    return TimeForecast.seconds(measured)
        + TimeForecast.seconds(QuickstartTails.of(experiment.path().resolveSibling(""), measured).plan());
  }

  /// What precedes the duration in an experiment's line; empty if its file cannot be read.
  static Optional<String> key(ExperimentFile experiment) {
    try {
      CRC32 checksum = new CRC32();
      checksum.update(Files.readAllBytes(experiment.path()));
      return Optional.of("%s\t%08x\t".formatted(experiment.name(), checksum.getValue()));
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
