package org.rumbench.study.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.plan.store.PlannedFault;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Cell;
import org.rumbench.result.Conflicts;
import org.rumbench.result.FaultOutcome;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Split;
import org.rumbench.result.SplitSide;
import org.rumbench.result.TimelineRow;
import org.rumbench.simulation.SimCluster;
import org.rumbench.study.OperationCounts;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.study.outage.OutageProbe;
import org.rumbench.workload.SplitCount;

/// Counts the operations of each side while a partition lasts, and inspects the replicas at the end.
final class PartitionProbe implements Probe {
  private final StudyContext context;
  private final OutageProbe outages;
  private final PlannedFault fault;
  private final int nodes;
  private @Nullable SplitCount count;
  private @Nullable Conflicts conflicts;

  PartitionProbe(StudyContext context, OutageProbe outages, PlannedFault fault) {
    this.context = context;
    this.outages = outages;
    this.fault = fault;
    this.nodes = context.settings().intOf("cluster.nodes");
  }

  @Override
  public void beforePhase(String phase) {
    if (count == null) {
      count = context.driver().countSplit(nodes, fault.node());
      outages.listen(new OutageProbe.Listener(fault, count::begin, count::end));
    }
  }

  @Override
  public void afterSettle(List<NodeSample> samples) {
    if (count != null) {
      context.target().replicas().eachValue(count::onLeft);
      SplitCount.Conflicts found = count.conflicts();
      conflicts = new Conflicts(found.writtenRecords(), found.contestedRecords(), found.keptRecords(),
          found.lostWrites(), found.overtakenWrites(), found.missingWrites(), found.unjudgedRecords());
    }
  }

  @Override
  public Cell amend(Cell cell, List<TimelineRow> timeline) {
    FaultOutcome faults = cell.faults();
    if (faults == null || count == null) {
      return cell;
    }
    List<String> others =
        IntStream.range(0, nodes).filter(id -> id != fault.node()).mapToObj(SimCluster::owner).toList();
    Split split = new Split(fault.withoutPhase().toString(), List.of(side(count, others, SplitCount.OTHERS),
        side(count, List.of(SimCluster.owner(fault.node())), SplitCount.ALONE)), conflicts);
    return cell.withFaults(new FaultOutcome(faults.outages(), faults.agreement(), split), cell.events());
  }

  private static SplitSide side(SplitCount count, List<String> names, int side) {
    List<OperationCount> operations = new ArrayList<>();
    count.counts(side).forEach((type, outcomes) ->
        operations.add(OperationCounts.of(type, outcome -> outcomes.getOrDefault(outcome, 0L))));
    return new SplitSide(
        names, operations, count.unknownWrites(side), count.judgedReads(side), count.staleReads(side));
  }
}
