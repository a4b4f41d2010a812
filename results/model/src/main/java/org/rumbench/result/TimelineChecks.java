package org.rumbench.result;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The timeline of one cell against its phases, ledger and space.
final class TimelineChecks {
  private final Cell cell;
  private final List<TimelineRow> rows;
  private final String place;
  private final Findings findings;

  TimelineChecks(Cell cell, List<TimelineRow> timeline, String place, Findings findings) {
    this.cell = cell;
    this.rows = timeline.stream().filter(row -> row.cell().equals(cell.id())).toList();
    this.place = place;
    this.findings = findings;
  }

  void run() {
    List<String> windows = new ArrayList<>();
    for (Phase phase : cell.phases()) {
      windows.add(phase.name());
      List<TimelineRow> phaseRows = of(phase.name());
      String where = place + " phases " + phase.name();
      findings.equal(phase.okOperations(), phaseRows.stream().mapToLong(TimelineRow::okOperations).sum(),
          Relation.TIMELINE_SUM, where + " ok operations", "the sum of the timeline");
      findings.equal(phase.notOkOperations(), phaseRows.stream().mapToLong(TimelineRow::notOkOperations).sum(),
          Relation.TIMELINE_SUM, where + " operations not ok", "the sum of the timeline");
      checkSteadyRate(phase.steadyRate(), phaseRows, where);
    }
    windows.add(LedgerSection.DRAIN);
    for (String window : cell.hasLedger() ? windows : List.<String>of()) {
      checkBytes(window);
    }
    cell.amplifications().forEach(each -> checkTableWrites(each, windows));
    SpaceUse space = cell.space();
    if (space != null) {
      SpaceUse expected = SpaceUse.of(cell.id(), rows, space.burstBytes(), space.settledBytes());
      findings.equal(space.peakBytes(), expected.peakBytes(), Relation.TIMELINE_SUM, place + " space.peakBytes",
          "the maximum of the timeline");
      findings.close(space.averageBytes(), expected.averageBytes(), Relation.TIMELINE_SUM,
          place + " space.averageBytes", "the mean of the timeline");
      // The counted window may lie in the ageing, which is a part of the load.
      long peakBytes = rows.stream().filter(_ -> AgedStore.isAged(cell))
          .mapToLong(row -> Timeline.orZero(row.spaceAllocatedBytes())).reduce(space.peakBytes(), Math::max);
      long countedBytes = Objects.requireNonNullElse(space.countedPeakBytes(), 0L);
      findings.check(countedBytes <= peakBytes, Relation.RANGE, place + " space.countedPeakBytes",
          countedBytes + " is above the peak " + peakBytes);
      long replicaBytes = space.replicaPeak() == null ? 0 : space.replicaPeak().allocatedBytes();
      findings.check(replicaBytes <= peakBytes, Relation.RANGE, place + " space.replicaPeak.allocatedBytes",
          replicaBytes + " is above the peak " + peakBytes);
    }
    MemoryUse memory = cell.memory();
    if (memory != null) {
      findings.equal(memory.peakBytes(), MemoryUse.of(cell.id(), rows, memory.settledBytes()).peakBytes(),
          Relation.TIMELINE_SUM, place + " memory.peakBytes", "the maximum of the timeline");
    }
  }

  private void checkSteadyRate(@Nullable SteadyRate rate, List<TimelineRow> phaseRows, String where) {
    if (rate == null || rate.seconds() == 0) {
      return;
    }
    double[] perSecond = new double[rate.seconds()];
    for (TimelineRow row : phaseRows) {
      long index = row.second() - rate.beginSecond();
      if (index >= 0 && index < perSecond.length) {
        perSecond[(int) index] += row.okOperations();
      }
    }
    SteadyRate expected = SteadyRate.of(rate.beginSecond(), perSecond);
    String meaning = "that of its seconds in the timeline";
    findings.close(rate.operationsPerSecond(), expected.operationsPerSecond(), Relation.TIMELINE_SUM,
        where + " steadyRate.operationsPerSecond", meaning);
    findings.close(rate.driftRatio(), expected.driftRatio(), Relation.TIMELINE_SUM, where + " steadyRate.driftRatio", meaning);
    findings.close(rate.noiseRatio(), expected.noiseRatio(), Relation.TIMELINE_SUM, where + " steadyRate.noiseRatio", meaning);
    findings.check(rate.isSteady() == expected.isSteady(), Relation.TIMELINE_SUM, where + " steadyRate.isSteady",
        "inconsistent with the timeline");
  }

  /// What a store wrote to its tables by a point is the sum of the seconds since it was loaded.
  private void checkTableWrites(Amplification amplification, List<String> windows) {
    TableWrites stored = amplification.tableWrites();
    if (stored == null) {
      return;
    }
    List<String> parts = switch (amplification.point()) {
      case Phase.WARM_UP -> List.of(Phase.WARM_UP);
      case Amplification.BURST ->
          windows.stream().filter(each -> !each.equals(Phase.LOAD) && !each.equals(LedgerSection.DRAIN)).toList();
      default -> windows.stream().filter(each -> !each.equals(Phase.LOAD)).toList();
    };
    List<TimelineRow> counted = rows.stream().filter(row -> parts.contains(row.phase())).toList();
    String where = place + " amplifications " + amplification.layer() + " " + amplification.point() + " tableWrites ";
    findings.equal(stored.flushedBytes(), TableWrites.written(counted, TableWrites.FLUSH), Relation.TIMELINE_SUM,
        where + "flushedBytes", "the sum of the timeline");
    findings.equal(stored.compactedBytes(), TableWrites.written(counted, TableWrites.COMPACTION), Relation.TIMELINE_SUM,
        where + "compactedBytes", "the sum of the timeline");
  }

  private void checkBytes(String window) {
    List<LedgerSection> sections = cell.ledger().stream()
        .filter(each -> each.layer() == cell.topLayer() && each.window().equals(window))
        .toList();
    if (sections.isEmpty()) {
      findings.check(!cell.isComplete(), Relation.TIMELINE_SUM, place + " ledger", "no section for window " + window);
      return;
    }
    TreeMap<String, Long> difference = new TreeMap<>();
    long readBytes = 0;
    for (LedgerSection section : sections) {
      section.rows().forEach(row -> difference.merge(row.purpose(), row.writtenIssuedBytes(), Long::sum));
      readBytes += section.total().readTransferredBytes();
    }
    TreeMap<String, Long> written = new TreeMap<>();
    for (TimelineRow row : of(window)) {
      row.writtenIssuedBytesByPurpose().forEach((purpose, bytes) -> written.merge(purpose, bytes, Long::sum));
    }
    written.keySet().forEach(purpose -> difference.putIfAbsent(purpose, 0L));
    difference.forEach((purpose, bytes) ->
        findings.equal(bytes, written.getOrDefault(purpose, 0L), Relation.TIMELINE_SUM,
            place + " ledger " + cell.topLayer() + " " + window + " " + purpose + " writtenIssuedBytes",
            "the sum of the timeline"));
    findings.equal(readBytes, of(window).stream().mapToLong(row -> Timeline.orZero(row.readTransferredBytes())).sum(),
        Relation.TIMELINE_SUM, place + " ledger " + cell.topLayer() + " " + window + " readTransferredBytes",
        "the sum of the timeline");
  }

  private List<TimelineRow> of(String phase) {
    return rows.stream().filter(row -> row.phase().equals(phase)).toList();
  }
}
