package org.rumbench.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.rumbench.harness.machine.LargeMachine;
import org.rumbench.harness.plan.check.EqualTerms;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PinnedPlans;

@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
@ExtendWith(LargeMachine.class)
@Tag("deep")
class ExternalPlansTest {
  @Test
  void builtInExperiments() throws IOException {
    PinnedPlans.checkExperiments(PinnedPlans.WITH_EXTERNAL_ENGINES);
  }

  @Test
  void thePlanNamesUnequalBackgroundThreads() {
    assertThat(differences("cluster.backgroundThreads", "2")).doesNotContain("background threads", "Trigger");
    assertThat(differences("cluster.backgroundThreads", "1"))
        .contains("background threads 1 (leveled), 2 (rocksdb-leveled)");
    assertThat(differences("cluster.ownBackgroundThreads", "false")).contains("2 for all nodes together (leveled)");
  }

  private static String differences(String key, String value) {
    ExperimentPlan plan = ExperimentPlan.of(ExperimentFile.find("quickstart", Path.of("../../workloads/experiments")),
        Map.of("engines", "leveled,rocksdb-leveled", key, value), Engines.all());
    return EqualTerms.differences(plan.base(), plan.designs());
  }
}
