package org.rumbench.cluster.purge;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.PurgeConfig;
import org.rumbench.cluster.change.ViewStore;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.runtime.Completion;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.StorageFullException;

/// Discards the partitions that a node has given away, or received in a move that was aborted.
///
/// Leftovers are harmless until the tombstones that hide them are purged, and a purge waits for every cleanup. So a
/// partition may return before its cleanup has begun; once it has, the transfer waits for its end.
public final class Cleanup {
  /// Heartbeats between a move and its cleanup, so that queued moves share one: 2 s.
  private static final int DELAY_TICKS = 8;
  private static final int RETRY_TICKS = 240;

  private record Discard(Layout layout, long rewrittenBytes, Completion done) {}

  private final int nodeId;
  private final PurgeConfig config;
  private final ViewStore store;
  private final Replica replica;
  private final Storage storage;
  private final IntPredicate drainReads;
  private final List<Runnable> waiting = new ArrayList<>();
  private @Nullable Discard running;
  private boolean isStopped;
  private String failure = "";
  private int pauseTicks = DELAY_TICKS;
  private long finished;
  private long writtenBytes;

  /// `drainReads` refuses reads of epochs below the given one from now on, and says whether the admitted ones have ended.
  public Cleanup(
      int nodeId, PurgeConfig config, ViewStore store, Replica replica, Storage storage, IntPredicate drainReads) {
    this.drainReads = drainReads;
    this.nodeId = nodeId;
    this.config = config;
    this.store = store;
    this.replica = replica;
    this.storage = storage;
  }

  /// Notes in the view file whether the next layout leaves partitions behind. A node can miss all epochs of an aborted
  /// move, but not the joint view of a finished move that it is part of.
  public void beforeView(Layout next) {
    Layout former = store.file().layout();
    if (former.epoch() > 0 && next.endedMoves() > former.endedMoves()) {
      store.file().hasLeftovers |= next.aborted() > former.aborted()
          || IntStream.range(0, next.ring().partitionCount())
              .anyMatch(partition -> former.holds(nodeId, partition) && !owns(next.ring(), partition));
      pauseTicks = DELAY_TICKS;
    }
  }

  private boolean owns(Ring ring, int partition) {
    return ring.rankOf(partition, nodeId) >= 0;
  }

  /// OK, unless a cleanup could miss the write, or destroy it although it counts for a later view.
  public ReplicaStatus admit(ReplicaWrite write) {
    Layout layout = store.file().layout();
    if (write.standsInFor >= 0 || (layout.epoch() == 1 && write.epoch == 1) || !replica.supportsDiscard()) {
      return ReplicaStatus.OK;
    }
    int partition = layout.ring().partitionOf(write.keyHash);
    if (write.epoch <= layout.epoch() && !layout.holds(nodeId, partition)) {
      return ReplicaStatus.WRONG_EPOCH;
    }
    if (running != null && !owns(running.layout.ring(), partition)) {
      return ReplicaStatus.STARTING;
    }
    // After a restart the node resumes from its durable view, and may clean up under any later one that it learns.
    Layout durable = store.durable().layout();
    int firstCleanupEpoch = durable.epoch() + (store.durable().hasLeftovers() && !durable.isChanging() ? 0 : 1);
    boolean isSafe = write.epoch <= firstCleanupEpoch
        || (durable.epoch() > 0 && owns(durable.ring(), partition) && owns(durable.next(), partition));
    return isSafe ? ReplicaStatus.OK : ReplicaStatus.STARTING;
  }

  /// Called with each heartbeat.
  public void tick() {
    pauseTicks = Math.max(0, pauseTicks - 1);
    Layout layout = store.file().layout();
    // A read of the joint view could combine the new owner before its transfer with this node after its discard.
    boolean areReadsDrained = running == null && isDue() && pauseTicks <= 1 && drainReads.test(layout.epoch());
    if (running != null) {
      if (running.done.isDone()) {
        writtenBytes += rewrittenBytes() - running.rewrittenBytes;
        end(running.layout, running.done.failure());
      }
    } else if (areReadsDrained && pauseTicks == 0 && isViewDurable()
        && replica.hasPassedBarrier() && !replica.isDiscarding()) {
      begin(layout);
    }
    wakeIfIdle();
  }

  /// Runs `then` once no cleanup [#isPending].
  public void whenIdle(Runnable then) {
    waiting.add(then);
    wakeIfIdle();
  }

  /// The node stops.
  public void stop() {
    isStopped = true;
    wakeIfIdle();
  }

  private void wakeIfIdle() {
    while (!waiting.isEmpty() && !isPending()) {
      waiting.removeFirst().run();
    }
  }

  private boolean isViewDurable() {
    return store.durable().layout().epoch() == store.file().layout().epoch();
  }

  private boolean isDue() {
    Layout layout = store.file().layout();
    return store.file().hasLeftovers && !layout.isChanging() && (config.cleansUp() || layout.fence().isClosing())
        && replica.supportsDiscard();
  }

  private void begin(Layout layout) {
    Ring ring = layout.ring();
    try {
      // It rewrites everything before it frees anything.
      long neededBytes = replica.withAccount(storage.ledger().snapshot()).space().live().allocatedBytes();
      StorageFullException full = StorageFullException.unlessFitting("that", neededBytes, storage);
      if (full != null) {
        end(layout, full);
        // Nothing was written, so it costs nothing to look again soon.
        pauseTicks = DELAY_TICKS;
        return;
      }
      running = new Discard(
          layout, rewrittenBytes(), replica.discard(token -> !owns(ring, ring.partitionOf(token))).completion());
    } catch (StorageException | IllegalStateException e) {
      end(layout, e);
    }
  }

  private long rewrittenBytes() {
    return replica.withAccount(storage.ledger().snapshot()).rows().stream()
        .filter(row -> row.purpose().kind() == IoPurpose.Kind.REORGANISE)
        .mapToLong(LedgerSnapshot.Row::issuedBytes).sum();
  }

  private void end(Layout cleaned, @Nullable RuntimeException cause) {
    running = null;
    failure = cause == null ? "" : "cannot discard moved partitions: " + cause.getMessage();
    if (cause != null) {
      pauseTicks = RETRY_TICKS;
      return;
    }
    finished++;
    store.file().hasLeftovers = store.file().layout().endedMoves() > cleaned.endedMoves();
    store.save(() -> {});
  }

  /// Whether the engine is discarding.
  public boolean isRunning() {
    return running != null;
  }

  /// Whether a cleanup is running or about to; false after one has failed, or if the view cannot be stored.
  public boolean isPending() {
    return !isStopped && (isRunning() || (isDue() && failure.isEmpty() && (pauseTicks > 0 || isViewDurable())));
  }

  /// Cleanups that finished in this life of the node.
  public long finished() {
    return finished;
  }

  /// See [PurgeMetrics#cleanupBytes].
  public long writtenBytes() {
    return writtenBytes;
  }

  /// Why the last cleanup failed or was postponed; empty if it did not.
  public String failure() {
    return failure;
  }
}
