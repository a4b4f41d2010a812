package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.Background;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Mark;
import org.rumbench.result.Phase;
import org.rumbench.result.ProcessUse;

class TimingWarningsTest {
  private static final PlannedCell BARE = ExperimentPlan.of(
      ExperimentFile.find("tour", Path.of("../../workloads/experiments")), Map.of(), Engines.all()).cells().getFirst();

  private static LatencySummary latency(LatencyKind kind, long micros) {
    Histogram histogram = new Histogram(3);
    histogram.recordValueWithCount(1_000 * micros, 1_000);
    return LatencySummary.of("UPDATE", kind, histogram, "x.hlog");
  }

  private static ProcessUse use(double compilerSeconds, double driverWaitSeconds) {
    return new ProcessUse(20, null, null, null, null, 0.0, null, null, compilerSeconds, driverWaitSeconds, null);
  }

  /// The phase lasts 10 s, takes 20 s of CPU time, and has a response p99 of 1 ms.
  @ParameterizedTest
  @CsvSource({"1.9, 0.04, 900, []", "2.1, 0.04, 900, [COLD_JVM]", "0, 0.06, 900, [LATE_DRIVER]", "0, 0.06, 50, []"})
  void theCompilerAndTheSchedulerAreNamedBeyondTheirLimits(
      double compilerSeconds, double driverWaitSeconds, long waitMicros, String kinds) {
    Phase phase = new Phase(Phase.RUN, "poisson", 0, 10, 100.0, 100, 1_000, List.of(),
        List.of(latency(LatencyKind.WAIT, waitMicros), latency(LatencyKind.RESPONSE, 1_000)),
        new Background(0, 0, 0, 0, 0, 0), 0, null, null, use(compilerSeconds, driverWaitSeconds), null);

    List<Mark> marks = TimingWarnings.of(phase, BARE.configuration(), BARE.script());

    assertThat(marks.stream().map(Mark::kind).toList()).hasToString(kinds);
  }

  @Test
  void oneQuietRoundDoesNotEndTheJitWarmUp() {
    assertThat(JitRehearsal.isWarm(List.of(use(0, 0)))).isFalse();
    assertThat(JitRehearsal.isWarm(List.of(use(5, 0), use(0, 0)))).isFalse();
    assertThat(JitRehearsal.isWarm(List.of(use(5, 0), use(0, 0), use(1, 0)))).isTrue();
  }
}
