package org.rumbench.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// The engines accept each client write once per replica; what is missing is counted and marks the cell.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CopiesTest {
  private static final ReplicaWrites NONE = ReplicaWrites.none(3);
  private static final ReplicaWrites REFUSED = new ReplicaWrites(3, 4, 0, 0, 1, 0, 0, 0, 0, 0);
  private static final ReplicaWrites UNCERTAIN = new ReplicaWrites(3, 0, 0, 0, 0, 0, 2, 0, 0, 0);
  private static final ReplicaWrites REPEATED = new ReplicaWrites(3, 0, 0, 0, 0, 0, 0, 1, 0, 0);

  private @Nullable RunRecord record;

  @BeforeAll
  void inventOneRun(@TempDir Path directory) throws IOException {
    record = RunFixture.write(new RunStore(directory),
        new RunFixture.Plan("copies", 7, List.of("leveled"), "", List.of(), 1, 4, 60, "", "")).record();
  }

  @Test
  void areAsManyAsReplicasWhereEveryWriteEndedWell() {
    Cell cell = cell(0, NONE);
    Copies copies = Copies.of(cell).orElseThrow();
    assertThat(copies.perClientByte()).isEqualTo(3);
    assertThat(copies.isExplained()).isTrue();
    assertThat(copies.missingWrites()).isZero();
    assertThat(kinds(cell)).doesNotContain(MarkKind.MISSED_WRITES, MarkKind.COPIES_DIFFER);
    assertThat(broken(cell)).isEmpty();
  }

  @Test
  void differWithoutAReasonAndMarkTheCell() {
    for (int missing : new int[] {1, -1}) {
      Cell cell = cell(missing, NONE);
      assertThat(broken(cell)).containsExactly(Relation.COPIES);
      assertThat(kinds(cell)).contains(MarkKind.COPIES_DIFFER).doesNotContain(MarkKind.MISSED_WRITES);
      assertThat(broken(cell.withMarks(Marks.of(cell)))).isEmpty();
    }
    assertThat(reason(cell(1, NONE), MarkKind.COPIES_DIFFER)).contains("instead of 3").contains("1,023 bytes too few");
  }

  @Test
  void missWhatReplicasRefused() {
    Cell cell = cell(5, REFUSED);
    assertThat(broken(cell)).containsExactly(Relation.MARK);
    assertThat(reason(cell, MarkKind.MISSED_WRITES)).startsWith("replicas missed 5 of ")
        .contains("(4 refused, 1 never sent)").endsWith("the design did less work");
    assertThat(broken(cell.withMarks(Marks.of(cell)))).isEmpty();
    assertThat(kinds(cell(6, REFUSED))).contains(MarkKind.MISSED_WRITES, MarkKind.COPIES_DIFFER);
    assertThat(reason(cell(0, REFUSED), MarkKind.MISSED_WRITES)).contains("reached all its replicas");
  }

  @Test
  void lieInARangeWhereOutcomesAreUnknown() {
    assertThat(kinds(cell(0, UNCERTAIN))).doesNotContain(MarkKind.MISSED_WRITES, MarkKind.COPIES_DIFFER);
    assertThat(kinds(cell(6, UNCERTAIN))).contains(MarkKind.MISSED_WRITES).doesNotContain(MarkKind.COPIES_DIFFER);
    assertThat(kinds(cell(7, UNCERTAIN))).contains(MarkKind.COPIES_DIFFER);
    assertThat(kinds(cell(-3, REPEATED))).doesNotContain(MarkKind.MISSED_WRITES, MarkKind.COPIES_DIFFER);
    assertThat(kinds(cell(1, REPEATED))).contains(MarkKind.COPIES_DIFFER);
  }

  @Test
  void areThoseOfTheConfigurationOrTheSweep() {
    assertThat(broken(cell(0, ReplicaWrites.none(2)))).contains(Relation.REFERENCE);
    Cell swept = cell(0, NONE, Map.of("cluster.replicas", "5"));
    assertThat(broken(swept)).containsExactly(Relation.REFERENCE);
  }

  @Test
  void areNotAskedOfABareEngine() {
    List<LedgerSection> engine = original().ledger().stream().filter(each -> each.layer() == Layer.ENGINE).toList();
    assertThat(broken(with(original(), Map.of(), engine, null))).isEmpty();
    assertThat(broken(with(original(), Map.of(), engine, NONE))).contains(Relation.COPIES);
  }

  @Test
  void areNotAskedOfOlderRuns() {
    List<LedgerSection> older = original().ledger().stream()
        .map(each -> each.withAccepted(each.acceptedKeyBytes(), each.acceptedValueBytes())).toList();
    Cell cell = with(original(), Map.of(), older, null);
    assertThat(broken(cell)).isEmpty();
    assertThat(kinds(cell)).doesNotContain(MarkKind.MISSED_WRITES, MarkKind.COPIES_DIFFER);
    assertThat(WriteAmplification.of(Layer.ENGINE, Amplification.SETTLED, older).acceptedClientBytes()).isNull();
    assertThat(broken(with(original(), Map.of(), older, NONE))).contains(Relation.COPIES);
  }

  private Cell original() {
    if (record == null) {
      throw new IllegalStateException("no run");
    }
    return record.cells().getFirst();
  }

  private Cell cell(int missingWrites, ReplicaWrites writes) {
    return cell(missingWrites, writes, Map.of());
  }

  /// The run's cell, but one engine lacks some writes, from loaded to settled.
  private Cell cell(int missingWrites, ReplicaWrites writes, Map<String, String> sweep) {
    List<LedgerSection> ledger = new ArrayList<>(original().ledger());
    for (int i = 0; i < ledger.size(); i++) {
      LedgerSection each = ledger.get(i);
      if (each.layer() == Layer.ENGINE && each.window().equals(Amplification.SETTLED)) {
        AcceptedRow missing = new AcceptedRow(AcceptedOrigin.CLIENT, missingWrites, missingWrites * 23L,
            missingWrites * 1_000L, 0);
        List<AcceptedRow> rows = new ArrayList<>(each.acceptedByOrigin() == null ? List.of() : each.acceptedByOrigin());
        rows.set(0, rows.getFirst().since(missing));
        ledger.set(i, each.withAccepted(rows));
        break;
      }
    }
    return with(original(), sweep, ledger, writes);
  }

  private static Cell with(
      Cell cell, Map<String, String> sweep, List<LedgerSection> ledger, @Nullable ReplicaWrites writes) {
    return new Cell(cell.id(), cell.design(), new TreeMap<>(sweep), cell.repeat(), cell.target(), cell.durability(),
        cell.storage(), cell.isSimulated(), cell.marks(), cell.workload(), cell.phases(), ledger,
        cell.amplifications(), cell.forecasts(), cell.space(), cell.memory(), cell.drain(), cell.shapes(),
        cell.events(), cell.stalls(), writes, null, "");
  }

  private List<Relation> broken(Cell cell) {
    Findings findings = new Findings();
    if (record != null) {
      new CopyChecks(record.provenance(), cell, "cell", findings).run();
    }
    return findings.toList().stream().map(Violation::relation).distinct().toList();
  }

  private static List<MarkKind> kinds(Cell cell) {
    return Marks.of(cell).stream().map(Mark::kind).toList();
  }

  private static String reason(Cell cell, MarkKind kind) {
    return Marks.of(cell).stream().filter(mark -> mark.kind() == kind).findFirst().orElseThrow().reason();
  }
}
