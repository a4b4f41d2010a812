package org.rumbench.lsm.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.lsm.compaction.CompactionDecision;
import org.rumbench.lsm.compaction.CompactionDecision.Kind;
import org.rumbench.lsm.manifest.VersionEdit;
import org.rumbench.lsm.merge.MergeRun;
import org.rumbench.lsm.merge.MergeWalk;
import org.rumbench.lsm.merge.OutputCuts;
import org.rumbench.lsm.merge.Retention;
import org.rumbench.lsm.merge.RunWalk;
import org.rumbench.lsm.record.KeyBytes;
import org.rumbench.lsm.record.RangeTombstones;
import org.rumbench.lsm.state.TreeState;
import org.rumbench.lsm.table.Table;
import org.rumbench.lsm.table.TableMetadata;
import org.rumbench.storage.IoPurpose;

/// Some tables are merged into others, as a policy, [CoveredTables] or [RangePurge] decided.
final class CompactionPlan implements MergePlan {
  private static final int READ_AHEAD_BYTES = 256 * 1024;

  private final LsmParts tree;
  private final CompactionDecision decision;
  private final List<Table> inputs;
  private final KeyPredicate unwanted;
  private final List<RunWalk> walks = new ArrayList<>();
  private @Nullable TableSet pinned;
  private long outputBytes;
  private boolean skipsRecords;
  private long clearedSequence = Long.MIN_VALUE;

  /// `inputs` are the decision's tables in its order, marked busy by the caller.
  CompactionPlan(LsmParts tree, CompactionDecision decision, List<Table> inputs, KeyPredicate unwanted) {
    this.unwanted = unwanted;
    this.tree = tree;
    this.decision = decision;
    this.inputs = List.copyOf(inputs);
  }

  @Override
  public List<Table> inputs() {
    return inputs;
  }

  @Override
  public boolean joinsRun() {
    return decision.joinsRun();
  }

  @Override
  public boolean isDrop() {
    return decision.kind() == Kind.DROP;
  }

  CompactionDecision decision() {
    return decision;
  }

  @Override
  public String name() {
    return "compaction of level " + decision.fromLevel() + " into " + decision.outputLevel();
  }

  @Override
  public int outputLevel() {
    return decision.outputLevel();
  }

  @Override
  public int tier() {
    return decision.tier();
  }

  @Override
  public IoPurpose purpose() {
    return IoPurpose.compactionInto(decision.tier());
  }

  @Override
  public @Nullable MergeRun begin(MergeRun.Outputs outputs, ValueSeparation.Observer observer) {
    tree.emit(
        new EngineEvent.CompactionBegan(
            tree.nowNanos(), decision.fromLevel(), decision.outputLevel(), decision.inputBytes()));
    inputs.forEach(input -> tree.tableIs(EngineEvent.ComponentState.COMPACTING, input.metadata()));
    // A value log learns which of its bytes are dead only from the pointers, so its tree reads what it drops.
    skipsRecords = isDrop() && observer.equals(ValueSeparation.Observer.NONE);
    boolean hasRanges = inputs.stream().anyMatch(input -> !input.rangeTombstones().isEmpty());
    if (decision.kind() == Kind.MOVE || (skipsRecords && !hasRanges)) {
      return null;
    }
    // The fence first, then the state: a write below the fence has been applied to a memtable seen here.
    long purgeVersion = tree.frame().versions().purgeVersion();
    long guarded = tree.guards().minVersion();
    TableSet tables;
    TreeOutside outside;
    try (TreeState<TableSet> state = tree.states().acquire()) {
      // Only the tables stay pinned, so that memtables are freed when they are flushed.
      tables = state.disk();
      tables.retain();
      pinned = tables;
      outside = new TreeOutside(state, Set.copyOf(inputs), guarded);
    }
    RangeTombstones ownRanges = RangeTombstones.NONE;
    KeyBytes anchor = inputs.getFirst().metadata().smallest();
    walks.addAll(RunWalk.overRuns(skipsRecords ? List.of() : inputs, purpose(), READ_AHEAD_BYTES));
    for (Table input : inputs) {
      ownRanges = ownRanges.with(input.rangeTombstones());
      if (input.metadata().smallest().compareTo(anchor) < 0) {
        anchor = input.metadata().smallest();
      }
      input.file().adviseSequential();
    }
    // Not those of memtables: a power cut may take a range tombstone whose log is not synced, and what it hid must be
    // there.
    Retention retention =
        new Retention(
            tree.snapshots().sequences(), purgeVersion, tree.frame().versions().earliestReadMillis(),
            tables.rangeTombstones(), outside).freeingExpired(tree.options().periodicCompactionMillis() > 0);
    clearedSequence = Math.min(tables.maxSequence(), retention.appliedSequence());
    return new MergeRun(
        new MergeWalk(walks), retention.without(decision.kind() == Kind.DROP ? KeyPredicate.ALL : unwanted), ownRanges,
        anchor, new OutputCuts(decision.outputTableBytes(), decision.grandparents(), decision.cuts()), newestMillis(),
        outputs, new ObserverWatcher(observer));
  }

