package org.rumbench.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.analysis.FigureChange.Verdict;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// Two runs side by side: drawn samples for the statistics, an invented run and changed copies of it for the rules.
final class RunComparisonTest {
  private static final List<String> DESIGNS = List.of("leveled", "size-tiered", "bitcask", "wisckey");
  private static final int REPEATS = 7;

  private static @Nullable RunRecord run;

  @BeforeAll
  static void inventARun(@TempDir Path root) throws IOException {
    run = RunFixture.write(new RunStore(root),
        new RunFixture.Plan("r", 5, List.of("leveled", "bitcask"), "", List.of(), REPEATS, 4, 1_200, "", "")).record();
  }

  private static RunRecord run() {
    return Objects.requireNonNull(run);
  }

  /// Goal: two runs of one source seldom show a regression, over all designs and figures together. Method: both drawn from
  /// one skewed distribution, wide enough that the least change that counts is no help.
  @Test
  void findsRegressionsInFewerThanFiveOfAHundredRunsOfOneSource() {
    SplittableRandom random = new SplittableRandom(21);
    int trials = 1_000;
    int alarms = 0;
    for (int trial = 0; trial < trials; trial++) {
      alarms += RunComparison.judged(drawn(random)).stream().anyMatch(each -> each.verdict() == Verdict.REGRESSION) ? 1 : 0;
    }
    assertThat(alarms).isBetween(1, trials / 20 - 1);
  }

  /// Method: as above, but one figure of one design is half as good again in the base.
  @Test
  void findsTheOneFigureThatBecameWorse() {
    SplittableRandom random = new SplittableRandom(22);
    for (int changed = 0; changed < drawn(random).size(); changed++) {
      List<FigurePair> pairs = new ArrayList<>(drawn(random));
      FigurePair pair = pairs.get(changed);
      double factor = pair.metric().isMoreBetter() ? 0.2 : 5;
      pairs.set(changed, pair(pair.design(), pair.metric(), pair.samples().first(),
          Arrays.stream(pair.samples().second()).map(each -> factor * each).toArray()));
      assertThat(RunComparison.judged(pairs).get(changed).verdict()).isEqualTo(Verdict.REGRESSION);
    }
  }

  /// However certain, and also where every repeat agrees.
  @Test
  void letsSmallChangesPass() {
    double[] base = IntStream.range(0, REPEATS).mapToDouble(i -> 1_000 + i).toArray();
    double[] less = Arrays.stream(base).map(each -> 0.96 * each).toArray();
    double[] muchLess = Arrays.stream(base).map(each -> 0.94 * each).toArray();
    List<FigureChange> changes = RunComparison.judged(List.of(pair("leveled", Metric.MAX_THROUGHPUT, base, less),
        pair("leveled", Metric.MAX_THROUGHPUT, base, muchLess), pair("leveled", Metric.ENGINE_WRITE, base, muchLess)));
    assertThat(changes.stream().map(FigureChange::verdict))
        .containsExactly(Verdict.SMALL_CHANGE, Verdict.REGRESSION, Verdict.IMPROVEMENT);
  }

  private static List<FigurePair> drawn(SplittableRandom random) {
    return DESIGNS.stream().flatMap(design -> RunComparison.headlines(run()).stream()
        .map(metric -> pair(design, metric, sample(random), sample(random)))).toList();
  }

  private static double[] sample(SplittableRandom random) {
    return IntStream.range(0, REPEATS).mapToDouble(i -> 100 * Math.exp(0.2 * random.nextGaussian())).toArray();
  }

  private static FigurePair pair(String design, Metric metric, double[] base, double[] candidate) {
    return new FigurePair(design, new TreeMap<>(), metric, "", new SamplePair(base, candidate), false, "", "");
  }

  @Test
  void saysHowManyRepeatsItNeeds() {
    RunRecord few = ChangedRuns.cells(run(), cell -> cell.repeat() <= 3 ? cell : ChangedRuns.marked(cell, MarkKind.PARTIAL));
    RunComparison comparison = RunComparison.of(few, few);
    assertThat(change(comparison, Metric.ENGINE_WRITE).words())
        .isEqualTo("cannot decide: needs 6 or more repeats (8 left out: partial)");
    assertThat(comparison.summary()).isEqualTo("no verdict on any of 14 figures: see the reasons");
  }

  /// A gate must not open because there is nothing left to compare.
  @Test
  void whatNoLongerWorksIsARegression() {
    RunRecord failed = ChangedRuns.cells(run(), cell -> ChangedRuns.marked(cell, MarkKind.FAILED));
    RunComparison comparison = RunComparison.of(run(), failed);
    assertThat(comparison.isWorse()).isTrue();
    assertThat(comparison.losses()).hasSize(2).allMatch(loss -> loss.contains("no repeat was measured to the end"));
    assertThat(comparison.summary()).startsWith("2 regressions");
    RunRecord overloaded = ChangedRuns.cells(run(), cell -> ChangedRuns.marked(cell, MarkKind.OVERLOADED));
    assertThat(RunComparison.of(run(), overloaded).losses()).hasSize(2);
    RunRecord spared = ChangedRuns.cells(run(), cell -> ChangedRuns.marked(cell, MarkKind.MISSED_WRITES));
    assertThat(RunComparison.of(run(), spared).losses()).hasSize(2).allMatch(loss -> loss.contains("marked missed writes"));
    assertThat(RunComparison.of(spared, spared).losses()).isEmpty();
    assertThat(RunComparison.of(overloaded, run()).isWorse()).isFalse();
  }

