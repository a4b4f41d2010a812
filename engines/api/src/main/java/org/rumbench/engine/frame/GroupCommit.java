package org.rumbench.engine.frame;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.Durability;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Scheduler;

/// Group commit: one fsync covers every write that is waiting when it starts; writes that arrive meanwhile share the
/// next one. Any thread; the log and the completions are called outside its lock. See [EngineFrame#newGroupCommit].
public final class GroupCommit {
  /// What is synced.
  @FunctionalInterface
  public interface Log {
    /// Starts an fsync of everything logged so far and returns null, or starts nothing and returns a barrier, after
    /// which it is called again. A failed barrier counts as a failed fsync.
    @Nullable Completion trySync(Completion synced);
  }

  private final Log log;
  private final Scheduler scheduler;
  private final Consumer<RuntimeException> onFailure;
  private final List<WriteCompletion> waiting = new ArrayList<>();
  private int coveredCount;
  private boolean isInFlight;
  private volatile boolean isClosed;
  /// Stays set: an fsync that succeeds after a failed one proves nothing about the bytes of the first.
  private volatile @Nullable RuntimeException failure;

  GroupCommit(Log log, Scheduler scheduler, Consumer<RuntimeException> onFailure) {
    this.log = log;
    this.scheduler = scheduler;
    this.onFailure = onFailure;
  }

  /// The last step of a logged write: PENDING until the next fsync if it is SYNCED, otherwise DONE.
  public WriteStatus commit(Durability durability, WriteCompletion completion) {
    if (durability != Durability.SYNCED) {
      return WriteStatus.DONE;
    }
    await(completion);
    return WriteStatus.PENDING;
  }

  /// Done when everything logged so far is durable.
  public Completion sync() {
    Completion synced = new Completion();
    await(synced::settle);
    return synced;
  }

  /// Notifies `completion` when everything logged so far is durable.
  public void await(WriteCompletion completion) {
    synchronized (this) {
      if (isClosed) {
        throw new IllegalStateException(EngineFrame.CLOSED);
      }
      waiting.add(completion);
      if (isInFlight) {
        return;
      }
      isInFlight = true;
    }
    begin();
  }

  private void begin() {
    synchronized (this) {
      if (isClosed) {
        return;
      }
      coveredCount = waiting.size();
    }
    Completion synced = new Completion();
    synced.onDone(this::onSynced);
    try {
      Completion barrier = log.trySync(synced);
      if (barrier != null) {
        barrier.onDone(this::onBarrier);
      }
    } catch (IllegalStateException e) {
      // If the storage was closed meanwhile, close() has already notified the covered writes.
      if (!isClosed) {
        throw e;
      }
    }
  }

  private void onBarrier(@Nullable RuntimeException cause) {
    if (cause == null) {
      begin();
    } else {
      onSynced(cause);
    }
  }

  private void onSynced(@Nullable RuntimeException cause) {
    if (cause != null && !isClosed) {
      failure = cause;
      onFailure.accept(cause);
    }
    for (WriteCompletion completion : takeDecided()) {
      completion.onWritten(failure);
    }
    synchronized (this) {
      isInFlight = !waiting.isEmpty();
      if (!isInFlight) {
        return;
      }
    }
    begin();
  }

  private synchronized List<WriteCompletion> takeDecided() {
    List<WriteCompletion> decided = failure != null || isClosed ? waiting : waiting.subList(0, coveredCount);
    List<WriteCompletion> taken = new ArrayList<>(decided);
    decided.clear();
    return taken;
  }

  /// Notifies the waiting writes, through the scheduler, that they are not known to be durable.
  void close() {
    List<WriteCompletion> lost;
    synchronized (this) {
      isClosed = true;
      lost = takeDecided();
    }
    RuntimeException cause = new IllegalStateException("closed before the write was known durable");
    lost.forEach(completion -> scheduler.execute(() -> completion.onWritten(cause)));
  }
}
