package org.rumbench.lsm.twocomponent;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.lsm.core.TreeMerge;
import org.rumbench.lsm.core.TreeParts;
import org.rumbench.lsm.log.RecordCommitLog;
import org.rumbench.lsm.manifest.FileNumbers;
import org.rumbench.lsm.manifest.VersionEdit;
import org.rumbench.lsm.merge.MergeWalk;
import org.rumbench.lsm.merge.OutsideSources;
import org.rumbench.lsm.merge.RangeWalk;
import org.rumbench.lsm.merge.Retention;
import org.rumbench.lsm.record.KeyBytes;
import org.rumbench.lsm.record.RangeTombstone;
import org.rumbench.lsm.record.RangeTombstones;
import org.rumbench.lsm.record.RecordSource;
import org.rumbench.lsm.state.MemtableSlot;
import org.rumbench.lsm.state.TreeState;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.Step;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.StorageFile;

/// The rolling merge of one sealed memory tree into C1, as a job of slices. A cursor moves over the keys; at each stop
/// the memory subtree there is merged with its disk subtree, and the result is synced, recorded in the manifest in
/// place of both, and published. Without a memory tree it rewrites every subtree, to drop what may be purged.
///
/// T1: the memory tree takes no further writes. T2: until the edit is durable, both subtrees stay as they are. T3: one
/// edit, and one change of [TreeState], replaces them. T4: what is merged was durable in the log before, because a
/// power cut between two subtrees must not keep a later write and lose an earlier one; during recovery, which reads
/// logs that may never have been synced, all subtrees of the memory tree are therefore published in one step instead.
/// That needs room for a second C1. Without it, recovery syncs those logs and publishes subtree by subtree.
///
/// Source: O'Neil, Cheng, Gawlick, O'Neil, *The Log-Structured Merge-Tree*, Acta Informatica 1996; Petrov, *Database
/// Internals*, 2019, chapter 7.
final class RollingMerge extends TreeMerge {
  private static final int READ_AHEAD_BYTES = 256 * 1024;
  private static final IoPurpose PURPOSE = IoPurpose.compactionInto(1);

  private enum Phase {
    BEGIN,
    CHOOSE,
    MEASURE,
    MERGE,
    OPEN,
    EDIT,
    INSTALL
  }

  private final TreeParts<DiskTree> tree;
  private final TwoComponentOptions options;
  private final @Nullable MemtableSlot memory;
  private final boolean isOneStep;
  private final boolean isRecoveryInSteps;
  private final KeyPredicate unwanted;
  private final List<Subtree> inputs = new ArrayList<>();
  private final List<Subtree> outputs = new ArrayList<>();
  private Phase phase = Phase.BEGIN;
  private long outputBytes;

  // The current stop of the cursor.
  private @Nullable KeyBytes from;
  private @Nullable KeyBytes to;
  private boolean isLast;
  private Subtree[] replaced = new Subtree[0];
  private @Nullable RangeWalk measuring;
  private long memoryBytes;
  private long memoryRecords;
  private @Nullable TreeState<DiskTree> pinned;
  private @Nullable RangeWalk memoryWalk;
  private @Nullable DiskWalk diskWalk;
  private @Nullable SubtreeMerge merge;

  /// The merge of `memory`, the oldest sealed tree; null to rewrite every subtree.
  RollingMerge(
      TreeParts<DiskTree> tree, TwoComponentOptions options, @Nullable MemtableSlot memory, KeyPredicate unwanted) {
    super(
        memory == null ? "rewriting of the disk tree" : "rolling merge of a memory tree", tree.frame(),
        memory == null ? Priority.BACKGROUND : Priority.FLUSH);
    this.options = options;
    this.unwanted = unwanted;
    this.tree = tree;
    this.memory = memory;
    this.isRecoveryInSteps = !tree.isRecovered() && !hasRoomForOneStep(tree, options);
    this.isOneStep = !tree.isRecovered() && !isRecoveryInSteps;
    if (memory != null) {
      memory.memtable().retain();
    }
  }

  /// Pages take more room than the memory tree does, and a stop may begin a further file.
  private static boolean hasRoomForOneStep(TreeParts<DiskTree> tree, TwoComponentOptions options) {
    long diskBytes = tree.states().peek().disk().fileBytes();
    return tree.storage().usableBytes() >= diskBytes + 2 * (options.memtableBytes() + options.subtreeBytes());
  }

