package org.rumbench.analysis.answer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.text.Names;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.warning.RunWarnings;
import org.rumbench.analysis.warning.Warning;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;
import org.rumbench.result.Workload;

/// The second answer of a quickstart: the read tails of its designs, from the simulated run in its directory.
///
/// @param heading   the conditions of the simulation; empty without a table
/// @param sentences its findings, after what is missing from it
/// @param table     without columns if no design finished
public record TailSimulation(
    State state, String heading, List<String> sentences, ValueTable table, List<Warning> warnings) {
  /// The heading of the first answer, if the second has a table.
  public static final String MEASURED = "Measured on this machine";
  /// What is said of a simulation that has not started, or was killed.
  public static final String NO_RESULT = "The simulation of the tails has no result yet.";

  /// The study that a quickstart without a latency phase takes from its simulation.
  public static final String STUDY = "slow";

  private static final List<Metric> METRICS = List.of(Metric.READ_P99, Metric.READ_P999);
  private static final String LIMITS =
      "Compaction has no rate limit here. Larger nodes, or other assumptions about the disk, can change the tails of "
          + "an LSM tree severalfold.";

  /// How far the simulation has come.
  public enum State {
    FINISHED,
    /// A resume of the quickstart would finish it.
    RESUMABLE,
    /// It would fail again.
    FAILED
  }

  /// Empty unless a simulation belongs to the run.
  public static Optional<TailSimulation> of(StoredRun measured) {
    if (!measured.expectsSimulation()) {
      return Optional.empty();
    }
    String waiting = Unfinished.of(measured.record()).isPresent() ? " It runs once the measurement is finished." : "";
    try {
      return Optional.of(measured.simulation().map(simulated -> of(measured.record(), simulated.record()))
          .orElseGet(() -> without(measured, State.RESUMABLE, NO_RESULT + waiting)));
    } catch (IOException e) {
      return Optional.of(
          without(measured, State.FAILED, "The simulation of the tails cannot be read: " + e.getMessage()));
    }
  }

  private static TailSimulation without(StoredRun measured, State state, String sentence) {
    ValueTable none = ValueTable.empty(new Rivals(measured.record(), Rivals.Kind.NONE));
    return new TailSimulation(state, "", List.of(sentence), none, List.of());
  }

  private static TailSimulation of(RunRecord measured, RunRecord simulated) {
    Optional<Unfinished> unfinished = Unfinished.of(simulated);
    State state = unfinished.map(each -> each.isResumable() ? State.RESUMABLE : State.FAILED).orElse(State.FINISHED);
    List<String> sentences = new ArrayList<>();
    unfinished.ifPresent(each -> sentences.add(each.sentenceOn("The simulation of the tails")));
    unfinished.flatMap(Unfinished::firstFailure)
        .ifPresent(each -> sentences.add("The first failed cell is " + each + "."));
    Rivals rivals = new Rivals(simulated, Rivals.Kind.DESIGNS);
    if (simulated.cells().stream().noneMatch(Cell::isComplete)) {
      return new TailSimulation(state, "", sentences, ValueTable.empty(rivals), List.of());
    }
    List<String> leftOut = new ArrayList<>(measured.experiment().designs());
    leftOut.removeAll(simulated.experiment().designs());
    List<String> notes = leftOut.isEmpty()
        ? List.of(LIMITS)
        : List.of(LIMITS, "Left out, since an external engine cannot be simulated: " + Names.list(leftOut) + ".");
    ValueTable tails = DesignTable.of(rivals, METRICS);
    sentences.addAll(new FindingText(simulated).sentences(Findings.of(simulated, rivals, METRICS, tails)));
    RunWarnings warnings = new RunWarnings(simulated, METRICS);
    return new TailSimulation(state, heading(simulated), sentences, tails.withNotes(notes),
        Stream.of(warnings.ofMarks().stream(), warnings.ofVerdicts(tails.undecidedPairs()), warnings.ofShortPhases())
            .flatMap(each -> each).distinct().toList());
  }

  private static String heading(RunRecord run) {
    return "Simulated on busy cloud disks: " + setup(run) + ", " + rate(run);
  }

  /// The offered rate of a simulation, with its unit.
  public static String rate(RunRecord run) {
    double rate = Double.parseDouble(run.provenance().configuration().getOrDefault("run.rate", "0"));
    return String.format(Locale.ROOT, "%,.0f op/s", rate);
  }

  /// The replicas and the data of a simulation with a complete cell. Every node holds every record.
  public static String setup(RunRecord run) {
    Workload workload = run.cells().stream().filter(Cell::isComplete).findFirst().orElseThrow().workload();
    double recordBytes = workload.keyBytes() + workload.valueBytes();
    return "%s replicas, %s records, %s per node".formatted(run.provenance().configuration().get("cluster.replicas"),
        Units.dataSize(workload.valueBytes()), Units.dataSize(recordBytes * workload.records()));
  }

  /// Whether some design has a result.
  public boolean hasTable() {
    return !table.isEmpty();
  }

  /// The step after both parts, given that after the measured one. `directory` is null if it cannot be resumed.
  public Optional<NextStep> nextStep(RunRecord measured, Optional<NextStep> step, @Nullable String directory) {
    if (state == State.RESUMABLE && directory != null && Unfinished.of(measured).isEmpty()) {
      String command = Unfinished.resumeCommand(measured, directory);
      return Optional.of(new NextStep("to finish the simulation", command, "", Map.of()));
    }
    return hasTable() ? step.map(each -> each.afterSimulatedTails(measured)) : step;
  }
}
