package org.rumbench.harness.run;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.analysis.answer.Unfinished;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.verdict.GoalGate;
import org.rumbench.harness.UserException;
import org.rumbench.harness.cell.CellLauncher;
import org.rumbench.harness.machine.DiskLibrary;
import org.rumbench.harness.machine.HiccupMeter;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.machine.OutsideOptions;
import org.rumbench.harness.machine.SyncProbe;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.RunInputs;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.processes.HostCheck;
import org.rumbench.harness.run.RunDirectories.Naming;
import org.rumbench.result.Floor;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.PendingRun;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// One invocation of an experiment: from its file to a published run directory. One owner; [#interrupt] and
/// [#present] from any thread.
public final class ExperimentRun {
  /// Everything went well.
  public static final int FINE = 0;
  /// A cell failed.
  public static final int FAILED = 1;
  /// A target rate was not met.
  public static final int OVERLOADED = 3;
  /// Stopped by the user.
  public static final int INTERRUPTED = 130;

  private static final String INTERRUPTION =
      "interrupted: the results hold what was measured until then, marked PARTIAL";

  private final Home home;
  private final String commandLine;
  private final PrintStream terminal;
  private final RunProgress progress = new RunProgress(System::nanoTime);
  private final CellLauncher launcher;
  /// The simulation of another run shares those of that run.
  private InputFiles inputs = new InputFiles();
  private boolean requiresGoals;
  private boolean isBrief;
  private boolean simulatesTails = true;
  /// Whether it is the simulation of another run, which prints the plan and the answer of both.
  private boolean isPart;
  private @Nullable StoredRun result;
  private volatile boolean isInterrupted;
  private volatile @Nullable RunFlow flow;
  private volatile @Nullable ExperimentRun simulation;

  /// `commandLine` is what the user typed.
  public ExperimentRun(Home home, String commandLine, PrintStream terminal) {
    this(home, commandLine, terminal, CellLauncher.find());
  }

  ExperimentRun(Home home, String commandLine, PrintStream terminal, CellLauncher launcher) {
    this.launcher = launcher;
    this.home = home;
    this.commandLine = commandLine;
    this.terminal = terminal;
  }

  /// Whether a run prints only the outline of its plan, and the first screen of its results.
  public void setBrief(boolean isOn) {
    isBrief = isOn;
    progress.setBrief(isOn);
  }

  /// Whether the simulation of the tails follows the built-in quickstart, as it does by default.
  public void setSimulatesTails(boolean isOn) {
    simulatesTails = isOn;
  }

  /// What an experiment would do, printed; runs nothing.
  public void printPlan(String nameOrPath, Map<String, String> given) {
    printPlan(RunStart.of(home, nameOrPath, given, commandLine, simulatesTails));
  }

  private void printPlan(RunStart start) {
    CellObstacles.checkAnyApplies(start.plan().withoutAgeing());
    checkHasGoals(start.plan());
    checkSize(start.plan(), 0);
    printLines(start);
  }

  /// Refuses a plan that exceeds this machine's disk, memory or open files, but prints it first, since its time and
  /// disk tell the user which machine to find. Its prepared stores already take `keptBytes`.
  private void checkSize(ExperimentPlan plan, long keptBytes) {
    try {
      RunDirectories.checkSpace(plan, keptBytes);
      MachineLimits.ofThisMachine().check(plan);
    } catch (UserException refusal) {
      List<String> lines = outlined(PlanText.lines(plan), plan);
      lines.forEach(terminal::println);
      if (lines.stream().noneMatch(line -> line.startsWith("disk: "))) {
        RunDirectories.diskLine(plan).ifPresent(terminal::println);
      }
      throw refusal;
    }
  }

  /// What [#resume] would do.
  public void printResumePlan(String run, @Nullable String experiment, Map<String, String> given) throws IOException {
    printLines(RunStart.resume(home, run, experiment, given));
  }

  /// What [#rerun] would do.
  public void printRerunPlan(Path run, @Nullable String experiment, Map<String, String> given) {
    printPlan(RunStart.rerun(home, RunOrigin.load(run), experiment, given, commandLine));
  }

  private void printLines(RunStart start) {
    outlined(lines(start), start.plan()).forEach(terminal::println);
    if (!isBrief) {
      PlanText.derived(start.plan()).forEach(terminal::println);
    }
    start.notices().forEach(terminal::println);
    if (isBrief) {
      terminal.println("\n--details shows the whole plan.");
    }
  }