  @Override
  protected Step slice(long budgetBytes) {
    return switch (phase) {
      case BEGIN -> begin();
      case CHOOSE -> choose();
      case MEASURE -> measure(budgetBytes);
      case MERGE -> merge(budgetBytes);
      case OPEN -> open();
      case EDIT -> edit();
      case INSTALL -> install();
    };
  }

  private Step go(Phase next) {
    phase = next;
    return Step.MORE;
  }

  private Step await(Completion completion, Phase next) {
    phase = next;
    return await(completion);
  }

  private Step begin() {
    MemtableSlot present = memory;
    if (present == null) {
      return go(Phase.CHOOSE);
    }
    tree.memtableIs(EngineEvent.ComponentState.FLUSHING, present);
    tree.emit(new EngineEvent.FlushBegan(tree.nowNanos(), present.memtable().dataBytes()));
    if (isOneStep) {
      return go(Phase.CHOOSE);
    }
    if (isRecoveryInSteps) {
      return await(syncReplayedLogs(), Phase.CHOOSE);
    }
    Completion logged = tree.groupCommit().sync();
    return await(logged, Phase.CHOOSE);
  }

  private Completion syncReplayedLogs() {
    List<Completion> syncs = new ArrayList<>();
    for (String name : tree.storage().list()) {
      if (FileNumbers.parse(name, RecordCommitLog.EXTENSION) >= 0) {
        StorageFile log = tree.storage().open(name, IoPurpose.RECOVERY);
        Completion synced = new Completion();
        synced.onDone(_ -> log.release());
        log.sync(synced);
        syncs.add(synced);
      }
    }
    Completion logNames = new Completion();
    tree.storage().syncNames(logNames);
    syncs.add(logNames);
    return allOf(syncs);
  }

  /// Moves the cursor to the next subtree for which memory has something, and includes small neighbours after it, as a
  /// B-tree merges nodes that are less than half full.
  private Step choose() {
    Completion removal = isRecoveryInSteps ? tree.removalRunning() : null;
    if (removal != null) {
      return await(removal, Phase.CHOOSE);
    }
    DiskTree disk = tree.states().peek().disk();
    Subtree[] all = disk.subtrees();
    int first = firstToMerge(disk);
    if (first < 0) {
      isLast = true;
      return go(Phase.EDIT);
    }
    int end = first;
    long bytes = 0;
    while (end < all.length
        && (end == first || bytes + all[end].metadata().leafBytes() <= options.subtreeBytes() / 4 * 3)) {
      bytes += all[end++].metadata().leafBytes();
    }
    replaced = Arrays.copyOfRange(all, Math.min(first, all.length), end);
    to = disk.firstKeyOf(end);
    memoryBytes = 0;
    memoryRecords = 0;
    MemtableSlot present = memory;
    isLast = present == null ? to == null : !hasMoreFrom(present, to);
    measuring = present == null ? null : new RangeWalk(present.memtable().walk(), from, to);
    return go(Phase.MEASURE);
  }

  private static boolean hasMoreFrom(MemtableSlot present, @Nullable KeyBytes key) {
    return key != null && firstFrom(present, key) != null;
  }

  /// The first key at or after `start` (null: any) for which memory has a record or a range deletion; null for none.
  private static @Nullable KeyBytes firstFrom(MemtableSlot present, @Nullable KeyBytes start) {
    KeyBytes covered = present.memtable().rangeTombstones().firstCovered(start);
    RecordSource walk = present.memtable().walk();
    boolean hasRecord = start == null ? walk.next() : walk.seek(start.asBuffer(), 0, start.length());
    if (!hasRecord) {
      return covered;
    }
    boolean isCoveredFirst =
        covered != null && covered.compareTo(walk.keyBuffer(), walk.keyOffset(), walk.keyLength()) < 0;
    return isCoveredFirst ? covered : KeyBytes.copyOf(walk.keyBuffer(), walk.keyOffset(), walk.keyLength());
  }

  /// Index of the subtree to begin with; -1 when there is nothing left to merge.
  private int firstToMerge(DiskTree disk) {
    KeyBytes start = from;
    MemtableSlot present = memory;
    if (present == null) {
      boolean isAtEnd = isLast || disk.subtrees().length == 0;
      return isAtEnd ? -1 : start == null ? 0 : disk.responsibleFor(start.asBuffer(), 0, start.length());
    }
    KeyBytes next = firstFrom(present, start);
    return next == null ? -1 : disk.responsibleFor(next.asBuffer(), 0, next.length());
  }

