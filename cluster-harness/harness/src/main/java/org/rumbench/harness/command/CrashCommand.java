package org.rumbench.harness.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.result.Directories;
import org.rumbench.storage.fault.DiskImage;
import org.rumbench.storage.system.TemporaryDirectory;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.crash.CrashMatrix;
import org.rumbench.testkit.crash.CrashReport;
import org.rumbench.testkit.crash.CrashSettings;
import org.rumbench.testkit.crash.Cut;
import org.rumbench.testkit.crash.Window;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `crash`: one design, in miniature, cut before every storage call of seeded scripts.
@Command(name = "crash",
    description = "Test crash recovery: run seeded scripts on one design and crash it before every storage call. "
        + "An external engine gets a model check and kill -9 on real files instead.",
    mixinStandardHelpOptions = true, sortOptions = false)
final class CrashCommand implements Callable<Integer> {
  /// From this many seeds on, every window that a design has must have been hit often.
  private static final long WHOLE_RUN_SEEDS = 100;

  private static final long LEAST_CUTS = 1_000;
  private static final ThreadMXBean CPU = ManagementFactory.getThreadMXBean();

  @Spec
  @SuppressWarnings("NullAway.Init") // picocli sets it before call
  private CommandSpec spec;

  @Option(names = "--engine", required = true, paramLabel = "E", description = "The design.")
  @SuppressWarnings("NullAway.Init") // required
  private String engine;

  @Option(names = "--seeds", paramLabel = "A..B", defaultValue = "1..8",
      description = "Seeds to run, inclusive (default: ${DEFAULT-VALUE}).")
  @SuppressWarnings("NullAway.Init") // has a default
  private String seeds;

  @Option(names = "--outcomes", paramLabel = "K", defaultValue = "3",
      description = "Power-loss outcomes to try at each crash point, besides a kill (default: ${DEFAULT-VALUE}).")
  private int outcomes;

  @Option(names = "--operations", paramLabel = "N", defaultValue = "0",
      description = "Operations per script; default: 100 to 220, depending on the seed.")
  private int operations;

  @Option(names = "--cut", paramLabel = "C", description = "Replay only this cut (crash point) of one seed.")
  private @Nullable Integer cut;

  @Option(names = "--outcome", paramLabel = "O", description = "Replay only this outcome; 0 is the kill.")
  private @Nullable Integer outcome;

  @Option(names = "--keep", paramLabel = "DIR",
      description = "Save the disk images of violations in DIR, for `./rumbench dump`; for an external engine, all its "
          + "stores.")
  private @Nullable Path keep;

  @Option(names = "--set", paramLabel = "NAME=VALUE",
      description = "Overrides one of the scaled-down engine options; may be repeated.")
  private Map<String, String> set = new TreeMap<>();

