package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.plan.method.PlannedCell;

class OptionalPointsTest {
  private static final String EXPERIMENT = """
      designs: [leveled, bitcask, wisckey]
      settings: {target: simulated, device: cloud}
      points:
        base: {}
        nvme: {optional: true, slowest: wisckey, settings: {device: nvme}}
      """;

  @TempDir private Path directory;

  @Test
  void aPointWhoseSettingIsReplacedIsSkippedUnlessItIsNamed() throws IOException {
    Plans plans = new Plans(directory);
    ExperimentPlan plan = plans.of(EXPERIMENT, "device=sata");

    assertThat(Plans.values(plan, "device")).containsExactly("sata", "sata", "sata");
    assertThat(plan.notices()).contains("skipped, because the command line sets what they vary: nvme");
    assertThat(plans.of(EXPERIMENT).cells()).hasSize(6);
    plans.assertRefused(EXPERIMENT, "'nvme' stands for", "device=sata", "points=nvme");
  }

  @Test
  void theSlowestDesignRunsFirst() throws IOException {
    assertThat(new Plans(directory).of(EXPERIMENT).cells().subList(3, 6)).map(PlannedCell::design)
        .containsExactly("wisckey", "bitcask", "leveled");
  }

  @Test
  void badValuesAreRefusedWithTheirLine() {
    Plans plans = new Plans(directory);

    plans.assertRefused(EXPERIMENT.replace("true", "maybe"), "line 5");
    plans.assertRefused(EXPERIMENT.replace("slowest: wisckey", "slowest: wisky"), "no design wisky");
  }
}
