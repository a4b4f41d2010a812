package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.Background;
import org.rumbench.result.Cell;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Phase;
import org.rumbench.result.ProcessUse;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.Workload;

/// The machine gets the blame for what it did, and not for a slow store.
class DisturbanceTest {
  private static final long MILLI = 1_000_000;

  private static LatencySummary latency(String operation, LatencyKind kind, long millis) {
    Histogram histogram = new Histogram(3);
    histogram.recordValueWithCount(millis * MILLI, 1_000);
    return LatencySummary.of(operation, kind, histogram, "x.hlog");
  }

  private static Phase phase(String name, @Nullable Double rate, long hiccupMillis, long waitMillis) {
    return new Phase(name, rate == null ? "closed" : "poisson", 0, 1, rate, 1_000, 1_000,
        List.of(new OperationCount("READ", 1_000, 0, 0, 0, 0, 0, 0)),
        List.of(latency("READ", LatencyKind.WAIT, waitMillis), latency("READ", LatencyKind.RESPONSE, waitMillis + 2),
            latency(Phase.HICCUP, LatencyKind.PROBE, hiccupMillis)),
        new Background(0, 0, 0, 0, 0, 0), 0, null, null, null, null);
  }

  @Test
  void anIdleThreadThatIsLateMarksOpenLoopsWhoseResponsesItExplains() {
    assertThat(Disturbance.marks(phase(Phase.RUN, 1_000.0, 40, 0), false, 0)).extracting(Mark::kind)
        .containsExactly(MarkKind.DISTURBED);
    assertThat(Disturbance.marks(phase(Phase.RUN, 1_000.0, 1, 0), false, 0)).isEmpty();
    assertThat(Disturbance.marks(phase(Phase.RUN, 1_000.0, 40, 98), false, 0)).as("of 100 ms").isEmpty();
    assertThat(Disturbance.marks(phase(Phase.MAX, null, 40, 0), false, 0)).as("its own threads").isEmpty();
  }

  @Test
  void theWritebackOfACellsOwnPagesIsNoDisturbanceFromOutside() {
    double otherSeconds = 0.3 * Runtime.getRuntime().availableProcessors();
    assertThat(areFromOutside(new ProcessUse(1, otherSeconds, null, 0L, 0L))).containsExactly(true);
    assertThat(areFromOutside(new ProcessUse(1, otherSeconds, null, 0L, (long) (otherSeconds * 0.5e9))))
        .containsExactly(false);
    assertThat(areFromOutside(new ProcessUse(1, otherSeconds, null, null, null))).containsExactly(false);
  }

  @Test
  void stealTimeThatAnOpenLoopMayHaveCausedIsFlaggedButNotFromOutside() {
    int processors = Runtime.getRuntime().availableProcessors();

    assertThat(areFromOutside("uniform", new ProcessUse(1, 0.0, null, 0L, 50_000_000L, 0.08 * processors, 0.0, 0.0)))
        .containsExactly(false);
    assertThat(areFromOutside("uniform", new ProcessUse(1, 0.0, null, 0L, 50_000_000L, 0.2 * processors, 0.0, 0.0)))
        .containsExactly(true);
  }

  private static List<Boolean> areFromOutside(ProcessUse use) {
    return areFromOutside("closed", use);
  }

  private static List<Boolean> areFromOutside(String arrival, ProcessUse use) {
    Phase phase = new Phase(Phase.MAX, arrival, 0, 1, arrival.equals("closed") ? null : 1_000.0,
        1_000, 1_000, List.of(), List.of(),
        new Background(0, 0, 0, 0, 0, 0), 0, null, null, use, null);
    Cell cell = new Cell("x", "x", new TreeMap<>(), 1, "engine", "BUFFERED", "channel", false, List.of(),
        new Workload("a", "", "", 0, 0, 0, 0, 0, 0L), List.of(phase), List.of(), List.of(), null, null, null, null,
        List.of(), List.of(), null, null, null, "");
    return Disturbance.marks(phase, false, 0).stream().map(mark -> Disturbance.isFromOutside(cell, mark)).toList();
  }

  @Test
  void processorTimeOfOthersMarksEveryMeasuredPhase() {
    int processors = Runtime.getRuntime().availableProcessors();
    for (Double rate : new Double[] {1_000.0, null}) {
      assertThat(Disturbance.marks(withOthers(phase(Phase.RUN, rate, 1, 0), 0.5 * processors), true, 0))
          .singleElement().satisfies(mark -> assertThat(mark.reason()).contains("other processes used 50 % of the CPUs"));
      assertThat(Disturbance.marks(withOthers(phase(Phase.RUN, rate, 1, 0), 0.05 * processors), true, 0)).isEmpty();
    }
    assertThat(Disturbance.marks(withOthers(phase(Phase.LOAD, null, 1, 0), processors), true, 0)).isEmpty();
  }

