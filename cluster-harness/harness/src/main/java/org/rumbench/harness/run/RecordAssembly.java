package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.NetCpuTime;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.machine.OutsideOptions;
import org.rumbench.harness.machine.Redaction;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.CommandSweep;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.ExplicitKeys;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.sizing.ExternalEngines;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.result.CacheState;
import org.rumbench.result.Cell;
import org.rumbench.result.Experiment;
import org.rumbench.result.Floor;
import org.rumbench.result.Goal;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Phase;
import org.rumbench.result.PlanFacts;
import org.rumbench.result.PointValues;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunRecord;

/// Puts what a flow has measured together into the record of a run: provenance and floor around the cells.
final class RecordAssembly {
  private final ExperimentPlan plan;
  /// As of the start, since the free disk space, on which they depend, changes.
  private final List<String> planLines;
  private final PlanFacts planFacts;
  private final String id;
  private final Machine machine;
  private final String startTime;
  private final String commandLine;
  private final List<String> explicitKeys;
  private final Map<String, String> varied;
  private final List<PointValues> points;
  private final List<String> notices;
  /// As of the start, like the engines' files, since either may be replaced during the run.
  private final List<String> plugins = Plugins.used();
  private final String engineFiles;
  private final List<String> hosts;
  private final SortedMap<String, String> labels;

  /// `notices` are recorded after the plan.
  RecordAssembly(
      PlannedRun run, String id, Machine machine, String startTime, String commandLine, List<String> notices, List<String> hosts) {
    this.hosts = List.copyOf(hosts);
    this.plan = run.plan();
    this.planLines = PlanText.lines(plan);
    this.planFacts = PlanText.facts(run, notices);
    this.labels = plan.labels();
    this.id = id;
    this.machine = machine;
    this.startTime = startTime;
    this.explicitKeys = ExplicitKeys.of(plan, run.given());
    this.varied = CommandSweep.variedSettings(plan);
    this.points = points(plan, varied.keySet());
    String redacted = commandLine;
    for (String key : explicitKeys) {
      redacted = plan.experiment().isSecret(key) ? Redaction.commandLine(redacted, key) : redacted;
    }
    this.commandLine = redacted;
    this.notices = List.copyOf(notices);
    this.engineFiles = ExternalEngines.files(plan.cells());
  }

  /// The provenance after the given cells, with the settings that they chose.
  Provenance provenance(Map<String, String> chosen, List<String> cellOrder) {
    TreeMap<String, String> configuration = new TreeMap<>(plan.base().texts());
    configuration.put("engines", String.join(",", plan.designs()));
    configuration.putAll(chosen);
    if (!plugins.isEmpty()) {
      configuration.put(Plugins.FILES, String.join(", ", plugins));
    }
    if (!hosts.isEmpty()) {
      configuration.put(NodeHosts.MACHINES, String.join("; ", hosts));
    }
    if (!engineFiles.isEmpty()) {
      configuration.put(ExternalEngines.FILES, engineFiles);
    }
    configuration.putAll(varied);
    plan.experiment().sweep().keySet().forEach(key -> configuration.put(key, plan.cells().stream()
        .map(cell -> cell.sweep().get(key)).distinct().collect(Collectors.joining(Provenance.BETWEEN_VALUES))));
    configuration.replaceAll(Redaction::setting);
    return new Provenance(machine.commit(), machine.isDirty(), plan.base().longOf("workload.seed"), machine.host(),
        machine.cpu(), machine.cores(), machine.memoryBytes(), machine.kernel(), machine.filesystem(),
        machine.javaVersion(), flags(), configuration, startTime, commandLine,
        CacheState.valueOf(plan.base().enumOf("cache")), cellOrder, explicitKeys, points.isEmpty() ? null : points, "");
  }

  /// A variant differs from its point by its recipe, which the configuration has.
  private static List<PointValues> points(ExperimentPlan plan, Set<String> varied) {
    Map<SortedMap<String, String>, SortedMap<String, String>> points = new LinkedHashMap<>();
    for (PlannedCell cell : plan.defaults().cells().stream().filter(each -> each.repeat() == 1).toList()) {
      cell.configuration().texts().forEach((key, text) -> {
        boolean differs =
            !text.equals(plan.base().texts().get(key)) || cell.sweep().containsKey(key) || varied.contains(key);
        if (differs && KeyNames.concerns(key, cell.design())) {
          points.computeIfAbsent(cell.sweep(), _ -> new TreeMap<>()).put(key, Redaction.setting(key, text));
        }
      });
    }
    return points.entrySet().stream().map(each -> new PointValues(each.getKey(), each.getValue())).toList();
  }

  /// The sealed record of what a flow has measured so far. `initial` is the floor before the flow began: the machine's
  /// own latencies, or that of a resumed run. Its logs are in the run directory already.
  RunRecord record(RunFlow flow, Floor initial) {
    boolean hasPoints = !plan.experiment().points().isEmpty()
        || plan.cells().stream().anyMatch(cell -> cell.script().agesForOthers());
    List<String> sweepKeys = Stream.concat(Stream.of(Goal.POINT).filter(_ -> hasPoints),
        plan.experiment().sweep().keySet().stream()).toList();
    Provenance provenance = provenance(flow.chosenRates().settings(), List.copyOf(flow.cells().keySet()));
    Experiment experiment =
        new Experiment(plan.experiment().name(), plan.experiment().question(), plan.experiment().description(),
            plan.designs(), sweepKeys,
            plan.base().intOf("run.repeats"), plan.experiment().against().isEmpty() ? null : plan.experiment().against(),
            plan.goals().isEmpty() ? null : plan.goals(),
            plan.experiment().figures().isEmpty() ? null : plan.experiment().figures(), plan.experiment().answer(),
            labels.isEmpty() ? null : labels,
            plan.showsTimings() ? null : Boolean.FALSE,
            Stream.of(planLines, hosts, flow.chosenRates().lines(), notices).flatMap(List::stream).toList(),
            flow.replacements(), plan.cells().size(), planFacts, "");
    Floor floor = floor(flow, initial).withDriverCosts(flow.driverCosts());
    return RunRecord.sealed(id, provenance, experiment, floor, cellsAsRead(flow));
  }

  /// Those of the settings, and what every JVM here is given from outside.
  private List<String> flags() {
    List<String> flags = new ArrayList<>(CellProcess.jvmFlags(plan.base()));
    flags.addAll(OutsideOptions.present());
    return flags;
  }

  /// The cells by point, design and repeat, in the experiment's order, whatever the order in which they ran.
  private List<Cell> cellsAsRead(RunFlow flow) {
    List<SortedMap<String, String>> points = plan.cells().stream().map(PlannedCell::sweep).distinct().toList();
    return flow.cells().values().stream()
        .sorted(Comparator.comparingInt((Cell cell) -> points.indexOf(cell.sweep()))
            .thenComparingInt(cell -> plan.designs().indexOf(cell.design()))
            .thenComparingInt(Cell::repeat))
        .toList();
  }

  private static Floor floor(RunFlow flow, Floor initial) {
    List<LatencySummary> latencies = new ArrayList<>(initial.latencies());
    Cell noop = flow.floorCell();
    Phase closed = noop == null ? null : noop.closedLoop().orElse(null);
    if (noop == null || closed == null) {
      return initial;
    }
    latencies.addAll(closed.latencies());
    return Floor.of(closed.sustainedOperationsPerSecond(), flow.bareExchangesPerSecond(), latencies, List.of())
        .at(noop.sweep()).withOpenLoops(noop).withProcessorMicros(NetCpuTime.perOperationMicros(closed));
  }
}
