package org.rumbench.result;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// How a run stores the variants of `--what-if`. A variant's cell has the sweep point of its default and one more key,
/// with its label. The default's cell is that of a run without variants.
public final class VariantCells {
  /// The key of the label in a cell's sweep point.
  public static final String KEY = "what-if";
  /// The key of the configuration that says why variants were skipped or cannot act, a clause to a line.
  public static final String NOTICES = KEY + "-notices";

  private VariantCells() {}

  /// Whether a sweep point is that of a variant.
  public static boolean isVariant(Map<String, String> sweep) {
    return sweep.containsKey(KEY);
  }

  /// The sweep point of the default.
  public static SortedMap<String, String> defaultPoint(SortedMap<String, String> sweep) {
    SortedMap<String, String> point = new TreeMap<>(sweep);
    point.remove(KEY);
    return point;
  }

  /// The key of the configuration that holds what applies a variant: arguments of `run`, or lines of an engine's own
  /// options file, separated by `; `. It holds `skipped` for a variant that cannot run.
  public static String recipeKey(String design, SortedMap<String, String> sweep) {
    return KEY + "." + Cell.idOf(design, sweep, 1).replaceFirst("_r1$", "");
  }

  /// How many variants the plan had for a default, with those that it skipped.
  public static long plannedCount(RunRecord run, String design, SortedMap<String, String> point) {
    SortedMap<String, String> sweep = new TreeMap<>(point);
    sweep.put(KEY, "");
    String key = recipeKey(design, sweep);
    int labelIndex = key.lastIndexOf("_" + KEY + "=") + KEY.length() + 2;
    return run.provenance().configuration().keySet().stream()
        .filter(each -> each.startsWith(key.substring(0, labelIndex)) && each.endsWith(key.substring(labelIndex)))
        .count();
  }

  /// Whether a key of the configuration is a [#recipeKey].
  public static boolean isRecipeKey(String key) {
    return key.startsWith(KEY + ".");
  }

  /// The run without its variants. It lacks as many of its planned cells as the whole run does. For display only: the
  /// digest of the returned record is not valid.
  public static RunRecord defaults(RunRecord run) {
    List<Cell> cells = run.cells().stream().filter(cell -> !isVariant(cell.sweep())).toList();
    if (cells.size() == run.cells().size()) {
      return run;
    }
    Integer planned = run.experiment().plannedCells();
    int finishedVariants =
        (int) run.cells().stream().filter(cell -> isVariant(cell.sweep()) && cell.isFinished()).count();
    Experiment experiment =
        planned == null ? run.experiment() : run.experiment().withPlannedCells(planned - finishedVariants);
    return new RunRecord(run.schemaVersion(), run.id(), run.provenance(), experiment, run.floor(), cells, "");
  }

  /// The same for a stored run.
  public static StoredRun defaults(StoredRun run) {
    RunRecord record = defaults(run.record());
    Set<String> ids = record.cells().stream().map(Cell::id).collect(Collectors.toSet());
    return new StoredRun(
        run.directory(), record, run.timeline().stream().filter(row -> ids.contains(row.cell())).toList());
  }
}
