package org.rumbench.study.datacenter;

import static org.rumbench.harness.UserException.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.StudyPlan.Need;
import org.rumbench.harness.plan.TopologySettings;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// What the loss of a data centre costs in availability, latency and acknowledged writes.
public final class DataCentreStudy implements Study {
  private static final String NAME = "datacenter";
  private static final String NOTE = "The data centre falls silent, and messages in transit to or from it are lost. "
      + "The client survives in dc-1. Availability counts operations due after the loss, however late they succeed. "
      + "Latency after the loss starts with the first success. A write is lost if no surviving replica has it or a "
      + "newer version at the end. Only then is the data centre reconnected, so that the replicas can converge. "
      + "Link latency is modelled on both targets.";

  static final Key<Double> AT = Key.decimal(NAME + ".lossAtSeconds", "0",
      "time in the last phase at which a data centre is lost for the rest of it; 0: never");
  static final Key<Long> WHICH =
      Key.positive(NAME + ".lost", 1, "the data centre that is lost; 1 is the client's").onlyIf(AT);
  static final Key<Double> PARTITION = Key.decimal(NAME + ".partitionSeconds", "0",
      "how long before its loss it is partitioned from the other data centres, but not from the client")
      .onlyIf(AT).with(Key.Trait.SWITCH);
  static final List<Integer> PERCENTILES = List.of(50, 99);

  static final MetricSpec AVAILABILITY = metric("availability", "Availability after the loss", "%", Direction.HIGHER);
  static final MetricSpec FAILOVER = metric("failover-time", "Time to the first success", "s", Direction.LOWER);
  static final MetricSpec LOST = count("lost-writes", "Acknowledged writes lost", Direction.ZERO).ofWorstRepeat();
  static final MetricSpec ACKNOWLEDGED = count("checked-writes", "Acknowledged writes checked", Direction.NONE);
  static final MetricSpec OVERWRITTEN = count("overwritten-writes", "Checked writes since overwritten", Direction.NONE);

  private static MetricSpec metric(String key, String title, String unit, Direction direction) {
    return MetricSpec.of(NAME + "." + key, title, unit, direction, MetricKind.TIMED);
  }

  private static MetricSpec count(String key, String title, Direction direction) {
    return MetricSpec.of(NAME + "." + key, title, "", direction, MetricKind.COUNT);
  }

  static MetricSpec latency(String operation, int percentile, String period) {
    return metric(operation + "-p" + percentile + "-" + period,
        (operation.equals("read") ? "Read p" : "Write p") + percentile + " " + period, "ms", Direction.LOWER);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    List<MetricSpec> metrics = new ArrayList<>(List.of(AVAILABILITY, FAILOVER, LOST, ACKNOWLEDGED, OVERWRITTEN));
    for (String period : List.of("before", "after")) {
      for (String operation : List.of("write", "read")) {
        PERCENTILES.forEach(percentile -> metrics.add(latency(operation, percentile, period)));
      }
    }
    return metrics;
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(AT, WHICH, PARTITION);
  }

  @Override
  public Optional<StudyPlan> plan(Configuration settings) {
    return StudyPlan.of(AT, Need.GENERATED_WORKLOAD);
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    double atSeconds = AT.in(settings);
    if (atSeconds == 0) {
      return;
    }
    String phase = phases.getLast().name();
    String centres = TopologySettings.DATA_CENTRES;
    require(TopologySettings.hasDataCentres(settings), AT + " needs a survivor; set " + centres + " to 2 or more");
    require(WHICH.in(settings) <= settings.longOf(centres), WHICH + " is above " + centres + "; lower it");
    require(PARTITION.in(settings) <= atSeconds, PARTITION + " is above " + AT + "; lower it");
    require(atSeconds < settings.doubleOf(phase + ".seconds") && settings.longOf(phase + ".operations") == 0,
        AT + " must fall within phase " + phase + "; set it below " + phase + ".seconds, without an operation limit");
    require(!phases.getLast().isClosed(settings), AT + " needs an open loop to measure availability; set " + phase
        + ".arrival=poisson and " + phase + ".rate");
    require(!PlannedFaults.isDeclared(settings) && !PlannedChanges.mayChange(settings),
        AT + " cannot be combined with faults or membership changes; remove one");
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    return AT.in(context.settings()) == 0 || context.cell().role() == PlannedCell.Role.FLOOR
        ? Optional.empty()
        : Optional.of(new DataCentreProbe(context));
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    boolean isOneDesign = summaries.stream().map(CellSummary::design).distinct().count() == 1;
    String finding = summaries.stream()
        .map(each -> (isOneDesign && !each.sweep().isEmpty() ? each.pointName() : each.name()) + ": " + finding(each))
        .collect(Collectors.joining(" "));
    return new StudyView(NAME, "Loss of a data centre", finding, true,
        List.of(StudyView.MetricTable.of("Before and after the loss", summaries, metrics()), new StudyView.Note(NOTE)));
  }

  private static String finding(CellSummary summary) {
    if (summary.measured().isEmpty()) {
      return "not measured.";
    }
    boolean hasOverwrites = summary.estimate(OVERWRITTEN).filter(value -> value.median() > 0).isPresent();
    return "median write " + text(summary, latency("write", 50, "before")) + " ms, then "
        + text(summary, AVAILABILITY) + " % available"
        + (summary.estimate(FAILOVER).isPresent() ? " (first reply after " + text(summary, FAILOVER) + " s)" : "")
        + " and " + text(summary, LOST) + " acknowledged writes lost"
        + (hasOverwrites ? "; overwrites may hide more" : "") + ".";
  }

  private static String text(CellSummary summary, MetricSpec metric) {
    return summary.estimate(metric).map(value -> Units.number(value.median())).orElse("unknown");
  }
}
