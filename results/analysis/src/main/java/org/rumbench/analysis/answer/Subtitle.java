package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.recorded.RecordedPlan;
import org.rumbench.analysis.text.Groups;
import org.rumbench.analysis.text.Names;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.Phase;
import org.rumbench.result.PlannedSetup;
import org.rumbench.result.RunRecord;
import org.rumbench.result.Workload;

/// What ran, in words: workload, data, memory and nodes. It stands below a report's question, and in the caption of
/// each exported table and figure.
///
/// It speaks only of the given cells. What their points share is said once, and then what differs between them.
public final class Subtitle {
  /// More groups of points than this are not named.
  private static final int MAX_GROUPS = 3;
  private static final int MAX_CLAUSES = 12;

  private final RunRecord run;
  private final List<Cell> cells;
  private final List<PlannedSetup> setups;
  private final Map<Map<String, String>, String> pointNames = new LinkedHashMap<>();
  private final Optional<Metric> budget;
  /// Whether the cells only aged a store for others, of which alone the plan speaks.
  private final boolean isOfAgeing;
  private final boolean isOfAllPoints;

  public Subtitle(RunRecord run) {
    this(run, run.cells());
  }

  /// Of some cells of the run.
  public Subtitle(RunRecord run, List<Cell> drawn) {
    this.run = run;
    this.isOfAgeing = !drawn.isEmpty() && drawn.stream().allMatch(AgedStore::isAgeing)
        && run.cells().stream().anyMatch(AgedStore::isPrepared);
    this.cells = isOfAgeing ? drawn : workloadCells(drawn);
    this.isOfAllPoints = points(cells).containsAll(points(workloadCells(run.cells())));
    this.setups = isOfAgeing ? List.of() : RecordedPlan.setups(run, cells);
    CellSummary.of(run).stream().filter(each -> !AgedStore.isAgeing(each.shown()))
        .forEach(each -> pointNames.put(each.sweep(), each.pointName()));
    this.budget = MetricCatalogue.of(run).stream().filter(metric -> metric.key().equals("memory.budget")).findFirst();
  }

  private static List<Cell> workloadCells(List<Cell> cells) {
    return cells.stream().filter(cell -> !cell.phases().isEmpty() && !AgedStore.isAgeing(cell)).toList();
  }

  private static Set<Map<String, String>> points(List<Cell> cells) {
    return cells.stream().map(Cell::sweep).collect(Collectors.toSet());
  }

  /// The line of a page.
  public String line() {
    return String.join(" · ", parts(true));
  }

  /// The same for the caption of a figure.
  public String sentences() {
    return sentences(parts(true));
  }

  /// The same for a table, whose notes say whether updates are blind.
  public String ofTable() {
    return sentences(parts(false));
  }

  /// Only the cluster and the changed settings, for a table whose rows name the workloads.
  public String ofSystem() {
    return sentences(Stream.of(target(), settings()).filter(part -> !part.isEmpty()).toList());
  }

  private static String sentences(List<String> parts) {
    return parts.stream().map(part -> Character.toUpperCase(part.charAt(0)) + part.substring(1) + ".")
        .collect(Collectors.joining(" "));
  }

  private List<String> parts(boolean namesBlindUpdates) {
    if (isOfAgeing) {
      return Stream.of("100 % overwrites, unsynced, which aged the store", records(), memory(), targets(), options())
          .filter(part -> !part.isEmpty()).toList();
    }
    List<String> planned = setups.stream().map(PlannedSetup::records).distinct().toList();
    String records = planned.size() == 1 && !planned.getFirst().isEmpty() ? planned.getFirst() : records();
    return Stream.of(workload(namesBlindUpdates) + ownMixes(), records, memory(), target(), settings(), chosenPoints())
        .filter(part -> !part.isEmpty()).toList();
  }

