package org.rumbench.harness.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.text.ShellWords;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.Redaction;
import org.rumbench.harness.plan.catalogue.WorkloadOptions;
import org.rumbench.harness.run.ExperimentRun;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options, the progress line and the handling of Ctrl-C of the commands that run an experiment.
abstract class MeasuringCommand implements Callable<Integer> {
  /// With it, `advise` keeps the run of its scale model off the terminal.
  static final String LOG = "--log";

  private static final long STOP_SECONDS = 40;

  @Option(names = "--set", paramLabel = "KEY=VALUE",
      description = "Overrides one setting; may be repeated. `./rumbench settings` lists them.")
  private List<String> set = new ArrayList<>();

  @Option(names = "--repeats", paramLabel = "N",
      description = "Measure each design N times, with different seeds. Overrides the setting run.repeats.")
  private List<String> repeats = new ArrayList<>();

  @Option(names = "--seconds", paramLabel = "S",
      description = "Length of the latency phase, such as 30 or 10m. Overrides the setting run.seconds.")
  private List<String> seconds = new ArrayList<>();

  @Option(names = "--out", paramLabel = "DIR", description = "Run directory to create; default: under results/runs.")
  private @Nullable Path out;

  @Option(names = "--profile",
      description = "Record a CPU flame graph per cell and link it from the report. Profiling slows the run down, so "
          + "these cells get a warning and are never compared.")
  private boolean isProfiled;

  @Option(names = "--plan", description = "Print what would run, its duration and any notices; run nothing.")
  private boolean isPlan;

  @Option(names = "--details",
      description = "Print the whole plan, and end with all tables and their legends. With --plan, also say why each "
          + "derived setting has its value.")
  private boolean isDetailed;

  @Option(names = LOG, hidden = true)
  private @Nullable Path log;

  @Mixin
  private PluginsOption plugins = new PluginsOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try {
      return planOrMeasure();
    } catch (UserException e) {
      String message = String.valueOf(e.getMessage());
      for (String field : List.of("seconds", "rate")) {
        boolean isSet = set.stream().anyMatch(each -> each.startsWith("run." + field));
        UserException.require(isSet || !message.matches("--[^:]*: unknown key run\\." + field + "\\b.*"),
            "--" + field + ": this experiment has no latency phase 'run'; use --set PHASE." + field
                + " for a phase of its --plan --details");
        String origin = "--set run." + field + ":";
        UserException.require(isSet || !message.startsWith(origin), message.replace(origin, "--" + field + ":"));
      }
      for (String each : set) {
        String[] parts = each.split("=", 2);
        if (parts.length == 2 && message.contains(parts[1]) && parts[1].matches("[\\w.%]+(,[\\w.%]+)+")
            && !parts[0].matches("engines|points")) {
          SetupOptions.refuseList("--set " + parts[0], parts[0], parts[1]);
        }
      }
      throw e;
    }
  }

  private int planOrMeasure() throws IOException, InterruptedException {
    Map<String, String> given = new LinkedHashMap<>();
    for (String each : set) {
      int equals = each.indexOf('=');
      if (equals < 1) {
        throw new UserException("--set " + each + ": write it as key=value");
      }
      given.put(each.substring(0, equals).strip(), each.substring(equals + 1).strip());
    }
    WorkloadOptions.checkAgreement(implied(), given);
    given.putAll(implied());
    seconds.forEach(each -> SetupOptions.refuseList("--seconds", "seconds", each));
    // The last value wins, so that a warning's remedy can be appended to any command.
    repeats.forEach(each -> given.put("run.repeats", each));
    seconds.forEach(each -> given.put("run.seconds", each));
    if (isProfiled) {
      given.put("jvm.recording", "true");
    }
    PrintStream terminal = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    if (isPlan) {
      ExperimentRun planned = new ExperimentRun(Home.present(), line(), terminal);
      planned.setBrief(!isDetailed);
      printPlan(planned, given);
      return 0;
    }
    CountDownLatch ended = new CountDownLatch(1);
    LiveLine live = new LiveLine(terminal, Terminal.columns());
    PrintStream logged = log == null ? null : new PrintStream(log.toFile(), StandardCharsets.UTF_8);
    ExperimentRun run = new ExperimentRun(Home.present(), line(), logged == null ? live.above() : logged);
    run.setBrief(!isDetailed);
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> {
      stop(run, ended);
      live.end();
    }));
    live.renewEachSecond(run::present);
    try (logged) {
      return measure(run, given, out);
    } finally {
      live.end();
      ended.countDown();
    }
  }

  /// The command as one types it, to have the same again.
  String line() {
    StringBuilder line = new StringBuilder("./rumbench ").append(invocation());
    set.forEach(each -> line.append(" --set ").append(typed(Redaction.assignment(each))));
    repeats.forEach(each -> line.append(" --repeats ").append(typed(each)));
    seconds.forEach(each -> line.append(" --seconds ").append(typed(each)));
    return line.append(plugins.typed()).append(isProfiled ? " --profile" : "").toString();
  }

  /// One word for a shell: in quotes if it has blanks or characters that mean something there.
  static String typed(String word) {
    return ShellWords.quoted(word);
  }

  /// The verb and its arguments, without the options of this class.
  abstract String invocation();

  abstract void printPlan(ExperimentRun run, Map<String, String> given) throws IOException;

  /// Returns the exit status.
  abstract int measure(ExperimentRun run, Map<String, String> given, @Nullable Path out)
      throws IOException, InterruptedException;

  /// Settings that the verb itself gives.
  Map<String, String> implied() {
    return Map.of();
  }

  /// On Ctrl-C: ends the cell, waits until the partial run is published; the JVM then exits with 130 by itself.
  private static void stop(ExperimentRun run, CountDownLatch ended) {
    if (ended.getCount() == 0) {
      return;
    }
    run.interrupt();
    try {
      ended.await(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
