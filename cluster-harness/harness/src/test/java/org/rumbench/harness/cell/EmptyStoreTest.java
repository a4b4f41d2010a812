package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.run.PlanText;

/// What a plan says of the balance between inserts and deletes.
class EmptyStoreTest {
  private static final String EXPERIMENT = """
      name: balance
      question: Does the store keep its size?
      designs: [leveled]
      settings:
        target: engine
        workload: {spec: delete, records: 20000, fitWarmUp: true}
        workload.ycsb: {insertproportion: %s, deleteproportion: %s, deletebatch: 100, readproportion: %s}
      phases: [max]
      """;

  @TempDir private Path directory;

  /// In floating point, the deleted records of each are slightly more or fewer than the inserted ones.
  @ParameterizedTest
  @CsvSource({"0.95, 0.0095, 0.0405", "0.7, 0.007, 0.293", "0.07, 0.0007, 0.9293", "0.057, 0.00057, 0.94243",
      "0.029, 0.00029, 0.97071", "0.014, 0.00014, 0.98586", "7, 0.07, 1", "0.9, 0.009, 20"})
  void aBalancedQueueNeitherShrinksNorGrows(String inserts, String deletes, String reads) throws IOException {
    ExperimentPlan plan = plan(EXPERIMENT.formatted(inserts, deletes, reads), Map.of());

    assertThat(text(plan)).doesNotContain("nearly empty", "once past the newest");
    assertThat(plan.cells().getFirst().configuration().doubleOf("workload.overwrites")).isEqualTo(3);
  }

  @Test
  void bothRemediesEndTheNotice() throws IOException {
    String draining = EXPERIMENT.formatted("0.5", "0.01", "0");

    assertThat(text(plan(draining, Map.of()))).contains("raise insertproportion, or set max.operations below that");
    assertThat(text(plan(draining, Map.of("max.operations", "1000")))).doesNotContain("nearly empty");
    assertThat(text(plan(draining, Map.of("workload.ycsb.insertproportion", "1")))).doesNotContain("nearly empty");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      workload.ycsb.deleteproportion: [0.01, 0.02] | raise insertproportion in the experiment, or set
      max.operations: [100000, 200000] | raise insertproportion, or set max.operations in the experiment below
      """)
  void aRemedyThatTheCommandLineWouldRefuseNamesTheExperiment(String sweep, String remedy) throws IOException {
    String swept = EXPERIMENT.formatted("0.5", "0.01", "0") + "sweep: {" + sweep + "}";

    assertThat(text(plan(swept, Map.of()))).contains(remedy);
  }

  private static String text(ExperimentPlan plan) {
    return String.join("\n", PlanText.lines(plan));
  }

  private ExperimentPlan plan(String experiment, Map<String, String> given) throws IOException {
    Path file = Files.writeString(directory.resolve("balance.yaml"), experiment);
    return ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), new TreeMap<>(given), Engines.all());
  }
}