  private String workload(boolean namesBlindUpdates) {
    List<String> specs = specs();
    if (specs.size() <= 1 && isPlanned(PlannedSetup::workload)) {
      return described(setup -> setup.workload().stream()
          .filter(clause -> namesBlindUpdates || !clause.equals(PlannedSetup.BLIND_UPDATES)).toList(), "; ");
    }
    return specs.isEmpty() ? "" : "based on " + Names.list(specs).replaceAll("(?<=[A-F](,| and) )YCSB ", "");
  }

  private List<String> specs() {
    return cells.stream()
        .filter(cell -> !"true".equals(run.provenance().configurationAt(cell.sweep()).get("workload.loadOnly")))
        .map(cell -> cell.workload().spec()).distinct().sorted()
        .map(spec -> spec.matches("[a-f]") ? "YCSB " + spec.toUpperCase(Locale.ROOT) : spec).toList();
  }

  private String target() {
    return isPlanned(PlannedSetup::target) ? described(PlannedSetup::target, ", ") : targets();
  }

  private String settings() {
    String settings = described(PlannedSetup::settings, ", ");
    return settings.isEmpty() ? "" : "settings: " + settings;
  }

  /// The engine options that all workloads of the run have, and so their ageing too.
  private String options() {
    List<PlannedSetup> all = RecordedPlan.setups(run, workloadCells(run.cells()));
    String options = all.stream().limit(1).flatMap(setup -> setup.settings().stream())
        .filter(each -> each.startsWith("engine.") && all.stream().allMatch(setup -> setup.settings().contains(each)))
        .collect(Collectors.joining(", "));
    return options.isEmpty() ? "" : "settings: " + options;
  }

  private boolean isPlanned(Function<PlannedSetup, List<String>> clauses) {
    return !setups.isEmpty() && setups.stream().map(clauses).noneMatch(List::isEmpty);
  }

  /// The clauses that all points share, and then the others with the points at which they hold.
  private String described(Function<PlannedSetup, List<String>> clauses, String separator) {
    Map<Boolean, List<String>> byShared = setups.stream().map(clauses).flatMap(List::stream).distinct()
        .collect(Collectors.partitioningBy(
            clause -> setups.stream().allMatch(setup -> clauses.apply(setup).contains(clause))));
    List<String> differing = byShared.getOrDefault(false, List.of());
    Map<String, List<PlannedSetup>> groups = Groups.grouped(setups,
        setup -> clauses.apply(setup).stream().filter(differing::contains).collect(Collectors.joining(", ")));
    groups.remove("");
    List<String> parts = new ArrayList<>(List.of(String.join(separator, byShared.getOrDefault(true, List.of()))));
    if (groups.size() <= MAX_GROUPS) {
      groups.forEach((own, points) -> parts.add(own + " for " + names(points)));
    } else {
      // Clauses in the same place of their lists are alternatives.
      Map<Integer, List<String>> byPlace = differing.stream().limit(MAX_CLAUSES).collect(Collectors.groupingBy(
          clause -> setups.stream().mapToInt(setup -> clauses.apply(setup).indexOf(clause)).max().orElseThrow(),
          TreeMap::new, Collectors.toList()));
      parts.add(byPlace.values().stream().map(each -> String.join(" or ", each))
          .collect(Collectors.joining(", ", "depending on the point, ", ""))
          + (differing.size() > MAX_CLAUSES ? " and more" : ""));
    }
    return parts.stream().filter(part -> !part.isEmpty()).collect(Collectors.joining("; "));
  }

  /// A label may have commas, and is then quoted.
  private String names(List<PlannedSetup> points) {
    return points.size() > Names.MAX_NAMED
        ? points.size() + " of " + setups.size() + " points"
        : Names.list(points.stream().map(point -> pointNames.getOrDefault(point.sweep(), ""))
            .map(name -> name.contains(",") ? "'" + name + "'" : name).toList());
  }

