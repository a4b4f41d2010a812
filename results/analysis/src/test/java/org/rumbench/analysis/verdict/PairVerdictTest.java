package org.rumbench.analysis.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.analysis.ChangedRuns;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.verdict.PairVerdict.Outcome;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.Phase;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// Goal: a verdict tells different, equal and too noisy apart. Method: invented cells with chosen values.
@Tag("deep")
class PairVerdictTest {
  private static RunRecord run;

  @BeforeAll
  static void write(@TempDir Path root) throws IOException {
    run = RunFixture.write(new RunStore(root),
        new RunFixture.Plan("r", 5, List.of("leveled", "bitcask"), "", List.of(), 7, 3, 60, "", "")).record();
  }

  private static double[] values(double... values) {
    return values;
  }

  /// The verdict on `bitcask` with the first values against `leveled` with the second.
  private static PairVerdict verdict(
      MetricKind kind, String key, UnaryOperator<Cell> change, double[] own, double[] other) {
    List<Cell> cells = run.cells().stream().filter(cell -> cell.repeat() <= own.length).map(change).toList();
    MetricSpec spec = MetricSpec.of(key, "Cost", "", Direction.LOWER, kind);
    Metric metric = new Metric(spec, MetricCatalogue.find(Metric.core(), key).orElse(Metric.stored(spec)).family(),
        cell -> Arrays.stream(cell.design().equals("bitcask") ? own : other).skip(cell.repeat() - 1L).findFirst());
    return verdict(metric, ChangedRuns.unsealed(run, run.provenance(), cells));
  }

  private static PairVerdict verdict(Metric metric, RunRecord of) {
    List<CellSummary> both = CellSummary.of(of);
    return PairVerdict.of(metric, both.getLast(), both.getFirst());
  }

  private static PairVerdict count(double[] own, double[] other) {
    return verdict(MetricKind.COUNT, "engine-write", cell -> cell, own, other);
  }

  private static PairVerdict timing(double[] own, double[] other) {
    return verdict(MetricKind.TIMED, "open-time", cell -> cell, own, other);
  }

  @Test
  void oneRepeatDecidesACountBeyondItsMargin() {
    assertThat(count(values(2), values(3)).words()).isEqualTo("bitcask is better");
    assertThat(count(values(3), values(2)).isWorse()).isTrue();
    assertThat(count(values(2.04), values(2)).outcome()).isEqualTo(Outcome.EQUAL);
  }

  @ParameterizedTest
  @CsvSource({"1.15, 2.22, 0.841, 5.88, false", "3.53, 2.26, 1.11, 4.60, false", "4.7, 2.26, 1.11, 4.60, true",
    "1.1, 2.26, 1.11, 4.60, true"})
  void anUnsettledValueIsDecidedOnlyOutsideItsRivalsInterval(
      double value, double rivalValue, double low, double high, boolean isDecided) {
    Cell cell = run.cells().getFirst();
    CellSummary unsettled = new CellSummary("unsettled", cell.sweep(),
        List.of(ChangedRuns.marked(ChangedRuns.steadySpace(cell, value, value, value), MarkKind.UNSETTLED)));
    CellSummary rival =
        new CellSummary("rival", cell.sweep(), List.of(ChangedRuns.steadySpace(cell, rivalValue, low, high)));

    PairVerdict verdict = PairVerdict.of(Metric.ENGINE_SPACE_MEAN, unsettled, rival);

    assertThat(verdict.isDecided()).isEqualTo(isDecided);
    assertThat(verdict.obstacle()).isEqualTo(isDecided ? Obstacle.NONE : Obstacle.TOO_WIDE);
    assertThat(PairVerdict.of(Metric.ENGINE_SPACE_MEAN, rival, unsettled).isDecided()).isEqualTo(isDecided);
  }

  @Test
  void aCountWhoseRepeatsScatterIsNeitherDecidedNorEqual() {
    assertThat(count(values(1, 2, 4), values(3, 3, 3)).outcome()).isEqualTo(Outcome.UNDECIDED);
    assertThat(count(values(2, 3, 4), values(3, 3, 3)).outcome()).isEqualTo(Outcome.UNDECIDED);
  }

  @Test
  void noRatioOfNegligibleReadsIsDecided() {
    assertThat(verdict(MetricKind.COUNT, "file-reads", cell -> cell, values(0.004), values(0.001)).outcome())
        .isEqualTo(Outcome.EQUAL);
    PairVerdict againstZero = verdict(MetricKind.COUNT, "file-reads", cell -> cell, values(0.8), values(0));
    assertThat(againstZero.isWorse()).isTrue();
    assertThat(againstZero.text()).isEqualTo("0.800 against 0");
  }

