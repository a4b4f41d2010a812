package org.rumbench.analysis.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.StoredGoals;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.Experiment;
import org.rumbench.result.ForecastFigure;
import org.rumbench.result.ForecastKind;
import org.rumbench.result.Goal;
import org.rumbench.result.GoalFigure;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerRow;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RollUp;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.WriteAmplification;

/// Goal: a goal's row says what the stored cells say, repeat by repeat. Method: an invented run, figures taken by hand.
@Tag("deep")
final class GoalRowTest {
  @TempDir private Path root;
  /// Tests of a p99.9 raise it to get 10,000 samples.
  private int operationsPerSecond = 300;

  private RunRecord run(List<Goal> goals) throws IOException {
    return run(Goal.POINT, goals);
  }

  private RunRecord run(String sweepKey, List<Goal> goals) throws IOException {
    RunFixture.Plan plan = new RunFixture.Plan("r", 11, List.of("leveled", "tiered", "wisckey"), sweepKey,
        List.of("small", "large"), 3, 4, operationsPerSecond, "", "wisckey");
    RunRecord run = RunFixture.write(new RunStore(root), plan).record();
    Experiment asked = new Experiment("r", "", "", run.experiment().designs(), run.experiment().sweepKeys(), 3,
        new TreeMap<>(Map.of("leveled", "tiered", "wisckey", "tiered")), goals, null, null, "");
    return RunRecord.sealed(run.id(), run.provenance(), asked, run.floor(), run.cells());
  }

  private static Cell cell(RunRecord run, String design, String point, int repeat) {
    return run.cells().stream()
        .filter(each -> each.design().equals(design) && each.repeat() == repeat
            && point.equals(each.sweep().get(Goal.POINT)))
        .findFirst().orElseThrow();
  }

  private static double rate(Cell cell) {
    return cell.phase(Phase.MAX).orElseThrow().achievedOperationsPerSecond();
  }

  @Test
  void aValueOfTheOnlySweptKeyIsAPoint() throws IOException {
    RunRecord run = run("size", List.of(
        new Goal("fast", "large", List.of("leveled"), null, "small", GoalFigure.RATE, Phase.MAX, null, true, 1.0, null)));

    assertThat(GoalRow.of(run)).singleElement().satisfies(row -> {
      assertThat(row.sweep()).containsEntry("size", "large");
      assertThat(Objects.requireNonNull(row.other()).median()).isEqualTo(run.cells().stream()
          .filter(cell -> cell.design().equals("leveled") && cell.sweep().containsValue("small"))
          .mapToDouble(GoalRowTest::rate).sorted().toArray()[1], within(1e-6));
    });
  }

  @Test
  void aGoalOnThroughputComesWithTheCpuTimeOfBothSides() throws IOException {
    RunRecord run = run(List.of(
        new Goal("fast", "large", List.of("leveled"), null, null, GoalFigure.RATE, Phase.MAX, null, true, 1.0, null),
        new Goal("slim", "large", List.of("leveled"), null, null, GoalFigure.SETTLED_SPACE, null, null, true, 1.0, null)));
    List<String> micros = Stream.of("leveled", "tiered").map(design -> String.format(Locale.ROOT, "%.1f",
        1.5e6 / MedianInterval.median(IntStream.of(1, 2, 3).mapToDouble(repeat -> rate(cell(run, design, "large", repeat))).toArray())))
        .toList();

    assertThat(GoalRow.of(run)).extracting(row -> row.cpuPerOperation(run)).containsExactly(String.join(" / ", micros) + " µs", "");
  }

  @Test
  void drainedThroughputChargesTheDrainToAFinalClosedLoop() throws IOException {
    Cell both = cell(run(List.of()), "leveled", "large", 1);
    Phase max = both.phase(Phase.MAX).orElseThrow();
    double drainSeconds = Objects.requireNonNull(both.drain()).drainSeconds();

    assertThat(drainSeconds).isPositive();
    assertThat(Metric.DRAINED_THROUGHPUT.of(RunFixture.withPhases(both, List.of(max))))
        .hasValue(max.okOperations() / (max.durationSeconds() + drainSeconds));
    assertThat(Metric.DRAINED_THROUGHPUT.of(both)).as("the open loop may have paid off the backlog").isEmpty();
  }

