package org.rumbench.result;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The accepted writes of one cell by origin, and the copies of the client's writes that the engines hold.
final class CopyChecks {
  private static final String REPLICAS = "cluster.replicas";

  private final Provenance provenance;
  private final Cell cell;
  private final String place;
  private final Findings findings;

  CopyChecks(Provenance provenance, Cell cell, String place, Findings findings) {
    this.provenance = provenance;
    this.cell = cell;
    this.place = place;
    this.findings = findings;
  }

  void run() {
    boolean isToldApart = false;
    for (LedgerSection section : cell.ledger()) {
      List<AcceptedRow> rows = section.acceptedByOrigin();
      if (rows != null) {
        isToldApart = true;
        checkRows(section, rows);
      }
    }
    ReplicaWrites writes = cell.replicaWrites();
    boolean isCluster = cell.topLayer() == Layer.CLUSTER;
    findings.check((writes != null) == (isToldApart && isCluster), Relation.COPIES, place + " replicaWrites",
        writes == null ? "missing although accepted writes are split by origin" : "present without accepted writes by origin");
    if (writes != null) {
      configuredReplicas().ifPresent(replicas ->
          findings.equal(writes.replicas(), replicas, Relation.REFERENCE, place + " replicaWrites replicas", REPLICAS));
    }
    if (cell.isComplete()) {
      checkCopies();
    }
  }

  private void checkRows(LedgerSection section, List<AcceptedRow> rows) {
    String where = place + " ledger " + section.layer() + " " + section.scope() + " " + section.window();
    Set<AcceptedOrigin> origins = EnumSet.noneOf(AcceptedOrigin.class);
    for (AcceptedRow row : rows) {
      findings.check(origins.add(row.origin()), Relation.LEDGER_SUM, where, row.origin() + " occurs twice");
    }
    findings.equal(section.acceptedKeyBytes(), rows.stream().mapToLong(AcceptedRow::keyBytes).sum(),
        Relation.LEDGER_SUM, where + " acceptedKeyBytes", "the sum of its origins");
    findings.equal(section.acceptedValueBytes(), rows.stream().mapToLong(AcceptedRow::valueBytes).sum(),
        Relation.LEDGER_SUM, where + " acceptedValueBytes", "the sum of its origins");
  }

  /// N of the cell, unless a point of the experiment sets it by itself.
  private Optional<Integer> configuredReplicas() {
    String point = cell.sweep().get(Goal.POINT);
    String settings = point == null ? "" : provenance.configuration().getOrDefault("point." + point, "");
    String text = provenance.configurationAt(cell.sweep()).get(REPLICAS);
    return text == null || settings.contains(REPLICAS) ? Optional.empty() : Optional.of(Integer.valueOf(text));
  }

  private void checkCopies() {
    Optional<Copies> copies = Copies.of(cell);
    boolean differ = copies.isPresent() && !copies.get().isExplained();
    boolean isMarked = cell.hasMark(MarkKind.COPIES_DIFFER);
    if (differ && !isMarked) {
      findings.add(Relation.COPIES, place + " ledger", Marks.difference(copies.get()));
    }
    findings.check(differ || !isMarked, Relation.MARK, place + " marks COPIES_DIFFER",
        "present though the number of copies is explained");
    boolean isMissed = Marks.hasMissedWrites(cell);
    findings.check(isMissed == cell.hasMark(MarkKind.MISSED_WRITES), Relation.MARK, place + " marks MISSED_WRITES",
        isMissed ? "missing though replicas missed writes" : "present though replicas missed no write");
  }
}
