package org.rumbench.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.Amplification;
import org.rumbench.result.AnswerSpec;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.Event;
import org.rumbench.result.EventKind;
import org.rumbench.result.Experiment;
import org.rumbench.result.Goal;
import org.rumbench.result.GoldenRun;
import org.rumbench.result.Layer;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.Phase;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StudyResult;

class RunFindingTest {
  @TempDir private Path root;

  /// The fixture draws all designs that it does not know from one distribution.
  private RunRecord run(int repeats, String... designs) throws IOException {
    return RunFixture.write(new RunStore(root),
        new RunFixture.Plan("r", 5, List.of(designs), "", List.of(), repeats, 4, 1_100, "", "")).record();
  }

  private static String lead(RunRecord run) {
    RunAnswer answer = RunAnswer.of(run, List.of());
    return answer.sentence() + " " + answer.details();
  }

  private RunAnswer answer(List<String> designs, String key, Map<String, String> against, @Nullable AnswerSpec declared)
      throws IOException {
    return answer(designs, key, against, declared, _ -> false);
  }

  private RunAnswer answer(List<String> designs, String key, Map<String, String> against, @Nullable AnswerSpec declared,
      Predicate<Cell> isOverBudget) throws IOException {
    RunRecord run = RunFixture.write(new RunStore(Files.createTempDirectory(root, "runs")),
        new RunFixture.Plan("r", 5, designs, key, List.of("100", "1000", "4000"), 1, 4, 150, "", "")).record();
    Experiment asked = run.experiment();
    List<Cell> cells = run.cells().stream()
        .map(cell -> cell.withMarks(isOverBudget.test(cell) ? List.of(new Mark(MarkKind.OVER_BUDGET, "planted")) : List.of())).toList();
    return RunAnswer.of(new RunRecord(1, "r", run.provenance(), new Experiment(asked.name(), asked.question(), "", designs,
        asked.sweepKeys(), 1, new TreeMap<>(against), null, null, declared, null, ""), run.floor(), cells, ""), List.of());
  }

  @Test
  void theSentenceQuotesNoValueWithAWarningWhileThereAreOthers() throws IOException {
    List<String> designs = List.of("leveled", "tiered", "bitcask");
    Map<String, String> against = Map.of("leveled", "tiered");
    AnswerSpec writes = new AnswerSpec(List.of("engine-write"), "");
    Predicate<Cell> oneBaseline = cell -> cell.design().equals("tiered") && cell.sweep().containsValue("1000");

    assertThat(answer(designs, Goal.POINT, against, writes, oneBaseline).sentence())
        .contains("(100)", "(4000)").doesNotContain("1000").endsWith(" of tiered at the 2 points without a warning.");
    assertThat(answer(designs, Goal.POINT, Map.of(), writes, oneBaseline).sentence())
        .contains("lowest for bitcask with 100 and 4000").doesNotContain("1000");
    assertThat(answer(designs, Goal.POINT, against, writes, cell -> cell.design().equals("bitcask")).sentence())
        .endsWith(" of tiered.").doesNotContain("*");
    assertThat(answer(designs, Goal.POINT, against, writes, _ -> true).sentence())
        .containsPattern("had [0-9.]+\\* .* to [0-9.]+\\* ");
  }

  @Test
  void theSentenceIsAboutTheBaselineTheSweepOrWhatTheExperimentNames() throws IOException {
    List<String> designs = List.of("leveled", "tiered", "bitcask");
    String key = "workload.valueBytes";
    assertThat(answer(designs, key, Map.of("leveled", "tiered"), null).sentence())
        .containsPattern("leveled had [0-9.]+ \\(value bytes 1,000\\) to .* times the write amplification of tiered")
        .doesNotContain("bitcask");
    assertThat(answer(designs, key, Map.of(), null).sentence())
        .containsPattern("^In this run write amplification with value bytes 4,000 was .* that with value bytes 100;");
    assertThat(answer(designs, Goal.POINT, Map.of(), null).sentence())
        .startsWith("In this run of leveled, tiered and bitcask, write amplification was lowest for bitcask with");
    RunAnswer named = answer(designs, key, Map.of("leveled", "tiered"), new AnswerSpec(List.of("max-throughput"), "designs"));
    assertThat(named.sentence()).contains(" throughput was ").doesNotContain("amplification");
    assertThat(named.metrics()).containsExactly(Metric.MAX_THROUGHPUT);
  }

