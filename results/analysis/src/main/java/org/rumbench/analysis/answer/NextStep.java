package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.compare.SetupDifference;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.text.Groups;
import org.rumbench.analysis.text.Names;
import org.rumbench.analysis.text.ShellWords;
import org.rumbench.analysis.warning.CpuContention;
import org.rumbench.analysis.warning.Remedies;
import org.rumbench.analysis.warning.Remedy;
import org.rumbench.analysis.warning.RunWarnings;
import org.rumbench.analysis.warning.Warning;
import org.rumbench.result.Cell;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunRecord;
import org.rumbench.result.VariantCells;

/// The one command that a run's first screen suggests. A wrong value comes before an undecided pair.
///
/// @param purpose    words that follow "Next,"
/// @param command    the whole command
/// @param experiment the built-in experiment that it runs; empty if it adds to the run's own command
/// @param settings   those of its options that the run's own command lacks
public record NextStep(String purpose, String command, String experiment, Map<String, String> settings) {
  static final String RESUME = "./rumbench run --resume ";
  private static final String TO_MEASURE = "to measure on this machine's own disk";

  /// Empty if nothing is in doubt, or if no option of the run's command would help. A resume names the run by its id.
  public static Optional<NextStep> of(RunRecord run, RunAnswer answer) {
    return of(run, answer, run.id());
  }

  /// The same for a run whose `directory` is known. It is null for a copy that cannot be resumed.
  public static Optional<NextStep> of(RunRecord whole, RunAnswer answer, @Nullable String directory) {
    Optional<Unfinished> unfinished = Unfinished.of(whole);
    if (unfinished.isPresent()) {
      return unfinished.get().nextStep(directory);
    }
    RunRecord run = VariantCells.defaults(whole);
    if (!isRepeatable(run)) {
      return Optional.empty();
    }
    Optional<NextStep> tails = UndecidedTails.sentence(run, answer.table()).flatMap(_ -> TailStep.of(run))
        .map(command -> toTails("to compare the tails on a modelled cloud disk", command));
    // A longer run on this machine would hardly separate the tails either.
    List<Warning> warnings = answer.warnings().stream()
        .filter(each -> !each.summary().equals(CpuContention.SUMMARY))
        .filter(each -> tails.isEmpty() || !each.isOfTimings())
        .sorted(Comparator.comparing(Warning::group)).toList();
    return warnings.stream().flatMap(each -> lifting(run, each, warnings).stream()).findFirst()
        .or(() -> tails)
        .or(() -> undecided(run, answer.table()).stream().filter(Undecided::isWhole)
            .flatMap(each -> adding(run, "to decide " + each.noun, each.remedy).stream()).findFirst());
  }

  static boolean isRepeatable(RunRecord run) {
    return run.provenance().commandLine().matches("(?s)\\./rumbench (run|rerun) .*");
  }

  /// The remedies of warnings with one summary are taken together, or the command would end with that summary again.
  private static Optional<NextStep> lifting(RunRecord run, Warning warning, List<Warning> all) {
    if (warning.remedy().equals(Remedy.IDLE_MACHINE)) {
      return Optional.of(new NextStep("on an idle machine", run.provenance().commandLine(), "", Map.of()));
    }
    if (warning.remedy().equals(Remedy.OTHER_MEASURED)) {
      return Optional.of(toMeasuredTails(run));
    }
    Remedy merged = Remedy.merged(all.stream()
        .filter(each -> each.group() == warning.group() && each.summary().equals(warning.summary()))
        .map(Warning::remedy).toList());
    String purpose = merged.equals(Remedy.MEASURED) ? TO_MEASURE : warning.group().purpose(warning.summary());
    return adding(run, purpose, merged);
  }