  /// The phases that do not run the workload's operations.
  private String ownMixes() {
    return cells.stream().flatMap(cell -> cell.phases().stream().filter(Phase::isMeasured).flatMap(phase ->
            Stream.ofNullable(run.provenance().configurationAt(cell.sweep()).get(phase.name() + ".mix"))
                .filter(mix -> !mix.equals("workload")).map(mix -> "; phase " + phase.name() + " has the mix " + mix)))
        .distinct().collect(Collectors.joining());
  }

  private String records() {
    return cells.isEmpty() ? "" : "%s records of %s B; %s with keys".formatted(
        range(Workload::records, Units::number), range(Workload::valueBytes, Units::number),
        range(each -> (double) each.records() * (each.keyBytes() + each.valueBytes()), Units::dataSize));
  }

  private String memory() {
    String budgets = range(cells.stream().mapToDouble(this::budgetMebibytes).filter(each -> each > 0), Units::number);
    if (budgets.isEmpty()) {
      return cells.isEmpty() ? "" : "no memory budget";
    }
    List<String> unbound = cells.stream().filter(Cell::lacksMemory).map(Cell::design).distinct().toList();
    return budgets + " MiB of memory per node"
        + (cells.stream().anyMatch(cell -> budgetMebibytes(cell) == 0) ? ", where it is limited" : "")
        + (unbound.isEmpty() ? "" : ", except for " + Names.list(unbound));
  }

  /// The cell's own comes first, because older runs did not store the settings of each point.
  private double budgetMebibytes(Cell cell) {
    return budget.map(metric -> metric.of(cell)).orElse(OptionalDouble.empty())
        .orElseGet(() -> setting(cell, "memory.budgetMiB"));
  }

  /// What the cells themselves say, for a record whose plan does not.
  private String targets() {
    List<Cell> clusters = cells.stream().filter(cell -> !cell.target().equals("engine")).toList();
    String single = clusters.size() < cells.size() ? "one engine without a cluster" : "";
    if (clusters.isEmpty()) {
      return single;
    }
    String nodes = range(clusters.stream().mapToDouble(this::nodes), Units::number);
    return (clusters.stream().allMatch(Cell::isSimulated) ? "a simulated cluster, " : "a cluster, ")
        + nodes + (nodes.equals("1") ? " node" : " nodes")
        + (single.isEmpty() ? "" : ", or " + single);
  }

  /// Those that the cell began with.
  private double nodes(Cell cell) {
    List<String> windows =
        cell.ledger().stream().filter(each -> each.layer() == Layer.ENGINE).map(LedgerSection::window).toList();
    return windows.isEmpty()
        ? setting(cell, "cluster.nodes")
        : (double) windows.stream().filter(windows.getFirst()::equals).count();
  }

  /// The question may name more points than were run or drawn.
  private String chosenPoints() {
    Set<Map<String, String>> points = points(cells);
    List<String> names = pointNames.entrySet().stream().filter(each -> isOfAllPoints || points.contains(each.getKey()))
        .map(Map.Entry::getValue).toList();
    if (specs().containsAll(names)) {
      return "";
    }
    boolean areChosen = !isOfAllPoints || !run.provenance().configuration().getOrDefault("points", "").isBlank();
    return areChosen && !names.isEmpty() && names.size() <= Names.MAX_NAMED ? "only " + String.join(", ", names) : "";
  }

  /// 0 unless it is a number.
  private double setting(Cell cell, String key) {
    String text = run.provenance().configurationAt(cell.sweep()).getOrDefault(key, "");
    return text.matches("[0-9]+(\\.[0-9]+)?") ? Double.parseDouble(text) : 0;
  }

  private String range(ToDoubleFunction<Workload> value, DoubleFunction<String> format) {
    return range(cells.stream().map(Cell::workload).mapToDouble(value), format);
  }

  /// Empty without values.
  private static String range(DoubleStream values, DoubleFunction<String> format) {
    DoubleSummaryStatistics all = values.summaryStatistics();
    return all.getCount() == 0
        ? ""
        : DoubleStream.of(all.getMin(), all.getMax()).mapToObj(format).distinct().collect(Collectors.joining(" to "));
  }
}
