package org.rumbench.reference;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.rumbench.harness.plan.PinnedPlans;

@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
class ExternalPlansTest {
  @Test
  void builtInExperiments() throws IOException {
    PinnedPlans.checkExperiments(PinnedPlans.WITH_EXTERNAL_ENGINES);
  }
}
