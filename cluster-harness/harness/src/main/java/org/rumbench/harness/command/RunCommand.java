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
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.Redaction;
import org.rumbench.harness.run.ExperimentRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `run`: an experiment, from its file to a run directory with a report.
@Command(name = "run", description = "Run an experiment; writes a run directory with its report.html.",
    mixinStandardHelpOptions = true, sortOptions = false)
class RunCommand implements Callable<Integer> {
  private static final long STOP_SECONDS = 40;

  @Parameters(index = "0", paramLabel = "EXPERIMENT",
      description = "A name in workloads/experiments (such as quickstart) or the path of a .yaml file.")
  @SuppressWarnings("NullAway.Init") // required
  private String experiment;

  @Option(names = "--set", paramLabel = "KEY=VALUE",
      description = "Overrides one setting; may be repeated. `./rumbench settings` lists all.")
  private List<String> set = new ArrayList<>();

  @Option(names = "--out", paramLabel = "DIR", description = "Run directory to create; default: under results/runs.")
  private @Nullable Path out;

  @Option(names = "--profile",
      description = "Record a CPU flame graph per cell and link it from the report. Profiling slows the run down, so "
          + "these cells get a warning and are never compared.")
  private boolean isProfiled;

  @Option(names = "--plan", description = "Print the plan without running it.")
  private boolean isPlan;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Map<String, String> given = new LinkedHashMap<>();
    for (String each : set) {
      int equals = each.indexOf('=');
      if (equals < 1) {
        throw new UserException("--set " + each + ": write it as key=value");
      }
      given.put(each.substring(0, equals).strip(), each.substring(equals + 1).strip());
    }
    given.putAll(implied());
    if (isProfiled) {
      given.put("jvm.recording", "true");
    }
    PrintStream terminal = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    if (isPlan) {
      new ExperimentRun(Home.present(), line(), terminal).printPlan(experiment, given);
      return 0;
    }
    CountDownLatch ended = new CountDownLatch(1);
    LiveLine live = new LiveLine(terminal, Terminal.columns());
    ExperimentRun run = new ExperimentRun(Home.present(), line(), live.above());
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> {
      stop(run, ended);
      live.end();
    }));
    live.renewEachSecond(run::present);
    try {
      return run.run(experiment, given, out);
    } finally {
      live.end();
      ended.countDown();
    }
  }

  /// The command as one types it, to have the same again.
  String line() {
    StringBuilder line = new StringBuilder("./rumbench ").append(verb()).append(' ').append(typed(experiment));
    set.forEach(each -> line.append(" --set ").append(typed(Redaction.assignment(each))));
    return line.append(isProfiled ? " --profile" : "").toString();
  }

  /// One word for a shell: in quotes if it has blanks or characters that mean something there.
  static String typed(String word) {
    return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /// The verb as it was typed, with what it needs beside the experiment.
  String verb() {
    return "run";
  }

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