  /// Runs it and returns the exit status; bad input is a [org.rumbench.harness.UserException] before anything ran.
  public int run(String nameOrPath, Map<String, String> given, @Nullable Path out)
      throws IOException, InterruptedException {
    inputs.watchClassPath();
    return execute(RunStart.of(home, nameOrPath, given, commandLine, simulatesTails), out);
  }

  /// Measures the cells that a stored or killed run lacks. `experiment` is the user's copy of its experiment file.
  public int resume(String run, @Nullable String experiment, Map<String, String> given)
      throws IOException, InterruptedException {
    inputs.watchClassPath();
    RunStart start = RunStart.resume(home, run, experiment, given);
    Checkpoint checkpoint = Objects.requireNonNull(start.checkpoint());
    if (checkpoint.isComplete(start.plan()) && tailsToDo(start).isPresent()) {
      inputs.watch(start.plan());
      start.requireSameSoftware(home.source());
      Optional<String> failure = simulateTails(start, checkpoint.run());
      tell(start, checkpoint.run(), failure.stream().toList(), null);
      return isInterrupted ? INTERRUPTED : failure.isPresent() ? FAILED : statusOf(checkpoint.run().record());
    }
    if (checkpoint.isComplete(start.plan())) {
      terminal.println(checkpoint.target() + " is complete; add repeats with --repeats "
          + (start.plan().base().intOf("run.repeats") + 1));
      terminal.print(UnexpectedOverloads.text(checkpoint.run().record()));
      return statusOf(checkpoint.run().record());
    }
    checkpoint.deleteData();
    return execute(start, checkpoint.target());
  }

  /// Repeats a stored run as a new one, and compares the two. A regression gives [#FAILED].
  public int rerun(Path run, @Nullable String experiment, Map<String, String> given, @Nullable Path out)
      throws IOException, InterruptedException {
    inputs.watchClassPath();
    StoredRun earlier = RunOrigin.load(run);
    RunStart start = RunStart.rerun(home, earlier, experiment, given, commandLine);
    int status = execute(start, out);
    if (status == INTERRUPTED) {
      return status;
    }
    RunRecord base = Studies.complete(earlier).record();
    RunRecord candidate = Studies.complete(Objects.requireNonNull(result)).record();
    RunComparison comparison = QuickstartTails.compare(earlier, Objects.requireNonNull(result), RunComparison::of);
    terminal.println();
    Unfinished.sentences(base, candidate).forEach(terminal::println);
    start.compareSetup(candidate.provenance()).forEach(terminal::println);
    terminal.print(ComparisonTable.render(base, candidate, comparison));
    return comparison.isWorse() ? FAILED : status;
  }

  /// Makes a goal that is not met a failure of the run.
  public void setRequiresGoals(boolean isRequired) {
    requiresGoals = isRequired;
  }

  private void checkHasGoals(ExperimentPlan plan) {
    UserException.require(!requiresGoals || !plan.experiment().goals().isEmpty(),
        "--require-goals: " + plan.experiment().name() + " has no goals; add some to its file");
  }

  int execute(RunStart start, @Nullable Path out) throws IOException, InterruptedException {
    ExperimentPlan plan = start.plan();
    Path wanted = out != null ? out : defaultTarget(start);
    Checkpoint saved = start.checkpoint();
    CellObstacles.checkAnyApplies(plan.withoutAgeing());
    checkHasGoals(plan);
    checkSize(plan, out == null ? 0 : new PreparedDirectory(out).sizeBytes());
    OutsideOptions.checkCollector();
    if (plan.cells().stream().map(PlannedCell::configuration).anyMatch(Emulation::isOn)) {
      var _ = DiskLibrary.path();
    }
    plan.cells().stream().map(PlannedCell::configuration).distinct().forEach(Ports::check);
    List<String> hosts = HostCheck.describe(plan);
    inputs.watch(plan);
    Naming naming = saved != null ? Naming.RESUMED : out != null ? Naming.GIVEN : Naming.DEFAULT;
    try (RunDirectories directories = RunDirectories.open(wanted, plan, naming)) {
      Path target = directories.pending().target();
      RecordAssembly assembly = new RecordAssembly(start.planned(), target.getFileName().toString(),
          Machine.look(home, directories.data()), start.startTime(), start.commandLine(), start.notices(), hosts);
      List<String> setup = start.compareSetup(assembly.provenance(Map.of(), List.of()));
      if (!isPart) {
        Stream.of(header(start), start.notices(), hosts, setup).flatMap(List::stream).forEach(terminal::println);
      }
      PreparedStores stores = new PreparedStores(target, start.startTime(), plan);
      Checkpoint checkpoint = saved == null ? null : saved.withUsable(stores, DisturbedRepeats.isOn(plan));
      if (checkpoint == null) {
        Leftovers.mention(target, terminal);
      } else if (!checkpoint.discarded().isEmpty()) {
        terminal.println("notice: a prepared store is gone or has changed, so these cells run again: "
            + String.join(", ", checkpoint.discarded()));
      }
      terminal.println(isPart ? "\n[simulation] the read tails on busy cloud disks, in modelled time" : "");
      progress.onPlan(plan.cells());
      PendingRun pending = directories.pending();
      pending.write(RunInputs.FILE, start.inputs());
      if (start.hasTails()) {
        QuickstartTails.mark(pending);
      }
      Floor floor = checkpoint == null ? probe(directories, hosts.isEmpty()) : checkpoint.run().record().floor();
      RunFlow.Saving saving = measured -> save(directories, assembly.record(measured, floor), measured);
      RunFlow running =
          new RunFlow(plan, start.rates(), launcher, directories, stores, inputs, terminal, progress, saving);
      if (start.hasTails()) {
        running.startClustersTogether();
      }
      if (checkpoint != null) {
        checkpoint.copyTo(pending);
        running.continueFrom(checkpoint);
      }
      saving.save(running);
      if (checkpoint != null) {
        checkpoint.onSaved(pending);
      }
      return measure(start, directories, saving, running, checkpoint);
    } catch (IOException | UncheckedIOException e) {
      String places = RunDirectories.places(RunDirectories.plannedData(plan), wanted.toAbsolutePath());
      throw new UserException(IoFailures.line(e, places).orElseThrow(), FAILED);
    }
  }

