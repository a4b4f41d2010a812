package org.rumbench.lsm.tree;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.frame.EngineFrame;
import org.rumbench.engine.frame.WaitingJob;
import org.rumbench.lsm.state.MemtableSlot;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.Step;

/// The jobs an owner asks for: they wait for the tree's own work rather than doing any.
final class TreeJobs {
  private TreeJobs() {}

  /// Done when `slot` is flushed and everything is one sorted run. One such job at a time keeps other compactions away.
  static Job compactionOfAll(
      EngineFrame frame, Maintenance background, Turn fullTurn, @Nullable MemtableSlot slot,
      @Nullable KeyPredicate unwanted) {
    return new WaitingJob("compaction of everything", frame) {
      private boolean hasTurn;
      private boolean isFullStarted;

      @Override
      protected void onFailure(RuntimeException failure) {
        endTurn();
      }

      private void endTurn() {
        if (hasTurn) {
          hasTurn = false;
          background.setExclusive(false);
          fullTurn.end();
        }
      }

      @Override
      protected Step advance() {
        if (!hasTurn) {
          Completion before = fullTurn.take();
          if (before != null) {
            return Step.awaits(before);
          }
          hasTurn = true;
          background.setExclusive(true);
        }
        // A full merge does not wait for old files to go, its end does.
        Completion running = isFullStarted ? background.anyRunning() : background.mergeRunning();
        if (running != null) {
          return await(running);
        }
        if (slot != null && !slot.flushed().isDone()) {
          background.schedule();
          return Step.MORE;
        }
        if (!isFullStarted) {
          isFullStarted = true;
          Completion full = background.startFull(unwanted);
          if (full != null) {
            return await(full);
          }
          // Nothing starts in a store that has just failed or closed, and that is no success.
          frame.checkWritable();
        }
        endTurn();
        return Step.DONE;
      }
    };
  }

  /// Done when a manifest record with the edit is durable.
  static Job attachmentOf(LsmParts tree, Supplier<byte[]> edit) {
    return new WaitingJob("attachment", tree.frame()) {
      private boolean hasTurn;

      @Override
      protected void onFailure(RuntimeException failure) {
        if (hasTurn) {
          hasTurn = false;
          tree.frame().fail(failure);
          tree.turn().end();
        }
      }

      @Override
      protected Step advance() {
        if (hasTurn) {
          hasTurn = false;
          tree.turn().end();
          return Step.DONE;
        }
        Completion before = tree.turn().take();
        if (before != null) {
          return Step.awaits(before);
        }
        hasTurn = true;
        return await(tree.commit(tree.newEdit().attach(edit.get())));
      }
    };
  }
}