  @Test
  void noDesignIsCalledTheLowestBesideAValueOfZero() throws IOException {
    RunRecord run = run(1, "leveled", "tiered", "bitcask", "wisckey");
    assertThat(stallsSentence(run, 1)).contains("leveled had the lowest stalls");
    assertThat(stallsSentence(run, 0)).contains("wisckey had 4.0 times the stalls of tiered").doesNotContain("lowest");
  }

  private static String stallsSentence(RunRecord run, double ofLeveled) {
    MetricSpec stalls = MetricSpec.of("test.stalls", "Stalls", "", Direction.LOWER, MetricKind.COUNT);
    List<Double> values = List.of(ofLeveled, 2.0, 4.0, 8.0);
    List<String> designs = run.experiment().designs();
    List<Cell> cells = run.cells().stream()
        .map(cell -> cell.withStudy("test", new StudyResult(1, new TreeMap<>(),
            List.of(new MetricValue(stalls, values.get(designs.indexOf(cell.design())))))))
        .toList();
    Experiment asked = new Experiment("r", "", "", designs, List.of(), 1, null, null, List.of(stalls.key()), null, "");
    return new RunFinding(new RunRecord(1, "r", run.provenance(), asked, run.floor(), cells, "")).measured();
  }

  @Test
  void oneRepeatStatesCountsAndRanksNoTime() throws IOException {
    RunRecord run = run(1, "leveled", "bitcask");
    double ratio = Metric.ENGINE_WRITE.of(run.cells().getFirst()).orElseThrow()
        / Metric.ENGINE_WRITE.of(run.cells().getLast()).orElseThrow();
    assertThat(lead(run))
        .startsWith(String.format(Locale.ROOT, "In this run leveled wrote %.1f times as much as bitcask", ratio))
        .contains("one repeat does not separate the designs in throughput.",
            "No ranking in latency: the offered rates differ.");
  }

  private static RunRecord withTails(RunRecord run, long firstMillis, long otherMillis) {
    return ChangedRuns.cells(run, cell -> ChangedRuns.tail(cell.withMarks(List.of()),
        1_000_000 * (cell.design().equals("leveled") ? firstMillis : otherMillis)));
  }

  @Test
  void oneRepeatStatesOnlyALargeAndUndisturbedContrastOfTails() throws IOException {
    RunRecord run = run(1, "leveled", "bitcask");
    assertThat(lead(withTails(run, 12, 3)))
        .contains("In the same run leveled had 4.0 times the read latency p99 of bitcask.", "Too uncertain to rank");
    assertThat(lead(withTails(run, 5, 3))).doesNotContain("p99 of");
    assertThat(lead(ChangedRuns.cells(withTails(run, 12, 3), cell -> ChangedRuns.marked(cell, MarkKind.DISTURBED))))
        .doesNotContain("p99 of");
  }

