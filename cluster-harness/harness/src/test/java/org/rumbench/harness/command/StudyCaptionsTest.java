package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.TimeCurves;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.report.ReportPage;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// The caption of a study's chart names the cells that it draws, and no others of the run.
@Tag("deep")
class StudyCaptionsTest {
  @TempDir private Path directory;

  private StoredRun load(String name) throws IOException {
    Path archive = Path.of("../../results/published", name + RunArchive.SUFFIX);
    return Studies.complete(RunStore.load(RunArchive.unpack(archive, directory)));
  }

  @Test
  void theOverlapOfReplicasIsNotSaidToIncludeTheSingleNode() throws IOException {
    StoredRun run = load("quorum-tail");
    Map<String, String> files = ReportPage.figuresWithData(run, Studies.views(run), null).files();

    assertThat(files.get("overlap-of-background-work-and-the-gain-from-asking-all-replicas.txt"))
        .contains("cluster, 3 nodes");
    assertThat(files.get("memory-per-node-after-the-first-phase.txt"))
        .containsSubsequence("1 node, ", " for one node; 3 nodes, ");
  }

  @Test
  void everyKindOfChartNamesOnlyItsPoint() throws IOException {
    StoredRun run = load("quorum-tail/high-load");
    List<CellSummary> drawn = CellSummary.of(run.record()).subList(0, 1);
    String design = drawn.getFirst().design();
    TimeCurves curves = new TimeCurves(drawn);
    curves.add(design, design, new TreeMap<>(Map.of(1.0, 1.0, 2.0, 2.0)));
    StudyView.Bar bar = new StudyView.Bar(design, design, new LinkedHashMap<>(Map.of("part", 1.0)));
    StudyView study = new StudyView("own", "Own", "", false, List.of(
        curves.chart("Curves", "seconds", "ms", false),
        new StudyView.Stacks("Stacks", "ms", List.of(bar), drawn),
        new StudyView.Frontier("Frontier", "x", "y", List.of(new StudyView.Dot(design, "", 2, 2, true)), drawn)));
    Map<String, String> files = ReportPage.figuresWithData(run, List.of(study), null).files();

    assertThat(List.of("curves.txt", "stacks.txt", "frontier.txt"))
        .allSatisfy(name -> assertThat(files.get(name)).contains("Only " + drawn.getFirst().pointName() + "."));
  }
}
