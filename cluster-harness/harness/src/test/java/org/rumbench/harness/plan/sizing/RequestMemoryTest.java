package org.rumbench.harness.plan.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.PinnedPlans;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.planner.Plans;

/// The planned heap holds the requests in flight and their traces.
class RequestMemoryTest {
  private static final String SCANS = "workload.spec=e";
  private static final String LARGE_VALUES = "workload.ycsb.fieldlength=50000";

  @TempDir
  Path directory;

  private Configuration planned(String... arguments) throws IOException {
    String yaml = Plans.leveled("""
        settings:
          {jvm.minHeapMiB: 512, floor: false, workload: {records: 600, ycsb: {fieldcount: 1, fieldlength: 1000}}}
        """);
    return new Plans(directory).of(yaml, arguments).cells().getFirst().configuration();
  }

  @Test
  void ordinaryRequestsAndScansNeedNoMoreHeap() throws IOException {
    Configuration settings = planned(SCANS, "slowRequests=run");

    assertThat(JvmMemory.heapBytes(settings)).isEqualTo(512 << 20);
    assertThat(settings.longOf("run.inFlight")).isEqualTo(PhasePlan.run().inFlight());
  }

  @Test
  void theHeapHoldsTheLongestScanOfEveryThread() throws IOException {
    assertThat(JvmMemory.heapBytes(planned(SCANS, LARGE_VALUES, "threads=192")))
        .isBetween(2 * 192 * 5_000_000L, 3 * 192 * 5_000_000L);
  }

  @Test
  void anOpenLoopHasFewerLargeScansInFlight() throws IOException {
    Configuration settings = planned(SCANS, LARGE_VALUES);

    assertThat(settings.longOf("run.inFlight")).isEqualTo(64);
    assertThat(JvmMemory.heapBytes(settings)).isBetween(2 * 64 * 5_000_000L, 4 * 64 * 5_000_000L);
  }

  @ParameterizedTest
  @CsvSource({
    "tail-latency, workload.spec, e",
    "tail-latency, workload.ycsb.fieldlength, 1000000",
    "latency-over-load, workload.ycsb.fieldlength, 10000"})
  void soHaveTheStepsOfARateSweep(String experiment, String key, String value) {
    PlannedCell cell = PlannedRun.of(experiment, PinnedPlans.EXPERIMENTS, Map.of(key, value)).plan().cells().getFirst();

    assertThat(cell.phases()).allMatch(phase -> Concurrency.inFlight(cell.configuration(), phase) < 1024);
  }

  @Test
  void aBoundThatIsSetStaysAndRaisesTheHeap() throws IOException {
    Configuration settings = planned(SCANS, LARGE_VALUES, "run.inFlight=500");

    assertThat(settings.longOf("run.inFlight")).isEqualTo(500);
    assertThat(JvmMemory.heapBytes(settings)).isGreaterThan(2 * 500 * 5_000_000L);
  }

  @Test
  void theHeapHoldsAnOpenLoopAtItsBound() throws IOException {
    // Each of them takes about 10 kB, and each of three nodes queues 64 MiB of gets.
    assertThat(JvmMemory.heapBytes(planned("run.inFlight=65536"))).isGreaterThan(65_536 * 10_000L + (192 << 20));
  }

  @Test
  void theHeapHoldsTheTimelinesOfATracedCluster() throws IOException {
    long plain = JvmMemory.heapBytes(planned("target=simulated", "device=nvme", "cluster.nodes=40"));
    long traced =
        JvmMemory.heapBytes(planned("target=simulated", "device=nvme", "cluster.nodes=40", "slowRequests=run"));

    // A node has 17 lanes, each with a timeline of over 1 MiB.
    assertThat(traced - plain).isGreaterThan((40 * 17L) << 20);
  }
}