  /// A design that was spared work is not praised for its speed.
  @Test
  void cellsThatDidOtherWorkAreNotCompared() {
    RunRecord spared = ChangedRuns.cells(run(), cell ->
        ChangedRuns.marked(ChangedRuns.rate(cell, Phase.MAX, 2), MarkKind.MISSED_WRITES));
    assertThat(RunComparison.of(run(), spared).changes()).noneMatch(change -> change.verdict() == Verdict.IMPROVEMENT);
  }

  /// However much slower a profiler made it, or how small the share of the load was that one driver did.
  @ParameterizedTest
  @EnumSource(names = {"PROFILED", "SHARE"})
  void profiledRunsAndSharesGetNoVerdict(MarkKind mark) {
    RunRecord marked = ChangedRuns.cells(run(), cell ->
        ChangedRuns.marked(ChangedRuns.rate(cell, Phase.MAX, 0.3), mark));
    assertThat(RunComparison.of(run(), marked).summary()).startsWith("no verdict on any of 14 figures");
    assertThat(RunComparison.of(run(), marked).isWorse()).isFalse();
  }

  @Test
  void responseTimesOfPhasesWithOtherNamesAreCompared() {
    RunRecord rush = RunFixture.withPhase(run(), "rush");
    assertThat(RunComparison.of(rush, rush).changes()).anyMatch(change -> change.title().equals("Read response p99, rush"));
  }

  @Test
  void findsWhatBecameSlower() {
    RunComparison comparison = RunComparison.of(run(), ChangedRuns.cells(run(), cell -> ChangedRuns.rate(cell, Phase.MAX, 0.5)));
    assertThat(comparison.regressions()).hasSize(2)
        .allMatch(each -> each.metric().equals(Metric.MAX_THROUGHPUT) && each.words().equals("REGRESSION"));
    assertThat(comparison.summary()).isEqualTo("2 regressions of 14 figures");
    assertThat(RunComparison.of(run(), run()).regressions()).isEmpty();
  }

  /// What the machine did beside makes times and rates, but not the bytes of the same work.
  @Test
  void restsNoVerdictOnDisturbedTimes() {
    RunRecord disturbed = ChangedRuns.cells(run(), cell -> ChangedRuns.marked(ChangedRuns.rate(cell, Phase.MAX, 0.5), MarkKind.DISTURBED));
    RunComparison comparison = RunComparison.of(run(), disturbed);
    assertThat(change(comparison, Metric.MAX_THROUGHPUT).words()).isEqualTo("no verdict: disturbed");
    assertThat(change(comparison, Metric.MAX_THROUGHPUT).ratio()).isNull();
    assertThat(change(comparison, Metric.ENGINE_WRITE).words()).isEqualTo("no change found (7 disturbed)");
  }

  @Test
  void comparesNoLatenciesOfOverloadedRepeatsOrOtherRates() {
    RunRecord overloaded = ChangedRuns.cells(run(), cell -> ChangedRuns.marked(cell, MarkKind.OVERLOADED));
    assertThat(change(RunComparison.of(run(), overloaded), Metric.READ_P99).words()).isEqualTo("no verdict: overloaded");
    assertThat(change(RunComparison.of(run(), overloaded), Metric.MAX_THROUGHPUT).verdict())
        .isEqualTo(Verdict.NO_CHANGE_FOUND);
    RunRecord faster = ChangedRuns.cells(run(), cell -> ChangedRuns.rate(cell, Phase.RUN, 1.02));
    assertThat(change(RunComparison.of(run(), faster), Metric.READ_P99).words())
        .matches("no verdict: at another rate, [0-9]+ / [0-9]+ op/s");
    RunRecord hardly = ChangedRuns.cells(run(), cell -> ChangedRuns.rate(cell, Phase.RUN, 1.005));
    assertThat(change(RunComparison.of(run(), hardly), Metric.READ_P99).verdict()).isEqualTo(Verdict.NO_CHANGE_FOUND);
  }

  /// One repeat will do, since equal seeds give equal figures.
  @Test
  void comparesSimulatedFiguresWithoutATest() {
    RunRecord base = ChangedRuns.cells(run(), cell -> ChangedRuns.simulated(cell.repeat() == 1 ? cell : ChangedRuns.marked(cell, MarkKind.PARTIAL)));
    assertThat(change(RunComparison.of(base, base), Metric.MAX_THROUGHPUT).words()).startsWith("equal");
    assertThat(change(RunComparison.of(base, ChangedRuns.cells(base, cell -> ChangedRuns.rate(cell, Phase.MAX, 0.97))), Metric.MAX_THROUGHPUT)
        .verdict()).isEqualTo(Verdict.SMALL_CHANGE);
    assertThat(change(RunComparison.of(base, ChangedRuns.cells(base, cell -> ChangedRuns.rate(cell, Phase.MAX, 0.9))), Metric.MAX_THROUGHPUT)
        .verdict()).isEqualTo(Verdict.REGRESSION);
  }

  @Test
  void claimsNothingWhereSeedsContradictEachOther() {
    RunRecord base = ChangedRuns.cells(run(), ChangedRuns::simulated);
    RunRecord mixed = ChangedRuns.cells(base, cell -> ChangedRuns.rate(cell, Phase.MAX, cell.repeat() == 3 ? 1.2 : 0.9));
    assertThat(change(RunComparison.of(base, mixed), Metric.MAX_THROUGHPUT).words()).isEqualTo("better or worse, by seed");
  }

  @Test
  void neverComparesSimulatedWithMeasured() {
    RunComparison comparison = RunComparison.of(run(), ChangedRuns.cells(run(), ChangedRuns::simulated));
    assertThat(comparison.changes()).isNotEmpty().allMatch(each -> each.ratio() == null && each.verdict() == Verdict.NONE);
  }

  private static FigureChange change(RunComparison comparison, Metric metric) {
    return comparison.changes().stream().filter(each -> each.metric().equals(metric)).findFirst().orElseThrow();
  }
}
