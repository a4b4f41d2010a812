package org.rumbench.analysis.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.ChangedRuns;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.warning.CpuContention;
import org.rumbench.analysis.warning.Remedy;
import org.rumbench.analysis.warning.RunWarnings;
import org.rumbench.analysis.warning.Warning;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StudyResult;
import org.rumbench.result.TurnFixture;

final class CpuContentionTest {
  @TempDir
  private Path root;

  /// The slow updates of `leveled` wait in queues for 8 of 10 µs, and those of `bitcask` for 5.5. The rest is behind
  /// another engine call, and the median is 1 µs.
  private RunRecord run(UnaryOperator<Cell> change) throws IOException {
    RunFixture.Plan plan = new RunFixture.Plan("r", 7, List.of("leveled", "bitcask"), "", List.of(), 1, 4, 300, "", "");
    RunRecord run = TurnFixture.inTurns(RunFixture.write(new RunStore(root), plan).record(), _ -> 1);
    return ChangedRuns.cells(run, cell -> {
      double networkNanos = cell.design().equals("leveled") ? 6_000 : 3_500;
      return change.apply(cell.withStudy("slow", new StudyResult(1, new TreeMap<>(Map.of(
          "run.slowRequests", 200.0,
          "run.meanNanos.NETWORK", 6_000.0,
          "run.meanNanos.STORAGE_READ", 20_000.0,
          "run.writes.slowRequests", 100.0,
          "run.writes.meanNanos.DRIVER_QUEUE", 2_000.0,
          "run.writes.meanNanos.NETWORK", networkNanos,
          "run.writes.meanNanos.LANE_QUEUE", 8_000 - networkNanos)), List.of())));
    });
  }

  private String warnings(UnaryOperator<Cell> change) throws IOException {
    return RunAnswer.of(run(change), List.of()).warnings().toString();
  }

  @Test
  void aTailThatIsMostlyAWaitForACpuIsNoFindingEvenIfItWasAskedFor() throws IOException {
    List<Metric> asked = List.of(Metric.WRITE_P99, Metric.WRITE_P50);
    RunRecord waiting = run(cell -> cell);
    RunRecord untraced = ChangedRuns.cells(waiting,
        cell -> cell.withStudy("slow", new StudyResult(1, new TreeMap<>(), List.of())));

    assertThat(Findings.inOrder(waiting, asked, List.of(Metric.READ_P99))).containsExactly(Metric.WRITE_P50);
    assertThat(Findings.inOrder(untraced, asked, List.of(Metric.READ_P99))).hasSize(3);
  }

  @Test
  void theFirstScreenSaysItOnceButKeepsABusyNeighbour() throws IOException {
    RunFixture.Plan plan =
        new RunFixture.Plan("r", 7, List.of("leveled", "bitcask"), "", List.of(), 1, 8, 2_000, "", "");
    RunRecord run = TurnFixture.inTurns(RunFixture.write(new RunStore(root), plan).record(), _ -> 1);
    // Without its events, a cell may have met too few of its largest compactions.
    RunRecord tied = ChangedRuns.cells(run, cell -> cell.withEventSums(List.of()));
    ValueTable table = RunAnswer.of(tied, List.of()).table();
    Warning isShort = new RunWarnings(tied, table.metrics()).ofShortPhases().findFirst().orElseThrow();
    List<Warning> all = List.of(new Warning(Warning.Group.NOISY_MACHINE, "other load", Remedy.NONE),
        new Warning(Warning.Group.NOISY_MACHINE, CpuContention.SUMMARY, Remedy.NONE), isShort);
    Warning ofMark = new Warning(Warning.Group.TOO_SHORT, "latency", Remedy.NONE);

    assertThat(Warning.line(UndecidedTails.saidOnce(tied, table, all))).isEqualTo("Noisy machine: other load.");
    assertThat(Warning.lines(UndecidedTails.saidOnce(tied, table, all))).isEqualTo(Warning.lines(all));
    ValueTable unranked = DesignTable.of(new Rivals(tied, Rivals.Kind.NONE), table.metrics());
    assertThat(Warning.line(UndecidedTails.saidOnce(tied, unranked, all)))
        .as("without the sentence").isEqualTo("Noisy machine: other load; p99 is mostly CPU wait.");
    assertThat(UndecidedTails.saidOnce(tied, table, List.of(all.get(1), ofMark))).contains(ofMark);
    assertThat(UndecidedTails.saidOnce(tied, table, List.of(isShort))).containsExactly(isShort);
  }

  @Test
  void namesTheTailsThatAreMostlyAWaitForACpu() throws IOException {
    assertThat(warnings(cell -> cell))
        .contains("a wait for a CPU is most of the time of the slowest 1 % of updates for leveled (70 %). ");
  }

  @Test
  void theRemedyIsMoreCoresAndNoSetting() throws IOException {
    assertThat(CpuContention.warnings(run(cell -> cell), List.of(Metric.WRITE_P99)))
        .map(warning -> warning.remedy().text()).containsExactly("use more cores");
  }

  @Test
  void theQueuesOfAnOverloadAreNoContention() throws IOException {
    assertThat(warnings(cell -> ChangedRuns.marked(cell, MarkKind.OVERLOADED))).doesNotContain("CPU");
  }
}