  @Test
  void theMachinesOwnFaultsAreNamedAndMarkClosedLoopsToo() {
    int processors = Runtime.getRuntime().availableProcessors();
    Map.of("CPU quota throttled", new ProcessUse(1, 0.0, null, null, null, 0.0, 0.02, 0.0),
        "steal time was 20 %", new ProcessUse(1, 0.0, null, null, null, 0.2 * processors, null, 0.0),
        "paused for 300 ms", new ProcessUse(1, null, null, null, null, null, null, 0.3)).forEach((words, use) -> {
          assertThat(Disturbance.marks(with(phase(Phase.MAX, null, 1, 0), use), true, 0)).singleElement()
              .satisfies(mark -> assertThat(mark.reason()).contains(words));
          assertThat(Disturbance.marks(with(phase(Phase.RUN, 1_000.0, 40, 30), use), true, 0)).hasSize(3)
              .noneMatch(mark -> mark.reason().contains("idle machine"));
        });
    ProcessUse calm = new ProcessUse(1, 0.0, null, null, null, 0.01 * processors, 0.0, 0.0);
    assertThat(Disturbance.marks(with(phase(Phase.MAX, null, 1, 0), calm), true, 0)).isEmpty();
  }

  @Test
  void stealTimeFromAClosedLoopsOwnWritesIsNoDisturbance() {
    int processors = Runtime.getRuntime().availableProcessors();
    assertThat(areFromOutside(new ProcessUse(1, 0.0, null, 0L, 150_000_000L, 0.08 * processors, 0.0, 0.0))).isEmpty();
    assertThat(areFromOutside(new ProcessUse(1, 0.0, null, 0L, 150_000_000L, 0.2 * processors, 0.0, 0.0)))
        .containsExactly(true);
    assertThat(areFromOutside(new ProcessUse(1, 0.0, null, 0L, 0L, 0.08 * processors, 0.0, 0.0))).containsExactly(true);
  }

  @Test
  void stealTimeFromAClosedLoopsOwnReadsIsNoDisturbance() {
    int processors = Runtime.getRuntime().availableProcessors();
    ProcessUse reading = new ProcessUse(1, 0.0, null, 20_000_000L, 0L, 0.12 * processors, 0.0, 0.0);
    ProcessUse starved = new ProcessUse(1, 0.0, null, 20_000_000L, 0L, 0.4 * processors, 0.0, 0.0);

    assertThat(Disturbance.marks(with(phase(Phase.MAX, null, 1, 0), reading), true, 0)).isEmpty();
    assertThat(Disturbance.marks(with(phase(Phase.MAX, null, 1, 0), starved), true, 0))
        .extracting(Mark::cause, Mark::phase).containsExactly(tuple(MarkCause.STEAL_TIME, Phase.MAX));
    assertThat(Disturbance.marks(with(phase(Phase.RUN, 1_000.0, 1, 0), reading), true, 0))
        .extracting(Mark::cause, Mark::phase).containsExactly(tuple(MarkCause.STEAL_TIME, Phase.RUN));
  }

  /// The former rule marked every design of this run.
  @Test
  void theClosedLoopsOfTheStoredQuickstartWereNotDisturbedBySteal(@TempDir Path directory) throws IOException {
    Path run = RunArchive.unpack(Path.of("src/test/resources/golden/packed-quickstart-v1.zip"), directory);
    RunRecord record = RunStore.load(run).record();
    Assumptions.assumeTrue(Runtime.getRuntime().availableProcessors() >= record.provenance().cores());

    assertThat(record.cells()).hasSize(4).allSatisfy(cell -> {
      assertThat(cell.marks()).anyMatch(mark -> mark.reason().startsWith("phase max: steal time"));
      assertThat(Disturbance.marks(cell.closedLoop().orElseThrow(), true, 0)).isEmpty();
    });
  }

  private static Phase withOthers(Phase phase, double seconds) {
    return with(phase, new ProcessUse(0.1, seconds, null, null, null));
  }

  private static Phase with(Phase phase, ProcessUse use) {
    return new Phase(phase.name(), phase.arrival(), phase.beginSeconds(), phase.durationSeconds(),
        phase.targetOperationsPerSecond(), phase.achievedOperationsPerSecond(), phase.offeredOperations(),
        phase.operations(), phase.latencies(), phase.background(), 0, null, null, use, null);
  }

  @Test
  void aLateDriverCountsOnlyWhereTheStoreDidNotHoldIt() {
    Phase late = phase(Phase.RUN, 1_000.0, 1, 30);
    assertThat(Disturbance.marks(late, true, 0)).singleElement().satisfies(mark ->
        assertThat(mark.reason()).contains("up to 30 ms late"));
    assertThat(Disturbance.marks(late, true, 400)).as("as many in flight as may be").isEmpty();
    assertThat(Disturbance.marks(late, false, 0)).as("a single engine runs on the driver's thread").isEmpty();
  }
}
