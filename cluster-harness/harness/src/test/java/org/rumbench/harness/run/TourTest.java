package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.machine.Home;

@Tag("deep")
class TourTest {
  @Test
  void theTourEndsWithThreeAmplificationsAndWhatToRunNextOnOneScreen(@TempDir Path directory)
      throws IOException, InterruptedException {
    ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    ExperimentRun run = new ExperimentRun(new Home(directory), "run", new PrintStream(terminal, true, StandardCharsets.UTF_8));
    run.setBrief(true);

    int status = run.run("../../workloads/experiments/tour.yaml",
        Map.of("workload.records", "2000", "engines", "leveled,wisckey"), directory.resolve("run"));

    String text = terminal.toString(StandardCharsets.UTF_8);
    assertThat(status).as(text).isZero();
    assertThat(text.substring(text.indexOf("\n\n", text.indexOf("[2/2]"))))
        .containsPattern("write +file reads +space\\s+amplification +per get +amplification")
        .contains("leaves out the cluster", "./rumbench run quickstart", "results show")
        .satisfies(summary -> assertThat(summary.lines()).hasSizeLessThan(30));
    assertThat(text).containsPattern("\n\\[1/2] leveled: write amplification .* per get\n\\[2/2] wisckey: write ")
        .doesNotContain("warmUp", "_r1", "cells", "turns");
    assertThat(text.substring(0, text.indexOf("\n\n")).lines()).noneMatch(line -> line.startsWith("phases"))
        .anyMatch(line -> line.startsWith("time: "));
    assertThat(text).containsOnlyOnce("leaves out the cluster").contains(" --figures ").doesNotContain("--workload");
    assertThat(directory.resolve("run/report.html")).content().contains("leaves out the cluster");
  }
}
