package org.rumbench.harness.run;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.machine.HiccupMeter;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.machine.OutsideOptions;
import org.rumbench.harness.machine.SyncProbe;
import org.rumbench.harness.plan.Engines;
import org.rumbench.harness.plan.ExperimentFile;
import org.rumbench.harness.plan.ExperimentPlan;
import org.rumbench.harness.plan.ExplicitKeys;
import org.rumbench.harness.plan.PlannedCell;
import org.rumbench.harness.plan.Plugins;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.MarkKind;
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

  private final Home home;
  private final String commandLine;
  private final PrintStream terminal;
  private final RunProgress progress = new RunProgress(System::nanoTime);
  private volatile boolean isInterrupted;
  private volatile @Nullable RunFlow flow;

  /// `commandLine` is what the user typed.
  public ExperimentRun(Home home, String commandLine, PrintStream terminal) {
    this.home = home;
    this.commandLine = commandLine;
    this.terminal = terminal;
  }

  /// What an experiment would do, printed; runs nothing.
  public void printPlan(String nameOrPath, Map<String, String> given) {
    PlanText.lines(plan(nameOrPath, given)).forEach(terminal::println);
  }

  private ExperimentPlan plan(String nameOrPath, Map<String, String> given) {
    ExperimentFile file = ExperimentFile.find(nameOrPath, home.experiments(), settings -> {
      String plugins = given.getOrDefault(Plugins.PATH, settings.getOrDefault(Plugins.PATH, "-"));
      if (!plugins.equals("-")) {
        Plugins.add(plugins);
      }
    });
    ExperimentPlan plan = ExperimentPlan.of(file, new TreeMap<>(given), Engines.all());
    RunDirectories.checkSpace(plan);
    return plan;
  }

  /// Runs it and returns the exit status; bad input is a [org.rumbench.harness.UserException] before anything ran.
  public int run(String nameOrPath, Map<String, String> given, @Nullable Path out)
      throws IOException, InterruptedException {
    ZonedDateTime start = ZonedDateTime.now(ZoneId.systemDefault());
    ExperimentPlan plan = plan(nameOrPath, given);
    OutsideOptions.checkCollector();
    plan.cells().stream().map(PlannedCell::configuration).distinct().forEach(Ports::check);
    String stamp = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).format(start);
    Path target = out != null
        ? out
        : home.runs().resolve(RunStore.nameOf(plan.experiment().name()) + "-" + stamp);
    if (out == null && home.isCheckout() && home.isReadOnly()) {
      terminal.println(home.directory() + " cannot be written, so this run is stored in " + target);
    }
    try (RunDirectories directories = RunDirectories.open(target, plan)) {
      PlanText.lines(plan).forEach(terminal::println);
      Leftovers.mention(target, terminal);
      terminal.println();
      progress.onPlan(plan.cells());
      progress.onWork("probing the machine");
      RecordAssembly assembly = new RecordAssembly(plan, target.getFileName().toString(),
          Machine.look(home, directories.data()), start.format(DateTimeFormatter.ISO_OFFSET_DATE_TIME), commandLine,
          ExplicitKeys.of(plan, given), probe(directories));
      RunFlow running = new RunFlow(plan, directories, terminal, progress,
          measured -> directories.pending().save(assembly.record(measured), measured.timeline()));
      flow = running;
      if (isInterrupted) {
        running.interrupt();
      }
      return measured(directories, assembly, running);
    }
  }

  /// Runs the cells and publishes what they measured, all of it or, when something else fails, what was safe by then.
  private int measured(RunDirectories directories, RecordAssembly assembly, RunFlow running)
      throws IOException, InterruptedException {
    PendingRun pending = directories.pending();
    try {
      pending.save(assembly.record(running), running.timeline());
      running.run();
      pending.save(assembly.record(running), running.timeline());
    } catch (IOException | RuntimeException | Error e) {
      if (pending.saved().record().cells().isEmpty()) {
        throw e;
      }
      StoredRun stored = published(pending);
      tell(stored, running);
      terminal.println("FAILED before the end: " + reason(e) + "; the results hold what was measured until then");
      return FAILED;
    }
    StoredRun stored = published(pending);
    tell(stored, running);
    return status(stored.record(), running);
  }

  private StoredRun published(PendingRun pending) throws IOException {
    progress.onWork("writing the report");
    Reports.write(pending, terminal);
    StoredRun stored = pending.publishSaved();
    progress.onWork("");
    return stored;
  }

  private static String reason(Throwable e) {
    return e instanceof FileSystemException failure && failure.getReason() != null
        ? failure.getFile() + ": " + failure.getReason()
        : String.valueOf(e.getMessage() == null ? e : e.getMessage());
  }

  private List<LatencySummary> probe(RunDirectories directories) throws IOException, InterruptedException {
    List<LatencySummary> probes = new ArrayList<>();
    try (HiccupMeter meter = new HiccupMeter()) {
      Histogram syncs = SyncProbe.run(directories.data());
      probes.add(directories.pending().write("floor", "probe", "SYNC", LatencyKind.PROBE, List.of(syncs)));
      TimeUnit.SECONDS.sleep(1);
      probes.add(directories.pending().write("floor", "probe", "HICCUP", LatencyKind.PROBE, List.of(meter.take())));
    }
    return probes;
  }

  private void tell(StoredRun stored, RunFlow running) {
    terminal.println();
    terminal.print(RunText.render(stored));
    running.failures().forEach(line -> terminal.println("FAILED " + line));
    if (running.isInterrupted()) {
      terminal.println("interrupted: the results hold what was measured until then, marked PARTIAL");
    }
    terminal.println();
    terminal.println("results " + stored.directory());
    if (Files.exists(stored.directory().resolve(RunStore.REPORT_FILE))) {
      terminal.println("report  " + stored.directory().resolve(RunStore.REPORT_FILE));
    }
  }

  private static int status(RunRecord record, RunFlow running) {
    if (running.isInterrupted()) {
      return INTERRUPTED;
    }
    if (!running.failures().isEmpty()) {
      return FAILED;
    }
    return record.cells().stream().filter(cell -> cell.hasMark(MarkKind.OVERLOADED))
        .allMatch(cell -> Studies.all().stream().anyMatch(study -> study.expectsOverload(cell))) ? FINE : OVERLOADED;
  }

  /// What it is doing now, in one line; empty when there is nothing to wait for. Any thread.
  public String present() {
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
  }
}
