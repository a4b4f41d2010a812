package org.rumbench.lsm.twocomponent;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.frame.WaitingJob;
import org.rumbench.lsm.core.TreeEngine;
import org.rumbench.lsm.core.TreeParts;
import org.rumbench.lsm.core.WriteGate;
import org.rumbench.lsm.state.MemtableSlot;
import org.rumbench.lsm.state.TreeState;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.Step;

/// An open two-component tree. Only memtables stall its writes: C1 has no levels that could fill.
final class TwoComponentEngine extends TreeEngine {
  private final TreeParts<DiskTree> tree;
  private final Maintenance background;

  TwoComponentEngine(TreeParts<DiskTree> tree, Maintenance background) {
    super(tree, background, new MemtableLimits());
    this.tree = tree;
    this.background = background;
  }

  @Override
  protected Job fullCompaction(@Nullable MemtableSlot slot, @Nullable KeyPredicate unwanted) {
    return new WaitingJob(unwanted == null ? "rewriting of everything" : "discard", frame) {
      private @Nullable Completion sweep;

      @Override
      protected Step advance() {
        if (sweep == null && (slot == null || slot.flushed().isDone())) {
          sweep = background.askForSweep(unwanted);
        }
        background.schedule();
        if (sweep == null || !sweep.isDone()) {
          return awaitOr(background.anyRunning(), Step.MORE);
        }
        sweep.throwIfFailed();
        return Step.DONE;
      }
    };
  }

  @Override
  public List<String> describeFiles() {
    try (TreeState<DiskTree> state = tree.states().acquire()) {
      return Stream.of(state.disk().subtrees()).map(Subtree::metadata)
          .map(subtree -> String.format(Locale.ROOT, "C1 subtree %d: %s to %s, %,d records, %,d B", subtree.number(),
              subtree.smallest().text(), subtree.largest().text(), subtree.records(), subtree.fileBytes()))
          .toList();
    }
  }

  @Override
  public EngineMetrics metrics() {
    try (TreeState<DiskTree> state = tree.states().acquire()) {
      var level = new EngineMetrics.Level("C1", state.disk().subtrees().length, state.disk().fileBytes());
      long rangeBytes =
          Stream.of(state.disk().subtrees()).mapToLong(subtree -> subtree.metadata().ranges().memoryBytes()).sum();
      return metricsWith(List.of(level), rangeBytes, 0, state.immutableDataBytes());
    }
  }

  private static final class MemtableLimits implements WriteGate.Limits {
    @Override
    public double pressure() {
      return 0;
    }

    @Override
    public boolean compactsInFlush() {
      return true;
    }
  }
}
