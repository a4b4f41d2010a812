package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.Phase;

final class CooldownTest {
  private static final String EXPERIMENT = """
      designs: [leveled, bitcask]
      settings:
        {target: engine, floor: false, turns: "off", workload: {records: 100, overwrites: 0}, max.operations: 100}
      phases: [max]
      """;

  private final AtomicLong nowMillis = new AtomicLong(1_000_000);
  private final Cooldown cooldown = new Cooldown(nowMillis::get, Cooldown.MAX_MILLIS);

  @TempDir
  private Path directory;

  private long remainingSeconds() {
    return TimeUnit.NANOSECONDS.toSeconds(cooldown.remainingNanos());
  }

  @Test
  void onlyWhatIsLeftSinceALargeExitIsAwaited() {
    cooldown.onExit(256);
    assertThat(remainingSeconds()).isZero();

    cooldown.onExit(1024);
    nowMillis.addAndGet(3_000);
    cooldown.onExit(256);
    assertThat(remainingSeconds()).isEqualTo(7);

    nowMillis.addAndGet(60_000);
    assertThat(remainingSeconds()).isZero();
  }

  @Test
  void neitherAHugeExitNorAClockThatIsSetBackMakesItEndless() {
    cooldown.onExit(1 << 20);
    assertThat(cooldown.endMillis()).isEqualTo(nowMillis.get() + Cooldown.MAX_MILLIS);

    nowMillis.set(0);
    assertThat(remainingSeconds()).isEqualTo(Cooldown.MAX_MILLIS / 1000);
  }

  @Test
  void thePlanCountsWhatLoadingDoesNotCover() throws IOException {
    assertThat(TimeForecast.cooldownSeconds(plan(Map.of("run.repeats", "2")))).isBetween(3 * 7.0, 3 * 8.0);
    assertThat(TimeForecast.cooldownSeconds(plan(Map.of("workload.records", "2000000")))).isZero();
    assertThat(TimeForecast.cooldownSeconds(plan(Map.of("target", "simulated")))).isZero();
  }

  /// The clock advances only when the cell reads it, so a slow start cannot pass for the wait.
  @Test
  void aLoneCellLoadsAndThenWaits() throws IOException {
    PlannedCell cell = plan(Map.of()).cells().getFirst();
    long notBeforeMillis = nowMillis.get() + 30_000;
    CellRequest request = new CellRequest(cell, directory.toString(),
        Files.createDirectory(directory.resolve("data")).toString(), notBeforeMillis);
    Map<String, Long> endMillis = new HashMap<>();

    CellResult result = new CellRun(CellRequest.ofLine(request.toLine()),
        line -> endMillis.put(line.replace(CellMain.PHASE, "").split("\\W", 2)[0], nowMillis.get()),
        () -> nowMillis.addAndGet(10_000)).run();

    assertThat(endMillis.get(Phase.LOAD)).isLessThan(notBeforeMillis);
    assertThat(endMillis.get("throughput")).isGreaterThanOrEqualTo(notBeforeMillis);
    assertThat(result.cell().phase(Phase.MAX)).isPresent();
    assertThat(result.cell().isComplete()).isTrue();
  }

  private ExperimentPlan plan(Map<String, String> given) throws IOException {
    Path file = Files.writeString(directory.resolve("x.yaml"), EXPERIMENT);
    return ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), given, Engines.all());
  }
}
