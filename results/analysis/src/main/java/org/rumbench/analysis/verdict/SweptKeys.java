package org.rumbench.analysis.verdict;

import java.util.List;
import org.rumbench.analysis.metric.Ageings;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.result.Cell;
import org.rumbench.result.Goal;
import org.rumbench.result.RunRecord;

/// The swept keys of a run that its answer is about.
public final class SweptKeys {
  /// The entry of a run's configuration that lists the sweeps of its command line, separated by commas.
  public static final String OF_COMMAND = "sweep.keys";

  private SweptKeys() {}

  /// Those of the command line, which ask the user's own question under any experiment.
  public static List<String> ofCommand(RunRecord run) {
    List<String> names = List.of(run.provenance().configuration().getOrDefault(OF_COMMAND, "").split(",", -1));
    return varying(run).stream().filter(names::contains).toList();
  }

  /// All but the names of points.
  public static List<String> ofSweeps(RunRecord run) {
    return varying(run).stream().filter(key -> !key.equals(Goal.POINT)).toList();
  }

  /// Those of which the run has several values, with [Goal#POINT] for its named points.
  public static List<String> varying(RunRecord run) {
    return run.experiment().sweepKeys().stream().filter(key -> values(run, key).size() > 1).toList();
  }

  /// The keys of the run's sweep, without [Goal#POINT] if that names only its ageings.
  public static List<String> all(RunRecord run) {
    return run.experiment().sweepKeys().stream()
        .filter(key -> !key.equals(Goal.POINT) || !values(run, key).equals(List.of(""))).toList();
  }

  /// The values of a key at the run's workloads, in their order; an empty text for a point without the key.
  static List<String> values(RunRecord run, String key) {
    Ageings ageings = Ageings.of(run);
    return run.cells().stream().map(Cell::sweep).filter(point -> !ageings.isAt(point))
        .map(point -> point.getOrDefault(key, "")).distinct().toList();
  }

  public static boolean isRate(String key) {
    return key.matches("(.+\\.)?(rate|rateShare|commonShare)|rate\\.base");
  }

  /// Whether two points differ in the rate that they ask for.
  static boolean differInRate(CellSummary one, CellSummary other) {
    return one.sweep().entrySet().stream()
        .filter(each -> isRate(each.getKey()))
        .anyMatch(each -> !each.getValue().equals(other.sweep().get(each.getKey())));
  }
}
