package org.rumbench.lsm.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.rumbench.lsm.compaction.CompactionDecision;
import org.rumbench.lsm.compaction.TableSummary;
import org.rumbench.lsm.compaction.TreeShape;
import org.rumbench.lsm.record.RangeCover;
import org.rumbench.lsm.record.RangeTombstones;
import org.rumbench.lsm.state.Snapshots;
import org.rumbench.lsm.table.Table;
import org.rumbench.lsm.table.TableMetadata;

/// The tables of a [TableSet] whose records are all hidden by range tombstones. Immutable.
///
/// A range tombstone does not widen the key range of its table, so a policy may never merge it with what it covers. The
/// tree therefore drops such tables itself, under any policy.
///
/// C1: only the range tombstones of tables count, because a power cut may take those of memtables. They outlast the
/// drop, since none is purged while it may hide a record of a table.
/// C2: a dropped table's own range tombstones may hide records elsewhere. Those still needed go into a table without
/// records, whose one key lies within an input. No running compaction can write there, so drops run beside them.
/// C3: every drop removes records, so drops terminate.
final class CoveredTables {
  private final RangeTombstones ranges;
  /// The tables that are covered if no snapshot is open.
  private final List<TableMetadata> candidates = new ArrayList<>();

  /// `ranges` are those of the tables of `runs`.
  CoveredTables(TableRun[] runs, RangeTombstones ranges) {
    this.ranges = ranges;
    for (TableRun run : runs) {
      for (Table table : run.tables()) {
        if (table.metadata().records() > 0 && isCovered(table.metadata(), Long.MAX_VALUE)) {
          candidates.add(table.metadata());
        }
      }
    }
  }

  /// The bytes of the tables that may be dropped.
  long bytes(Snapshots snapshots) {
    return droppable(snapshots).stream().mapToLong(TableMetadata::fileBytes).sum();
  }

  /// The drop of the idle covered tables of one level. It takes along the level's tables without records, so that those
  /// of earlier drops do not pile up.
  Optional<CompactionDecision> pick(TreeShape shape, Snapshots snapshots) {
    Set<Long> numbers = new HashSet<>();
    droppable(snapshots).forEach(table -> numbers.add(table.number()));
    if (numbers.isEmpty()) {
      return Optional.empty();
    }
    List<TableSummary> idle = shape.tables().stream().filter(table -> !table.isBusy()).toList();
    return idle.stream()
        .filter(table -> numbers.contains(table.number()))
        .findFirst()
        .map(first -> dropOf(idle.stream()
            .filter(table -> table.level() == first.level() && isInLevelRun(table) == isInLevelRun(first))
            .filter(table -> table.records() == 0 || numbers.contains(table.number()))
            .toList()));
  }

  private static CompactionDecision dropOf(List<TableSummary> inputs) {
    int level = inputs.getFirst().level();
    return new CompactionDecision(
        "tables that range tombstones cover", CompactionDecision.Kind.DROP, level, level,
        isInLevelRun(inputs.getFirst()), level, inputs, List.of(), Long.MAX_VALUE, List.of());
  }

  private static boolean isInLevelRun(TableSummary table) {
    return table.run() == CompactionDecision.LEVEL_RUN;
  }

  /// A snapshot that opens later sees all range tombstones of these tables, so the answer stays right.
  private List<TableMetadata> droppable(Snapshots snapshots) {
    if (candidates.isEmpty()) {
      return candidates;
    }
    long[] sequences = snapshots.sequences();
    return sequences.length == 0
        ? candidates
        : candidates.stream().filter(table -> isCovered(table, oldestReaderOf(table, sequences))).toList();
  }

  /// The sequence of the oldest snapshot that may see a record of the table; [Long#MAX_VALUE] for none.
  private static long oldestReaderOf(TableMetadata table, long[] snapshots) {
    return Arrays.stream(snapshots).filter(sequence -> sequence >= table.minSequence()).min().orElse(Long.MAX_VALUE);
  }

  private boolean isCovered(TableMetadata table, long maxSequence) {
    RangeCover cover = (key, offset, length, version) -> ranges.endOver(key, offset, length, version, maxSequence);
    return cover.hidesAll(table.smallest(), table.largest(), table.maxVersion());
  }
}
