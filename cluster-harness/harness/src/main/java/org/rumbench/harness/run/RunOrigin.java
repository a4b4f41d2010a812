package org.rumbench.harness.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.compare.SetupDifference;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.BuildDigest;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.engines.ExternalModule;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.planner.RunInputs;
import org.rumbench.harness.plan.sizing.ExternalEngines;
import org.rumbench.result.Cell;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;

/// A stored run as the starting point of a resume or a rerun.
///
/// @param record its record
/// @param inputs what it was planned from
record RunOrigin(RunRecord record, RunInputs inputs) {
  /// Settings that may change without changing a cell. Plugins and traces are compared by their digests.
  static final Set<String> FREE_KEYS = Set.of(
      "run.repeats", "data.dir", "data.keep", "cluster.basePort", Plugins.PATH, "workload.trace", "workload.traceFile",
      Settings.HANG_SECONDS.name(), Settings.REPLACE_SECONDS.name(), Settings.SHARED_JVM.name());

  static RunOrigin of(StoredRun run) {
    Provenance provenance = run.record().provenance();
    if (!provenance.configuration().getOrDefault(Share.KEY, Share.ALL).equals(Share.ALL)) {
      throw new UserException(run.directory() + " is one driver's part of a run; start all drivers again");
    }
    if (!Set.copyOf(provenance.cellOrder()).equals(Set.copyOf(run.record().cells().stream().map(Cell::id).toList()))) {
      throw new UserException(run.directory() + " is corrupt: cellOrder does not match its cells; copy it again");
    }
    return new RunOrigin(run.record(), RunInputs.read(run.directory()));
  }

  static StoredRun load(Path directory) {
    try {
      return RunStore.load(directory);
    } catch (IOException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
  }

  /// Plans it again, with the user's `--set` and, if named, the user's experiment file.
  PlannedRun plan(Home home, @Nullable String experiment, Map<String, String> given) {
    Map<String, String> recorded = record.provenance().configuration();
    try {
      return inputs.plan(
          recorded, given, experiment == null ? null : PlannedRun.find(experiment, home.experiments(), given));
    } catch (UserException e) {
      throw new UserException(e.getMessage() + pluginHint(), e.exitStatus()).onOneLine();
    }
  }

  /// Advice to append to an error if the run had plugins that are not loaded now.
  String pluginHint() {
    String jars = record.provenance().configuration().get(Plugins.FILES);
    return jars == null || jars.equals(String.join(", ", Plugins.used()))
        ? ""
        : " (the run used " + jars.replaceAll(" sha256:\\w+", "") + "; load plugins with --plugins JAR, or with "
            + "rerun --with-plugins from an archive that carries them)";
  }

  /// What differs in a run that is about to start, each as `name recorded / now`.
  List<String> differences(Provenance now) {
    Provenance then = record.provenance();
    List<SetupDifference> all = new ArrayList<>(List.of(builds(now.commit())));
    all.addAll(SetupDifference.ofMachines(then, now));
    Set<String> keys = new TreeSet<>(then.configuration().keySet());
    // A default that only one build knows is part of that build.
    keys.retainAll(now.configuration().keySet());
    Stream.of(then, now).forEach(each -> keys.addAll(Objects.requireNonNullElse(each.explicitKeys(), List.of())));
    Stream.of(then, now).flatMap(each -> each.configuration().keySet().stream())
        .filter(key -> key.startsWith(KeyNames.YCSB_PREFIX)).forEach(keys::add);
    keys.addAll(List.of(Plugins.FILES, ExternalEngines.FILES));
    keys.removeIf(ExternalModule::namesFile);
    keys.removeAll(FREE_KEYS);
    if (now.configuration().getOrDefault(CommonRate.BASE, "0").matches("[0.]+")) {
      keys.remove(CommonRate.BASE); // It is not chosen yet.
    }
    keys.forEach(key -> all.add(new SetupDifference(
        key, then.configuration().getOrDefault(key, ""), now.configuration().getOrDefault(key, ""), false)));
    return words(all);
  }

  /// The differences in the build and the plugins alone, which are all that a simulation depends on.
  List<String> softwareDifferences(String commit) {
    String plugins = record.provenance().configuration().getOrDefault(Plugins.FILES, "");
    return words(List.of(
        builds(commit), new SetupDifference(Plugins.FILES, plugins, String.join(", ", Plugins.used()), false)));
  }

  private SetupDifference builds(String commit) {
    String core = BuildDigest.withoutOptionalModules();
    String build = core.equals(inputs.build()) ? core : BuildDigest.current();
    return record.provenance().commit().equals(commit)
        ? new SetupDifference("build", inputs.build(), build, false)
        : new SetupDifference("commit", record.provenance().commit(), commit, false);
  }

  private static List<String> words(List<SetupDifference> all) {
    return all.stream().filter(each -> !Objects.equals(each.base(), each.candidate()))
        .map(each -> each.words().replaceAll("\\b([0-9a-f]{12})[0-9a-f]{28,}", "$1")).toList();
  }
}
