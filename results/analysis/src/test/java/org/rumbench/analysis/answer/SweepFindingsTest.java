package org.rumbench.analysis.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.ChangedRuns;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.verdict.SweepAxis;
import org.rumbench.analysis.verdict.SweptKeys;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.PointValues;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.SweepFixture;

/// The answer of a sweep names a change, of a metric or of the best design, only where the verdicts have one.
class SweepFindingsTest {
  @TempDir private Path root;

  private RunRecord run(String key, String... values) throws IOException {
    return RunFixture.write(new RunStore(Files.createTempDirectory(root, "runs")),
        new RunFixture.Plan("r", 7, List.of("leveled", "bitcask"), key, List.of(values), 1, 2, 50, "", "")).record();
  }

  /// The mean space of a run in which that of Bitcask is 1.5 at every point, and that of `leveled` as given by value.
  private RunRecord spaces(String key, List<String> values, double... leveled) throws IOException {
    return ChangedRuns.cells(run(key, values.reversed().toArray(String[]::new)), cell -> {
      double space = cell.design().equals("bitcask") ? 1.5 : leveled[values.indexOf(cell.sweep().get(key))];
      return ChangedRuns.steadySpace(cell, space, space - 0.01, space + 0.01);
    });
  }

  private static List<String> sentences(RunRecord run, Metric... metrics) {
    List<Metric> columns = metrics.length == 0 ? List.of(Metric.ENGINE_SPACE_MEAN) : List.of(metrics);
    return new FindingText(run).sentences(findings(run).of(List.of(), columns));
  }

  private static SweepFindings findings(RunRecord run) {
    return new SweepFindings(run, SweptKeys.varying(run), new Rivals(run, Rivals.Kind.DESIGNS));
  }

  private List<String> sentences(double... leveled) throws IOException {
    return sentences(spaces("value-bytes", List.of("100", "1kB", "10000"), leveled));
  }

  private static RunRecord onlyLeveled(RunRecord run) {
    return ChangedRuns.unsealed(run, run.provenance(),
        run.cells().stream().filter(cell -> cell.design().equals("leveled")).toList());
  }

  @Test
  void theChangeOfAMetricComesBeforeThatOfTheBestDesign() throws IOException {
    assertThat(sentences(1.1, 2.2, 3.3)).containsExactly(
        "Going from value-bytes 100 to 10,000 raises mean disk use for leveled.",
        "Least mean disk use: leveled with value-bytes 100; bitcask with value-bytes 1kB and 10,000.");
  }

  @Test
  void aSweepWithoutAChangeSaysSo() throws IOException {
    assertThat(sentences(1.1, 1.1, 1.1)).containsExactly(
        "From value-bytes 100 to 10,000, no significant change in mean disk use.",
        "leveled needs the least disk on average at every point.");
  }

  @Test
  void aClaimCoversOnlyThePointsThatWereCompared() throws IOException {
    List<String> threads = List.of("1", "2", "4");
    RunRecord rising = overBudgetAtFirst(spaces("threads", threads, 9, 2, 3));
    RunRecord level = overBudgetAtFirst(spaces("threads", threads, 9, 2, 2));

    assertThat(sentences(onlyLeveled(rising)))
        .containsExactly("Going from threads 2 to 4 raises mean space amplification from 2 to 3.");
    assertThat(sentences(onlyLeveled(level)))
        .containsExactly("From threads 2 to 4, no significant change in mean disk use*.");
    assertThat(sentences(level))
        .startsWith("From threads 1 to 4, no significant change in mean disk use* where compared.");
    RunRecord both = ChangedRuns.cells(rising, cell ->
        cell.design().equals("bitcask") && cell.sweep().containsValue("4")
            ? ChangedRuns.steadySpace(cell, 2, 1.99, 2.01)
            : cell);
    assertThat(sentences(both)).startsWith("Going from threads 1 to 4 raises mean disk use where compared.");
  }

  private static RunRecord overBudgetAtFirst(RunRecord run) {
    return ChangedRuns.cells(run, cell -> cell.design().equals("leveled") && cell.sweep().containsValue("1")
        ? ChangedRuns.marked(cell, MarkKind.OVER_BUDGET)
        : cell);
  }

  @Test
  void aCurveMayTurn() throws IOException {
    assertThat(sentences(2.2, 3.3, 1.8).getFirst()).endsWith(" raises and then lowers mean disk use for leveled.");
  }

