package org.rumbench.microbench;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.util.Utils;
import org.rumbench.analysis.micro.MicroAnswer;
import org.rumbench.analysis.micro.MicroCsv;
import org.rumbench.harness.UserException;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.machine.Redaction;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.run.FlameGraphs;
import org.rumbench.harness.run.MicroText;
import org.rumbench.report.MicroPage;
import org.rumbench.result.CacheState;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunStore;
import org.rumbench.result.micro.MicroFork;
import org.rumbench.result.micro.MicroResult;
import org.rumbench.result.micro.MicroRun;

/// A run directory of microbenchmarks: scores, page, JMH's log and flame graphs.
///
/// @param directory   where it is
/// @param start       when the run began
/// @param commandLine what the user typed
/// @param machine     the machine and the source, as of the start
/// @param plugins     the plugins with their digests, as of the start
record KeptResults(Path directory, ZonedDateTime start, String commandLine, Machine machine, List<String> plugins) {
  /// Makes the directory; `out` is empty for a new one among the others.
  static KeptResults at(String out, String arguments) throws IOException {
    ZonedDateTime start = ZonedDateTime.now(ZoneId.systemDefault());
    Path directory = out.isEmpty()
        ? store().resolve("micro-" + DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).format(start))
        : Path.of(out).toAbsolutePath();
    try {
      Files.createDirectories(directory.resolveSibling(""));
      Path first = directory;
      for (int number = 2; !isCreated(directory); number++) {
        UserException.require(out.isEmpty(), directory + " exists; give another --out");
        directory = first.resolveSibling(first.getFileName() + "-" + number);
      }
    } catch (IOException e) {
      throw new UserException("results cannot be saved in " + directory + ": " + e + "; give another --out");
    }
    Machine machine = Machine.look(Home.present(), Path.of(System.getProperty("java.io.tmpdir")));
    return new KeptResults(directory, start, ("./rumbench micro " + arguments).strip(), machine, Plugins.used());
  }

  /// Of two processes that try this together, only one gets the directory.
  private static boolean isCreated(Path directory) throws IOException {
    try {
      Files.createDirectory(directory);
      return true;
    } catch (FileAlreadyExistsException _) {
      return false;
    }
  }

  private static Path store() {
    return Home.present().runs();
  }

  /// Where JMH's output goes.
  Path log() {
    return directory.resolve(JmhLog.FILE);
  }

  boolean hasLog() {
    return log().toFile().length() > 0;
  }

  /// Writes what was measured, and which benchmarks have no score. The record comes first, so that nothing
  /// else can lose it.
  void keep(Collection<RunResult> results, List<String> failures, List<String> notApplicable, boolean isProfiled)
      throws IOException {
    SortedMap<String, String> configuration = new TreeMap<>();
    if (!plugins.isEmpty()) {
      configuration.put(Plugins.FILES, String.join(", ", plugins));
    }
    Provenance provenance = new Provenance(machine.commit(), machine.isDirty(), 1, machine.host(), machine.cpu(),
        machine.cores(), machine.memoryBytes(), machine.kernel(), machine.filesystem(), machine.javaVersion(),
        CellProcess.REQUIRED_FLAGS, configuration, start.format(DateTimeFormatter.ISO_OFFSET_DATE_TIME), commandLine,
        CacheState.WARM, List.of(), "");
    List<String> undrawn = new ArrayList<>();
    List<String> pages = drawnRecordings(undrawn);
    MicroRun run = new MicroRun(directory.getFileName().toString(), provenance,
        results.stream().map(KeptResults::result).toList(), failures, pages, isProfiled, undrawn, notApplicable);
    run.store(directory);
    Files.writeString(directory.resolve(RunStore.SUMMARY_FILE), MicroCsv.of(run));
    Files.writeString(directory.resolve(RunStore.REPORT_FILE), MicroPage.render(run));
    System.out.println("\n" + MicroText.render(run));
    System.out.println("results " + directory + "\nreport  " + directory.resolve(RunStore.REPORT_FILE));
    System.out.println("log     " + log());
  }

  /// Removes the directory of a run that measured nothing, unless there is something in it.
  void dropEmpty() throws IOException {
    if (!hasLog()) {
      Files.deleteIfExists(log());
    }
    try (Stream<Path> entries = Files.list(directory)) {
      if (entries.findAny().isPresent()) {
        return;
      }
    }
    Files.delete(directory);
  }

  /// Each benchmark has a folder with its recording. Returns the pages that were drawn; `undrawn` takes the others.
  private List<String> drawnRecordings(List<String> undrawn) throws IOException {
    List<Path> recordings;
    try (Stream<Path> files = Files.walk(directory)) {
      recordings = files.filter(file -> file.toString().endsWith(".jfr")).sorted().toList();
    }
    List<String> pages = new ArrayList<>();
    for (Path recording : recordings) {
      String benchmark = Objects.requireNonNull(recording.getParent()).getFileName().toString();
      String name = benchmark.replaceFirst("^([a-z0-9_]+\\.)+", "");
      try {
        if (FlameGraphs.draw(recording, directory.resolve(benchmark + FlameGraphs.PAGE), name)) {
          pages.add(benchmark + FlameGraphs.PAGE);
        } else {
          undrawn.add(name + ": the recording has no sample of a running thread");
        }
      } catch (UserException e) {
        undrawn.add(name + ": " + e.getMessage());
      }
    }
    return pages;
  }

  /// The class and the method.
  static String name(BenchmarkParams of) {
    return of.getBenchmark().replaceFirst(".*\\.(?=[^.]+\\.[^.]+$)", "");
  }

  static SortedMap<String, String> parameters(BenchmarkParams of) {
    SortedMap<String, String> parameters = new TreeMap<>();
    for (Object key : of.getParamsKeys()) {
      parameters.put((String) key, of.getParam((String) key));
    }
    return parameters;
  }

  private static MicroResult result(RunResult of) {
    TreeMap<String, Double> others = new TreeMap<>();
    of.getSecondaryResults().forEach((name, result) -> {
      if (Double.isFinite(result.getScore())) {
        others.put(name + ", " + result.getScoreUnit(), result.getScore());
      }
    });
    allocatedBytes(of).ifPresent(bytes -> others.put(MicroAnswer.ALLOCATION, bytes));
    Result<?> score = of.getPrimaryResult();
    return new MicroResult(name(of.getParams()), parameters(of.getParams()),
        score.getScoreUnit(), score.getScore(), Double.isNaN(score.getScoreError()) ? null : Double.valueOf(score.getScoreError()),
        others, conditions(of.getParams()), of.getBenchmarkResults().stream().map(KeptResults::fork).toList());
  }

  /// The mean without the last iteration of each fork, in which JMH also counts the closing of the store.
  private static OptionalDouble allocatedBytes(RunResult of) {
    return of.getBenchmarkResults().stream().map(BenchmarkResult::getIterationResults)
        .flatMap(iterations -> iterations.stream().limit(iterations.size() - 1L))
        .map(iteration -> iteration.getSecondaryResults().get("gc.alloc.rate.norm"))
        .filter(Objects::nonNull).mapToDouble(result -> result.getScore()).filter(Double::isFinite).average();
  }

  private static MicroFork fork(BenchmarkResult of) {
    return new MicroFork(of.getPrimaryResult().getScore(), of.getSecondaryResults().containsKey(OtherLoad.DISTURBED));
  }

  /// What changes a score though the code is the same. The JVM flags are those of the forks, but for where Rumbench is.
  private static SortedMap<String, String> conditions(BenchmarkParams of) {
    SortedMap<String, String> conditions = new TreeMap<>(Map.of(
        MicroAnswer.JVM_FLAGS, of.getJvmArgs().stream().distinct()
            .filter(flag -> !flag.startsWith("-Drumbench.home=") && !flag.startsWith(DesignOptions.FLAG))
            .map(Redaction::jvmOption)
            .collect(Collectors.joining(" ")),
        "forks", Integer.toString(of.getForks()), "threads", Integer.toString(of.getThreads()),
        "warm-up", of.getWarmup().getCount() + " × " + of.getWarmup().getTime(),
        "iterations", of.getMeasurement().getCount() + " × " + of.getMeasurement().getTime()));
    String own = DesignOptions.FLAG + of.getParam(MicroArguments.DESIGN) + ".";
    String options = of.getJvmArgs().stream().filter(flag -> flag.startsWith(own)).distinct()
        .map(flag -> flag.substring(DesignOptions.FLAG.length())).collect(Collectors.joining(" "));
    if (!options.isEmpty()) {
      conditions.put(MicroAnswer.OPTIONS, options);
    }
    if (of.getMode() != Mode.AverageTime) {
      conditions.put("mode", of.getMode().shortLabel());
    }
    if (of.getMeasurement().getBatchSize() != 1) {
      conditions.put(MicroAnswer.BATCH_SIZE, Integer.toString(of.getMeasurement().getBatchSize()));
    }
    if (of.getOpsPerInvocation() != 1) {
      conditions.put("operations per invocation", Integer.toString(of.getOpsPerInvocation()));
    }
    if (!of.getJvm().equals(Utils.getCurrentJvm())) {
      conditions.put("JVM of the forks", of.getVmName() + " " + of.getVmVersion());
    }
    return conditions;
  }
}
