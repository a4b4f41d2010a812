package org.rumbench.harness.run;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.cell.CellLauncher;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.harness.cell.CellRequest;
import org.rumbench.harness.cell.CellResult;
import org.rumbench.harness.cell.FloorCell;
import org.rumbench.harness.cell.FloorPhases;
import org.rumbench.harness.cell.RunningCell;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.ExperimentPlan;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PlannedCell;
import org.rumbench.harness.plan.Share;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.TimelineRow;
import org.rumbench.result.Workload;

/// Runs the cells of a plan one after another, each in its own process. One owner; [#interrupt] from any thread.
///
/// Keeps what was measured whatever happens: a cell that dies is marked FAILED with its last line, a cell that is
/// interrupted PARTIAL, and the following cells of an interrupted run are left out.
final class RunFlow {
  private final ExperimentPlan plan;
  private final CellLauncher launcher;
  private final RunDirectories directories;
  private final PrintStream terminal;
  private final RunProgress progress;
  private final Saving saving;
  private final SequencedMap<String, Cell> cells = new LinkedHashMap<>();
  private final List<TimelineRow> timeline = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private final CellObstacles obstacles = new CellObstacles();
  private final ChosenRates chosenRates;
  private @Nullable Cell floorCell;
  private boolean hasEarlierFloor;
  private boolean isGivenUp;
  private volatile boolean isInterrupted;
  private volatile @Nullable RunningCell running;

  /// Keeps safe what there is.
  interface Saving {
    /// Called after each cell.
    void save(RunFlow flow) throws IOException;
  }

  RunFlow(
      ExperimentPlan plan, RecordedRates rates, CellLauncher launcher, RunDirectories directories, PrintStream terminal,
      RunProgress progress, Saving saving) {
    this.launcher = launcher;
    this.chosenRates = new ChosenRates(rates);
    this.saving = saving;
    this.plan = plan;
    this.directories = directories;
    this.terminal = terminal;
    this.progress = progress;
  }

  /// Starts from what an earlier attempt finished.
  void continueFrom(Checkpoint checkpoint) {
    checkpoint.finished().forEach(cell -> cells.put(cell.id(), cell));
    checkpoint.run().timeline().stream().filter(row -> cells.containsKey(row.cell())).forEach(timeline::add);
    chosenRates.replay(plan, checkpoint.run().record());
    hasEarlierFloor = checkpoint.hasFloor();
  }

  /// Runs everything that is not finished.
  void run() throws IOException, InterruptedException {
    PlannedCell floor = hasEarlierFloor ? null : FloorCell.of(plan).orElse(null);
    // A floor with open loops runs last, when their rates are known.
    if (floor != null && floor.phases().size() > 1) {
      progress.onPlan(Stream.concat(plan.cells().stream(), Stream.of(floor)).toList());
      runCells();
      if (!isInterrupted) {
        runFloor(floor, plan.cells().size() + 1);
      }
      return;
    }
    if (floor != null) {
      runFloor(floor, 0);
    }
    runCells();
  }

  private void runCells() throws IOException, InterruptedException {
    int number = 0;
    for (PlannedCell cell : plan.cells()) {
      number++;
      if (isInterrupted) {
        return;
      }
      String id = cell.id();
      if (cells.containsKey(id)) {
        continue;
      }
      terminal.printf("[%d/%d] %s%n", number, plan.cells().size(), id);
      Optional<String> missing = obstacles.of(cell);
      if (missing.isPresent()) {
        terminal.printf("      not applicable: %s%n", missing.get());
        cells.put(id, unmeasured(cell, new Mark(MarkKind.NOT_APPLICABLE, missing.get())));
        continue;
      }
      progress.onCell(number, cell);
      CellResult result = runAtRate(chosenRates.apply(cell), id);
      chosenRates.onMeasured(cell, result.cell()).ifPresent(line -> terminal.println("      " + line));
      cells.put(id, result.cell());
      timeline.addAll(result.timeline());
      saving.save(this);
      if (isGivenUp) {
        terminal.println("      the drivers are out of sync, so the remaining cells are skipped");
        return;
      }
    }
  }

