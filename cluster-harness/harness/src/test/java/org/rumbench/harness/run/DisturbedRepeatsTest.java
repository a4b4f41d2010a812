package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.cell.CellResult;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Replacement;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

@Tag("deep")
class DisturbedRepeatsTest {
  private static final String EXPERIMENT = """
      designs: [bitcask, leveled]
      repeats: 2
      figures: [max-throughput]
      settings:
        target: engine
        floor: false
        run.replaceSeconds: 60
        workload: {records: 100, overwrites: 0}
        warm.operations: 100
        max.operations: 100
      phases: [{name: warm, arrival: closed}, max]
      """;
  private static final Mark PAUSE = disturbance(MarkCause.HOST_PAUSE, "max");

  @TempDir private Path directory;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private PlantingLauncher launcher = new PlantingLauncher((result, _) -> result);

  private static Mark disturbance(MarkCause cause, String phase) {
    return new Mark(MarkKind.DISTURBED, cause, "phase " + phase + ": planted; advice").inPhase(phase);
  }

  private ExperimentRun planting(BiFunction<Cell, Long, List<Mark>> marks) {
    launcher = new PlantingLauncher((result, attempt) -> new CellResult(result.cell().withMarks(
        Stream.concat(result.cell().marks().stream(), marks.apply(result.cell(), attempt).stream()).toList()),
        result.timeline()));
    return new ExperimentRun(
        new Home(directory), "test", new PrintStream(output, true, StandardCharsets.UTF_8), launcher);
  }

  private RunRecord run(ExperimentRun run, String experiment, Map<String, String> given) throws Exception {
    run.run(Files.writeString(directory.resolve("x.yaml"), experiment).toString(), given, directory.resolve("out"));
    return stored();
  }

  private RunRecord stored() throws Exception {
    assertThat(RunChecks.verify(directory.resolve("out"))).isEmpty();
    return RunStore.load(directory.resolve("out")).record();
  }

  private String terminal() {
    return output.toString(StandardCharsets.UTF_8).replace('\n', ' ');
  }

  private static List<Mark> when(boolean holds, Mark... marks) {
    return holds ? List.of(marks) : List.of();
  }

  @Test
  void measuresADisturbedRepeatAgainForAllDesignsWithTheSameSettings() throws Exception {
    ExperimentRun pausedOnce = planting((cell, attempt) -> when(cell.id().equals("leveled_r1") && attempt == 1, PAUSE));
    RunRecord run = run(pausedOnce, EXPERIMENT, Map.of());

    assertThat(launcher.ids().subList(4, launcher.ids().size())).containsExactly("bitcask_r1", "leveled_r1");
    assertThat(launcher.started.get(5).configuration()).isEqualTo(launcher.started.get(1).configuration());
    assertThat(run.cells()).hasSize(4).noneMatch(cell -> cell.hasMark(MarkKind.DISTURBED));
    assertThat(run.experiment().replacements()).singleElement().satisfies(replacement -> {
      assertThat(replacement.repeat()).isEqualTo(1);
      assertThat(replacement.disturbances()).containsExactly(PAUSE.withReason("leveled_r1, " + PAUSE.reason()));
    });
    String sentence = "Disturbed from outside (host pause) and measured again for all designs: 1 of 2 repeats.";
    assertThat(terminal())
        .contains("to replace disturbed repeats", "[again] leveled_r1, phase max: planted ", sentence);
    assertThat(Files.readString(directory.resolve("out/report.html"))).contains(sentence);
  }

  @Test
  void sharesTheBudgetAmongTheRepeatsAndThenKeepsTheWarning() throws Exception {
    RunRecord run = run(planting((_, _) -> List.of(disturbance(MarkCause.STEAL_TIME, "max"))), EXPERIMENT, Map.of());

    assertThat(run.experiment().replacements()).extracting(Replacement::repeat).containsExactly(1, 2, 1);
    assertThat(run.cells()).hasSize(4).allMatch(cell -> cell.hasMark(MarkKind.DISTURBED));
    assertThat(terminal()).contains("(steal time)", "2 of 2 repeats, in 3 replacements.");
  }

  @Test
  void keepsWhatTheDesignMayHaveCausedOrWhatAffectsNoResult() throws Exception {
    RunRecord run = run(planting((_, _) -> List.of(
        new Mark(MarkKind.NOT_STEADY, MarkCause.DRIFT, "planted").inPhase("max"),
        disturbance(MarkCause.SCHEDULING_DELAY, "max"), disturbance(MarkCause.CPU_QUOTA, "max"),
        disturbance(MarkCause.HOST_PAUSE, "warm"))), EXPERIMENT, Map.of());

    assertThat(launcher.started).hasSize(4);
    assertThat(run.experiment().replacements()).isNull();
  }

  @Test
  void keepsADisturbedRepeatInWhichADesignWasNotSteady() throws Exception {
    RunRecord run = run(planting((cell, _) -> cell.design().equals("leveled")
        ? List.of(PAUSE)
        : List.of(new Mark(MarkKind.NOT_STEADY, MarkCause.DRIFT, "planted").inPhase("max"))),
        EXPERIMENT, Map.of("run.repeats", "1"));

    assertThat(launcher.started).hasSize(2);
    assertThat(run.cell("bitcask_r1").hasMark(MarkKind.NOT_STEADY)).isTrue();
  }

  @Test
  void neverErasesAFailure() throws Exception {
    RunRecord run = run(planting((cell, _) -> cell.design().equals("leveled")
        ? List.of(PAUSE)
        : List.of(new Mark(MarkKind.FAILED, "planted"))), EXPERIMENT, Map.of("run.repeats", "1"));

    assertThat(launcher.started).hasSize(2);
    assertThat(run.cell("bitcask_r1").hasMark(MarkKind.FAILED)).isTrue();
  }

  @Test
  void replacesNothingWithoutABudget() throws Exception {
    run(planting((_, _) -> List.of(PAUSE)), EXPERIMENT, Map.of("run.replaceSeconds", "0", "run.repeats", "1"));

    assertThat(launcher.started).hasSize(2);
    assertThat(terminal()).doesNotContain("to replace disturbed repeats");
  }

  @Test
  void aResumeFinishesAnInterruptedReplacementAtTheSameRate() throws Exception {
    // No design keeps up with this share, so the phase's recorded rate is far below the chosen one.
    String atCommonRate = EXPERIMENT.replace(", max]", ", max, {name: run, commonShare: 50}]")
        .replace("max.operations: 100", "max.operations: 100\n  run: {operations: 200, arrival: uniform}");
    ExperimentRun[] first = new ExperimentRun[1];
    first[0] = planting((cell, attempt) -> {
      if (attempt == 2) {
        first[0].interrupt();
      }
      return when(cell.repeat() == 1 && attempt == 1, PAUSE);
    });
    assertThat(run(first[0], atCommonRate, Map.of()).cells()).hasSize(3);
    String base = Objects.requireNonNull(launcher.started.get(1).configuration().get(CommonRate.BASE));

    planting((_, _) -> List.of()).resume(directory.resolve("out").toString(), null, Map.of());

    assertThat(launcher.ids()).containsExactly("leveled_r1");
    assertThat(launcher.started.getFirst().configuration()).containsEntry(CommonRate.BASE, base);
    assertThat(stored().cells()).hasSize(4).allMatch(Cell::isComplete);
    assertThat(stored().experiment().replacements()).hasSize(1);
  }
}
