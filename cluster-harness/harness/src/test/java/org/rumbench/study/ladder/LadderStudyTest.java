package org.rumbench.study.ladder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Background;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Phase;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// The ladder finds the highest rate that meets the target, and overload affects nothing but its own step.
class LadderStudyTest {
  /// With one operation in flight, the simulated links limit the throughput to less than 2,000 op/s.
  private static final String EXPERIMENT = """
      designs: [bitcask, leveled]
      settings:
        target: simulated
        workload: {records: 200, overwrites: 0}
        jvm.heapMiB: 256
        rate.base: 100
        ladder: {target: 50ms, percentile: p50}
      phases:
        - {name: low, commonShare: 1, seconds: 2, arrival: uniform}
        - {name: over, commonShare: 40, seconds: 1, inFlight: 1}
        - {name: higher, commonShare: 80, seconds: 1}
        - {name: after, commonShare: 2, seconds: 2, arrival: uniform}
      goals: [{name: fast, metric: ladder.rate-at-target, of: value, atLeast: 150}]
      """;

  private static final StepLoad NO_LOAD = StepLoad.of("step", Map.of());

  /// Reads always take 1 ms; the target is 10 ms at p99.
  private static Ladder.Step step(int rate, long updateMillis, long timeouts, double answeredFraction) {
    long nanos = updateMillis * 1_000_000;
    return new Ladder.Step(rate, new Phase("step", "poisson", 0, 2, (double) rate, rate, 2L * rate,
        List.of(new OperationCount("UPDATE", rate, 0, 0, timeouts, 0, 0, 0)),
        List.of(new LatencySummary("READ", LatencyKind.RESPONSE, rate, 1, 1, 1, 1_000_000, nanos, nanos, nanos, ""),
            new LatencySummary("UPDATE", LatencyKind.RESPONSE, rate, 1, 1, 1, nanos, nanos, nanos, nanos, "")),
        new Background(0, 0, 0, 0, 0, 0), 0, null, Math.round(answeredFraction * 2 * rate), null, null),
        NO_LOAD);
  }

  private static Ladder ladder(Ladder.Step... steps) {
    return new Ladder(List.of(steps), 99, 10e6);
  }

  @Test
  void slowUpdatesTimeoutsAndOverloadEachMissTheTarget() {
    Ladder ladder = ladder(step(1000, 10, 0, 1), step(2000, 11, 0, 1), step(3000, 1, 40, 1), step(4000, 1, 0, 0.9));
    assertThat(ladder.rateAtTarget()).contains(1000.0);
    assertThat(ladder.sustainedRate()).isEqualTo(3000);
    assertThat(ladder.hasLowerMiss()).isFalse();
    assertThat(ladder.hasShortSteps()).isFalse();
    assertThat(new Ladder(ladder.steps(), 99, 21e6).hasShortSteps()).isTrue();
    assertThat(ladder(step(1000, 11, 0, 1), step(2000, 9, 0, 1)).hasLowerMiss()).isTrue();
  }

  @Test
  void theFinerRateLiesBetweenStepsThatClearlyMetAndMissedTheTarget() {
    Ladder ladder = ladder(step(1000, 2, 0, 1), step(2000, 8, 0, 1), step(4000, 16, 0, 1), step(8000, 99, 0, 1));

    assertThat(ladder.rateAtTarget()).contains(2000.0);
    assertThat(ladder.interpolatedRate().orElseThrow()).isCloseTo(2500, within(1.0));
    assertThat(ladder.clearlyMetRate()).isEqualTo(1000);
    assertThat(ladder.clearlyMissedRate()).contains(8000.0);
    assertThat(ladder(step(1000, 2, 0, 1), step(2000, 99, 0, 0.9)).interpolatedRate()).contains(1000.0);
  }

