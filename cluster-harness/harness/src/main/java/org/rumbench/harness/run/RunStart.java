package org.rumbench.harness.run;

import java.io.IOException;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.BuildDigest;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.planner.RunInputs;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.result.Cell;
import org.rumbench.result.PointValues;
import org.rumbench.result.Provenance;
import org.rumbench.result.StoredRun;

/// What a run starts from: an experiment, a run to resume, or a run to repeat. Making one writes nothing.
///
/// @param planned     its plan
/// @param startTime   when it first began
/// @param commandLine the command to record
/// @param rates       the offered rates that it takes from an earlier run
/// @param notices     lines to print and record after the plan
/// @param origin      the run that it resumes or repeats
/// @param checkpoint  the state that it resumes
/// @param hasTails    whether the simulation of [QuickstartTails] belongs to it
record RunStart(
    PlannedRun planned, String startTime, String commandLine, RecordedRates rates, List<String> notices,
    @Nullable RunOrigin origin, @Nullable Checkpoint checkpoint, boolean hasTails) {
  private static final String RERUN = "notice: rerun of ";
  private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{7,64}");
  private static final String REPEATS = "run.repeats";

  /// Without `simulatesTails`, the quickstart measures its tails.
  static RunStart of(
      Home home, String experiment, Map<String, String> given, String commandLine, boolean simulatesTails) {
    PlannedRun whole = PlannedRun.of(experiment, home.experiments(), given);
    Optional<PlannedRun> part = simulatesTails && experiment.equals(QuickstartTails.QUICKSTART)
        ? QuickstartTails.measuredPart(whole)
        : Optional.empty();
    return new RunStart(
        part.orElse(whole), now(), commandLine, RecordedRates.NONE, List.of(), null, null, part.isPresent());
  }

  static RunStart resume(Home home, String run, @Nullable String named, Map<String, String> given)
      throws IOException {
    Checkpoint checkpoint = Checkpoint.find(run, home.runs());
    // Such a run has stored its measured part, which differs from the built-in file.
    String experiment = checkpoint.run().expectsSimulation() && QuickstartTails.QUICKSTART.equals(named) ? null : named;
    RunOrigin origin = RunOrigin.of(checkpoint.run());
    PlannedRun planned = origin.plan(home, experiment, given);
    given.forEach((key, text) -> {
      if (!RunOrigin.FREE_KEYS.contains(key) && !origin.inputs().allows(planned, key, text)) {
        throw new UserException("--set " + key + ": a resumed run keeps its settings; leave it out, or use rerun");
      }
    });
    if (experiment != null && !origin.inputs().hasFilesOf(planned)) {
      throw new UserException(experiment + ", its workload or its trace differs from the run's " + RunInputs.FILE
          + "; undo the change, or resume without naming it");
    }
    checkpoint.checkCoveredBy(planned.plan());
    Provenance first = origin.record().provenance();
    int repeats = planned.plan().base().intOf(REPEATS);
    String added = repeats == origin.record().experiment().repeats() ? "" : " --set " + REPEATS + "=" + repeats;
    return new RunStart(planned, first.startTime(), first.commandLine() + added,
        new RecordedRates(origin.inputs().rates()), checkpoint.notices(planned.plan(), now().replaceFirst("\\.\\d+", "")),
        origin, checkpoint, checkpoint.run().expectsSimulation());
  }

  static RunStart rerun(
      Home home, StoredRun run, @Nullable String experiment, Map<String, String> given, String commandLine) {
    RunOrigin origin = RunOrigin.of(run);
    PlannedRun planned = origin.plan(home, experiment, given);
    RecordedRates rates = given.keySet().stream().anyMatch(RecordedRates::isOverriddenBy)
        ? RecordedRates.NONE
        : new RecordedRates(origin.inputs().rates()).withChoicesOf(planned.plan(), run.record());
    String notice = RERUN + run.record().id()
        + (rates.texts().isEmpty() ? "" : "; offered rates follow from that run's throughput, not from this one's");
    if (experiment != null && !origin.inputs().hasFilesOf(planned)) {
      notice += "; the experiment file, a workload or a trace differs";
    }
    if (!given.containsKey(MemoryBudget.KEY)) {
      notice += changedBudget(planned.plan(), run.record().provenance()).orElse("");
    }
    List<String> notices = new ArrayList<>(List.of(notice));
    exactRepeat(run.record().provenance(), home.source()).ifPresent(notices::add);
    boolean hasTails = run.hasOnlySimulatedTails() && experiment == null && QuickstartTails.suits(given);
    if (run.hasOnlySimulatedTails() && !hasTails) {
      notices.add("notice: this rerun has no tails, since the quickstart's simulation would not have its settings");
    }
    return new RunStart(planned, now(), commandLine, rates, notices, origin, null, hasTails);
  }

  private static Optional<String> exactRepeat(Provenance recorded, Home.Source source) {
    if (recorded.commit().equals(source.commit()) || !COMMIT.matcher(recorded.commit()).matches()) {
      return Optional.empty();
    }
    return Optional.of("notice: this build plans the run by its own rules; to repeat it exactly, check out "
        + recorded.commit() + (recorded.isDirty() ? " and restore the run's uncommitted changes" : ""));
  }

  /// An automatic budget follows the designs that run, and a record cannot pin one that differs by point.
  private static Optional<String> changedBudget(ExperimentPlan plan, Provenance recorded) {
    for (PlannedCell cell : plan.cells()) {
      String before = recordedBudget(cell, recorded);
      String now = cell.configuration().text(MemoryBudget.KEY);
      if (before != null && !before.equals(now)) {
        String point = cell.sweep().isEmpty() ? "" : " at " + Cell.pointName(cell.sweep());
        return Optional.of("; its memory budget" + point + " was " + before + " MiB, and is now " + now
            + "; set " + MemoryBudget.KEY + " to choose it");
      }
    }
    return Optional.empty();
  }

  /// Null for a point that the record lacks, or whose settings it does not have.
  private static @Nullable String recordedBudget(PlannedCell cell, Provenance recorded) {
    String shared = recorded.configuration().get(MemoryBudget.KEY);
    for (PointValues point : Objects.requireNonNullElse(recorded.points(), List.<PointValues>of())) {
      if (point.sweep().equals(cell.sweep())) {
        return point.settings().getOrDefault(MemoryBudget.KEY, shared);
      }
    }
    return cell.sweep().isEmpty() ? shared : null;
  }

  private static String now() {
    return ZonedDateTime.now(ZoneId.systemDefault()).format(DateTimeFormatter.ISO_OFFSET_DATE_TIME);
  }

  ExperimentPlan plan() {
    return planned.plan();
  }

  /// The content of [RunInputs#FILE].
  String inputs() {
    return origin != null && checkpoint != null
        ? origin.inputs().textWith(REPEATS, plan().base().text(REPEATS))
        : RunInputs.text(planned, buildDigest(), rates.texts());
  }

  private String buildDigest() {
    boolean usesOptionalModule = planned.plan().cells().stream().anyMatch(cell ->
        cell.configuration().target().isExternal() || Engines.named(cell.design(), cell.configuration()).isOutside());
    return usesOptionalModule ? BuildDigest.current() : BuildDigest.withoutOptionalModules();
  }

  /// Lines on how this run differs from the one that it repeats. A resumed run that differs is refused.
  List<String> compareSetup(Provenance now) {
    if (origin == null) {
      return List.of();
    }
    List<String> differences = origin.differences(now);
    refuseResumeWith(differences);
    return differences.isEmpty()
        ? List.of("setup: the recorded build, machine, plugins and settings")
        : differences.stream().map(each -> "differs (recorded / now): " + each).toList();
  }

  /// Refuses to add a simulation to a measured run that had another build or other plugins.
  void requireSameSoftware(Home.Source source) {
    refuseResumeWith(Objects.requireNonNull(origin).softwareDifferences(source.commit()));
  }

  private void refuseResumeWith(List<String> differences) {
    if (origin != null && checkpoint != null && !differences.isEmpty()) {
      throw new UserException("cannot resume " + checkpoint.target() + " with another setup (recorded / now): "
          + String.join("; ", differences) + "; restore it"
          + (differences.stream().anyMatch(each -> each.startsWith("file system")) ? " (--set data.dir=DIR)" : "")
          + origin.pluginHint() + ", or start a new run").onOneLine();
    }
  }
}