  /// Measures how much of memory belongs to this stop, so that outputs are of even size.
  private Step measure(long budgetBytes) {
    RangeWalk walk = measuring;
    long passed = 0;
    while (walk != null && passed < budgetBytes) {
      if (!walk.next()) {
        walk = null;
        break;
      }
      long bytes = SubtreeDescriptor.LEAF_KEY_OFFSET + Integer.BYTES + (long) walk.keyLength() + walk.valueLength();
      passed += bytes;
      memoryBytes += bytes;
      memoryRecords++;
    }
    measuring = walk;
    if (walk != null) {
      return Step.MORE;
    }
    beginMerge();
    return go(Phase.MERGE);
  }

  private void beginMerge() {
    // First the fence, then the state: a write below the fence has been applied to a memory tree seen here.
    long purgeVersion = tree.frame().versions().purgeVersion();
    TreeState<DiskTree> state = tree.states().acquire();
    pinned = state;
    RangeTombstones ranges = rangesOfStop();
    Retention retention =
        new Retention(
            tree.snapshots().sequences(), purgeVersion, tree.frame().versions().earliestReadMillis(), ranges,
            new Elsewhere(state.minMemoryVersion(memory)));
    List<RecordSource> sources = new ArrayList<>();
    MemtableSlot present = memory;
    if (present != null) {
      RangeWalk walk = new RangeWalk(present.memtable().walk(), from, to);
      memoryWalk = walk;
      sources.add(walk);
    }
    DiskWalk walk = new DiskWalk(replaced, PURPOSE, READ_AHEAD_BYTES);
    diskWalk = walk;
    sources.add(walk);
    long diskBytes = 0;
    for (Subtree subtree : replaced) {
      diskBytes += subtree.metadata().leafBytes();
      tree.fileIs(EngineEvent.ComponentState.COMPACTING, subtree.metadata().number());
      subtree.file().adviseSequential();
    }
    long wanted = options.subtreeBytes();
    long total = diskBytes + memoryBytes;
    int count = Math.toIntExact(Math.max(1, (total + wanted / 2) / wanted));
    merge =
        new SubtreeMerge(
            new MergeWalk(sources), retention.without(unwanted), ranges, count, (total + count - 1) / count,
            this::nextOutput);
    tree.emit(new EngineEvent.CompactionBegan(tree.nowNanos(), 0, 1, total));
  }

  /// The range deletions of memory over the keys of this stop, and those of its disk subtrees. All of them are as
  /// durable as what they hide.
  private RangeTombstones rangesOfStop() {
    MemtableSlot present = memory;
    RangeTombstones ranges =
        present == null ? RangeTombstones.NONE : present.memtable().rangeTombstones().within(from, to);
    for (Subtree subtree : replaced) {
      ranges = ranges.with(subtree.metadata().ranges());
    }
    return ranges;
  }

  private SubtreeWriter nextOutput() {
    return new SubtreeWriter(tree.storage(), tree.numbers().take(), options.pageBytes(), PURPOSE);
  }

  /// The lowest version in memory outside the merge, for any key: the rest of C1 has none of its keys.
  ///
  /// @param minVersion that version
  private record Elsewhere(long minVersion) implements OutsideSources {
    @Override
    public long minVersionOf(DirectBuffer key, int offset, int length) {
      return minVersion;
    }

    @Override
    public boolean mayBeHiddenBy(RangeTombstone range) {
      return minVersion <= range.version();
    }
  }

  private Step merge(long budgetBytes) {
    SubtreeMerge present = requireNonNull(merge);
    if (present.step(budgetBytes)) {
      return Step.MORE;
    }
    checkCounts(present);
    if (present.outputs().isEmpty()) {
      return go(Phase.OPEN);
    }
    Completion names = new Completion();
    tree.storage().syncNames(names);
    Completion durable = allOf(present.outputs().stream().map(SubtreeMerge.Output::synced).toList()).and(names);
    return await(durable, Phase.OPEN);
  }