  @Test
  void ratiosAreTakenRepeatByRepeat() throws IOException {
    RunRecord run = run(List.of(
        new Goal("fast", "large", null, null, null, GoalFigure.RATE, Phase.MAX, null, true, 0.001, null),
        new Goal("faster", "large", List.of("leveled"), null, null, GoalFigure.RATE, Phase.MAX, null, true, 1_000.0, null)));
    double[] ratios = new double[3];
    for (int repeat = 1; repeat <= 3; repeat++) {
      ratios[repeat - 1] = rate(cell(run, "leveled", "large", repeat)) / rate(cell(run, "tiered", "large", repeat));
    }

    List<GoalRow> rows = GoalRow.of(run);

    assertThat(rows.stream().map(GoalRow::design)).containsExactly("leveled", "wisckey", "leveled");
    GoalRow fast = rows.getFirst();
    assertThat(Objects.requireNonNull(fast.ratio()).median()).isCloseTo(MedianInterval.median(ratios), within(1e-12));
    assertThat(fast.reference()).isEqualTo("tiered");
    assertThat(fast.verdict()).isEqualTo(GoalRow.Verdict.MET);
    assertThat(fast.isCertain()).as("three repeats have no interval").isFalse();
    assertThat(rows.get(1).verdict()).isEqualTo(GoalRow.Verdict.NOT_MEASURED);
    assertThat(rows.get(1).own()).isNull();
    assertThat(rows.get(2).verdict()).isEqualTo(GoalRow.Verdict.MISSED);
  }

  @Test
  void aGoalMayHoldADesignAgainstItselfAtAnotherPoint() throws IOException {
    RunRecord run = run(List.of(
        new Goal(
            "larger", "large", List.of("tiered"), null, "small", GoalFigure.RATE, Phase.MAX, null, true, 0.001, null),
        new Goal(
            "other", "large", List.of("tiered"), "leveled", null, GoalFigure.RATE, Phase.MAX, null, true, 0.001, null)));
    double[] ratios = new double[3];
    for (int repeat = 1; repeat <= 3; repeat++) {
      ratios[repeat - 1] = rate(cell(run, "tiered", "large", repeat)) / rate(cell(run, "tiered", "small", repeat));
    }

    GoalRow row = GoalRow.of(run).getFirst();

    assertThat(Objects.requireNonNull(row.ratio()).median()).isCloseTo(MedianInterval.median(ratios), within(1e-12));
    assertThat(row.ratio().median()).isNotCloseTo(1, within(1e-9));
    assertThat(row.reference()).isEqualTo("tiered at small");
    GoalRow other = GoalRow.of(run).getLast();
    assertThat(other.reference()).isEqualTo("leveled");
    assertThat(Objects.requireNonNull(other.other()).median())
        .isEqualTo(MedianInterval.median(new double[] {
            rate(cell(run, "leveled", "large", 1)), rate(cell(run, "leveled", "large", 2)),
            rate(cell(run, "leveled", "large", 3))}));
  }

