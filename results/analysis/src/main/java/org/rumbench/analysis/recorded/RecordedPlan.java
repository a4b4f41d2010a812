package org.rumbench.analysis.recorded;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rumbench.result.Cell;
import org.rumbench.result.Goal;
import org.rumbench.result.ImportWarning;
import org.rumbench.result.PlanFacts;
import org.rumbench.result.PlannedSetup;
import org.rumbench.result.PlannedTrace;
import org.rumbench.result.RunRecord;
import org.rumbench.result.VariantCells;

/// The facts of a run's plan. An older record has only the lines of its plan, from which this class takes them.
///
/// The patterns are the wording of the releases that stored no facts. They do not follow a change in today's wording.
public final class RecordedPlan {
  private static final String SERIAL_WRITES =
      "client threads write one at a time, so RocksDB's write groups and concurrent inserts are not used";
  /// In a run with several traces, the line on a trace names its points.
  private static final Pattern TRACE =
      Pattern.compile("trace(?: at (?<points>.+))?: [^:]+ format, (?<operations>[0-9,]+) operations on .*");
  private static final Pattern IMPORT_WARNING =
      Pattern.compile("warning of the import(?: at (?<points>.+?))?: (?<text>.*)", Pattern.DOTALL);
  private static final Pattern NAMED = Pattern.compile("[a-z]+(?: at (?<points>.+?))?: (?<text>.*)");
  /// An option of the disk or of an engine on the command line, unless it names a file.
  private static final Pattern SETTING = Pattern.compile(" --set '?((?:device|engine)\\.[\\w.*-]+=[\\w.]+)'?(?= |$)");
  private static final Pattern HISTORY = Pattern.compile("notice: (resumed|rerun of) ");

  private RecordedPlan() {}

  /// The stored facts, or else those that the lines give. A record without a plan has empty ones.
  public static PlanFacts facts(RunRecord run) {
    PlanFacts stored = run.experiment().planFacts();
    if (stored != null) {
      return stored;
    }
    List<String> lines = Objects.requireNonNullElse(run.experiment().plan(), List.of());
    return new PlanFacts(
        lines.stream().anyMatch(line -> line.endsWith(SERIAL_WRITES)),
        traces(run, lines),
        importWarnings(lines),
        lines.stream().filter(line -> HISTORY.matcher(line).lookingAt()).toList(), null);
  }

  /// The conditions of the points of some cells; empty unless the plan gives those of each.
  public static List<PlannedSetup> setups(RunRecord run, List<Cell> cells) {
    List<SortedMap<String, String>> points = cells.stream().map(RecordedPlan::point).distinct().toList();
    List<PlannedSetup> stored = Optional.ofNullable(run.experiment().planFacts()).map(PlanFacts::setups).orElse(null);
    List<PlannedSetup> setups = stored == null
        ? points.stream().map(point -> setup(run, point)).toList()
        : stored.stream().filter(setup -> points.contains(setup.sweep())).toList();
    return setups.size() == points.size() ? setups : List.of();
  }

  private static PlannedSetup setup(RunRecord run, SortedMap<String, String> point) {
    List<String> settings =
        SETTING.matcher(run.provenance().commandLine()).results().map(found -> found.group(1)).toList();
    return new PlannedSetup(point, clauses(text(run, "workload", point), "; "), text(run, "records", point),
        clauses(text(run, "target", point), ", "), settings);
  }

  /// Empty if no line of that name holds at the point.
  private static String text(RunRecord run, String name, SortedMap<String, String> point) {
    return Objects.requireNonNullElse(run.experiment().plan(), List.<String>of()).stream()
        .filter(line -> line.startsWith(name)).map(NAMED::matcher).filter(Matcher::matches)
        .filter(line -> line.group("points") == null || isAmong(point, line.group("points")))
        .map(line -> PlanWords.plain(name + ": " + line.group("text")).substring(name.length() + 2))
        .findFirst().orElse("");
  }

  private static List<String> clauses(String text, String separator) {
    return text.isEmpty() ? List.of() : List.of(text.split(separator, -1));
  }

  private static List<PlannedTrace> traces(RunRecord run, List<String> lines) {
    return run.cells().stream().map(RecordedPlan::point).distinct()
        .flatMap(point -> trace(point, lines).stream())
        .toList();
  }

  /// A plan lists no variants.
  private static SortedMap<String, String> point(Cell cell) {
    SortedMap<String, String> point = new TreeMap<>(cell.sweep());
    point.remove(VariantCells.KEY);
    return point;
  }

  private static Optional<PlannedTrace> trace(SortedMap<String, String> point, List<String> lines) {
    return lines.stream().map(TRACE::matcher).filter(Matcher::matches)
        .filter(line -> line.group("points") == null || isAmong(point, line.group("points")))
        .map(line -> new PlannedTrace(point, Long.parseLong(line.group("operations").replace(",", ""))))
        .findFirst();
  }

  /// A plan names a point by all its keys, or by the one that decides the line.
  private static boolean isAmong(Map<String, String> sweep, String points) {
    List<String> parts = sweep.entrySet().stream()
        .map(each -> each.getKey().equals(Goal.POINT) ? each.getValue() : each.getKey() + "=" + each.getValue())
        .toList();
    return Stream.concat(Stream.of(String.join(" ", parts)), parts.stream())
        .anyMatch(name -> (", " + points + ", ").contains(", " + name + ", "));
  }

  private static List<ImportWarning> importWarnings(List<String> lines) {
    return lines.stream().map(IMPORT_WARNING::matcher).filter(Matcher::matches)
        .map(line -> new ImportWarning(Objects.requireNonNullElse(line.group("points"), ""), line.group("text")))
        .toList();
  }
}
