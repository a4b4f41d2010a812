package org.rumbench.harness.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Engines;
import org.rumbench.harness.sim.ScenarioCase;
import org.rumbench.harness.sim.SimRun;
import org.rumbench.simulation.SimulatedSmoke;
import org.rumbench.simulation.scenario.ScenarioKind;
import org.rumbench.simulation.story.OutageStory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `sim`: a whole cluster on one thread in virtual time, with faults, seed by seed.
@Command(name = "sim",
    description = "Simulate clusters under seeded faults; print each run's result and trace hash.",
    mixinStandardHelpOptions = true, sortOptions = false)
final class SimCommand implements Callable<Integer> {
  @Spec
  @SuppressWarnings("NullAway.Init") // picocli sets it before call
  private CommandSpec spec;

  @Option(names = "--seeds", required = true, paramLabel = "A..B", description = "Seeds to run, inclusive.")
  @SuppressWarnings("NullAway.Init") // required
  private String seeds;

  @Option(names = "--engines", paramLabel = "A,B", description = "Designs to run; default: all but the test engines.")
  private @Nullable String engines;

  @Option(names = "--scenario", paramLabel = "outage|chaos|any|strong|membership|purge", defaultValue = "outage",
      description = "outage: one node loses power and restarts; chaos: continual power losses and congested links; "
          + "any: the seed selects faults, cluster, clients and design, and seeds run in parallel; strong: the same "
          + "with linearizable requests; membership: nodes also join, leave and are replaced; "
          + "purge: also TTLs and tombstone purging (default: ${DEFAULT-VALUE}).")
  @SuppressWarnings("NullAway.Init") // it has a default
  private String scenario;

  @Option(names = "--faults", paramLabel = "FILE",
      description = "Fault schedule to use instead of the random one, as printed by --scenario any.")
  private @Nullable Path faults;

  @Option(names = "--twice", description = "Run each seed twice and fail if the runs differ.")
  private boolean isTwice;

  @Option(names = "--operations", paramLabel = "N", defaultValue = "2000",
      description = "Operations after loading (default: ${DEFAULT-VALUE}).")
  private int operations;

  @Option(names = "--records", paramLabel = "N", defaultValue = "300",
      description = "Records loaded (default: ${DEFAULT-VALUE}).")
  private int records;

  @Option(names = "--show",
      description = "Trace one write, outage and recovery step by step, for one seed and one engine (default: "
          + "leveled).")
  private boolean isShown;

  @Override
  public Integer call() {
    SeedRange range = SeedRange.parse(seeds);
    if (isShown) {
      return show(range);
    }
    for (ScenarioKind kind : ScenarioKind.values()) {
      if (kind.text().equals(scenario)) {
        return runDrawn(kind, range);
      }
    }
    if (faults != null) {
      throw new UserException("--faults needs --scenario any, strong, membership or purge");
    }
    SimulatedSmoke.Scenario chosen = scenario();
    atLeastOne("--operations", operations);
    atLeastOne("--records", records);
    List<EngineFactory> designs = designs();
    Iterator<Iterator<Callable<Told>>> byDesign = designs.stream().map(design -> range.<Callable<Told>>map(seed -> {
      SimRun run = new SimRun(design, seed, chosen, records, operations, isTwice);
      return () -> new Told(run, run.run());
    })).iterator();
    int[] bad = new int[1];
    SeedRunner.run(SeedRunner.oneAfterTheOther(byDesign), told -> bad[0] += isGood(told) ? 0 : 1);
    return bad[0] == 0 ? 0 : 1;
  }

  private int show(SeedRange range) {
    if (range.count() != 1) {
      throw new UserException("--show takes one seed, not " + seeds + ": write --seeds " + range.first());
    }
    for (String other : List.of("--scenario", "--faults", "--twice", "--operations", "--records")) {
      if (spec.commandLine().getParseResult().hasMatchedOption(other)) {
        throw new UserException("--show cannot be combined with " + other);
      }
    }
    List<EngineFactory> designs = engines == null ? List.of(Engines.named("leveled")) : designs();
    if (designs.size() != 1) {
      throw new UserException("--show takes one design: name it with --engines");
    }
    PrintWriter out = spec.commandLine().getOut();
    OutageStory.tell(range.first(), designs.getFirst()).forEach(out::println);
    out.flush();
    return 0;
  }

  /// A run and what came of it.
  private record Told(SimRun run, SimRun.Verdict verdict) {}

  private int runDrawn(ScenarioKind kind, SeedRange range) {
    List<EngineFactory> designs = designs();
    Path file = faults;
    List<String> lines = file == null ? List.of() : lines(file);
    String name = file == null ? null : file.toString();
    ScenarioSeeds search = new ScenarioSeeds(spec.commandLine().getOut());
    long bad = search.run(range, seed -> new ScenarioCase(seed, designs, name, lines, kind, isTwice));
    boolean isCovered = file != null || search.checkCoverage(kind);
    return bad == 0 && isCovered ? 0 : 1;
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UserException("--faults " + file + ": cannot be read as text (" + e.getClass().getSimpleName() + ")");
    }
  }

  private boolean isGood(Told told) {
    SimRun.Verdict verdict = told.verdict();
    PrintWriter out = spec.commandLine().getOut();
    out.println(verdict.line());
    if (!verdict.isGood()) {
      int others = verdict.problems().size() - 1;
      out.println("  BROKEN " + verdict.problems().getFirst() + (others == 0 ? "" : " (and " + others + " more)"));
      out.println("  replay " + told.run().replayCommand());
    }
    out.flush();
    return verdict.isGood();
  }

  private SimulatedSmoke.Scenario scenario() {
    for (SimulatedSmoke.Scenario each : SimulatedSmoke.Scenario.values()) {
      if (each.name().toLowerCase(Locale.ROOT).equals(scenario)) {
        return each;
      }
    }
    throw new UserException("--scenario " + scenario + ": one of outage, chaos, any, strong, membership, purge");
  }

  private static void atLeastOne(String option, int given) {
    if (given < 1) {
      throw new UserException(option + " " + given + ": the minimum is 1");
    }
  }

  private List<EngineFactory> designs() {
    if (engines == null) {
      return Engines.all().stream().filter(factory -> !factory.isTestEngine() && !factory.isOutside()).toList();
    }
    List<EngineFactory> chosen = new ArrayList<>();
    Arrays.stream(engines.split(",", -1)).map(String::strip).distinct().map(Engines::named).forEach(chosen::add);
    chosen.forEach(Engines::checkCanBeSimulated);
    return chosen;
  }
}