  @Override
  public long expectedRecords() {
    return skipsRecords ? 0 : inputs.stream().mapToLong(table -> table.metadata().records()).sum();
  }

  @Override
  public long newestMillis() {
    long newestMillis = inputs.stream().mapToLong(table -> table.metadata().newestMillis()).max().orElse(0);
    // Periodic compaction counts a table's age from its last rewrite.
    return tree.options().periodicCompactionMillis() == 0
        ? newestMillis
        : Math.max(newestMillis, tree.frame().versions().earliestReadMillis());
  }

  @Override
  public void describe(VersionEdit edit, List<TableMetadata> outputs) {
    inputs.forEach(input -> edit.removeTable(input.metadata().number()));
    for (Table moved : decision.kind() == Kind.MOVE ? inputs : List.<Table>of()) {
      edit.addTable(decision.outputLevel(), outputRun(inputs), moved.metadata());
    }
    for (TableMetadata output : outputs) {
      edit.addTable(decision.outputLevel(), decision.outputRun(outputs.getFirst().number()), output);
      outputBytes += output.fileBytes();
    }
  }

  private long outputRun(List<Table> tables) {
    return tables.isEmpty() ? CompactionDecision.LEVEL_RUN : decision.outputRun(tables.getFirst().metadata().number());
  }

  @Override
  public void install(List<Table> outputs) {
    outputs.forEach(output -> output.markCleared(clearedSequence));
    List<Table> added = decision.kind() == Kind.MOVE ? inputs : outputs;
    tree.states().install(tables -> tables.with(inputs, decision.outputLevel(), outputRun(added), added), null, null);
    outputs.forEach(Table::release);
    outputs.forEach(output -> tree.tableIs(EngineEvent.ComponentState.FLUSHED, output.metadata()));
    EngineEvent.ComponentState left =
        decision.kind() == Kind.MOVE ? EngineEvent.ComponentState.FLUSHED : EngineEvent.ComponentState.OBSOLETE;
    inputs.forEach(input -> tree.tableIs(left, input.metadata()));
    tree.emit(
        new EngineEvent.CompactionEnded(
            tree.nowNanos(), decision.fromLevel(), decision.outputLevel(), decision.inputBytes(), outputBytes,
            EngineEvent.Action.valueOf(decision.kind().name()), decision.reason()));
  }

  @Override
  public void end(boolean isInstalled) {
    walks.forEach(RunWalk::close);
    if (isInstalled && decision.kind() != Kind.MOVE) {
      inputs.forEach(Table::evictBlocks);
    }
    TableSet tables = pinned;
    if (tables != null) {
      pinned = null;
      tables.release();
    }
  }
}
