package org.rumbench.microbench;

import static org.rumbench.harness.cell.CellProcess.REQUIRED_FLAGS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.UserException;
import org.rumbench.harness.cell.Profiler;
import org.rumbench.harness.machine.Redaction;
import org.rumbench.harness.plan.Engines;
import org.rumbench.harness.plan.Plugins;

/// The program behind `./rumbench micro [REGEX] [--quick] [--profile] [--out DIR] [JMH options]`: JMH's own command
/// line, with the JVM flags that the code under measurement needs. The results are kept as a run directory with a page.
///
/// `--quick` is one fork with a few short iterations over small stores: enough to see that a benchmark runs, but not to
/// quote its figures. Exit status 0 if every benchmark has a score, 1 if one failed, 2 on bad usage.
public final class Main {
  private static final String QUICK = "--quick";
  private static final String PROFILE = "--profile";
  private static final String OUT = "--out";
  private static final String JVM_ARGUMENTS = "--?jvmA\\w*";
  private static final String DESIGN = "design";
  private static final String RECORDS = "records";
  private static final Set<String> COUNTERS = Set.of("cl", "comp", "gc", "mempool");
  private static final int BAD_INPUT = 2;

  private Main() {}

  /// Runs the benchmarks that the arguments choose.
  public static void main(String[] arguments) {
    System.exit(run(arguments));
  }

  /// The same for a program that goes on after it; returns the exit status.
  static int run(String... arguments) {
    List<String> forJmh = new ArrayList<>(List.of(arguments));
    boolean isQuick = forJmh.removeIf(QUICK::equals);
    boolean isProfiled = forJmh.removeIf(PROFILE::equals);
    forJmh.replaceAll(argument -> argument.equals("--help") ? "-h" : argument);
    String out = taken(forJmh, OUT);
    try {
      CommandLineOptions given = new CommandLineOptions(forJmh.toArray(String[]::new));
      if (given.shouldHelp()) {
        System.out.println("micro [REGEX] [--quick] [--profile] [--out DIR] [JMH options]; --quick: one fork, few short "
            + "iterations; --profile: a flame graph of each benchmark");
        given.showHelp();
        return 0;
      }
      if (given.shouldList()) {
        new Runner(options(given, isQuick, null)).list();
        return 0;
      }
      if (new Expected(options(given, isQuick, null)).without(List.of()).isEmpty()) {
        return refuse("no benchmark matches " + String.join(" ", forJmh) + "; ./rumbench micro -l lists them");
      }
      KeptResults kept = KeptResults.at(out, redacted(arguments));
      Options options = options(given, isQuick, isProfiled ? kept.directory() : null);
      Collection<RunResult> results = new Runner(options).run();
      List<String> failed = new Expected(options).without(results);
      if (results.isEmpty()) {
        kept.dropEmpty();
      } else {
        kept.keep(results, failed, REQUIRED_FLAGS, isSlowedDown(options));
      }
      failed.forEach(each -> System.err.println("FAILED " + each + ": its output above says why"));
      return failed.isEmpty() ? 0 : 1;
    } catch (CommandLineOptionException e) {
      return refuse(String.valueOf(e.getMessage()).lines().findFirst().orElse("bad option") + " (./rumbench micro -h)");
    } catch (IOException | UserException e) {
      return refuse(String.valueOf(e.getMessage()));
    } catch (RunnerException e) {
      System.err.println("rumbench: " + e.getMessage());
      return 1;
    }
  }

  /// The arguments to record. JMH accepts its `-jvmArgs` options abbreviated, and with or without `=`.
  static String redacted(String... arguments) {
    List<String> words = new ArrayList<>();
    String previous = "";
    for (String argument : arguments) {
      String[] parts = argument.split("=", 2);
      if (previous.matches(JVM_ARGUMENTS)) {
        words.add(Redaction.jvmOptions(argument));
      } else if (parts.length == 2 && parts[0].matches(JVM_ARGUMENTS)) {
        words.add(parts[0] + "=" + Redaction.jvmOptions(parts[1]));
      } else {
        words.add(argument);
      }
      previous = argument;
    }
    return String.join(" ", words);
  }

  /// Whether a profiler does more than read what the JVM counts anyway.
  static boolean isSlowedDown(Options options) {
    return options.getProfilers().stream().anyMatch(profiler -> !COUNTERS.contains(profiler.getKlass()));
  }

  /// Removes an option with its value from the arguments and returns the value; empty if the option is not among them.
  private static String taken(List<String> arguments, String name) {
    int index = arguments.indexOf(name);
    if (index < 0 || index + 1 == arguments.size()) {
      return "";
    }
    arguments.remove(index);
    return arguments.remove(index);
  }

  /// JMH uses a list of these options instead of the parent's, not in addition to it, so the given ones are passed on.
  /// Benchmarks of designs run for every design on the class path, unless some are named.
  static Options options(CommandLineOptions given, boolean isQuick, @Nullable Path recordings) {
    // Forks then have the plugins on their class path, where all their threads find them.
    Plugins.addInstalled();
    OptionsBuilder options = new OptionsBuilder();
    options.parent(given);
    List<String> appended = new ArrayList<>(REQUIRED_FLAGS);
    appended.addAll(given.getJvmArgsAppend().orElse(List.of()));
    if (recordings != null) {
      appended.addAll(Profiler.JVM_FLAGS);
      options.addProfiler(MeasuredRecording.class, recordings.toString());
    }
    options.jvmArgsAppend(appended.toArray(String[]::new));
    if (!given.getParameter(DESIGN).hasValue()) {
      options.param(DESIGN, Engines.all().stream().filter(factory -> !factory.isTestEngine() && hasDefaults(factory))
          .map(EngineFactory::name).toArray(String[]::new));
    }
    if (isQuick) {
      options.forks(1).warmupIterations(2).warmupTime(TimeValue.milliseconds(300)).measurementIterations(3)
          .measurementTime(TimeValue.milliseconds(300));
      if (!given.getParameter(RECORDS).hasValue()) {
        options.param(RECORDS, "50000");
      }
    }
    return options.build();
  }

  /// False for a design that cannot open without options, such as `native` without a library.
  private static boolean hasDefaults(EngineFactory design) {
    try {
      design.checkOptions(EngineOptions.of(design.options(), Map.of()));
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static int refuse(String why) {
    System.err.println("rumbench: " + why);
    return BAD_INPUT;
  }
}
