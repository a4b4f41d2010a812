package org.rumbench.study.outage;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.result.Agreement;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.FaultOutcome;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Outage;
import org.rumbench.result.OutageStage;
import org.rumbench.result.StageKind;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// The cost of each declared fault, derived from the cell's `faults` record. The first fault has plain keys; later
/// ones are labelled `fault2`, `fault3` and so on.
public final class OutageStudy implements Study {
  static final String NAME = "outage";
  private static final int LEAST_RECOVERY_SECONDS = 5;

  /// Keys whose replicas differ after the cluster has settled.
  public static final MetricSpec DIVERGED_KEYS =
      metric("diverged-keys", "Keys with diverged replicas", "", Direction.ZERO, MetricKind.COUNT).ofWorstRepeat();
  static final MetricSpec DROPPED_HINTS =
      metric("dropped-hints", "Dropped hints", "", Direction.ZERO, MetricKind.COUNT).ofWorstRepeat();
  static final MetricSpec COMPARED_KEYS =
      metric("compared-keys", "Keys compared", "", Direction.NONE, MetricKind.COUNT);
  private static final MetricSpec UNAVAILABLE = timed("unavailable-time", "Unavailable", "s");
  private static final MetricSpec FAILED = timed("failed-operations", "Failed operations", "");
  private static final MetricSpec LATE = timed("late-failures", "Failures after the first second", "");
  private static final MetricSpec RECOVERY = timed("recovery-time", "Recovery time", "s");
  private static final MetricSpec CATCH_UP = timed("catch-up-time", "Catch-up time", "s");
  private static final MetricSpec UNRECOVERED =
      metric("unrecovered", "Nodes still down at phase end", "", Direction.ZERO, MetricKind.COUNT).ofWorstRepeat();
  static final List<MetricSpec> AVAILABILITY = List.of(UNAVAILABLE, FAILED, LATE, UNRECOVERED, RECOVERY, CATCH_UP);

  /// A latency percentile that is measured in every stage of a fault.
  enum Tail {
    READ_P99("Read p99", OperationGroup.READS, 0.99),
    READ_P999("Read p99.9", OperationGroup.READS, 0.999),
    WRITE_P99("Update p99", OperationGroup.WRITES, 0.99),
    WRITE_P999("Update p99.9", OperationGroup.WRITES, 0.999);

    private final String title;
    private final OperationGroup group;
    private final double percentile;

    Tail(String title, OperationGroup group, double percentile) {
      this.title = title;
      this.group = group;
      this.percentile = percentile;
    }

    Stream<MetricSpec> stages() {
      return Stream.of(StageKind.values()).map(this::in);
    }

    private MetricSpec in(StageKind stage) {
      return metric(name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + stageName(stage),
          title + ", " + stageName(stage), "ms", Direction.LOWER, MetricKind.LATENCY);
    }

    private double millis(OutageStage stage) {
      return group.operations().stream()
          .flatMap(operation -> stage.latencies().stream().filter(each -> each.operation().equals(operation)))
          .findFirst().filter(latency -> latency.supports(percentile))
          .map(latency -> (percentile > 0.99 ? latency.p999Nanos() : latency.p99Nanos()) / 1e6).orElse(Double.NaN);
    }
  }

  private static MetricSpec metric(String key, String title, String unit, Direction direction, MetricKind kind) {
    return MetricSpec.of(NAME + "." + key, title, unit, direction, kind);
  }

  private static MetricSpec timed(String key, String title, String unit) {
    return metric(key, title, unit, Direction.LOWER, MetricKind.TIMED);
  }

  static String stageName(StageKind stage) {
    return switch (stage) {
      case BEFORE -> "before";
      case AWAY -> "during";
      case CATCHING_UP -> "catch-up";
      case AFTER -> "after";
    };
  }

  static MetricSpec ofFault(MetricSpec metric, int index) {
    return index == 0 ? metric : metric.labelled("fault" + (index + 1));
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return Stream.of(Stream.of(DIVERGED_KEYS, DROPPED_HINTS, COMPARED_KEYS), AVAILABILITY.stream(),
        Stream.of(Tail.values()).flatMap(Tail::stages)).flatMap(each -> each).toList();
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    PlannedFaults faults = PlannedFaults.of(context.settings(), context.cell().phases());
    return faults.faults().isEmpty() ? Optional.empty() : Optional.of(new OutageProbe(context, faults));
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    List<MetricValue> values = new ArrayList<>();
    FaultOutcome faults = cell.faults();
    if (faults == null) {
      return values;
    }
    Agreement agreement = faults.agreement();
    if (agreement != null) {
      values.add(new MetricValue(DIVERGED_KEYS, (double) agreement.differingKeys()));
      values.add(new MetricValue(DROPPED_HINTS, (double) agreement.droppedHints()));
      values.add(new MetricValue(COMPARED_KEYS, (double) agreement.keys()));
    }
    // Dropping hints empties the queue quickly, but the node has not caught up.
    boolean hasKeptHints = agreement == null || agreement.droppedHints() == 0;
    for (int index = 0; index < faults.outages().size(); index++) {
      Outage outage = faults.outages().get(index);
      for (MetricValue each : values(outage, hasKeptHints, agreement != null)) {
        values.add(new MetricValue(ofFault(each.metric(), index).inPhase(outage.phase()), each.value()));
      }
    }
    return values;
  }

  private static List<MetricValue> values(Outage outage, boolean hasKeptHints, boolean hasFinished) {
    List<MetricValue> values = new ArrayList<>(List.of(
        new MetricValue(UNAVAILABLE, (double) outage.silentSeconds()),
        new MetricValue(FAILED, (double) outage.failedOperations()),
        new MetricValue(LATE, (double) outage.lateFailures()),
        new MetricValue(RECOVERY, Objects.requireNonNullElse(outage.recoverySeconds(), Double.NaN))));
    // A fault that lasts until the end of its phase leaves no time to recover.
    if (hasFinished && outage.stages().getLast().endSecond() - outage.endSeconds() > LEAST_RECOVERY_SECONDS) {
      values.add(new MetricValue(UNRECOVERED, outage.recoverySeconds() == null ? 1 : 0));
    }
    if (hasKeptHints) {
      values.add(new MetricValue(CATCH_UP, Objects.requireNonNullElse(outage.catchUpSeconds(), Double.NaN)));
    }
    for (Tail tail : Tail.values()) {
      outage.stages().forEach(stage -> values.add(new MetricValue(tail.in(stage.kind()), tail.millis(stage))));
    }
    return values;
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    return OutageView.of(run, summaries);
  }
}