  @Test
  void aSawtoothIsNoGrowingBacklog() {
    assertThat(StepLoad.growth(List.of(0.0, 0.5, 0.0, 0.5, 0.0, 2.0), 3)).isZero();
    assertThat(StepLoad.growth(List.of(0.0, 0.5, 0.2, 0.7, 0.4, 0.9), 3)).isEqualTo(0.4);
    assertThat(StepLoad.growth(List.of(0.0, 0.3, 0.3, 0.3, 0.3, 0.3), 3)).as("a low plateau").isEqualTo(0.1);
    assertThat(StepLoad.growth(List.of(0.0, 4.0, 4.0, 4.0, 4.0, 4.0), 3)).as("a throttled one").isEqualTo(4);
    assertThat(StepLoad.growth(List.of(0.0, 0.0, 0.01, 0.01, 0.02, 0.02), 0.01)).as("on a large store").isNaN();
    assertThat(StepLoad.growth(List.of(0.0, 0.1, 0.0, 0.2, 1.0, 1.4), 0.6)).as("one full compaction").isNaN();
    assertThat(StepLoad.growth(List.of(0.02, 1.0, 0.9, 0.0, 0.35, 1.4), 3)).as("a long cycle").isEqualTo(0.1);
  }

  @Test
  void tooFewSamplesAreNeitherMetNorMissed() {
    assertThat(ladder(step(999, 1, 0, 1), step(2000, 11, 0, 1)).rateAtTarget()).isEmpty();
    assertThat(ladder(step(2000, 11, 0, 1)).rateAtTarget()).contains(0.0);
    Ladder.Step brief = new Ladder.Step(2000, step(999, 1, 0, 1).phase(), NO_LOAD);
    assertThat(ladder(step(1000, 1, 0, 1), brief).hasHigherUnjudged()).isTrue();
    assertThat(ladder(brief, step(3000, 1, 0, 1)).hasHigherUnjudged()).isFalse();
  }

  @Test
  void planningRejectsUnclearTargetsAndUnequalRates() {
    ExperimentFile file = ExperimentFile.find("latency-over-load", Path.of("../../workloads/experiments"));
    assertThat(ExperimentPlan.of(file, Map.of("ladder.target", "500 US"), Engines.all()).cells()).hasSize(4);
    for (String target : List.of("20", "0ms", "-1ms", "2GiB", "fast")) {
      assertThatThrownBy(() -> ExperimentPlan.of(file, Map.of("ladder.target", target), Engines.all()))
          .hasMessageContaining("ladder.target is " + target + ", but must be a duration");
    }
    assertThatThrownBy(() -> ExperimentPlan.of(file, Map.of("step2.rateShare", "0.5"), Engines.all()))
        .hasMessageContaining("step2.commonShare");
  }

  @Test
  @Tag("deep")
  void saturationSkipsHigherStepsAndKeepsTheOthers(@TempDir Path directory) throws IOException, InterruptedException {
    ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    Path out = directory.resolve("run");
    int status = new ExperimentRun(new Home(directory), "test", new PrintStream(terminal, true, StandardCharsets.UTF_8))
        .run(Files.writeString(directory.resolve("ladder.yaml"), EXPERIMENT).toString(), Map.of(), out);

    assertThat(terminal.toString(StandardCharsets.UTF_8)).contains("p50 of at most 50 ms: bitcask 200 op/s")
        .containsPattern("op/s;\\s(no\\ssignificant|not\\scompared)").containsPattern("fast +bitcask .* met");
    assertThat(status).isZero();
    assertThat(RunChecks.verify(out)).isEmpty();
    StoredRun run = RunStore.load(out);
    assertThat(Studies.verify(run.record())).isEmpty();
    assertThat(run.record().cells().getFirst().phases()).map(Phase::name)
        .containsExactly("load", "low", "over", "after");
    StudyView.Curves median = (StudyView.Curves) Studies.views(run).getFirst().blocks().get(3);
    assertThat(median.lines().getFirst().points()).containsOnlyKeys(100.0, 200.0);
  }
}