  @Test
  void aMeasuredTimingWithoutTurnsNeedsFiveRepeats() {
    assertThat(timing(values(1), values(9)).outcome()).isEqualTo(Outcome.UNDECIDED);
    assertThat(timing(values(1, 2, 3, 4), values(5, 6, 7, 8)).reason()).contains("5 repeats");
    assertThat(timing(values(1, 2, 3, 4, 5), values(6, 7, 8, 9, 10)).isBetter()).isTrue();
  }

  @Test
  void repeatsTellEqualFromTooNoisy() {
    assertThat(timing(values(100, 101, 102, 101, 100), values(103, 104, 105, 104, 103)).outcome())
        .isEqualTo(PairVerdict.Outcome.EQUAL);
    assertThat(timing(values(50, 80, 100, 120, 200), values(100, 100, 100, 100, 100)).outcome())
        .isEqualTo(PairVerdict.Outcome.UNDECIDED);
  }

  @Test
  void oneRepeatDecidesAThroughputOnlyIfItIsSimulated() {
    RunRecord measured = ChangedRuns.unsealed(run, run.provenance(), run.cells().stream()
        .filter(cell -> cell.repeat() == 1)
        .map(cell -> ChangedRuns.rate(cell, Phase.LOAD, cell.design().equals("bitcask") ? 9 : 1)).toList());

    assertThat(verdict(Metric.LOAD_THROUGHPUT, measured).isDecided()).isFalse();
    assertThat(verdict(Metric.LOAD_THROUGHPUT, ChangedRuns.cells(measured, ChangedRuns::simulated)).isBetter())
        .isTrue();
  }

  @Test
  void aCountThatSeedsMoveFarIsNeverEqualInOneRepeat() {
    assertThat(verdict(MetricKind.COUNT, "debt", cell -> cell, values(0), values(3)).reason()).contains("5 repeats");
    assertThat(verdict(MetricKind.COUNT, "engine-space", cell -> cell, values(1.7), values(1.8)).outcome())
        .isEqualTo(Outcome.UNDECIDED);
  }

  @Test
  void anObstacleLeavesEvenEqualValuesUndecided() {
    PairVerdict verdict = verdict(
        MetricKind.COUNT, "engine-write", cell -> ChangedRuns.marked(cell, MarkKind.OVER_BUDGET), values(2), values(2));

    assertThat(verdict.words()).isEqualTo("not compared: bitcask exceeded its memory budget");
    assertThat(verdict.text()).isEqualTo("2 against 2*");
  }

  @Test
  void thePeakSpaceOfAnExternalEngineIsNotComparedWithOurs() {
    UnaryOperator<Cell> oneExternal =
        cell -> cell.design().equals("bitcask") ? ChangedRuns.marked(cell, MarkKind.OWN_COUNTERS) : cell;

    assertThat(verdict(Metric.ENGINE_SPACE_PEAK, ChangedRuns.cells(run, oneExternal)).reason())
        .contains("preallocated");
  }

  @Test
  void latenciesAtDifferentRatesAreNotCompared() {
    RunRecord unequal =
        ChangedRuns.cells(run, cell -> ChangedRuns.rate(cell, Phase.RUN, cell.design().equals("bitcask") ? 9 : 1));

    assertThat(verdict(Metric.READ_P50, unequal).reason()).isEqualTo("the offered rates differ");
  }

  /// The level of 1 %, and three standard errors of 300 trials.
  @Test
  void equalDesignsAreRarelyDecided() {
    SplittableRandom random = new SplittableRandom(11);
    int decided = 0;
    for (int trial = 0; trial < 300; trial++) {
      decided += timing(random.doubles(7, 1, 3).toArray(), random.doubles(7, 1, 3).toArray()).isDecided() ? 1 : 0;
    }
    assertThat(decided).isLessThan(9);
  }

  @Test
  void swappingThePairMirrorsTheOutcome() {
    SplittableRandom random = new SplittableRandom(12);
    for (int trial = 0; trial < 150; trial++) {
      int repeats = random.nextInt(1, 8);
      double[] own = random.doubles(repeats, 1, random.nextDouble(1.01, 1.6)).toArray();
      double[] other = random.doubles(repeats, 1, 1.05).toArray();
      PairVerdict forth = random.nextBoolean() ? count(own, other) : timing(own, other);
      PairVerdict back =
          PairVerdict.of(forth.metric(), /* subject= */ forth.reference(), /* reference= */ forth.subject());

      assertThat(back.words()).as("trial %d", trial).isEqualTo(forth.words());
    }
  }
}
