package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.result.RunRecord;

/// Peak space is what one disk must hold while compaction keeps up.
@Tag("deep")
class ReplicaPeakTest {
  private static final String STAGGERED = """
      designs: [size-tiered]
      settings:
        target: simulated
        cluster.jitterPercent: 30
        workload: {records: 1500, update: whole-record, preconditioning: 1, overwrites: 4}
        workload.ycsb: {readproportion: 0, updateproportion: 1}
        engine.size-tiered: {memtableBytes: 64k, logReserveBytes: 64k}
      phases: [{name: run, seconds: 1, rate: 100}]
      """;

  @TempDir private Path directory;

  @Test
  void replicasThatCompactAtDifferentMomentsHaveThePeakOfOne() throws Exception {
    SmallRuns runs = new SmallRuns(directory);
    RunRecord three = runs.run(STAGGERED, "cluster.nodes=3");
    RunRecord one = runs.run(STAGGERED,
        "cluster.nodes=1 cluster.replicas=1 cluster.readQuorum=1 cluster.writeQuorum=1");
    double peak = SmallRuns.value(three, "size-tiered", "engine-space-peak");
    double peakOfSum = SmallRuns.value(three, "size-tiered", "cluster-space-peak") / 3;

    assertThat(peak).isGreaterThan(1.1 * peakOfSum)
        .isCloseTo(SmallRuns.value(one, "size-tiered", "engine-space-peak"), withinPercentage(15));
    RunRecord older = SmallRuns.without(three, "replicaPeak");
    assertThat(SmallRuns.value(older, "size-tiered", "engine-space-peak")).isCloseTo(peakOfSum, withinPercentage(0.01));
    assertThat(SmallRuns.unjudged(older, three)).containsOnly("engine-space-peak", "cluster-space-peak");
    assertThat(RunComparison.of(older, three, false, Set.of("workload.overwrites")).isOfOneExperiment()).isFalse();
  }

  /// Three racks put every record on the one node of the last, and half of them on each other node.
  @Test
  void aNodeThatHoldsMoreRecordsHasNoHigherPeakForThat() throws Exception {
    RunRecord run = new SmallRuns(directory).run(STAGGERED + "membership: [{kind: join, at: 1}]",
        "cluster.nodes=5 topology.racks=3 workload.preconditioning=0 workload.overwrites=0 run.seconds=4 run.rate=1");

    assertThat(SmallRuns.value(run, "size-tiered", "engine-space-peak"))
        .isLessThan(1.3 * SmallRuns.value(run, "size-tiered", "cluster-space-peak") / 3);
  }
}
