package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;

class ExplicitKeysTest {
  @Test
  void listsWhatWasSetButNeitherDefaultsNorDerivedValues(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("keys.yaml"), """
        name: keys
        question: Which keys are explicit?
        designs: [leveled]
        settings: {target: simulated, cluster.level: all}
        phases: [max, {name: run, seconds: 3}]
        sweep: {workload.records: [100, 200]}
        """);
    Map<String, String> given = Map.of("cluster.hintMiB", "1024");
    ExperimentPlan plan = ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), given, Engines.all());
    assertThat(ExplicitKeys.of(plan, given))
        .containsExactly("cluster.hintMiB", "cluster.level", "run.seconds", "target", "workload.records");
  }
}
