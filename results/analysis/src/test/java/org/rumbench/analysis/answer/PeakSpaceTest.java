package org.rumbench.analysis.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.ChangedRuns;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.result.Experiment;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// An answer on disk use has the peak beside the mean, and lets no much higher peak pass for a tie.
class PeakSpaceTest {
  private static final String CAVEAT =
      "But the peak space amplification is 2.62 for late-fold, against 1.76 for leveled.";

  @TempDir private Path root;

  private record Design(String name, double mean, double peak) {}

  private static final Design LEVELED = new Design("leveled", 1.31, 1.76);
  private static final Design LATE_FOLD = new Design("late-fold", 1.32, 2.62);
  private static final Design TIERED = new Design("size-tiered", 1.9, 3.37);

  private RunRecord run(int repeats, String key, List<String> sweep, Design... designs) throws IOException {
    List<Design> all = List.of(designs);
    List<String> names = all.stream().map(Design::name).toList();
    var plan = new RunFixture.Plan("r", 5, names, key, sweep, repeats, 2, 50, "", "");
    RunRecord run = RunFixture.write(new RunStore(Files.createTempDirectory(root, "runs")), plan).record();
    var experiment =
        new Experiment("r", "", "", names, run.experiment().sweepKeys(), repeats, null, null, null, null, "");
    RunRecord overview = RunRecord.sealed(run.id(), run.provenance(), experiment, run.floor(), run.cells());
    return ChangedRuns.cells(overview, cell -> {
      Design own = all.get(names.indexOf(cell.design()));
      return ChangedRuns.peakSpace(ChangedRuns.steadySpace(cell, own.mean, own.mean - 0.01, own.mean + 0.01), own.peak);
    });
  }

  private String sentence(int repeats, Design... designs) throws IOException {
    RunRecord run = run(repeats, "", List.of(), designs);
    Rivals rivals = new Rivals(run, Rivals.Kind.DESIGNS);
    ValueTable table = DesignTable.of(rivals, List.of(Metric.ENGINE_SPACE_MEAN));
    return String.join(" ", new FindingText(run).sentences(Findings.of(run, rivals, List.of(), table)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7})
  void aTieInTheMeanNamesAMuchHigherPeak(int repeats) throws IOException {
    assertThat(sentence(repeats, LATE_FOLD, LEVELED, TIERED))
        .isEqualTo("Least mean disk use: late-fold and leveled. " + CAVEAT);
    assertThat(sentence(repeats, LATE_FOLD, LEVELED))
        .isEqualTo("No significant difference in mean disk use. " + CAVEAT);
  }

  @Test
  void soDoesAWin() throws IOException {
    assertThat(sentence(1, new Design("late-fold", 1.1, 2.26), LEVELED)).isEqualTo(
        "late-fold needs the least disk on average; leveled needs 1.2 times as much. "
            + CAVEAT.replace("2.62", "2.26"));
  }

  @Test
  void aSimilarPeakOrThatOfALoserNeedsNoWords() throws IOException {
    assertThat(sentence(1, new Design("late-fold", 1.32, 2.1), LEVELED, TIERED))
        .isEqualTo("Least mean disk use: late-fold and leveled.");
  }

  @Test
  void theTableAndTheChartsOfASweepHaveThePeak() throws IOException {
    RunAnswer answer = RunAnswer.of(run(1, "threads", List.of("1", "2"), LATE_FOLD, LEVELED), List.of());
    int index = answer.table().metrics().indexOf(Metric.ENGINE_SPACE_MEAN);

    assertThat(answer.table().columns().get(index).unit()).isEqualTo("mean (peak)");
    assertThat(answer.table().rows()).filteredOn(row -> !row.design().equals(ValueTable.FLOOR))
        .map(row -> row.fields().get(index).text(Value::number))
        .containsExactly("1.32 (2.62)", "1.31 (1.76)", "1.32 (2.62)", "1.31 (1.76)");
    assertThat(answer.metrics()).containsSequence(Metric.ENGINE_SPACE_MEAN, Metric.ENGINE_SPACE_PEAK);
  }

  /// The fixture has three copies at every point.
  @Test
  void aSweepOverTheReplicationHasThePeakOfTheCluster() throws IOException {
    RunRecord run = run(1, "cluster.readQuorum", List.of("1", "2"), LATE_FOLD, LEVELED, TIERED);
    ValueTable table = RunAnswer.of(run, List.of()).table();
    int index = table.metrics().indexOf(Metric.CLUSTER_SPACE_MEAN);

    assertThat(table.rows().getFirst().fields().get(index).text(Value::number)).isEqualTo("3.96 (7.86)");
    assertThat(table.columns().get(index).unit()).isEqualTo("mean (peak)");
    List<Finding> findings = new SweepFindings(run, List.of("cluster.readQuorum"), new Rivals(run, Rivals.Kind.DESIGNS))
        .of(List.of(Metric.CLUSTER_SPACE_MEAN), List.of());
    assertThat(new FindingText(run).sentences(findings).getLast())
        .contains("Least mean disk use", "But the peak cluster space amplification is 7.86 for late-fold", "5.28");
  }
}