  @Mixin
  @SuppressWarnings("UnusedVariable") // RumbenchCommand loads them
  private PluginsOption plugins = new PluginsOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    SeedRange range = SeedRange.parse(seeds);
    EngineFactory named = Engines.named(engine, set);
    EngineFactory factory = named.withLibrary(engine, options().getOrDefault("library", "-")).orElse(named);
    if (factory.isOutside()) {
      String base = Engines.baseOf(named).name();
      UserException.require(base.equals(engine), "crash takes an external engine by its own name: --engine " + base);
      return checkExternal(factory, range) ? 0 : 1;
    }
    CrashMatrix matrix = new CrashMatrix(designs(factory), settings());
    long began = System.nanoTime();
    long beganCpu = CPU.getCurrentThreadCpuTime();
    if (cut != null && outcome != null) {
      if (range.count() != 1) {
        throw new UserException("--cut and --outcome need one seed, not --seeds " + seeds);
      }
      matrix.replay(range.first(), cut, outcome);
    } else if (cut != null || outcome != null) {
      throw new UserException("--cut and --outcome must be used together");
    } else {
      runAll(matrix, range);
    }
    CrashReport report = matrix.report();
    print(report, System.nanoTime() - began, CPU.getCurrentThreadCpuTime() - beganCpu);
    boolean isWide = cut != null || range.count() < WHOLE_RUN_SEEDS || rare(report).isEmpty();
    return report.violations().isEmpty() && isWide ? 0 : 1;
  }

  /// An option may also be written as `run` takes it.
  private Map<String, String> options() {
    Map<String, String> options = new TreeMap<>();
    String prefix = "^engine\\.(\\*|" + Pattern.quote(engine) + ")\\.";
    set.forEach((key, text) -> options.put(key.replaceFirst(prefix, ""), text));
    return options;
  }

  private void runAll(CrashMatrix matrix, SeedRange range) {
    for (long seed = range.first(); ; seed++) {
      long cuts = matrix.report().cuts();
      matrix.run(seed);
      CrashReport report = matrix.report();
      spec.commandLine().getOut().printf(Locale.ROOT, "seed %d: %d cuts, %d violations so far%n", seed, report.cuts() - cuts,
          report.violations().size());
      spec.commandLine().getOut().flush();
      if (seed == range.last()) {
        return;
      }
    }
  }

  private boolean checkExternal(EngineFactory factory, SeedRange range) throws IOException, InterruptedException {
    for (String option : List.of("--outcomes", "--operations", "--cut", "--outcome")) {
      UserException.require(!spec.commandLine().getParseResult().hasMatchedOption(option),
          option + " needs a simulated disk, which " + engine + " cannot use; leave it out");
    }
    ConformanceRun run = new ConformanceRun(factory, options(), spec.commandLine().getOut());
    Path directory =
        keep == null ? TemporaryDirectory.present().newDirectory("rumbench-") : Files.createDirectories(keep);
    try {
      return run.run(range, directory, "./rumbench crash --engine " + engine + setOptions());
    } finally {
      if (keep == null) {
        Directories.delete(directory);
      }
    }
  }

  private List<Design> designs(EngineFactory factory) {
    List<Design> designs = factory.crashOptionSets().stream().map(Design.miniature(factory)::with).toList();
    UserException.require(!designs.isEmpty(), engine + " has no crashOptionSets; return at least an empty set");
    try {
      return designs.stream().map(design -> design.with(options())).toList();
    } catch (IllegalArgumentException e) {
      throw new UserException("--set: " + e.getMessage());
    }
  }

  private CrashSettings settings() {
    try {
      return CrashSettings.DEFAULT.withOutcomes(outcomes).withOperations(operations);
    } catch (IllegalArgumentException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
  }

  private void print(CrashReport report, long nanos, long cpuNanos) {
    PrintWriter out = spec.commandLine().getOut();
    out.printf(Locale.ROOT, "%-10s %10s %10s%n", "window", "cuts", "outcomes");
    report.windows().forEach((window, count) ->
        out.printf(Locale.ROOT, "%-10s %10d %10d%n", name(window), count.cuts(), count.outcomes()));
    double second = TimeUnit.SECONDS.toNanos(1);
    out.printf(Locale.ROOT, "%s: %d cuts, %d outcomes, %d distinct, %d violations%n",
        engine, report.cuts(), report.outcomes(), report.distinct(), report.violations().size());
    out.printf(Locale.ROOT, "%.1f s elapsed, %.1f s of CPU time: %.0f outcomes per CPU second%n",
        nanos / second, cpuNanos / second, report.outcomes() * second / Math.max(cpuNanos, 1));
    for (CrashReport.Found found : report.violations()) {
      out.println("  BROKEN " + found);
      out.println("  replay " + replay(found));
      keep(found);
    }
    if (cut == null && SeedRange.parse(seeds).count() >= WHOLE_RUN_SEEDS) {
      rare(report).forEach(window -> out.println("  RARE " + name(window) + ": crashed fewer than " + LEAST_CUTS + " times"));
    }
    out.flush();
  }

  private void keep(CrashReport.Found found) {
    DiskImage disk = found.disk();
    if (keep == null || disk == null) {
      return;
    }
    Cut at = found.cut();
    Path directory = keep.resolve("seed-" + at.seed() + "-cut-" + at.number() + "-outcome-" + found.outcome());
    disk.files().forEach((path, bytes) -> {
      Path file = directory.resolve(path);
      try {
        Files.createDirectories(file.resolveSibling("."));
        Files.write(file, bytes);
      } catch (IOException e) {
        throw new UserException("--keep " + keep + ": " + e);
      }
    });
  }

  private static List<Window> rare(CrashReport report) {
    return report.windows().entrySet().stream()
        .filter(entry -> entry.getValue().cuts() < LEAST_CUTS && entry.getKey() != Window.OTHER)
        .map(Map.Entry::getKey)
        .toList();
  }

  private static String name(Window window) {
    return window.name().toLowerCase(Locale.ROOT);
  }

  private String replay(CrashReport.Found found) {
    StringBuilder command = new StringBuilder("./rumbench crash --engine ").append(engine);
    command.append(" --seeds ").append(found.cut().seed());
    command.append(" --cut ").append(found.cut().number()).append(" --outcome ").append(found.outcome());
    command.append(" --outcomes ").append(outcomes);
    if (operations != 0) {
      command.append(" --operations ").append(operations);
    }
    return command + setOptions();
  }

  private String setOptions() {
    return new TreeMap<>(set).entrySet().stream().map(each -> " --set " + MeasuringCommand.typed(each.toString()))
        .collect(Collectors.joining());
  }
}
