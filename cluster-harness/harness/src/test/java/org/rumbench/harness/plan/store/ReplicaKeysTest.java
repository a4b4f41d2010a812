package org.rumbench.harness.plan.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.harness.plan.planner.Plans.leveled;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.ReadPolicy;
import org.rumbench.cluster.SizeJitter;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.Plans;

/// The settings of read policies and jitter.
class ReplicaKeysTest {
  private final Plans plans;

  ReplicaKeysTest(@TempDir Path directory) {
    plans = new Plans(directory);
  }

  @Test
  void theyReachTheNodes() throws IOException {
    ExperimentPlan plan = plans.of(leveled("settings: {workload.seed: 7}"),
        "cluster.readPolicy=speculative", "cluster.speculativeMicros=500", "cluster.jitterPercent=20");
    ClusterConfig config = StoreSettings.cluster(plan.cells().getFirst().configuration());

    assertThat(config.reads().policy()).isEqualTo(new ReadPolicy(ReadPolicy.Kind.SPECULATIVE, 99, 500));
    assertThat(config.jitter()).isEqualTo(new SizeJitter(20, 7));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      cluster.readPolicy=nearest | ask-all
      cluster.readPolicy=speculative cluster.speculativePercentile=100 | outside 50 to 99.9
      cluster.jitterPercent=51 | cluster.jitterPercent
      cluster.jitterPercent=50 engine.leveled.memtableBytes=4k | so on some node of leveled
      """)
  void badValuesAreRefused(String arguments, String message) {
    plans.assertRefused(leveled("phases: [max]"), message, arguments.split(" ", -1));
  }
}