  /// With the designs, records and memory of a run, and what was set of its workload, cluster and engines.
  private static NextStep toMeasuredTails(RunRecord run) {
    Map<String, String> settings = TailCommand.conditions(run.provenance().configuration());
    settings.keySet().retainAll(Objects.requireNonNullElse(run.provenance().explicitKeys(), List.of()));
    settings.entrySet().removeIf(each -> each.getKey().matches("(device|ladder|cpu|link)(\\..*)?")
        || each.getValue().contains(SetupDifference.REDACTED) || each.getValue().contains(Provenance.BETWEEN_VALUES));
    settings.putAll(TailStep.ofDesigns(run).settings());
    Cell first = run.cells().getFirst();
    settings.put("workload.records", Long.toString(first.workload().records()));
    settings.put("memory.budgetMiB",
        run.provenance().configurationAt(first.sweep()).getOrDefault("memory.budgetMiB", "0"));
    settings.put("storage", "direct-reads");
    String options = settings.entrySet().stream()
        .map(each -> " --set " + ShellWords.quoted(each.getKey() + "=" + each.getValue()))
        .collect(Collectors.joining());
    String experiment = Remedy.MEASURED_TAILS;
    return new NextStep(TO_MEASURE, "./rumbench run " + experiment + options, experiment, settings);
  }

  private static Optional<NextStep> adding(RunRecord run, String purpose, Remedy remedy) {
    return Optional.of(new NextStep(purpose, remedy.addedTo(run.provenance().commandLine()), "", remedy.settings()))
        .filter(_ -> !remedy.settings().isEmpty());
  }

  private static NextStep toTails(String purpose, TailCommand command) {
    return new NextStep(purpose, command.text(), TailCommand.EXPERIMENT, command.written());
  }

  /// A metric with pairs that more data may decide.
  ///
  /// @param isWhole whether none of its pairs is decided
  private record Undecided(String noun, Remedy remedy, boolean isWhole) {}

  private static List<Undecided> undecided(RunRecord run, ValueTable table) {
    List<Undecided> all = new ArrayList<>();
    for (Metric metric : table.metrics()) {
      List<Remedy> remedies = table.undecidedPairs().filter(pair -> pair.metric().equals(metric))
          .filter(RunWarnings::needsMoreData).map(new Remedies(run)::narrower).toList();
      boolean isWhole = table.ranked().flatMap(value -> value.verdicts().stream())
          .noneMatch(pair -> pair.metric().equals(metric) && pair.isDecided());
      if (!remedies.isEmpty()) {
        all.add(new Undecided(Headlines.noun(metric), Remedy.merged(remedies), isWhole));
      }
    }
    return all;
  }

  /// Every remedy of a run, for its details: those of the warnings, and then those of the undecided pairs.
  public static List<String> alternatives(RunRecord run, RunAnswer answer) {
    Stream<String> ofPairs = Groups.grouped(undecided(run, answer.table()), each -> each.remedy.text())
        .entrySet().stream().map(each -> "Some pairs are undecided in %s (%s)."
            .formatted(Names.list(each.getValue().stream().map(Undecided::noun).toList()), each.getKey()));
    return Stream.concat(Warning.lines(answer.warnings()).stream(), ofPairs).toList();
  }

  /// The same step after a run that has compared the tails in a simulation already. It goes on with that one's
  /// conditions.
  NextStep afterSimulatedTails(RunRecord measured) {
    return experiment.equals(TailCommand.EXPERIMENT)
        ? toTails("for each design's throughput, and its tails with a rate limit", TailStep.ofDesigns(measured))
        : this;
  }

  /// Whether it continues the run instead of starting a new one.
  public boolean isResume() {
    return command.startsWith(RESUME);
  }

  /// The words before the command. `duration` is empty where nobody has planned it. A resume has none.
  public String lead(String duration) {
    if (isResume()) {
      return "Next, " + purpose + ":";
    }
    return "Next, " + purpose + (duration.isEmpty() ? " (--plan gives the duration):" : " (about " + duration + "):");
  }
}