  private static void save(RunDirectories directories, RunRecord record, RunFlow measured) throws IOException {
    try {
      directories.pending().save(record, measured.timeline());
    } catch (IOException e) {
      throw IoFailures.in(directories.parentOfResults(), e);
    }
  }

  private List<String> lines(RunStart start) {
    ExperimentPlan plan = start.plan();
    return tailsToDo(start).map(tails -> PlanText.lines(plan, tails)).orElseGet(() -> {
      Optional<String> smaller = SmallerData.notice(start.planned(), Runtime.getRuntime().availableProcessors());
      return Stream.concat(PlanText.lines(plan).stream(), smaller.stream()).toList();
    });
  }

  /// The lines that precede a run.
  private List<String> header(RunStart start) {
    List<String> lines = new ArrayList<>(lines(start));
    PlanText.closingNotice(start.plan()).ifPresent(lines::remove);
    return outlined(lines, start.plan());
  }

  private List<String> outlined(List<String> lines, ExperimentPlan plan) {
    return isBrief ? PlanText.outline(lines, plan.experiment().hasDistinctRows()) : lines;
  }

  private Optional<QuickstartTails> tailsToDo(RunStart start) {
    return wantsTails(start) ? Optional.of(QuickstartTails.of(home.experiments(), start.plan())) : Optional.empty();
  }

  /// Whether a simulation is to follow the measured cells, and no earlier attempt has finished it.
  private boolean wantsTails(RunStart start) {
    boolean isFinished = Optional.ofNullable(start.checkpoint()).flatMap(saved -> TailSimulation.of(saved.run()))
        .filter(earlier -> earlier.state() == TailSimulation.State.FINISHED).isPresent();
    return simulatesTails && start.hasTails() && !isFinished;
  }

  /// Returns why the simulation failed, if it did. The measured run is published already.
  private Optional<String> simulateTails(RunStart start, StoredRun measured) throws IOException, InterruptedException {
    Optional<String> failure = Optional.empty();
    QuickstartTails tails = tailsToDo(start).orElse(null);
    if (tails != null && !isInterrupted && Unfinished.of(measured.record()).isEmpty()) {
      ExperimentRun part = new ExperimentRun(home, tails.commandLine(measured), terminal, launcher);
      part.isPart = true;
      part.inputs = inputs;
      part.setBrief(isBrief);
      simulation = part;
      if (isInterrupted) {
        part.interrupt();
      }
      try {
        int status = tails.runWith(part, measured);
        if (status == FAILED || status == OVERLOADED) {
          failure = Optional.of("to simulate the tails of every design");
        }
      } catch (IOException | RuntimeException | Error e) {
        failure = Optional.of("to simulate the tails: " + Objects.requireNonNullElse(e.getMessage(), e.toString()));
      } finally {
        simulation = null;
      }
    }
    writeLatePage(measured);
    return failure;
  }

  private void writeLatePage(StoredRun measured) throws IOException {
    if (measured.expectsSimulation()) {
      progress.onWork("writing the report");
      Reports.writePage(measured, terminal);
      progress.onWork("");
    }
  }

