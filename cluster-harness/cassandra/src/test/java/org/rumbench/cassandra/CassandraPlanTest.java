package org.rumbench.cassandra;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.harness.plan.planner.PinnedPlans;

/// The plan is refused without the libraries of the server.
@Tag("server")
class CassandraPlanTest {
  @Test
  void theBuiltInExperiment() throws IOException {
    PinnedPlans.checkExperiments(PinnedPlans.WITH_CASSANDRA);
  }
}
