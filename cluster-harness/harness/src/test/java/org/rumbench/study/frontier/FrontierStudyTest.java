package org.rumbench.study.frontier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.StudyView;
import org.rumbench.harness.plan.TestTraces;
import org.rumbench.runtime.Rotation;
import org.rumbench.study.BuiltInRun;

class FrontierStudyTest {
  @TempDir
  private Path directory;

  @Test
  void aPointIsDominatedOnlyByItsOwnDesign() {
    List<StudyView.Dot> dots = List.of(new StudyView.Dot("a", "", 1, 5, false), new StudyView.Dot("a", "", 2, 5, true),
        new StudyView.Dot("a", "", 3, 2, false), new StudyView.Dot("b", "", 1, 1, true));

    assertThat(dots).map(dot -> dot.isDominated(dots)).containsExactly(false, true, false, false);
  }

  @Test
  @Tag("deep")
  void bitcaskFollowsTheCostOfLogCleaningAndRepeatsItself() throws IOException, InterruptedException {
    Rotation.assumeQuarter(2);
    String[] settings = {"engines=bitcask", "workload.records=3000", "workload.distribution=uniform", "memory.budgetMiB=0",
        "engine.bitcask.segmentBytes=128k", "engine.bitcask.mergeMinimumDeadBytes=1", "engine.bitcask.smallSegmentBytes=0",
        "frontier.spaceBounds=1.01,1.5"};
    BuiltInRun run = BuiltInRun.of(directory, "frontier", settings);
    List<StudyView.Dot> dots = run.blocks(StudyView.Frontier.class).getFirst().dots();
    List<List<String>> rows = run.blocks(StudyView.TextRows.class).getFirst().rows();

    assertThat(dots).hasSize(6).noneMatch(dot -> dot.isDominated(dots)).allSatisfy(dot -> {
      double dead = dot.isDefault() ? 0.4 : Double.parseDouble(dot.setting().replaceFirst(".*=", ""));
      // Merges begin when a segment closes: on average half a segment late, which is 2 % of the data.
      assertThat(dot.y()).as("%s", dot).isCloseTo(1.09 / (dead + 0.02), withinPercentage(5));
      assertThat(dot.x()).as("%s", dot).isCloseTo(1.09 * -Math.log(1 - dead) / dead, withinPercentage(10));
    });
    assertThat(rows.getFirst()).contains("1.01", "no setting fits");
    assertThat(rows.getLast()).contains("1.5", "none");
    assertThat(run.terminal()).contains("no setting fits");
    assertThat(run.stored().directory().resolve("report.html")).content().contains("rings mark defaults", "mergeDeadFraction=0.1");
    assertThat(BuiltInRun.of(directory, "frontier", settings).blocks(StudyView.Frontier.class))
        .isEqualTo(run.blocks(StudyView.Frontier.class));
  }

  @Test
  @Tag("deep")
  void itTakesATrace() throws IOException, InterruptedException {
    TestTraces.write(directory.resolve("trace"), 0, 0);

    BuiltInRun run = BuiltInRun.of(directory, "frontier", "engines=time-window", "workload.trace=" + directory.resolve("trace"));

    assertThat(run.blocks(StudyView.Frontier.class).getFirst().dots()).singleElement().matches(StudyView.Dot::isDefault);
  }
}
