package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.csv.DetailCsv;
import org.rumbench.analysis.csv.SummaryCsv;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.cell.TurnSample;
import org.rumbench.harness.plan.sizing.Turns;
import org.rumbench.report.ReportPage;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.result.PhaseTurns;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.result.TurnFixture;

/// A run with disturbed rounds has one read p99 in the terminal, the table, the chart and the CSV files.
final class OneValueTest {
  private static final int ROUNDS = 32;
  private static final int READS_PER_TURN = 200;
  private static final long STEP_NANOS = 10_000;

  @Test
  void everyOutputOmitsTheDisturbedRounds(@TempDir Path root) throws IOException {
    StoredRun run = withDisturbedRounds(RunFixture.write(new RunStore(root),
        new RunFixture.Plan("r", 7, List.of("leveled", "bitcask"), "", List.of(), 1, 8, 2_000, "", "")));

    double millis = Double.parseDouble(field(SummaryCsv.of(run.record()), "leveled_r1,.*", "read-p99"));

    assertThat(millis).isCloseTo(0.99 * READS_PER_TURN * STEP_NANOS / 1e6, withinPercentage(1));
    String number = Units.number(millis);
    assertThat(RunText.firstScreen(AnsweredRun.of(run))).containsPattern("(?m)^leveled .* " + number + "\\b");
    assertThat(ReportPage.render(run))
        .containsPattern("<tr><th scope=\"row\">leveled</th>.*<td[^>]*>(<b>)?" + number + "\\b");
    String chart = Objects.requireNonNull(
        ReportPage.figuresWithData(run, List.of(), null).files()
            .get("percentiles-of-read-response-time-phase-run.csv"));
    assertThat(chart).containsPattern("(?m)^\"?leveled.*,99," + millis + "(,|$)");
    assertThat(field(DetailCsv.percentiles(run), "leveled_r1,.*,run,READ,RESPONSE,\\d+,99,.*", "keptLatencyNanos"))
        .isEqualTo(Long.toString(Math.round(millis * 1e6)));
    assertThat(ReportPage.render(run)).contains("with disturbed rounds");
  }

  private static String field(String csv, String row, String column) {
    List<String> header = List.of(csv.lines().findFirst().orElseThrow().split(",", -1));
    return csv.lines().filter(line -> line.matches(row)).findFirst().orElseThrow()
        .split(",", -1)[header.indexOf(column)];
  }

  /// Every fifth round is disturbed, and twenty times as slow.
  private static StoredRun withDisturbedRounds(StoredRun stored) {
    RunRecord run = TurnFixture.inTurns(stored.record(), _ -> 1);
    List<String> ids = run.cells().stream().map(Cell::id).toList();
    PhaseRounds rounds = new PhaseRounds(true, 0);
    ids.forEach(id -> rounds.join(id, ROUNDS));
    for (int round = 0; !rounds.isComplete(ids.getFirst()); round++) {
      boolean isDisturbed = round % 5 == 0;
      ids.forEach(id -> rounds.onTurn(id, turn(isDisturbed ? 20 : 1), TurnMember.Observed.NOTHING));
      rounds.onRoundEnded(isDisturbed);
    }
    Map<String, PhaseTurns> turns = rounds.records(ids, ids);
    List<Cell> cells = run.cells().stream().map(cell -> cell.withPhases(cell.phases().stream()
        .map(phase -> phase.name().equals(Phase.RUN)
            ? phase.withTurns(Objects.requireNonNull(turns.get(cell.id())))
            : phase)
        .toList())).toList();
    return new StoredRun(stored.directory(),
        RunRecord.sealed(run.id(), run.provenance(), run.experiment(), run.floor(), cells), stored.timeline());
  }

  private static TurnSample turn(int slowdown) {
    Histogram reads = TurnSample.newHistogram();
    IntStream.rangeClosed(1, READS_PER_TURN).forEach(step -> reads.recordValue(slowdown * STEP_NANOS * step));
    ByteBuffer buffer = ByteBuffer.allocate(reads.getNeededByteBufferCapacity());
    byte[] encoded = Arrays.copyOf(buffer.array(), reads.encodeIntoByteBuffer(buffer));
    return new TurnSample(
        Turns.TURN_NANOS, READS_PER_TURN, false, Map.of("READ", Base64.getEncoder().encodeToString(encoded)));
  }
}