  @Test
  void aSingleDesignHasItsEndsAndItsTurn() throws IOException {
    List<String> values = List.of("1", "2", "4", "8", "16");

    assertThat(sentences(onlyLeveled(spaces("threads", values, 4.4, 3.3, 3.3, 2.2, 2.2))))
        .containsExactly("Going from threads 1 to 16 lowers mean space amplification from 4.40 to 2.20.");
    assertThat(sentences(onlyLeveled(spaces("nodes", values, 4.4, 3.3, 2.2, 3.3, 3.8))).getFirst())
        .endsWith("lowers and then raises mean space amplification from 4.40 to 2.20 (nodes 4) and then to 3.80.");
  }

  @Test
  void namesHaveNoDirection() throws IOException {
    assertThat(sentences(onlyLeveled(spaces("workload", List.of("c", "b", "a"), 4.4, 3.3, 2.2)))).containsExactly(
        "The choice among YCSB A, YCSB B and YCSB C changes mean space amplification from 2.20 (YCSB A) to 4.40"
            + " (YCSB C).");
  }

  @Test
  void aRecordWithAnInterruptedCellClaimsNothingOfEveryPoint() throws IOException {
    List<Mark> interrupted = List.of(new Mark(MarkKind.PARTIAL, "interrupted"));
    RunRecord run = ChangedRuns.cells(spaces("value-bytes", List.of("100", "1000", "10000"), 1.1, 1.1, 1.1),
        cell -> cell.sweep().containsValue("10000") ? cell.withMarks(interrupted) : cell);

    assertThat(sentences(run)).endsWith("leveled needs the least disk on average with value-bytes 100 and 1,000.");
  }

  @Test
  void aPointWithoutADecidedPairBelongsToNoDesign() throws IOException {
    assertThat(sentences(1.1, 1.5, 3))
        .endsWith("Least mean disk use: leveled with value-bytes 100; bitcask with value-bytes 10,000.");
    assertThat(sentences(1.1, 1.1, 1.5))
        .endsWith("leveled needs the least disk on average with value-bytes 100 and 1kB.");
  }

  @Test
  void aTimingWithoutRepeatsOnlyAppearsToChange() throws IOException {
    RunRecord run = onlyLeveled(ChangedRuns.cells(run("threads", "1", "4"),
        cell -> ChangedRuns.tail(cell, cell.sweep().containsValue("1") ? 1_500_000 : 4_500_000)));

    assertThat(sentences(run, Metric.READ_P99))
        .containsExactly("Going from threads 1 to 4 appears to raise read p99 from 1.50 to 4.50 ms.");
    SweepFindings sweep = findings(run);
    assertThat(sweep.conditions(sweep.of(List.of(), List.of(Metric.READ_P99)))).contains("5 repeats would test it");
  }

  @Test
  void anUndecidedDipIsNotHiddenByADecidedRise() throws IOException {
    RunRecord run = ChangedRuns.cells(spaces("threads", List.of("1", "2", "4"), 3.3, 2.2, 3.4), cell ->
        cell.design().equals("leveled") && cell.sweep().containsValue("1")
            ? ChangedRuns.steadySpace(cell, 3.3, 1.5, 7)
            : cell);

    assertThat(sentences(run).getFirst()).contains("appears to lower and then raise mean disk use for leveled");
  }

  @Test
  void oneMeasuredPointShowsNothing() throws IOException {
    RunRecord run = spaces("threads", List.of("1", "2"), 1.1, 1.1);
    RunRecord first = ChangedRuns.unsealed(run, run.provenance(), run.cells().stream()
        .filter(cell -> cell.design().equals("leveled") == cell.sweep().containsValue("1")).toList());

    assertThat(sentences(first)).containsExactly("From threads 1 to 2, no metric can be compared.");
  }

  @Test
  void aCrossedSweepNamesTheBestDesignForEachValueOfItsSecondKey() throws IOException {
    Map<String, Double> leveled = Map.of("points", 9.0, "ranges", 1.0, "both", 3.0);
    RunRecord run = crossed(List.of("points", "ranges", "both"),
        cell -> cell.design().equals("bitcask") ? 3 : leveled.getOrDefault(cell.sweep().get("method"), 0.0));

    assertThat(RunAnswer.of(run, List.of()).sentences()).containsExactly(
        "The choice among points, ranges and both changes scan cost for leveled.",
        "Lowest scan cost: bitcask with points; leveled with ranges; no significant difference with both.");
  }

