package org.rumbench.study.reads;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.FileReads;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.Share;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerRow;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Phase;
import org.rumbench.result.StoredRun;
import org.rumbench.storage.IoPurpose;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.OperationType;

/// File reads per get or scan in the last phase. The phases before it age the store, so that a tree has its usual runs.
public final class ReadCostStudy implements Study {
  static final String NAME = "reads";
  static final MetricSpec READS = MetricSpec.of(
      "reads.per-request", "File reads per get or scan, last phase", "", Direction.LOWER, MetricKind.COUNT);
  static final MetricSpec BYTES = MetricSpec.of(
      "reads.bytes-per-request", "File bytes per get or scan, last phase", "B", Direction.LOWER, MetricKind.COUNT);

  private static final Key<Boolean> ON =
      Key.bool(NAME + ".report", false, "compare the file reads per get or scan in the last phase, for each point");
  private static final String PHASES = "phases";
  private static final List<String> REQUESTS =
      List.of(OperationType.READ.name(), OperationType.SCAN.name(), OperationType.READ_MODIFY_WRITE.name());
  private static final List<String> PURPOSES = List.of(IoPurpose.USER_READ.name(), IoPurpose.SCAN.name());

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(READS, BYTES);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(ON);
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    if (ON.in(settings)) {
      ON.needs(!settings.target().isExternal() && !Share.of(settings).isPart(),
          "one driver and one of Rumbench's own targets");
      PhasePlan.requireAny(phases, ON.name());
      ON.needs(settings.text("workload.update").equals("whole-record"), "workload.update=whole-record");
    }
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    if (!ON.in(context.settings())) {
      return Optional.empty();
    }
    return Optional.of(new Probe() {
      @Override
      public Map<String, Double> observations() {
        return Map.of(PHASES, (double) context.cell().phases().size());
      }
    });
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    List<Phase> phases = cell.phases().stream().filter(Phase::isMeasured).toList();
    if (phases.size() != observations.getOrDefault(PHASES, -1.0) || !isCounted(cell, phases.getLast())) {
      return List.of();
    }
    double requests = (double) phases.getLast().operations().stream()
        .filter(count -> REQUESTS.contains(count.operation())).mapToLong(OperationCount::successful).sum();
    List<LedgerRow> rows = cell.ledger().stream()
        .filter(section -> section.layer() == Layer.ENGINE && section.window().equals(phases.getLast().name()))
        .flatMap(section -> section.rows().stream()).filter(row -> PURPOSES.contains(row.purpose())).toList();
    MetricValue reads = new MetricValue(READS, rows.stream().mapToLong(LedgerRow::readCalls).sum() / requests);
    MetricValue bytes = new MetricValue(BYTES, rows.stream().mapToLong(LedgerRow::readRequestedBytes).sum() / requests);
    return FileReads.omitAlignment(cell) ? List.of(reads) : List.of(reads, bytes);
  }

  /// An external engine may count the reads of its gets, of its scans, or of neither.
  private static boolean isCounted(Cell cell, Phase phase) {
    return !cell.hasMark(MarkKind.OWN_COUNTERS) || phase.operations().stream().allMatch(count ->
        switch (count.operation()) {
          case "SCAN" -> FileReads.countScans(cell);
          case "READ" -> FileReads.areDescribed(cell);
          default -> true;
        });
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    // A design that cannot run has no metrics, but is part of the answer.
    return new ReadCostView(run.record().experiment().designs(), CellSummary.of(run.record())).view();
  }
}
