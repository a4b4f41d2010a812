package org.rumbench.harness.run;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.answer.NextStep;
import org.rumbench.analysis.answer.Unfinished;
import org.rumbench.analysis.text.ShellWords;
import org.rumbench.harness.UserException;
import org.rumbench.harness.cell.TimeForecast;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;

/// What the terminal shows after a run: its answer, its failures, the next steps and its files.
public record RunEnding(Home home, PrintStream terminal, boolean isBrief) {
  /// Prints it. `earlyEnd` says why the run ended before its plan did, if so.
  void print(PlannedRun planned, StoredRun stored, List<String> failures, @Nullable String earlyEnd)
      throws IOException {
    boolean hasAllCells = Unfinished.of(stored.record()).isEmpty();
    terminal.println();
    AnsweredRun answered = AnsweredRun.of(stored);
    terminal.print(isBrief ? RunText.firstScreen(answered) : RunText.render(answered));
    failures.forEach(line -> terminal.println("FAILED " + line));
    if (failures.isEmpty() && earlyEnd == null) {
      terminal.print(UnexpectedOverloads.text(stored.record()));
    }
    if (earlyEnd != null) {
      terminal.println(earlyEnd);
      // The floor may still be missing.
      if (hasAllCells && stored.record().cells().stream().allMatch(cell -> cell.drivers() == null)) {
        terminal.println("finish it with " + Unfinished.resumeCommand(stored.record(), stored.directory().toString()));
      }
    }
    new PreparedDirectory(stored.directory()).find().ifPresent(kept -> terminal.println("prepared stores stay in "
        + kept + " for --resume; ./rumbench leftovers --remove "
        + ShellWords.quoted(stored.directory().toAbsolutePath().resolveSibling("").toString()) + " deletes them"));
    String next = hasAllCells ? RunText.wrap(planned.plan().experiment().next(), RunText.TABLE_COLUMNS) : "";
    if (earlyEnd == null || !hasAllCells) {
      next += RunText.nextStep(answered, true, step -> duration(() -> planned, step)).orElse("");
    }
    if (hasAllCells) {
      next += AdviseStep.text(planned);
    }
    if (hasAllCells && stored.hasOnlySimulatedTails()) {
      next += "To measure the tails on this machine instead:\n  " + QuickstartTails.measuringCommand(stored) + "\n";
    }
    terminal.print(next.isEmpty() ? "" : "\n" + next + "\n");
    tellFiles(stored.directory(), hasAllCells);
  }

  private void tellFiles(Path directory, boolean hasAllCells) {
    String run = ShellWords.quoted(directory.toString());
    terminal.println("results " + directory);
    if (isBrief) {
      terminal.println("details ./rumbench results show " + run + " --details");
    }
    if (Files.exists(directory.resolve(RunStore.REPORT_FILE))) {
      if (hasAllCells) {
        // Beside the run, whose archive would otherwise include them.
        String figures = ShellWords.quoted(directory + "-figures");
        terminal.println("figures ./rumbench report " + run + " --figures " + figures);
      }
      terminal.println("report  " + directory.resolve(RunStore.REPORT_FILE));
    }
  }

  /// The next step after a stored run, if there is one.
  public Optional<String> nextStep(AnsweredRun run, boolean isResumable) {
    return RunText.nextStep(
        run, isResumable, step -> duration(() -> RunOrigin.of(run.stored()).plan(home, null, Map.of()), step));
  }

  /// Empty if the step cannot be planned here.
  private String duration(Supplier<PlannedRun> planned, NextStep step) {
    try {
      ExperimentPlan plan = step.experiment().isEmpty()
          ? planned.get().with(step.settings()).plan()
          : PlannedRun.of(step.experiment(), home.experiments(), step.settings()).plan();
      return TimeForecast.of(plan, Batches.onThisMachine(plan));
    } catch (UserException _) {
      return "";
    }
  }
}