  @Test
  void everyFigureComesFromItsPlace() throws IOException {
    operationsPerSecond = 13_000;
    RunRecord run = run(List.of());
    Cell cell = cell(run, "leveled", "small", 1);
    Phase phase = cell.phase(Phase.RUN).orElseThrow();

    assertThat(value(GoalFigure.RATE, cell, Phase.RUN, null)).hasValue(phase.achievedOperationsPerSecond());
    assertThat(value(GoalFigure.RESPONSE_P999, cell, Phase.RUN, "READ"))
        .hasValue(phase.latency("READ", LatencyKind.RESPONSE).orElseThrow().p999Nanos() / 1e6);
    assertThat(value(GoalFigure.SYNCS_PER_WRITE, cell, Phase.RUN, null)).isPresent();
    assertThat(value(GoalFigure.WRITE_AMPLIFICATION, cell, null, null)).isPresent();
    assertThat(value(GoalFigure.SETTLED_SPACE, cell, null, null)).isPresent();
    assertThat(value(GoalFigure.PEAK_SPACE, cell, null, null)).isPresent();
    assertThat(value(GoalFigure.LOAD_WRITE_AMPLIFICATION, cell, null, null)).isPresent();
    assertThat(value(GoalFigure.OPEN_TIME, cell, Phase.RUN, null)).isEmpty();
    Cell forecast = cell.withForecasts(List.of(ForecastFigure.of(ForecastKind.WRITE_AMPLIFICATION, 4, cell)));
    assertThat(value(GoalFigure.WRITE_OVER_FORECAST, forecast, null, null))
        .hasValue(cell.amplification(Layer.ENGINE, Amplification.SETTLED).map(Amplification::write)
            .map(WriteAmplification::issuedOverAcceptedRatio).orElseThrow() / 4);
    assertThat(value(GoalFigure.WRITE_OVER_CLEANING_COST, cell, null, null)).as("nothing was merged").isEmpty();
    assertThat(value(GoalFigure.WRITE_OVER_CLEANING_COST, merged(cell), null, null).orElseThrow())
        .isCloseTo(1.6 * (1 - 0.6), within(1e-12));
    assertThat(value(GoalFigure.RATE, cell, "none", null)).isEmpty();
  }

  /// The value of the metric that an older run stored under this name.
  private static OptionalDouble value(
      GoalFigure figure, Cell cell, @Nullable String phase, @Nullable String operation) {
    return MetricCatalogue.ofGoal(new Goal("g", null, null, null, null, figure, phase, operation, false, 1.0, null))
        .of(cell);
  }

  @Test
  void theBoundsOfOlderRunsAreConvertedToTheUnitOfTheirMetric() throws IOException {
    RunRecord run = run(List.of(
        new Goal("tail", "large", null, null, null, GoalFigure.RESPONSE_P999, Phase.RUN, "READS", false, null, 2e7),
        new Goal("ratio", "large", null, null, null, GoalFigure.RESPONSE_P999, Phase.RUN, "READS", true, null, 3.0),
        new Goal("open", "large", null, null, null, GoalFigure.OPEN_TIME, Phase.RUN, null, false, null, 5e8),
        new Goal("memory", "large", null, null, null, GoalFigure.PEAK_MEMORY, null, null, false, null, 1048576.0)));

    assertThat(StoredGoals.of(run)).extracting(Goal::atMost).containsExactly(20.0, 3.0, 0.5, 1.0);
    assertThat(StoredGoals.of(run)).extracting(goal -> MetricCatalogue.ofGoal(goal).unit())
        .containsExactly("ms", "ms", "s", "MiB");
  }

  /// The cell with another ledger: 1,000 bytes logged, merges that read as many and wrote 600 again.
  private static Cell merged(Cell cell) {
    List<LedgerRow> rows = List.of(
        new LedgerRow("DATA_LOG", RollUp.COMMIT, 1_000, 1_000, 0, 0, 1, 0, 0),
        new LedgerRow("INDEX", RollUp.METADATA, 70, 70, 0, 0, 1, 0, 0),
        new LedgerRow("MERGE", RollUp.REORGANISE, 600, 600, 1_000, 1_000, 1, 1, 0));
    List<LedgerSection> ledger = List.of(
        LedgerSection.of(Layer.ENGINE, "n1", Amplification.SETTLED, 100, 900, rows),
        LedgerSection.of(Layer.NODE, "n1", Amplification.SETTLED, 100, 900, rows.subList(0, 1)));
    return with(cell, cell.phases(), ledger);
  }

  private static Cell with(Cell cell, List<Phase> phases, List<LedgerSection> ledger) {
    return new Cell(cell.id(), cell.design(), cell.sweep(), cell.repeat(), cell.target(), cell.durability(),
        cell.storage(), cell.isSimulated(), cell.marks(), cell.workload(), phases, ledger, cell.amplifications(),
        cell.forecasts(), cell.space(), cell.memory(), cell.drain(), cell.shapes(), cell.events(), cell.stalls(),
        cell.replicaWrites(), null, "");
  }