  @Test
  void aChangeInSomeCasesOfACrossedSweepNamesThem() throws IOException {
    assertThat(trend(cell -> cell.sweep().containsValue("ranges"))).endsWith(" raises scan cost with ranges.");
    assertThat(trend(cell -> cell.design().equals("bitcask"))).endsWith(" raises scan cost for bitcask.");
    assertThat(trend(cell -> cell.design().equals("bitcask") && cell.sweep().containsValue("ranges")))
        .endsWith(" raises scan cost for bitcask with ranges.");
    assertThat(trend(cell -> cell.design().equals("bitcask") == cell.sweep().containsValue("ranges")))
        .endsWith(" raises scan cost in 2 of 4 cases.");
  }

  /// The sentence on a second thread, which triples the cost of some cells.
  private String trend(Predicate<Cell> rises) throws IOException {
    RunRecord run = crossed(List.of("points", "ranges"),
        cell -> cell.sweep().containsValue("2") && rises.test(cell) ? 3 : 1);
    return RunAnswer.of(run, List.of()).sentences().stream().filter(each -> each.startsWith("Going from threads"))
        .findFirst().orElseThrow();
  }

  private RunRecord crossed(List<String> methods, ToDoubleFunction<Cell> value) throws IOException {
    MetricSpec cost = MetricSpec.of("reads.per-request", "Scan cost", "", Direction.LOWER, MetricKind.COUNT);
    List<Map<String, String>> points = methods.stream()
        .flatMap(method -> Stream.of("1", "2").map(threads -> Map.of("method", method, "threads", threads))).toList();
    return SweepFixture.of(run("none", "1"), List.of("method", "threads"), points,
        cell -> List.of(new MetricValue(cost, value.applyAsDouble(cell))));
  }

  @Test
  void unequalMemoryIsNamedAndLeavesReadsWithoutATrend() throws IOException {
    RunRecord equal = run("value-bytes", "100", "1000");
    Metric[] metrics = {Metric.ENGINE_WRITE, Metric.FILE_READS};
    RunRecord unequal = withBudgets(equal, "value-bytes");
    RunRecord ofData = withBudgets(run("data", "100", "1000"), "data");

    assertThat(sentences(equal, Metric.FILE_READS).getFirst()).contains("reads per get");
    assertThat(sentences(ofData, Metric.FILE_READS).getFirst()).contains("reads per get");
    assertThat(sentences(unequal, Metric.FILE_READS)).singleElement().asString().endsWith("can be compared.");
    assertThat(sentences(unequal, metrics).getFirst()).contains("writes").doesNotContain("reads");
    assertThat(RunAnswer.of(unequal, List.of()).details()).contains("The points have unequal memory (4 to 17 MiB)");
    assertThat(RunAnswer.of(ofData, List.of()).details()).doesNotContain("unequal memory");
  }

  private static RunRecord withBudgets(RunRecord run, String key) {
    Provenance of = ChangedRuns.settings(run, Map.of("memory.budgetMiB", "4"), "").provenance();
    PointValues small =
        new PointValues(new TreeMap<>(Map.of(key, "100")), new TreeMap<>(Map.of("memory.budgetMiB", "17")));
    return ChangedRuns.unsealed(run, new Provenance(of.commit(), of.isDirty(), of.seed(), of.host(), of.cpu(),
        of.cores(), of.memoryBytes(), of.kernel(), of.filesystem(), of.javaVersion(), of.jvmFlags(),
        of.configuration(), of.startTime(), of.commandLine(), of.cache(), of.cellOrder(), null, List.of(small), ""),
        run.cells());
  }

  @Test
  void anAxisHasTheNameAndARoundUnit() throws IOException {
    SweepAxis memtable = SweepAxis.of(run("engine.leveled.memtableBytes", "512k", "2m")).orElseThrow();

    assertThat(memtable.title()).isEqualTo("memtableBytes, KiB");
    assertThat(memtable.values()).containsOnlyKeys(512.0, 2048.0);
    assertThat(SweepAxis.of(run("reads", "0.7", "95%")).orElseThrow().values()).containsOnlyKeys(70.0, 95.0);
    assertThat(SweepAxis.of(run("data", "20MB", "1GB")).orElseThrow().title()).isEqualTo("data, MB");
    assertThat(SweepAxis.of(run("durability", "none", "synced"))).isEmpty();
  }
}