  private Path defaultTarget(RunStart start) {
    String stamp =
        DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).format(ZonedDateTime.parse(start.startTime()));
    Path target = home.runs().resolve(RunStore.nameOf(start.plan().experiment().name()) + "-" + stamp);
    if (home.isCheckout() && home.isReadOnly()) {
      terminal.println(home.directory() + " cannot be written, so this run is stored in " + target);
    }
    return target;
  }

  /// Runs the cells and publishes what they measured, all of it or, when something else fails, what was safe by then.
  private int measure(
      RunStart start, RunDirectories directories, RunFlow.Saving saving, RunFlow running,
      @Nullable Checkpoint checkpoint) throws IOException, InterruptedException {
    PendingRun pending = directories.pending();
    flow = running;
    if (isInterrupted) {
      running.interrupt();
    }
    try {
      running.run();
      saving.save(running);
    } catch (IOException | RuntimeException | Error e) {
      Optional<String> ofIo = IoFailures.line(e, directories.places());
      if (ofIo.isEmpty() && pending.saved().record().cells().isEmpty()) {
        throw e;
      }
      String reason = ofIo.orElse(Objects.requireNonNullElse(e.getMessage(), e.toString()));
      StoredRun stored = published(pending, checkpoint);
      writeLatePage(stored);
      tell(start, stored, running.failures(), "FAILED before the end: " + reason);
      return FAILED;
    }
    StoredRun stored = published(pending, checkpoint);
    boolean isCutShort = running.isInterrupted();
    List<String> failures = Stream.concat(running.failures().stream(), simulateTails(start, stored).stream()).toList();
    tell(start, stored, failures, isCutShort ? INTERRUPTION : null);
    if (isInterrupted) {
      return INTERRUPTED;
    }
    return failures.isEmpty() && (!requiresGoals || meetsGoals(stored)) ? statusOf(stored.record()) : FAILED;
  }

  private boolean meetsGoals(StoredRun stored) {
    List<String> failures = GoalGate.failures(Studies.complete(stored).record());
    failures.forEach(failure -> terminal.println("FAILED goal " + failure));
    return failures.isEmpty();
  }

  private StoredRun published(PendingRun pending, @Nullable Checkpoint checkpoint) throws IOException {
    progress.onWork("writing the report");
    Reports.write(pending, terminal, !pending.saved().expectsSimulation());
    StoredRun stored = checkpoint == null ? pending.publishSaved() : checkpoint.publish(pending);
    result = stored;
    progress.onWork("");
    return stored;
  }

  private Floor probe(RunDirectories directories, boolean hasDataHere) throws IOException, InterruptedException {
    if (!launcher.probesMachine()) {
      return Floor.of(null, null, List.of(), List.of());
    }
    progress.onWork("probing the machine");
    List<LatencySummary> probes = new ArrayList<>();
    try (HiccupMeter meter = new HiccupMeter(() -> 0)) {
      if (hasDataHere) {
        Histogram syncs = SyncProbe.run(directories.data());
        probes.add(directories.pending().write("floor", "probe", "SYNC", LatencyKind.PROBE, List.of(syncs)));
      }
      TimeUnit.SECONDS.sleep(1);
      probes.add(directories.pending().write("floor", "probe", "HICCUP", LatencyKind.PROBE, List.of(meter.take())));
    }
    return Floor.of(null, null, probes, List.of());
  }

  private void tell(RunStart start, StoredRun stored, List<String> failures, @Nullable String earlyEnd)
      throws IOException {
    if (isPart) {
      Stream.ofNullable(earlyEnd).forEach(terminal::println);
    } else {
      new RunEnding(home, terminal, isBrief).print(start.planned(), stored, failures, earlyEnd);
    }
  }

  private static int statusOf(RunRecord record) {
    return UnexpectedOverloads.exist(record) ? OVERLOADED : FINE;
  }

  /// What it is doing now, in one line; empty when there is nothing to wait for. Any thread.
  public String present() {
    ExperimentRun part = simulation;
    if (part != null) {
      return part.present();
    }
    String line = progress.line();
    return isInterrupted && !line.isEmpty() ? "stopping; what was measured is kept" : line;
  }

  /// Ends the run with what was measured; [#run] then publishes it and returns.
  public void interrupt() {
    isInterrupted = true;
    RunFlow running = flow;
    if (running != null) {
      running.interrupt();
    }
    ExperimentRun part = simulation;
    if (part != null) {
      part.interrupt();
    }
  }
}