  @Test
  void onlyAnIntervalWithinTheBoundsIsCertain() {
    Goal least = new Goal("g", null, null, null, null, GoalFigure.RATE, "max", null, true, 1.5, null);
    assertThat(words(least, new Estimate(1.6, 1.4, 1.7, 7))).isEqualTo("met, uncertain");
    assertThat(words(least, new Estimate(1.6, 1.5, 1.7, 7))).isEqualTo("met");
    assertThat(words(least, new Estimate(1.2, 1.1, 1.3, 7))).isEqualTo("missed");
    assertThat(words(least, new Estimate(1.2, 1.1, 1.3, 6))).as("a range").isEqualTo("missed, uncertain");
    Goal between = new Goal("g", null, null, null, null, GoalFigure.RATE, "max", null, true, 0.9, 1.1);
    assertThat(words(between, new Estimate(1.0, 0.5, 1.5, 7))).as("over both bounds").isEqualTo("met, uncertain");
    assertThat(words(between, new Estimate(1.3, 0.5, 1.5, 7))).as("over both bounds").isEqualTo("missed, uncertain");
    assertThat(words(between, new Estimate(1.3, 1.2, 1.5, 7))).isEqualTo("missed");
  }

  private static String words(Goal goal, Estimate ratio) {
    return new GoalRow(goal, "a", new TreeMap<>(), "b", null, null, ratio, List.of(), 0).words();
  }

  private static RunRecord marked(RunRecord run, MarkKind kind, Predicate<Cell> which) {
    return RunRecord.sealed(run.id(), run.provenance(), run.experiment(), run.floor(), run.cells().stream()
        .map(cell -> which.test(cell) ? cell.withMarks(List.of(new Mark(kind, ""))) : cell).toList());
  }

  /// Goal: no verdict on response times of overloaded cells, and none at all on disturbed ones.
  @Test
  void overloadedLatenciesAndDisturbedCellsAreNotJudged() throws IOException {
    operationsPerSecond = 13_000;
    RunRecord run = run(List.of(
        new Goal("slow", "large", List.of("leveled"), null, null, GoalFigure.RESPONSE_P999, Phase.RUN, "READ", true,
            null, 1_000.0),
        new Goal("fast", "large", List.of("leveled"), null, null, GoalFigure.RATE, Phase.MAX, null, true, 0.001, null)));

    assertThat(words(run)).containsExactly("met, uncertain", "met, uncertain");
    assertThat(words(marked(run, MarkKind.OVERLOADED, cell -> cell.design().equals("leveled"))))
        .containsExactly("not measured: overloaded", "met, uncertain");
    assertThat(words(marked(run, MarkKind.OVERLOADED, cell -> cell.design().equals("tiered") && cell.repeat() == 2)))
        .as("one overloaded reference").containsExactly("met, uncertain (1 left out: overloaded)", "met, uncertain");
    assertThat(GoalGate.failures(
        marked(run, MarkKind.OVERLOADED, cell -> cell.design().equals("tiered") && cell.repeat() == 2)))
        .contains("slow, leveled: met, uncertain (1 left out: overloaded)");
    for (MarkKind kind : List.of(MarkKind.COLD_JVM, MarkKind.GROWING_BACKLOG, MarkKind.LATE_DRIVER)) {
      RunRecord flagged = marked(run, kind, cell -> true);
      assertThat(GoalRow.of(flagged).getFirst().warnings(flagged)).contains(Warnings.words(List.of(kind)));
      assertThat(GoalGate.failures(flagged)).isEmpty();
    }
    assertThat(words(marked(run, MarkKind.DISTURBED, cell -> true)))
        .containsExactly("not measured: disturbed", "not measured: disturbed");
    assertThat(words(marked(run, MarkKind.PARTIAL, cell -> cell.repeat() == 3)))
        .containsExactly("met, uncertain (1 left out: partial)", "met, uncertain (1 left out: partial)");
  }

