package org.rumbench.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.TestCluster;

final class StalledRepairTest {
  private static final long SECOND = 1_000_000_000;

  @ParameterizedTest
  @CsvSource({"20,true", "200,false"})
  void aRoundOutlastsAWriteStallButDoesNotWaitForEver(int stallSeconds, boolean isComplete) {
    TestCluster cluster = TestCluster.start(ClusterConfig.defaults().withHints(ClusterConfig.Hints.NONE), 3);
    cluster.engine(2).isStalled = true;
    cluster.put("a", "1");
    List<RepairReport> reports = new ArrayList<>();
    cluster.runtime.deliver("node-0", 0, "repair", () -> cluster.nodes.get(0).antiEntropy().repair(reports::add));

    cluster.runtime.runFor(stallSeconds * SECOND);
    assertThat(reports).hasSize(isComplete ? 0 : 1);
    cluster.engine(2).unstall();
    cluster.runtime.runFor(SECOND);

    assertThat(reports).map(RepairReport::isComplete).containsExactly(isComplete);
    assertThat(cluster.held(2, "a")).isEqualTo(isComplete ? "1" : "absent");
  }
}
