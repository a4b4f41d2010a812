package org.rumbench.harness.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.rumbench.analysis.answer.Unfinished;
import org.rumbench.analysis.text.ShellWords;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.result.AbandonedRun;
import org.rumbench.result.Directories;
import org.rumbench.result.PendingRun;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;

/// Plans the simulation that follows the built-in quickstart: a second run, inside the directory of the measured one.
///
/// @param given   its `--set` arguments
/// @param leftOut the measured designs that cannot be simulated
public record QuickstartTails(ExperimentPlan plan, Map<String, String> given, List<String> leftOut) {
  /// The experiment that it follows.
  public static final String QUICKSTART = "quickstart";
  static final String EXPERIMENT = "quickstart-tails";

  private static final String DESIGNS = "engines";
  private static final String SEED = "workload.seed";
  /// With any other setting, the simulation would not have the user's conditions.
  private static final Set<String> FREE_KEYS = Set.of(DESIGNS, SEED, Plugins.PATH);

  /// Whether a new run of this experiment with these `--set` arguments has a simulation.
  static boolean follows(String experiment, Map<String, String> given) {
    return experiment.equals(QUICKSTART) && given.keySet().stream().map(KeyNames::keyOf).allMatch(FREE_KEYS::contains);
  }

  /// Empty if none of the measured designs can be simulated. `experiments` is the directory of the built-in ones.
  public static Optional<QuickstartTails> of(Path experiments, ExperimentPlan measured) {
    List<String> leftOut =
        measured.designs().stream().filter(design -> Engines.named(design, measured.base()).isOutside()).toList();
    List<String> designs = new ArrayList<>(measured.designs());
    designs.removeAll(leftOut);
    if (designs.isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> given = Map.of(DESIGNS, String.join(",", designs), SEED, measured.base().text(SEED));
    return Optional.of(
        new QuickstartTails(PlannedRun.of(EXPERIMENT, experiments, given).plan(), new TreeMap<>(given), leftOut));
  }

  /// What the plan of a quickstart says if it has no design that can be simulated.
  static String noneNotice(ExperimentPlan measured) {
    return "notice: no tails are simulated, because that is impossible for " + String.join(", ", measured.designs());
  }

  /// What the plan of the measured run says of it.
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("simulation: the read tails on busy cloud disks, after the measurement; --no-simulation skips it");
    leftOut.forEach(design -> lines.add("notice: the simulation leaves out " + design + ", an external engine"));
    return lines;
  }

  /// Records in the measured run that a simulation belongs to it, so that its answer and a resume know of one that is
  /// missing.
  static void mark(PendingRun measured) throws IOException {
    measured.write(RunStore.SIMULATION_MARKER,
        "The simulated part of this run is in the directory " + RunStore.SIMULATION_DIRECTORY + ", once it has run.\n");
  }

  /// The command that would repeat it alone.
  String commandLine(StoredRun measured) {
    return "./rumbench run " + EXPERIMENT + " --engines " + ShellWords.quoted(given.getOrDefault(DESIGNS, ""))
        + " --set " + SEED + "=" + given.get(SEED) + Unfinished.pluginOptions(measured.record());
  }

  /// Runs it with `run`, in place of an unfinished attempt. It is too short to be worth a resume.
  void runWith(ExperimentRun run, StoredRun measured) throws IOException, InterruptedException {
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
    var _ = run.run(EXPERIMENT, given, directory);
  }
}
