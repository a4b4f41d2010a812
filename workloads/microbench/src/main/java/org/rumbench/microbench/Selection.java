package org.rumbench.microbench;

import static org.rumbench.microbench.MicroArguments.DESIGN;
import static org.rumbench.microbench.MicroArguments.RECORDS;
import static org.rumbench.microbench.MicroArguments.VALUE_BYTES;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.WriteBatch;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.ExternalModule;

/// The benchmarks, designs and parameters that JMH's options select, and whether they fit each other.
///
/// @param options with a value for `design`
/// @param set     the settings of `--set`, which may define named designs
record Selection(Options options, Map<String, String> set) {
  private static final String SCAN = "EngineBenchmark\\.scan$";
  /// Their state is that of one thread, or a store for each thread.
  private static final Set<String> SINGLE_THREADED = Set.of(BareReadBenchmark.class.getName(),
      LogFramingBenchmark.class.getName(), MemtableBenchmark.class.getName(), StorageReadBenchmark.class.getName(),
      TableReadBenchmark.class.getName());

  /// Every real design that opens without options.
  static List<String> defaultDesigns() {
    return Engines.all().stream().filter(design -> !design.isTestEngine() && obstacle(design).isEmpty())
        .map(EngineFactory::name).toList();
  }

  /// Why a design cannot open without options, such as `native` without a library.
  private static Optional<String> obstacle(EngineFactory design) {
    try {
      design.checkOptions(EngineOptions.of(design.options(), Map.of()));
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /// Throws [UserException] for what JMH would ignore, or find out only in a fork.
  void check(List<String> givenParameters) {
    Collection<BenchmarkListEntry> benchmarks = new Expected(options).benchmarks();
    UserException.require(!benchmarks.isEmpty(),
        "no benchmark matches " + String.join(" ", options.getIncludes()) + "; ./rumbench micro -l lists them");
    Set<String> known = new TreeSet<>();
    for (BenchmarkListEntry benchmark : benchmarks) {
      known.addAll(benchmark.getParams().orElse(Map.of()).keySet());
      boolean isSingleThreaded = SINGLE_THREADED.contains(benchmark.getUserClassQName());
      UserException.require(!isSingleThreaded || options.getThreads().orElse(1) == 1,
          benchmark.getUsername() + " runs on one thread; leave out -t, or select EngineBenchmark");
    }
    for (String name : givenParameters) {
      UserException.require(known.contains(name), "no selected benchmark has the parameter " + name + "; they have "
          + (known.isEmpty() ? "none" : String.join(", ", known)));
    }
    for (String design : values(DESIGN)) {
      obstacle(Engines.named(design, set)).ifPresent(why -> {
        throw new UserException(design + " needs options to start, which only ./rumbench run takes: " + why);
      });
    }
    checkRange(RECORDS, 1, Integer.MAX_VALUE);
    checkRange(VALUE_BYTES, Long.BYTES, WriteBatch.MAX_VALUE_LENGTH);
    UserException.require(!passes().isEmpty(), String.join(" ", notApplicable()) + " Select another design.");
  }

  /// The JVM flags for the arguments of `--set`; refuses them where a selected benchmark would ignore them.
  List<String> flags() {
    boolean isOfEngines = new Expected(options).benchmarks().stream()
        .allMatch(benchmark -> benchmark.getUserClassQName().equals(EngineBenchmark.class.getName()));
    UserException.require(set.isEmpty() || (isOfEngines && options.getForkCount().orElse(1) > 0),
        "--set applies only to the forks of EngineBenchmark; select no other benchmark, and leave out -f 0");
    return DesignOptions.flags(set, values(DESIGN));
  }

  /// The libraries and options files that the forks read.
  List<Path> files() {
    return set.keySet().stream().filter(ExternalModule::namesFile).map(set::get).map(Path::of).toList();
  }

  private void checkRange(String name, int min, int max) {
    for (String value : values(name)) {
      long number = value.matches("[0-9]{1,18}") ? Long.parseLong(value) : -1;
      UserException.require(number >= min && number <= max,
          name + " is '" + value + "'; give a whole number from " + min + " to " + max);
    }
  }

  private Collection<String> values(String parameter) {
    return options.getParameter(parameter).orElse(List.of());
  }

  /// A sentence for each design that a selected benchmark skips.
  List<String> notApplicable() {
    return new Expected(onlyScans().build()).benchmarks().isEmpty()
        ? List.of()
        : values(DESIGN).stream().filter(design -> !scans(design))
            .map(design -> design + " has no ordered scans.").toList();
  }

  /// The runs of JMH that measure the selection. One run gives all benchmarks the same designs, so the scan gets a
  /// second if some design lacks it.
  List<Options> passes() {
    if (notApplicable().isEmpty()) {
      return List.of(options);
    }
    List<Options> passes = new ArrayList<>();
    Options others = new OptionsBuilder().parent(options).exclude(SCAN).build();
    if (!new Expected(others).benchmarks().isEmpty()) {
      passes.add(others);
    }
    String[] ordered = values(DESIGN).stream().filter(this::scans).toArray(String[]::new);
    if (ordered.length > 0) {
      passes.add(onlyScans().param(DESIGN, ordered).build());
    }
    return List.copyOf(passes);
  }

  private OptionsBuilder onlyScans() {
    OptionsBuilder scans = new OptionsBuilder();
    scans.parent(options).exclude("^(?!.*" + SCAN + ")");
    return scans;
  }

  private boolean scans(String design) {
    return Engines.named(design, set).capabilities().contains(Capability.ORDERED_SCAN);
  }
}