  /// Runs a cell, with the rates that come from the design it is held against.
  private CellResult runAtRate(PlannedCell cell, String id) throws IOException, InterruptedException {
    String reference = plan.experiment().against().get(cell.design());
    Map<String, String> rates = new TreeMap<>();
    for (PhasePlan phase : cell.phases()) {
      if (reference == null || !phase.isAtRateOfReference(cell.configuration())) {
        continue;
      }
      Optional<Phase> closed = Optional.ofNullable(cells.get(Cell.idOf(reference, cell.sweep(), cell.repeat())))
          .filter(Cell::isComplete)
          .flatMap(Cell::closedLoop);
      if (closed.isEmpty()) {
        String reason = "no rate for phase " + phase.name() + ": " + reference + " was not measured";
        failures.add(id + ": " + reason);
        terminal.println("      FAILED: " + reason);
        return new CellResult(unmeasured(cell, new Mark(MarkKind.FAILED, reason)), List.of());
      }
      rates.put(phase.name() + ".rate",
          Double.toString(phase.rateAtShareOf(cell.configuration(), closed.get().sustainedOperationsPerSecond())));
    }
    return runCell(cell.with(rates), id);
  }

  /// Measures the harness's own overhead: the closed loop, and those open loops that a design has completed.
  private void runFloor(PlannedCell planned, int number) throws IOException, InterruptedException {
    terminal.println("[floor] the same target without storage"
        + (planned.sweep().isEmpty() ? "" : ", with the settings of the first point"));
    List<Cell> designs =
        cells.values().stream().filter(cell -> cell.isComplete() && cell.sweep().equals(planned.sweep())).toList();
    List<PhasePlan> phases = planned.phases().stream()
        .filter(phase -> phase.equals(planned.phases().getFirst())
            || designs.stream().anyMatch(cell -> cell.phase(phase.name()).isPresent()))
        .toList();
    PlannedCell floor = chosenRates.apply(
        new PlannedCell(planned.design(), planned.sweep(), 1, planned.configuration(), phases, planned.role()));
    progress.onCell(number, floor);
    Cell measured = runCell(floor, "floor-" + Cell.idOf(floor.design(), floor.sweep(), 1)).cell();
    floorCell = measured.isComplete() ? measured : null;
  }

  private CellResult runCell(PlannedCell cell, String id)
      throws IOException, InterruptedException {
    Path data = directories.dataOf(id, cell.configuration());
    Path output = directories.pending().path();
    try {
      CellRequest order =
          new CellRequest(cell.design(), cell.sweep(), cell.repeat(), cell.role(), cell.configuration().texts(),
              cell.phases(), output.toString(), data.toString());
      RunningCell process = launcher.start(order);
      running = process;
      int status;
      try {
        if (isInterrupted) {
          process.stop();
        }
        status = process.run(line -> terminal.println("      " + line), progress::onFigures);
      } finally {
        running = null;
      }
      boolean isAborted = process.abortReason().isPresent();
      // It left the other drivers alone.
      isGivenUp = Share.of(cell.configuration()).isPart() && (isAborted || (status != 0 && status != 1));
      Path recording = CellProcess.recording(output, order.id());
      CellResult result = CellResult.take(output, order.id());
      if (result != null && cell.configuration().booleanOf("jvm.recording")) {
        result = new CellResult(marked(result.cell(), profiled(recording, order.id())), result.timeline());
      }
      if (status == 0 && result != null && !isAborted) {
        return result;
      }
      return failed(cell, id, status, process, result);
    } finally {
      directories.dropData(data, cell.configuration());
    }
  }

  /// Draws the recording of a cell and says what became of it.
  private static Mark profiled(Path recording, String id) throws IOException {
    String page = id + FlameGraphs.PAGE;
    boolean isDrawn = Files.exists(recording) && FlameGraphs.draw(recording, recording.resolveSibling(page), id);
    return new Mark(MarkKind.PROFILED, "recorded by async-profiler, which slows it down; "
        + (isDrawn ? "see " + page : "the recording is empty"));
  }

