package org.rumbench.report;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.recorded.PlanWords;
import org.rumbench.analysis.text.Names;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;
import org.rumbench.result.Workload;

/// What ran, in words: workload, data, memory and nodes. It stands below a report's question, and in the caption of
/// each exported figure.
///
/// What all points share is said as the plan said it. What differs between them is a range.
final class Subtitle {
  private final RunRecord run;
  private final List<Cell> cells;
  private final Optional<Metric> budget;
  /// Whether the cells only aged a store for others, of which alone the plan speaks.
  private final boolean isOfAgeing;
  private final boolean isOfAllPoints;

  Subtitle(RunRecord run) {
    this(run, run.cells());
  }

  /// Of some cells of the run.
  Subtitle(RunRecord run, List<Cell> drawn) {
    this.run = run;
    this.isOfAgeing = !drawn.isEmpty() && drawn.stream().allMatch(AgedStore::isAgeing)
        && run.cells().stream().anyMatch(AgedStore::isPrepared);
    this.cells = isOfAgeing ? drawn : workloadCells(drawn);
    this.isOfAllPoints = points(cells).containsAll(points(workloadCells(run.cells())));
    this.budget = MetricCatalogue.of(run).stream().filter(metric -> metric.key().equals("memory.budget")).findFirst();
  }

  private static List<Cell> workloadCells(List<Cell> cells) {
    return cells.stream().filter(cell -> !cell.phases().isEmpty() && !AgedStore.isAgeing(cell)).toList();
  }

  private static Set<Map<String, String>> points(List<Cell> cells) {
    return cells.stream().map(Cell::sweep).collect(Collectors.toSet());
  }

  /// The line of a page.
  String line() {
    return String.join(" · ", parts());
  }

  /// The same for a caption.
  String sentences() {
    return parts().stream().map(part -> Character.toUpperCase(part.charAt(0)) + part.substring(1) + ".")
        .collect(Collectors.joining(" "));
  }

  private List<String> parts() {
    if (isOfAgeing) {
      return List.of("100 % overwrites, unsynced, which aged the store", records(), memory(), targets());
    }
    return Stream.of(planned("workload").orElseGet(this::workloads) + ownMixes(),
        planned("records").orElseGet(this::records), memory(),
        planned("target").orElseGet(this::targets), chosenPoints()).filter(part -> !part.isEmpty()).toList();
  }

  /// The plan's line of that name, if one holds for all points.
  private Optional<String> planned(String name) {
    return plan().filter(line -> line.startsWith(name + ": ")).findFirst().map(line -> plain(name, line));
  }

  private Stream<String> plan() {
    return Objects.requireNonNullElse(run.experiment().plan(), List.<String>of()).stream();
  }

  private static String plain(String name, String line) {
    return PlanWords.plain(name + line.substring(line.indexOf(": "))).substring(name.length() + 2);
  }

  private String workloads() {
    List<String> mixes = plan().filter(line -> line.startsWith("workload at "))
        .map(line -> plain("workload", line)).distinct().toList();
    List<String> specs = cells.stream().map(cell -> cell.workload().spec()).distinct().sorted()
        .map(spec -> spec.matches("[a-f]") ? "YCSB " + spec.toUpperCase(Locale.ROOT) : spec).toList();
    if (mixes.size() == 1 || (mixes.size() > 1 && specs.size() == 1 && isOfAllPoints)) {
      return mixes.getFirst() + (mixes.size() == 1 ? "" : ", at the first point");
    }
    return specs.isEmpty()
        ? ""
        : "based on " + Names.list(specs).replaceAll("(?<=[A-F](,| and) )YCSB ", "") + countedMix();
  }

  /// The operations of one point among several, because the plan's line on it cannot be told from the others.
  private String countedMix() {
    Map<String, Long> counts = cells.stream().flatMap(cell -> cell.phases().stream()).filter(Phase::isMeasured)
        .flatMap(phase -> phase.operations().stream()).filter(count -> count.successful() > 0)
        .collect(Collectors.toMap(OperationCount::operation, OperationCount::successful, Long::sum, TreeMap::new));
    double total = counts.values().stream().mapToLong(Long::longValue).sum();
    if (isOfAllPoints || points(cells).size() > 1 || counts.isEmpty()) {
      return "";
    }
    return counts.entrySet().stream()
        .map(each -> Units.number(Math.rint(1e4 * each.getValue() / total) / 100) + " % "
            + each.getKey().toLowerCase(Locale.ROOT).replace('_', '-'))
        .collect(Collectors.joining(", ", ", with ", " counted"));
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

  private String targets() {
    List<Cell> clusters = cells.stream().filter(cell -> !cell.target().equals("engine")).toList();
    String single = clusters.size() < cells.size() ? "one engine without a cluster" : "";
    if (clusters.isEmpty()) {
      return single;
    }
    String nodes = range(clusters.stream().mapToDouble(this::nodes), Units::number);
    return (clusters.stream().allMatch(Cell::isSimulated) ? "a simulated cluster, " : "a cluster, ")
        + nodes + (nodes.equals("1") ? " node" : " nodes") + quorums(clusters)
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

  /// Empty if they may differ between the points.
  private String quorums(List<Cell> clusters) {
    boolean isUnknown = run.provenance().points() == null && run.provenance().configuration().entrySet().stream()
        .anyMatch(each -> each.getKey().matches("(point|alias)\\..*") && each.getValue().contains("cluster."));
    List<String> quorums = clusters.stream()
        .map(cell -> String.format(Locale.ROOT, ", N=%.0f R=%.0f W=%.0f", setting(cell, "cluster.replicas"),
            setting(cell, "cluster.readQuorum"), setting(cell, "cluster.writeQuorum")))
        .distinct().toList();
    return isUnknown || quorums.size() > 1 || quorums.getFirst().contains("=0")
        ? ""
        : PlanWords.plain(quorums.getFirst());
  }

  /// The question may name more points than were run or drawn.
  private String chosenPoints() {
    Set<Map<String, String>> points = points(cells);
    List<String> names = CellSummary.of(run).stream().filter(each -> !AgedStore.isAgeing(each.shown()))
        .filter(each -> isOfAllPoints || points.contains(each.sweep()))
        .map(CellSummary::pointName).distinct().toList();
    boolean areChosen = !isOfAllPoints || !run.provenance().configuration().getOrDefault("points", "").isBlank();
    return areChosen && !names.isEmpty() && names.size() <= Names.MAX_NAMED ? "only " + String.join(", ", names) : "";
  }

  /// 0 unless it is a number.
  private double setting(Cell cell, String key) {
    String text = run.provenance().configurationAt(cell.sweep()).getOrDefault(key, "");
    return SweepSection.isNumber(text) ? Double.parseDouble(text) : 0;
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
