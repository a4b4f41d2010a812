package org.rumbench.harness.plan.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.Plans;
import org.rumbench.harness.run.PlanText;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.OperationMix;

class PhaseWorkTest {
  private static final String SHIFT = Plans.leveled("settings: {target: engine, workload.records: 1000}, phases: ["
      + "{name: day, rate: 9, mix: 'read=95 update=5'}, {name: night, rate: 9, mix: 'Update: 1, scan: 3', overwrites: 2}]");

  private final Plans plans;

  PhaseWorkTest(@TempDir Path directory) {
    plans = new Plans(directory);
  }

  @Test
  void thePlanShowsEachMixAndCountsOverwritesByIt() throws IOException {
    ExperimentPlan plan = plans.of(SHIFT, "engines=leveled,bitcask");

    assertThat(String.join("\n", PlanText.lines(plan)))
        .contains("(95 % read, 5 % update)", "8,000 operations (25 % update, 75 % scan)", "bitcask has no ordered scan");
  }

  @Test
  void whatCannotBeHonouredIsRefused() {
    plans.assertRefused(SHIFT, "'write=1' is invalid", "day.mix=write=1");
    plans.assertRefused(SHIFT, "'read=2' is invalid or repeated", "day.mix=read=1 read=2");
    plans.assertRefused(SHIFT, "every weight is 0", "day.mix=read=0");
    plans.assertRefused(SHIFT, "insertproportion above 0", "day.mix=insert=1");
  }

  @Test
  void anyTextIsAMixOrIsRefusedInOneLine() {
    OperationMix workload = new OperationMix(1, 1, 1, 1, 1, 1, false);
    List<String> pieces = List.of("read", "update", "scan", "=", "=", ":", " ", ",", "1", "0", ".", "5", "-", "e", "%");
    Seeds.of(300).forEach(seed -> {
      SplittableRandom random = new SplittableRandom(seed);
      int read = 1 + random.nextInt(99);
      String junk = random.ints(random.nextInt(8), 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());

      assertThat(PhaseWork.parse("k", "scan=" + (100 - read) + List.of(" ", ", ", ";").get(read % 3) + "read:" + read, workload))
          .isEqualTo(new OperationMix(read, 0, 0, 100 - read, 0, 0, false));
      assertThat(catchThrowable(() -> PhaseWork.parse("k", junk, workload))).as("seed %d: %s", seed, junk)
          .matches(failure -> failure == null || failure instanceof UserException);
    });
  }

  @Test
  void everyStepOfEveryDesignIsValid() throws IOException {
    assertThat(plans.of("{phases: [max], sweep: {space.step: [-4, -3, -2, -1, 0, 1, 2, 3, 4]}}").cells())
        .hasSize(Engines.all().stream().filter(design -> !design.isTestEngine() && !design.isOutside())
            .mapToInt(design -> design.spaceLadder().size()).sum());
  }

  @Test
  void aSweepSkipsTheStepsThatADesignLacksAndASingleStepRefusesThem() throws IOException {
    String yaml = "{designs: [leveled, bitcask, time-window], phases: [max]";
    ExperimentPlan plan = plans.of(yaml + ", sweep: {space.step: [-9, -3, -1, 0]}}");

    assertThat(plan.cells()).map(cell -> cell.design() + cell.sweep().values()).containsExactlyInAnyOrder(
        "bitcask[-3]", "leveled[-1]", "bitcask[-1]", "leveled[0]", "bitcask[0]", "time-window[0]");
    assertThat(plan.cells().getFirst().configuration().text("engine.bitcask.mergeDeadFraction")).isEqualTo("0.1");
    assertThat(plan.notices()).isEmpty();
    plans.assertRefused(yaml + "}", "the presets of leveled are -2 to 2", "space.step=-3");
  }
}
