package org.rumbench.lsm.tree;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.rumbench.lsm.compaction.CompactionDecision;
import org.rumbench.lsm.compaction.InPlace;
import org.rumbench.lsm.compaction.TableSummary;
import org.rumbench.lsm.compaction.TreeShape;
import org.rumbench.lsm.record.RangeTombstone;
import org.rumbench.lsm.record.RangeTombstones;
import org.rumbench.lsm.table.Table;

/// Bounds the memory of purgeable range tombstones under any policy. A policy may never rewrite the table that holds
/// one, or the tables that it overlaps, so above a limit the tree rewrites those in place: first the tables that may
/// have hidden records, then the holder, whose rewrite purges the tombstones. It takes the holder that frees the most
/// memory per byte rewritten.
///
/// P1: up to the cap of [MemoryTarget], the limit grows with the tables, so the bytes rewritten per tombstone do not.
/// P2: every rewrite purges a tombstone or leaves one with fewer tables to wait for, so rewrites terminate.
final class RangePurge {
  private static final String REASON = "purgeable range tombstones";
  private static final int TABLE_BYTES_PER_MEMORY_BYTE = 10;

  private final LsmParts tree;
  private final TableSet tables;
  private final TreeShape shape;
  /// For each table, the inputs of its rewrite; filled when first needed.
  private final Map<Long, List<TableSummary>> inputsByNumber = new HashMap<>();

  /// The purge of one holder's tombstones.
  ///
  /// @param freedBytes their memory
  /// @param rewrites   the tables of each compaction that it takes, the holder last
  private record Plan(long freedBytes, List<List<TableSummary>> rewrites) {
    double freedPerByte() {
      return (double) freedBytes / rewrites.stream().mapToLong(TableSummary::bytesOf).sum();
    }
  }

  /// `shape` is that of `tables`.
  RangePurge(LsmParts tree, TableSet tables, TreeShape shape) {
    this.tree = tree;
    this.tables = tables;
    this.shape = shape;
  }

  /// An estimate of the bytes to rewrite until the limit holds; 0 exactly when it does.
  static long debtBytes(LsmParts tree, TableSet tables, long purgeableVersion) {
    MemoryTarget target = tree.memoryTarget();
    long shareBytes = Math.min(tables.fileBytes() / TABLE_BYTES_PER_MEMORY_BYTE, target.maxPurgeableRangeBytes());
    long limitBytes = Math.max(target.memtableBytes(), shareBytes);
    if (tables.rangeTombstones().memoryBytes() <= limitBytes) {
      return 0;
    }
    long excessBytes = memoryBytesOf(upTo(purgeableVersion, tables.rangeTombstones())) - limitBytes;
    return Math.clamp(excessBytes * TABLE_BYTES_PER_MEMORY_BYTE, 0, tables.fileBytes());
  }

  /// The next rewrite. They run one at a time, and none starts without room, since it would block the policy forever.
  Optional<CompactionDecision> pick() {
    if (shape.running().stream().anyMatch(running -> running.reason().equals(REASON))
        || debtBytes(tree, tables, shape.purgeableVersion()) == 0) {
      return Optional.empty();
    }
    long roomBytes = tree.storage().usableBytes() - tree.options().memtableBytes();
    return plans().stream()
        .filter(plan -> plan.rewrites.stream().allMatch(inputs -> TableSummary.bytesOf(inputs) < roomBytes))
        .max(Comparator.comparingDouble(Plan::freedPerByte))
        .map(plan -> plan.rewrites.getFirst())
        .filter(inputs -> inputs.stream().noneMatch(TableSummary::isBusy))
        .map(inputs -> InPlace.rewrite(REASON, inputs));
  }

  private List<Plan> plans() {
    List<Plan> plans = new ArrayList<>();
    for (TableRun run : tables.runs()) {
      for (Table table : run.tables()) {
        List<RangeTombstone> ranges = upTo(shape.purgeableVersion(), table.rangeTombstones());
        if (!ranges.isEmpty()) {
          plans.add(new Plan(memoryBytesOf(ranges), rewritesFor(table, ranges)));
        }
      }
    }
    return plans;
  }

  private List<List<TableSummary>> rewritesFor(Table holder, List<RangeTombstone> ranges) {
    Set<Table> awaited = new LinkedHashSet<>();
    ranges.forEach(range -> awaited.addAll(tables.notClearOf(range)));
    List<TableSummary> last = inputsWith(holder);
    Stream<List<TableSummary>> others = awaited.stream().map(this::inputsWith).filter(inputs -> !inputs.equals(last));
    return Stream.concat(others.distinct(), Stream.of(last)).toList();
  }

  private List<TableSummary> inputsWith(Table table) {
    if (inputsByNumber.isEmpty()) {
      shape.runs().stream().flatMap(InPlace::inputsOf)
          .forEach(inputs -> inputs.forEach(input -> inputsByNumber.put(input.number(), inputs)));
    }
    return requireNonNull(inputsByNumber.get(table.metadata().number()));
  }

  private static List<RangeTombstone> upTo(long version, RangeTombstones ranges) {
    return ranges.asList().stream().filter(range -> range.version() <= version).toList();
  }

  private static long memoryBytesOf(List<RangeTombstone> ranges) {
    return ranges.stream().mapToLong(RangeTombstones::memoryBytesOf).sum();
  }
}
