package org.rumbench.study.partition;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.harness.plan.store.PlannedFault;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.result.Cell;
import org.rumbench.result.Conflicts;
import org.rumbench.result.Direction;
import org.rumbench.result.FaultOutcome;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.Split;
import org.rumbench.result.SplitSide;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;
import org.rumbench.study.outage.OutageProbe;
import org.rumbench.study.outage.OutageStudy;

/// Availability and consistency on both sides of a partition, derived from the cell's `faults.split` record. It
/// applies when a fault isolates one node and every client stays with its own node.
public final class PartitionStudy implements Study {
  private static final String NAME = "partition";
  private static final List<String> SIDES = List.of("main", "isolated");
  private static final String NOTE = "Each client uses one node only. Operations count if they started and ended "
      + "during the partition. A write with an unknown outcome failed but may have taken effect; other failed writes "
      + "were rejected. A stale read missed a write acknowledged on either side. After hint replay, each side's last "
      + "acknowledged write per key is looked up in the replicas. Lost: overwritten by a concurrent write of the other "
      + "side. Overtaken: the same, by a write that had failed. Missing: gone without such a cause. Unchecked keys "
      + "were also written outside the partition, were deleted, or have fields under 16 bytes.";

  static final MetricSpec CONTESTED = count("contested-keys", "Keys written on both sides", Direction.NONE);
  static final MetricSpec SIBLINGS = count("sibling-keys", "Keys with siblings", Direction.NONE);
  static final MetricSpec LOST = count("lost-writes", "Lost writes", Direction.ZERO).ofWorstRepeat();
  static final MetricSpec OVERTAKEN = count("overtaken-writes", "Overtaken writes", Direction.LOWER).ofWorstRepeat();
  static final MetricSpec MISSING = count("missing-writes", "Missing writes", Direction.ZERO).ofWorstRepeat();
  static final MetricSpec UNCHECKED = count("unchecked-keys", "Unchecked keys", Direction.NONE);

  private static MetricSpec count(String key, String title, Direction direction) {
    return MetricSpec.of(NAME + "." + key, title, "", direction, MetricKind.COUNT);
  }

  private static MetricSpec percentOfSide(int side, String key, String title, Direction direction) {
    return MetricSpec.of(NAME + "." + SIDES.get(side) + "-" + key, title + ", " + SIDES.get(side) + " side", "%",
        direction, MetricKind.TIMED);
  }

  static MetricSpec answered(int side, boolean isRead) {
    return percentOfSide(
        side, isRead ? "reads" : "writes", isRead ? "Successful reads" : "Successful writes", Direction.HIGHER);
  }

  private static MetricSpec unknown(int side) {
    return percentOfSide(side, "unknown-writes", "Unknown outcome", Direction.LOWER);
  }

  private static MetricSpec stale(int side) {
    return percentOfSide(side, "stale-reads", "Stale reads", Direction.LOWER);
  }

  static Optional<Split> split(Cell cell) {
    return Optional.ofNullable(cell.faults()).map(FaultOutcome::split);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(answered(0, true), answered(1, true), answered(0, false), answered(1, false), unknown(0), unknown(1),
        stale(0), stale(1), CONTESTED, SIBLINGS, LOST, OVERTAKEN, MISSING, UNCHECKED);
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    return context.probes().find(OutageProbe.class).filter(_ -> StoreKeys.hasHomes(context.settings()))
        .flatMap(outages -> outages.faults().stream().filter(PlannedFault::isSplit).findFirst()
            .map(fault -> new PartitionProbe(context, outages, fault)));
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    List<MetricValue> values = new ArrayList<>();
    Split split = split(cell).orElse(null);
    if (split == null) {
      return values;
    }
    for (int index = 0; index < SIDES.size(); index++) {
      SplitSide side = split.sides().get(index);
      values.add(new MetricValue(answered(index, true), 100.0 * side.answered(true) / side.asked(true)));
      values.add(new MetricValue(answered(index, false), 100.0 * side.answered(false) / side.asked(false)));
      values.add(new MetricValue(unknown(index), 100.0 * side.unknownWrites() / side.asked(false)));
      values.add(new MetricValue(stale(index), 100.0 * side.staleReads() / side.judgedReads()));
    }
    Conflicts conflicts = split.conflicts();
    if (conflicts == null) {
      return values;
    }
    // Counts over a minority of the keys would understate the conflicts. A missing write is reported in any case.
    if (!conflicts.isMostlyUnjudged()) {
      values.add(new MetricValue(CONTESTED, (double) conflicts.contestedKeys()));
      values.add(new MetricValue(SIBLINGS, (double) conflicts.siblingKeys()));
      values.add(new MetricValue(LOST, (double) conflicts.lostWrites()));
      values.add(new MetricValue(OVERTAKEN, (double) conflicts.overtakenWrites()));
    }
    if (!conflicts.isMostlyUnjudged() || conflicts.missingWrites() > 0) {
      values.add(new MetricValue(MISSING, (double) conflicts.missingWrites()));
    }
    values.add(new MetricValue(UNCHECKED, (double) conflicts.unjudgedKeys()));
    return values;
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    SequencedMap<String, List<CellSummary>> byCaption = new LinkedHashMap<>();
    for (CellSummary summary : summaries) {
      String caption = "Main side: " + PartitionFinding.names(summary, 0) + "; isolated side: "
          + PartitionFinding.names(summary, 1) + "; fault: " + PartitionFinding.split(summary).fault();
      byCaption.computeIfAbsent(caption, _ -> new ArrayList<>()).add(summary);
    }
    List<MetricSpec> rows = Stream.concat(metrics().stream(), Stream.of(OutageStudy.DIVERGED_KEYS)).toList();
    List<StudyView.Block> blocks = new ArrayList<>();
    byCaption.forEach((caption, columns) -> blocks.add(StudyView.MetricTable.of(caption, columns, rows)));
    blocks.add(new StudyView.Note(NOTE));
    String finding = byCaption.values().stream().map(PartitionFinding::of).collect(Collectors.joining(" "));
    return new StudyView(NAME, "Network partition", finding, true, blocks);
  }
}
