package org.rumbench.harness.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.planner.AdHocExperiment;
import org.rumbench.harness.run.ExperimentRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `run`: an experiment, from its file to a run directory with a report.
@Command(name = "run", description = "Run an experiment; writes a run directory with its report.html.",
    footer = {"",
      "Example: ./rumbench run --workload b --engines leveled,wisckey --data 20MB --nodes 5 --read-quorum 1",
      "Example: ./rumbench run tour --data 20MB --sweep value-bytes=1000,4000,16000"},
    mixinStandardHelpOptions = true, sortOptions = false)
final class RunCommand extends MeasuringCommand {
  @Parameters(index = "0", arity = "0..1", paramLabel = "EXPERIMENT",
      description = "A name in workloads/experiments (such as quickstart) or the path of a .yaml file. Without one, "
          + "options such as --workload run on the quickstart's set-up, and a trace on that of replay.")
  private @Nullable String experiment;

  @Mixin
  private SetupOptions setup = new SetupOptions();

  @Option(names = "--resume", paramLabel = "RUN",
      description = "Finish an interrupted or killed run, given by directory or name. With --repeats, add repeats.")
  private @Nullable String resumed;

  @Option(names = "--what-if",
      description = "Also measure the variants of each design, and say which dominate its default or reverse a "
          + "ranking. Narrow it with --set engines=NAMES or --set points=NAMES.")
  private boolean measuresVariants;

  @Option(names = "--require-goals",
      description = "Exit with code 1 unless every goal and check of the experiment is met, without a warning.")
  private boolean requiresGoals;

  @Option(names = "--no-simulation",
      description = "Measure the quickstart's tails on this machine, instead of simulating them.")
  private boolean skipsSimulation;

  @Override
  String invocation() {
    String named = experiment == null ? "run" : "run " + typed(experiment);
    return (resumed == null ? named : "run --resume " + typed(resumed))
        + setup.typed()
        + (measuresVariants ? " --what-if" : "")
        + (skipsSimulation ? " --no-simulation" : "");
  }

  @Override
  Map<String, String> implied() {
    Map<String, String> settings = new TreeMap<>(setup.settings());
    if (measuresVariants) {
      settings.put(MethodKeys.WHAT_IF.name(), "true");
    }
    return settings;
  }

  @Override
  void printPlan(ExperimentRun run, Map<String, String> given) throws IOException {
    run.setRequiresGoals(requiresGoals);
    run.setSimulatesTails(!skipsSimulation);
    if (resumed == null) {
      run.printPlan(experiment(given), given);
    } else {
      run.printResumePlan(resumed, experiment, given);
    }
  }

  @Override
  int measure(ExperimentRun run, Map<String, String> given, @Nullable Path out)
      throws IOException, InterruptedException {
    run.setRequiresGoals(requiresGoals);
    run.setSimulatesTails(!skipsSimulation);
    if (resumed == null) {
      return run.run(experiment(given), given, out);
    }
    if (out != null) {
      throw new UserException("--resume continues a run in its own directory; leave out --out");
    }
    return run.resume(resumed, experiment, given);
  }

  private String experiment(Map<String, String> given) {
    if (experiment == null && Set.of("jvm.recording", MethodKeys.WHAT_IF.name()).containsAll(given.keySet())) {
      throw new UserException("Missing required parameter: 'EXPERIMENT', or --workload (./rumbench help run)");
    }
    return experiment == null ? AdHocExperiment.NAME : experiment;
  }
}
