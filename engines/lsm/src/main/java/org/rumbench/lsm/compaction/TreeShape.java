package org.rumbench.lsm.compaction;

import java.util.List;

/// The sorted runs of a tree.
///
/// @param runs               by level, those of one level newest first
/// @param purgeableVersion   deletions and expired values up to this version are needed by no reader and no replica,
///                           but may still hide older records of other tables; [Long#MIN_VALUE] for none
/// @param earliestReadMillis no read judges expiry against a time before this
/// @param running            the compactions whose outputs are still to come
public record TreeShape(
    List<RunSummary> runs, long purgeableVersion, long earliestReadMillis, List<CompactionDecision> running) {
  /// Copies the lists.
  public TreeShape {
    runs = List.copyOf(runs);
    running = List.copyOf(running);
  }

  /// A tree without running compactions.
  public TreeShape(List<RunSummary> runs, long purgeableVersion, long earliestReadMillis) {
    this(runs, purgeableVersion, earliestReadMillis, List.of());
  }

  /// This tree with those of the `started` compactions that are not installed in it. A job ends only some time after
  /// it has installed its outputs, and the next compaction may already read them.
  public TreeShape withRunning(List<CompactionDecision> started) {
    return new TreeShape(runs, purgeableVersion, earliestReadMillis,
        started.stream().filter(decision -> holds(decision.inputs().getFirst())).toList());
  }

  private boolean holds(TableSummary input) {
    return level(input.level()).stream().anyMatch(table -> table.number() == input.number());
  }

  /// The runs of a level, newest first.
  public List<RunSummary> runs(int level) {
    return runs.stream().filter(run -> run.level() == level).toList();
  }

  /// The tables of a level: its runs one after the other, newest first.
  public List<TableSummary> level(int level) {
    return runs.stream().filter(run -> run.level() == level).flatMap(run -> run.tables().stream()).toList();
  }

  /// All tables.
  public List<TableSummary> tables() {
    return runs.stream().flatMap(run -> run.tables().stream()).toList();
  }

  /// Bytes of the tables of a level.
  public long bytes(int level) {
    return runs.stream().filter(run -> run.level() == level).mapToLong(RunSummary::bytes).sum();
  }

  /// Bytes of the tables of a level that no compaction reads.
  public long idleBytes(int level) {
    return level(level).stream().filter(table -> !table.isBusy()).mapToLong(TableSummary::bytes).sum();
  }

  /// The deepest level with a table; 0 when there is none.
  public int deepestLevel() {
    return runs.isEmpty() ? 0 : runs.getLast().level();
  }

  /// The same with no table read by a compaction.
  public TreeShape asIdle() {
    return isAnyBusy()
        ? new TreeShape(runs.stream().map(RunSummary::asIdle).toList(), purgeableVersion, earliestReadMillis)
        : this;
  }

  /// Whether any table is read by a compaction.
  public boolean isAnyBusy() {
    return runs.stream().anyMatch(RunSummary::isBusy);
  }
}
