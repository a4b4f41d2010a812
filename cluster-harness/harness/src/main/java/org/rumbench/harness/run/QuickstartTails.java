package org.rumbench.harness.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.rumbench.analysis.answer.Unfinished;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.text.ShellWords;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.experiment.ExperimentReader;
import org.rumbench.harness.plan.experiment.YamlValue;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PhaseLength;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.result.AbandonedRun;
import org.rumbench.result.Directories;
import org.rumbench.result.PendingRun;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// The simulation that gives the built-in quickstart its tails: a second run, inside the directory of the measured one.
///
/// @param given its `--set` arguments
public record QuickstartTails(ExperimentPlan plan, Map<String, String> given) {
  /// The experiment that it follows.
  public static final String QUICKSTART = "quickstart";

  static final String EXPERIMENT = "quickstart-tails";
  /// What the plan of the measured run says of it.
  static final String LINE =
      "simulation: the read tails on busy cloud disks, after the measurement; --no-simulation measures them instead";

  private static final String RUN = "./rumbench run ";
  private static final String DESIGNS = "engines";
  private static final String SEED = "workload.seed";
  /// With any other setting, the simulation would not have the user's conditions.
  private static final Set<String> FREE_KEYS = Set.of(DESIGNS, SEED, Plugins.PATH);
  /// What the measured run has in place of the quickstart's own settings.
  private static final Map<String, String> MEASURED = Map.of(MethodKeys.PREPARED.name(), "on", "floor", "false");

  /// Whether a run with these `--set` arguments has the conditions of the simulation.
  static boolean suits(Map<String, String> given) {
    return given.keySet().stream().map(KeyNames::keyOf).allMatch(FREE_KEYS::contains);
  }

  /// The measured part of a `quickstart`, which leaves its tails to the simulation. Empty if that cannot have the run's
  /// settings or one of its designs.
  public static Optional<PlannedRun> measuredPart(PlannedRun quickstart) {
    ExperimentPlan plan = quickstart.plan();
    if (!suits(quickstart.given()) || !canSimulate(plan)) {
      return Optional.empty();
    }
    YamlValue document = plan.experiment().document().mapEntries((field, value) -> switch (field) {
      case "settings" -> withoutLatency(value).withTexts(MEASURED);
      case "phases" -> value.withItems(value.list().subList(0, 1));
      default -> value;
    });
    return Optional.of(PlannedRun.of(ExperimentReader.read(document, _ -> {}), quickstart.given()));
  }

  private static YamlValue withoutLatency(YamlValue settings) {
    Map<String, YamlValue> leaves = ExperimentReader.leaves(settings);
    leaves.keySet().removeIf(key -> key.equals(PhaseLength.SAMPLES.name()) || key.startsWith(Phase.RUN + "."));
    return settings.withEntries(leaves);
  }

  private static boolean canSimulate(ExperimentPlan measured) {
    return measured.designs().stream().noneMatch(design -> Engines.named(design, measured.base()).isOutside());
  }

  /// `experiments` is the directory of the built-in ones.
  public static QuickstartTails of(Path experiments, ExperimentPlan measured) {
    Map<String, String> given =
        new TreeMap<>(Map.of(DESIGNS, String.join(",", measured.designs()), SEED, measured.base().text(SEED)));
    return new QuickstartTails(PlannedRun.of(EXPERIMENT, experiments, given).plan(), given);
  }

  /// Records in the measured run that a simulation belongs to it, so that its answer and a resume know of one that is
  /// missing.
  static void mark(PendingRun measured) throws IOException {
    measured.write(RunStore.SIMULATION_MARKER,
        "The simulated part of this run is in the directory " + RunStore.SIMULATION_DIRECTORY + ", once it has run.\n");
  }

  /// Compares two runs by `method`, and the simulations that have their tails.
  public static RunComparison compare(
      StoredRun base, StoredRun candidate, BiFunction<RunRecord, RunRecord, RunComparison> method) throws IOException {
    RunComparison own = method.apply(completed(base), completed(candidate));
    if (!base.hasOnlySimulatedTails() && !candidate.hasOnlySimulatedTails()) {
      return own;
    }
    Optional<StoredRun> first = base.simulation();
    Optional<StoredRun> second = candidate.simulation();
    if (first.isPresent() && second.isPresent()) {
      return own.withSimulated(method.apply(completed(first.get()), completed(second.get())));
    }
    List<String> tails = List.of("simulated tails");
    List<String> missing = second.isEmpty() ? tails : List.of();
    List<String> added = second.isEmpty() ? List.of() : tails;
    return own.withSimulated(new RunComparison(List.of(), List.of(), List.of(), missing, added, List.of()));
  }

  private static RunRecord completed(StoredRun run) {
    return Studies.complete(run).record();
  }

  /// The command of a quickstart with the same designs and seed, and measured tails.
  static String measuringCommand(StoredRun measured) {
    String typed = measured.record().provenance().commandLine();
    return (typed.startsWith(RUN + QUICKSTART) ? typed : commandLine(QUICKSTART, measured.record()))
        + " --no-simulation";
  }

  /// The command that would repeat it alone.
  String commandLine(StoredRun measured) {
    return commandLine(EXPERIMENT, measured.record());
  }

  private static String commandLine(String experiment, RunRecord measured) {
    return RUN + experiment + " --engines " + ShellWords.quoted(String.join(",", measured.experiment().designs()))
        + " --set " + SEED + "=" + measured.provenance().configuration().get(SEED) + Unfinished.pluginOptions(measured);
  }

  /// Runs it with `run`, in place of an unfinished attempt. It is too short to be worth a resume. Returns its exit
  /// status.
  int runWith(ExperimentRun run, StoredRun measured) throws IOException, InterruptedException {
    Path parent = measured.directory().toRealPath();
    RunStore store = new RunStore(parent);
    UserException.require(!store.isRunning(RunStore.SIMULATION_DIRECTORY), "another process is running it");
    for (AbandonedRun killed : store.abandoned()) {
      for (Path data : killed.data()) {
        Directories.delete(data);
      }
      killed.discard();
    }
    Path directory = parent.resolve(RunStore.SIMULATION_DIRECTORY);
    Directories.delete(directory);
    return run.run(EXPERIMENT, given, directory);
  }
}
