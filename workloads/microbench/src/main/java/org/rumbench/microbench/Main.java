package org.rumbench.microbench;

import static org.rumbench.harness.cell.CellProcess.REQUIRED_FLAGS;
import static org.rumbench.microbench.MicroArguments.DESIGN;
import static org.rumbench.microbench.MicroArguments.RECORDS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.rumbench.harness.UserException;
import org.rumbench.harness.cell.Profiler;
import org.rumbench.harness.machine.ProcessMeter;
import org.rumbench.harness.machine.Redaction;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.run.InputFiles;

/// The program behind `./rumbench micro`: JMH's own command line, with the JVM flags that the code under measurement
/// needs. The results are kept as a run directory with a page.
///
/// `--quick` is one fork with a few short iterations over small stores: enough to see that a benchmark runs, but not to
/// quote its figures. Exit status 0 if every benchmark has a score, 1 if one failed, 2 on bad usage.
public final class Main {
  private static final String USAGE = """
      micro [REGEX] [options] [JMH options]
        --engines NAMES     designs, separated by commas
        --records N         records in the store
        --set KEY=VALUE     an engine option, such as engine.leveled.bloomBitsPerKey=0; may be repeated
        --value-bytes SIZE  size of a value; without a REGEX, these four select get, absent get, put and scan
        --plugins PATH      also load designs from these jars or directories
        --quick             one fork, few short iterations, small stores
        --profile           a flame graph of each benchmark
        --out DIR           where the results go
      """;
  private static final String JVM_ARGUMENTS = "--?jvmA\\w*";
  private static final Set<String> GC = Set.of("gc", GCProfiler.class.getName());
  private static final Set<String> COUNTERS =
      Set.of("cl", "comp", "gc", "mempool", GCProfiler.class.getName(), OtherLoad.class.getName());
  private static final TimeValue QUICK_ITERATION = TimeValue.milliseconds(300);

  private Main() {}

  /// Runs the benchmarks that the arguments choose.
  public static void main(String[] arguments) {
    System.exit(run(arguments));
  }

  /// The same for a program that goes on after it; returns the exit status.
  static int run(String... arguments) {
    try {
      MicroArguments parsed = MicroArguments.parse(arguments);
      CommandLineOptions given = MicroArguments.options(parsed.forJmh());
      parsed.plugins().forEach(Plugins::add);
      if (listed(parsed, given)) {
        return 0;
      }
      Selection selection =
          new Selection(options(given, parsed.isQuick(), null), DesignOptions.parse(parsed.set()));
      selection.check(parsed.parameterNames(given));
      List<String> optionFlags = selection.flags();
      Plugins.notices().forEach(notice -> System.err.println("rumbench: " + notice));
      ProcessMeter.notices().stream().filter(notice -> notice.contains("is not checked"))
          .forEach(notice -> System.err.println("rumbench: " + notice));
      InputFiles inputs = new InputFiles();
      inputs.watchClassPath();
      for (Path file : selection.files()) {
        inputs.watch(file);
      }
      KeptResults kept = KeptResults.at(parsed.out(), redacted(arguments));
      try {
        Options options = options(given, parsed.isQuick(), parsed.isProfiled() ? kept.directory() : null);
        return measure(new Selection(withFlags(options, optionFlags), selection.set()), inputs, kept);
      } catch (RunnerException e) {
        System.err.println("rumbench: " + e.getMessage() + (kept.hasLog() ? "; see " + kept.log() : ""));
        return 1;
      } finally {
        kept.dropEmpty();
      }
    } catch (CommandLineOptionException e) {
      return refuse(String.valueOf(e.getMessage()).lines().findFirst().orElse("bad option") + " (./rumbench micro -h)");
    } catch (PatternSyntaxException e) {
      return refuse("'" + e.getPattern() + "' is not a regular expression: " + e.getDescription());
    } catch (IOException | UserException e) {
      return refuse(String.valueOf(e.getMessage()));
    }
  }

  /// Prints the help or the listing that the options ask for; false if they ask for none.
  private static boolean listed(MicroArguments parsed, CommandLineOptions given)
      throws IOException, CommandLineOptionException {
    if (given.shouldHelp()) {
      System.out.println(USAGE);
      given.showHelp();
    } else if (given.shouldList()) {
      new Runner(given).list();
    } else if (given.shouldListWithParams()) {
      List<String> words = new ArrayList<>(parsed.forJmh());
      if (!given.getParameter(DESIGN).hasValue()) {
        words.addAll(List.of("-p", DESIGN + "=" + String.join(",", Selection.defaultDesigns())));
      }
      new Runner(given).listWithParams(MicroArguments.options(words));
    } else if (given.shouldListProfilers()) {
      given.listProfilers();
    } else if (given.shouldListResultFormats()) {
      given.listResultFormats();
    } else {
      return false;
    }
    return true;
  }

  private static int measure(Selection selection, InputFiles inputs, KeptResults kept)
      throws IOException, RunnerException {
    List<Options> passes = selection.passes();
    List<RunResult> results = Passes.run(passes, inputs, kept.log());
    List<String> failed = passes.stream().flatMap(pass -> new Expected(pass).without(results).stream()).toList();
    if (!results.isEmpty()) {
      kept.keep(results, failed, selection.notApplicable(), isSlowedDown(selection.options()));
    }
    String reason = inputs.change().map(Exception::getMessage).orElse(kept.log() + " says why");
    failed.forEach(each -> System.err.println("FAILED " + each + ": " + reason));
    return failed.isEmpty() ? 0 : 1;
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
    options.addProfiler(OtherLoad.class);
    boolean isOfEngines = new Expected(given).benchmarks().stream()
        .anyMatch(benchmark -> benchmark.getUserClassQName().equals(EngineBenchmark.class.getName()));
    if (isOfEngines && given.getProfilers().stream().noneMatch(profiler -> GC.contains(profiler.getKlass()))) {
      options.addProfiler(GCProfiler.class);
    }
    if (!given.getParameter(DESIGN).hasValue()) {
      options.param(DESIGN, Selection.defaultDesigns().toArray(String[]::new));
    }
    if (isQuick) {
      options.forks(given.getForkCount().orElse(1))
          .warmupIterations(given.getWarmupIterations().orElse(2))
          .warmupTime(given.getWarmupTime().orElse(QUICK_ITERATION))
          .measurementIterations(given.getMeasurementIterations().orElse(3))
          .measurementTime(given.getMeasurementTime().orElse(QUICK_ITERATION));
      if (!given.getParameter(RECORDS).hasValue()) {
        options.param(RECORDS, "50000");
      }
    }
    return options.build();
  }

  private static Options withFlags(Options options, List<String> flags) {
    List<String> appended = new ArrayList<>(options.getJvmArgsAppend().orElse(List.of()));
    appended.addAll(flags);
    return new OptionsBuilder().parent(options).jvmArgsAppend(appended.toArray(String[]::new)).build();
  }

  private static int refuse(String why) {
    System.err.println("rumbench: " + why);
    return UserException.BAD_INPUT;
  }
}