  @Test
  void namesDesignsWhoseLargestCompactionTheLatencyPhaseSawTooRarely() throws IOException {
    RunRecord run = ChangedRuns.cells(run(1, "leveled", "size-tiered"), cell -> {
      List<Event> events = new ArrayList<>();
      events.add(new Event(EventKind.COMPACTION, Phase.WARM_UP, "node-0", 0, 1, cell.design().equals("leveled") ? 12 : 40, 1));
      for (int i = 0; i < 6; i++) {
        events.add(new Event(EventKind.COMPACTION, Phase.RUN, "node-" + i % 2, 9, 10, 10, 1));
      }
      return cell.withFaults(null, events);
    });
    assertThat(run.cells()).map(cell -> Metric.COMPACTION_CYCLES.of(cell).orElseThrow()).containsExactly(3.0, 0.0);
    assertThat(new RunFinding(run).shortPhases()).contains("fewer than 3 of the largest compactions of size-tiered,");
    RunRecord summed = ChangedRuns.cells(run, cell -> cell.withEventSums(List.of()));
    assertThat(new RunFinding(summed).shortPhases()).contains("may have spanned", "leveled, size-tiered");
    Cell idle = run.cells().getFirst()
        .withFaults(null, List.of(new Event(EventKind.COMPACTION, Phase.LOAD, "node-0", 0, 1, 10, 1)));
    assertThat(Metric.COMPACTION_CYCLES.of(idle)).as("none since loading").hasValue(0);
  }

  @Test
  void saysWhenDesignsDoNotSeparate() throws IOException {
    RunFinding finding = new RunFinding(run(7, "one", "another"));
    assertThat(finding.rankings()).contains("The designs do not separate in throughput and latency over 7 repeats.");
    assertThat(finding.advice()).isEmpty();
  }

  /// Five nodes hold three copies of 2,000 keys.
  @Test
  void memoryPerKeyCountsCopiesAndDataCountNodes() throws IOException {
    RunRecord run = RunStore.load(GoldenRun.unpack("node-loss", root)).record();
    Cell cell = run.cells().getFirst();
    assertThat(Metric.MEMORY_PER_KEY.of(cell).orElseThrow()).isCloseTo(1_556_480 / 6_000.0, within(0.1));
    assertThat(Footprint.describe(run)).as("the host's memory does not matter to a simulation")
        .isEqualTo("Data: 1.17 MiB per node, 3.94 times the engine's memory; the disks are simulated.");
  }

  @Test
  void fixedMemoryIsWhatDoesNotGrow() throws IOException {
    RunRecord run = run(1, "leveled");
    Cell cell = run.cells().getFirst();
    Map<String, Long> parts = cell.comparable(Layer.ENGINE).map(Amplification::memory).orElseThrow().bytesByPart();
    assertThat(Metric.MEMORY_FIXED.of(cell).orElseThrow() * 3 * (1 << 20))
        .isCloseTo((double) (parts.getOrDefault("memtable", 0L) + parts.getOrDefault("cache", 0L)), within(1.0));
    assertThat(Footprint.describe(run)).endsWith("none, so memory served every read.");
  }

  @Test
  void aWarningFollowsTheNameOfItsOwnDesign() throws IOException {
    RunRecord run = ChangedRuns.cells(run(1, "leveled", "bitcask"), cell -> cell.design().equals("leveled")
        ? cell.withMarks(List.of(new Mark(MarkKind.NOT_STEADY, "amplification: few overwrites"))) : cell);
    assertThat(lead(run)).contains("leveled (not steady) wrote").doesNotContain("bitcask (");
  }

  @Test
  void memoryPerKeyIsQuotedOnlyWithEnoughKeys() throws IOException {
    RunFinding small = new RunFinding(RunStore.load(GoldenRun.unpack("node-loss", root)).record());
    RunFinding large = new RunFinding(run(1, "leveled"));
    assertThat(small.measured()).doesNotContain("memory per key");
    assertThat(small.conditions()).anyMatch(text -> text.contains("few keys"));
    assertThat(large.measured()).contains("memory per key");
    assertThat(large.conditions()).noneMatch(text -> text.contains("few keys"));
  }

  @Test
  void strayDeviceReadsDoNotHideThatMemoryServedTheReads() throws IOException {
    RunRecord run = run(1, "leveled");
    assertThat(Footprint.describe(ChangedRuns.cells(run, cell -> ChangedRuns.deviceReads(cell, 4096))))
        .endsWith("so memory served nearly every read.");
    assertThat(Footprint.describe(ChangedRuns.cells(run, cell -> ChangedRuns.deviceReads(cell, 1 << 20))))
        .endsWith("MiB per cell.");
  }
}
