package org.rumbench.lsm.tree;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rumbench.lsm.core.TreeMerge;
import org.rumbench.lsm.manifest.VersionEdit;
import org.rumbench.lsm.merge.MergeOutput;
import org.rumbench.lsm.merge.MergeRun;
import org.rumbench.lsm.table.Table;
import org.rumbench.lsm.table.TableMetadata;
import org.rumbench.lsm.table.TableOptions;
import org.rumbench.lsm.table.TableWriter;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.Step;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.StorageFullException;

/// A flush or compaction as a job of slices: merge; sync outputs and names; wait for the manifest's turn; append and
/// sync the edit; install. Its whole state is its fields.
final class MergeJob extends TreeMerge {
  private enum Phase {
    BEGIN,
    MERGE,
    SYNC,
    TURN,
    MANIFEST
  }

  private final LsmParts tree;
  private final MergePlan plan;
  private final ValueSeparation.Observer observer;
  private final List<Table> opened = new ArrayList<>();
  private final TableOptions outputOptions;
  private final boolean cachesOutputs;
  private Phase phase = Phase.BEGIN;
  private @Nullable MergeRun run;
  private boolean hasTurn;

  MergeJob(LsmParts tree, MergePlan plan, Priority priority) {
    super(plan.name(), tree.frame(), priority);
    this.tree = tree;
    this.plan = plan;
    TableSet tables = tree.states().peek().disk();
    this.outputOptions =
        tree.memoryTarget().withIndex(FilterBudget.optionsFor(tree.options(), plan, tables), plan, tables);
    this.cachesOutputs = tree.cachesOutputs(tables);
    this.observer = tree.ports().separation().beginMerge(isFlush() ? 0 : Math.max(1, plan.outputLevel()));
  }

  MergePlan plan() {
    return plan;
  }

  @Override
  protected Step slice(long budgetBytes) {
    return switch (phase) {
      case BEGIN -> {
        run = plan.begin(this::nextOutput, observer);
        phase = run == null ? Phase.TURN : Phase.MERGE;
        yield Step.MORE;
      }
      case MERGE ->
          isFlush() ? merge(budgetBytes) : tree.rateLimit().run(budgetBytes, this::merge, requireNonNull(run)::passedBytes);
      case SYNC -> openOutputs();
      case TURN -> takeTurn();
      case MANIFEST -> install();
    };
  }

  private TableWriter nextOutput() {
    TableWriter writer = new TableWriter(
        tree.storage(), tree.numbers().take(), plan.purpose(), outputOptions, tree.codecs());
    return cachesOutputs ? writer.caching(tree.cache()) : writer;
  }

  private Step merge(long budgetBytes) {
    MergeRun present = requireNonNull(run);
    // A compaction leaves the last of the disk to the log, whose failure would end all writes. A drop adds room.
    if (!isFlush() && !plan.isDrop() && tree.storage().usableBytes() < tree.options().memtableBytes()) {
      throw new StorageFullException("no room for the " + plan.name(), null);
    }
    if (present.step(budgetBytes)) {
      return Step.MORE;
    }
    long written = present.outputs().stream().mapToLong(output -> output.metadata().records()).sum();
    boolean hasSkipped = plan.inputs().stream().anyMatch(Table::hasSkippedBlocks);
    if ((present.recordsIn() != plan.expectedRecords() && !hasSkipped) || written != present.recordsIn() - present.recordsDropped()) {
      throw new CorruptionException(
          plan.name(), 0, plan.expectedRecords() + " records in, all but the dropped out",
          present.recordsIn() + " in, " + present.recordsDropped() + " dropped, " + written + " out");
    }
    phase = Phase.SYNC;
    List<Completion> owed = new ArrayList<>();
    for (MergeOutput output : present.outputs()) {
      owed.add(output.synced());
    }
    if (!owed.isEmpty() || plan.movesReplay()) {
      Completion names = new Completion();
      tree.storage().syncNames(names);
      owed.add(names);
    }
    if (hasSkipped) {
      owed.add(tree.frame().context().corruptBlocks().stored());
    }
    Completion values = observer.beforeInstall();
    if (values != null) {
      owed.add(values);
    }
    return owed.isEmpty() ? Step.MORE : await(allOf(owed));
  }

  private Step openOutputs() {
    for (MergeOutput output : requireNonNull(run).outputs()) {
      Table table = tree.openTable(output.file(), output.metadata(), plan.purpose());
      opened.add(cachesOutputs ? table.withCachedBlocks() : table);
    }
    phase = Phase.TURN;
    return Step.MORE;
  }

  private Step takeTurn() {
    Completion before = tree.turn().take();
    if (before != null) {
      return Step.awaits(before);
    }
    hasTurn = true;
    VersionEdit edit = tree.newEdit();
    List<TableMetadata> outputs = opened.stream().map(Table::metadata).toList();
    plan.describe(edit, outputs);
    byte[] attached = observer.edit();
    if (attached != null) {
      edit.attach(attached);
    }
    phase = Phase.MANIFEST;
    return await(tree.commit(edit));
  }

  private Step install() {
    List<Table> outputs = List.copyOf(opened);
    // They are the tree's from here on, even if something fails after they were put in.
    opened.clear();
    plan.install(outputs);
    tree.fitCache();
    return Step.DONE;
  }

  @Override
  protected boolean removeOutputs() {
    MergeRun present = run;
    if (phase != Phase.MERGE || present == null) {
      return false;
    }
    present.outputs().forEach(output -> tree.discard(output.file()));
    Optional.ofNullable(present.openOutput()).ifPresent(writer -> tree.discard(writer.file()));
    // Without room for a flush there is none for the log.
    return !isFlush();
  }

  @Override
  protected void end(boolean isInstalled) {
    if (isInstalled) {
      observer.installed();
    } else {
      observer.abandoned();
    }
    plan.end(isInstalled);
    opened.forEach(Table::release);
    if (hasTurn) {
      tree.turn().end();
    }
  }
}
