package org.rumbench.harness.run;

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
import org.rumbench.harness.plan.catalogue.WorkloadOptions;
import org.rumbench.harness.plan.planner.AdHocExperiment;
import org.rumbench.harness.plan.planner.CommandSweep;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.workload.TestTraces;

class AdviseStepTest {
  @TempDir private Path directory;

  private static PlannedRun plan(String experiment, Map<String, String> given) {
    return PlannedRun.of(experiment, Path.of("../../workloads/experiments"), given);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      (ad hoc) | b | --workload b --set workload.update=whole-record --data
      (ad hoc) | c | --workload c --data
      tour     | a | --workload a --set workload.update=whole-record --data
      """)
  void updatesStayBlind(String experiment, String workload, String options) {
    assertThat(AdviseStep.text(plan(experiment, Map.of("workload.spec", workload))))
        .contains("\n  ./rumbench advise " + options).hasLineCount(2);
  }

  @Test
  void itKeepsWhatTheUserChangedInTheWorkloadButNotItsSize() {
    Map<String, String> given = new TreeMap<>(WorkloadOptions.ofValueBytes(300));
    given.putAll(Map.of("workload.spec", "b", "workload.zipf", "0.8", "workload.records", "5000"));

    assertThat(AdviseStep.text(plan(AdHocExperiment.NAME, given)))
        .contains(" advise --workload b --value-bytes 300 --set workload.zipf=0.8 --data ");
  }

  @Test
  void aTraceIsFitted() throws IOException {
    Path trace = TestTraces.write(directory.resolve("my traffic"), 1_000, 0);

    assertThat(AdviseStep.text(plan(AdHocExperiment.NAME, Map.of("workload.trace", trace.toString()))))
        .contains(" advise --trace '" + trace + "' --data ");
  }

  @Test
  void thereIsNoneWithoutOneWorkloadOfTheUserThatCanBeForecast() throws IOException {
    Path file = Files.writeString(directory.resolve("mine.properties"), "recordcount=1000\n");
    PlannedRun ofFile = plan("tour", Map.of("workload.spec", file.toString()));
    assertThat(AdviseStep.text(ofFile)).contains("--workload " + file);
    Files.delete(file);

    assertThat(AdviseStep.text(ofFile)).as("the file is gone").isEmpty();
    assertThat(AdviseStep.text(plan("tour", Map.of()))).isEmpty();
    assertThat(AdviseStep.text(plan("tour", Map.of("workload.spec", "b", CommandSweep.keyOf("zipf"), "0,1"))))
        .isEmpty();
    assertThat(AdviseStep.text(plan("tour", Map.of("workload.spec", "delete", "workload.ycsb.deletebatch", "8"))))
        .isEmpty();
  }
}
