package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.machine.LargeMachine;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.PinnedPlans;

/// This module can plan the experiments with external engines too. `-Drewrite` stores the durations anew.
@ExtendWith(LargeMachine.class)
class StoredDurationsTest {
  @Test
  @Tag("deep")
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void theStoredDurationsAreThePlannedOnes() throws IOException {
    List<String> lines = new ArrayList<>(List.of("# Generated. Do not edit: run StoredDurationsTest with -Drewrite."));
    for (String name : ExperimentFile.known(PinnedPlans.EXPERIMENTS)) {
      if (!name.equals("replay") && !PinnedPlans.WITH_CASSANDRA.contains(name)) {
        ExperimentFile experiment = ExperimentFile.find(name, PinnedPlans.EXPERIMENTS);
        lines.add(StoredDurations.key(experiment).orElseThrow() + StoredDurations.planned(experiment));
      }
    }
    Path file = PinnedPlans.EXPERIMENTS.resolve(StoredDurations.FILE);
    if (System.getProperty("rewrite") != null) {
      Files.write(file, lines);
    }
    assertThat(file).as("run this test with -Drewrite").hasContent(String.join("\n", lines));
  }

  /// The seconds were measured on an idle machine with two cores.
  @ParameterizedTest
  @CsvSource({"tour, 38", "quickstart, 281", "ycsb-suite, 410"})
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void theMainExperimentsArePlannedWithinAFactorOfTwo(String name, double measuredSeconds) {
    ExperimentFile experiment = ExperimentFile.find(name, PinnedPlans.EXPERIMENTS);

    assertThat(StoredDurations.plannedSeconds(experiment)).isBetween(measuredSeconds / 2, measuredSeconds * 2);
  }

  @Test
  void anEditedExperimentIsPlanned(@TempDir Path directory) throws IOException {
    String text = "designs: [leveled]\nsettings: {target: engine, workload.records: 100}\n";
    Path file = Files.writeString(directory.resolve("mine.yaml"), text);
    Files.writeString(directory.resolve(StoredDurations.FILE),
        StoredDurations.key(ExperimentFile.find("mine", directory)).orElseThrow() + "99 h\n");
    assertThat(ExperimentsCommand.rows(directory).getFirst().duration()).isEqualTo("99 h");

    Files.writeString(file, text.replace("100", "200"));

    assertThat(ExperimentsCommand.rows(directory).getFirst().duration())
        .isEqualTo(StoredDurations.planned(ExperimentFile.find("mine", directory))).isNotEqualTo("99 h");
  }
}