  /// Goal: no goal goes without a verdict. Method: the same run, in which no design is held against another.
  @Test
  void aValueIsAskedOfAllDesignsWhereNoneIsHeldAgainstAnother() throws IOException {
    Goal value = new Goal("fast", "large", null, null, null, GoalFigure.RATE, Phase.MAX, null, false, 1.0, null);
    Goal ratio = new Goal("faster", "large", null, "tiered", null, GoalFigure.RATE, Phase.MAX, null, true, 1.0, null);
    RunRecord held = run(List.of(value));
    Experiment asked = held.experiment();
    RunRecord alone = RunRecord.sealed(held.id(), held.provenance(), new Experiment(asked.name(), "", "",
        asked.designs(), asked.sweepKeys(), 3, null, List.of(value, ratio), null, null, ""),
        held.floor(), held.cells());

    assertThat(GoalRow.of(held)).extracting(GoalRow::design).containsExactly("leveled", "wisckey");
    assertThat(GoalRow.of(alone)).extracting(row -> row.goal().name() + " " + row.design())
        .containsExactly("fast leveled", "fast tiered", "fast wisckey", "faster leveled", "faster wisckey");
  }

  /// Goal: `write-p999` means the same in a goal as in the summary. Method: a phase whose only writes are inserts.
  @Test
  void aTailOfWritesIsThatOfInsertsWhereNothingIsUpdated() throws IOException {
    operationsPerSecond = 13_000;
    Cell cell = cell(run(List.of()), "leveled", "small", 1);
    Phase phase = cell.phase(Phase.RUN).orElseThrow();
    LatencySummary updates = phase.latency("UPDATE", LatencyKind.RESPONSE).orElseThrow();
    Phase inserting = new Phase(phase.name(), phase.arrival(), 0, 1, null, 1, 1, List.of(), List.of(
        new LatencySummary("INSERT", LatencyKind.RESPONSE, 10_000, 1, 1, 1, 1, 7_000_000, 8_000_000, 9_000_000, "")),
        phase.background(), 0, null, null, null, null);
    Cell other = with(cell, List.of(inserting), cell.ledger());

    assertThat(value(GoalFigure.RESPONSE_P999, cell, Phase.RUN, "WRITES")).hasValue(updates.p999Nanos() / 1e6);
    assertThat(value(GoalFigure.RESPONSE_P999, other, Phase.RUN, "WRITES")).hasValue(7);
    assertThat(Metric.WRITE_P999.of(other)).hasValue(7);
    assertThat(value(GoalFigure.RESPONSE_P999, other, Phase.RUN, "UPDATE")).as("one type alone").isEmpty();
  }

  private static List<String> words(RunRecord run) {
    return GoalRow.of(run).stream().map(GoalRow::words).toList();
  }

  /// Figures of different sweep points are no repeats of each other.
  @Test
  void aGoalWithoutAPointIsJudgedAtEachOne() throws IOException {
    RunRecord run = run(List.of(
        new Goal("fast", null, List.of("leveled"), null, null, GoalFigure.RATE, Phase.MAX, null, false, 1.0, null)));
    List<GoalRow> rows = GoalRow.of(run);
    assertThat(rows.stream().map(GoalRow::name)).containsExactly("fast, point = small", "fast, point = large");
    assertThat(rows).allMatch(row -> Objects.requireNonNull(row.own()).count() == 3);
  }

  @Test
  void aGoalThatCannotBeJudgedIsRefused() {
    assertThatThrownBy(() -> new Goal("g", null, null, null, null, GoalFigure.RATE, "max", null, true, null, null))
        .hasMessageContaining("neither atLeast nor atMost");
    assertThatThrownBy(() -> new Goal("g", null, null, null, null, GoalFigure.PEAK_SPACE, "max", null, true, 1.0, null))
        .hasMessageContaining("takes no phase");
    assertThatThrownBy(() -> new Goal("g", null, null, null, null, GoalFigure.RESPONSE_P999, "max", null, true, 1.0, null))
        .hasMessageContaining("needs an operation");
    assertThatThrownBy(() -> new Goal("g", null, null, null, "small", GoalFigure.RATE, "max", null, true, 1.0, null))
        .hasMessageContaining("needs 'point'");
  }
}