  private void checkCounts(SubtreeMerge present) {
    long onDisk = Arrays.stream(replaced).mapToLong(subtree -> subtree.metadata().records()).sum();
    RangeWalk walk = memoryWalk;
    long inMemory = walk == null ? 0 : walk.passed();
    long written = present.outputs().stream().mapToLong(output -> output.metadata().records()).sum();
    if (requireNonNull(diskWalk).passed() != onDisk
        || inMemory != memoryRecords
        || present.recordsIn() != onDisk + inMemory
        || written != present.recordsIn() - present.recordsDropped()) {
      throw new CorruptionException(
          name(), 0, onDisk + " records from disk and " + memoryRecords + " from memory in, all but the dropped out",
          present.recordsIn() + " in, " + present.recordsDropped() + " dropped, " + written + " out");
    }
  }

  /// The new subtree is durable, but not referenced from anywhere yet.
  private Step open() {
    long inputBytes = memoryBytes;
    for (Subtree subtree : replaced) {
      inputBytes += subtree.metadata().leafBytes();
      inputs.add(subtree);
    }
    long written = 0;
    for (SubtreeMerge.Output output : requireNonNull(merge).outputs()) {
      outputs.add(openSubtree(tree, output.file(), output.metadata()));
      written += output.metadata().fileBytes();
    }
    outputBytes += written;
    endStop();
    tree.emit(new EngineEvent.CompactionEnded(tree.nowNanos(), 0, 1, inputBytes, written, EngineEvent.Action.MERGE,
        memory == null ? "manual full compaction" : "a step of the rolling merge of C0 into C1"));
    if (isOneStep && !isLast) {
      from = to;
      return go(Phase.CHOOSE);
    }
    return go(Phase.EDIT);
  }

  /// Static, so that the subtree's callback does not keep this job reachable.
  private static Subtree openSubtree(TreeParts<?> tree, StorageFile file, SubtreeMetadata metadata) {
    return Subtree.open(file, metadata, tree.cache(), PURPOSE, _ -> tree.onUnreferenced(file))
        .readingAhead(tree.options().scanReadAheadBytes());
  }

  private void endStop() {
    DiskWalk walk = diskWalk;
    if (walk != null) {
      diskWalk = null;
      walk.close();
    }
    TreeState<DiskTree> state = pinned;
    if (state != null) {
      pinned = null;
      state.close();
    }
    memoryWalk = null;
    merge = null;
    replaced = new Subtree[0];
  }

  private Step edit() {
    TreeEdit root = new TreeEdit();
    inputs.forEach(subtree -> root.remove(subtree.metadata().number()));
    outputs.forEach(subtree -> root.add(subtree.metadata()));
    VersionEdit edit = tree.newEdit();
    MemtableSlot present = memory;
    KeyBytes end = to;
    if (present != null && isLast) {
      edit.replayFrom(present.nextPosition(), present.lastSequence());
    } else if (present != null && end != null) {
      root.mergedBelow(present.lastSequence(), end);
    }
    edit.attach(root.toArray());
    return await(tree.commit(edit), Phase.INSTALL);
  }

  private Step install() {
    List<Subtree> published = List.copyOf(outputs);
    // They belong to the tree from now on, even if something fails after they were put in.
    outputs.clear();
    tree.states().install(disk -> disk.with(inputs, published), memory, isLast ? null : requireNonNull(to));
    published.forEach(Subtree::release);
    published.forEach(output -> tree.fileIs(EngineEvent.ComponentState.FLUSHED, output.metadata().number()));
    inputs.forEach(input -> tree.fileIs(EngineEvent.ComponentState.OBSOLETE, input.metadata().number()));
    inputs.clear();
    from = to;
    if (!isLast) {
      return go(Phase.CHOOSE);
    }
    MemtableSlot present = memory;
    if (present != null) {
      tree.commitLog().release(present.nextPosition());
    }
    return Step.DONE;
  }

  @Override
  protected boolean removeOutputs() {
    if (phase != Phase.MERGE || merge == null) {
      return false;
    }
    merge.files().forEach(tree::discard);
    return memory == null;
  }

  @Override
  protected void end(boolean isInstalled) {
    endStop();
    outputs.forEach(Subtree::release);
    if (memory == null) {
      return;
    }
    memory.memtable().release();
    if (isInstalled) {
      tree.memtableIs(EngineEvent.ComponentState.OBSOLETE, memory);
      tree.emit(new EngineEvent.FlushEnded(tree.nowNanos(), outputBytes));
      memory.flushed().complete();
    }
  }
}