  private CellResult failed(PlannedCell cell, String id, int status, RunningCell process, @Nullable CellResult result) {
    if (isInterrupted) {
      Mark mark = new Mark(MarkKind.PARTIAL, "interrupted");
      return result == null
          ? new CellResult(unmeasured(cell, mark), List.of())
          : result.cell().hasMark(MarkKind.PARTIAL) ? result : new CellResult(marked(result.cell(), mark), result.timeline());
    }
    List<String> lastLines = process.lastLines();
    Optional<String> abortReason = process.abortReason();
    Optional<String> ownReason = Optional.ofNullable(result).stream().flatMap(each -> each.cell().marks().stream())
        .filter(mark -> mark.kind() == MarkKind.FAILED).map(Mark::reason).findFirst();
    String reason = abortReason.or(() -> ownReason).orElseGet(() -> "the measured process "
        + CellProcess.describeExit(status) + (lastLines.isEmpty() ? "" : ": " + telling(lastLines)));
    if ((reason + lastLines).contains("Java heap space")) {
      reason += "; raise jvm.heapMiB = " + cell.configuration().text("jvm.heapMiB");
    }
    String library = cell.configuration().texts().getOrDefault("engine." + cell.design() + ".library", "-");
    if (reason.contains("signal 6") && !library.equals("-")) {
      reason += "; probably an abort in " + Path.of(library).getFileName();
    }
    if ((reason + lastLines).contains("direct buffer memory")) {
      reason += "; raise jvm.directMiB = " + cell.configuration().text("jvm.directMiB");
    }
    failures.add(id + ": " + reason);
    terminal.println("      FAILED: " + reason);
    lastLines.forEach(line -> terminal.println("      | " + line));
    if (result == null) {
      return new CellResult(unmeasured(cell, new Mark(MarkKind.FAILED, reason)), List.of());
    }
    if (ownReason.isPresent() && abortReason.isEmpty()) {
      return result;
    }
    // The cause comes before the warnings that follow from it.
    List<Mark> marks = new ArrayList<>(result.cell().marks());
    marks.addFirst(new Mark(MarkKind.FAILED, reason));
    return new CellResult(result.cell().withMarks(marks), result.timeline());
  }

  /// Of the last lines of a process the one that says most: the innermost cause of a stack trace, else the last line.
  private static String telling(List<String> lastLines) {
    return lastLines.reversed().stream()
        .filter(line -> line.startsWith("Caused by: "))
        .findFirst()
        .or(() -> lastLines.reversed().stream().filter(line -> !line.startsWith("\t")).findFirst())
        .orElse(lastLines.getLast())
        .replaceFirst("^Caused by: ", "");
  }

  /// Ends the present cell with what it has measured; no further one starts.
  void interrupt() {
    isInterrupted = true;
    RunningCell process = running;
    if (process != null) {
      process.stop();
    }
  }

  private Cell unmeasured(PlannedCell cell, Mark mark) {
    Configuration configuration = cell.configuration();
    return new Cell(cell.id(), cell.design(), cell.sweep(), cell.repeat(),
        configuration.text("target"), configuration.enumOf("durability"), configuration.text("storage"),
        configuration.target().hasVirtualTime(), List.of(mark),
        new Workload(configuration.text("workload.spec"), configuration.text("workload.update"), "",
            configuration.longOf("workload.records"), 0, 0, 0, 0, configuration.longOf("workload.seed")),
        List.of(), List.of(), List.of(), null, null, null, null, List.of(), List.of(), null, null, null, "");
  }

  private static Cell marked(Cell cell, Mark mark) {
    List<Mark> marks = new ArrayList<>(cell.marks());
    marks.add(mark);
    return cell.withMarks(marks);
  }

  /// Whether [#interrupt] was called.
  boolean isInterrupted() {
    return isInterrupted;
  }

  /// Measured cells by id, in the order in which they ran.
  SequencedMap<String, Cell> cells() {
    return cells;
  }

  /// All their timeline rows.
  List<TimelineRow> timeline() {
    return timeline;
  }

  /// The common offered rates so far.
  ChosenRates chosenRates() {
    return chosenRates;
  }

  /// The floor cell, when it was measured.
  @Nullable Cell floorCell() {
    return floorCell;
  }

  /// Exchanges per second of a bare network exchange of the same messages, when they were measured.
  @Nullable Double bareExchangesPerSecond() {
    return floorCell == null
        ? null
        : floorCell.phase(FloorPhases.BARE_EXCHANGE).map(Phase::achievedOperationsPerSecond).orElse(null);
  }

  /// One line for each cell that failed.
  List<String> failures() {
    return failures;
  }
}
