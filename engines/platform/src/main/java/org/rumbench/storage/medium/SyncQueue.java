package org.rumbench.storage.medium;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Scheduler;

/// The syncs of one file or directory: at most one in flight, later ones merged into the next. Any thread.
///
/// A sync covers every request made before it starts. Outcomes are reported through the opener's scheduler.
final class SyncQueue {
  /// What is synced.
  interface Target {
    /// The file; null for a directory.
    default @Nullable MediumFile file() {
      return null;
    }

    /// About how much there is to write.
    long dirtyBytes();

    /// Called when a sync is about to be dispatched: returns what it will cover.
    long onStart();

    /// Blocks until done.
    void sync();

    /// Called on the syncing thread when a sync has succeeded, with what it covers.
    void onSynced(long covered);

    /// Called on the syncing thread once the sync announced by [#onStart] is no longer in flight.
    void onEnded();
  }

  private final Medium medium;
  private final Scheduler scheduler;
  private final Target target;
  private List<Completion> waiting = new ArrayList<>(4);
  private boolean isInFlight;

  SyncQueue(Medium medium, Scheduler scheduler, Target target) {
    this.medium = medium;
    this.scheduler = scheduler;
    this.target = target;
  }

  void request(Completion completion) {
    List<Completion> served;
    synchronized (this) {
      waiting.add(completion);
      if (isInFlight) {
        return;
      }
      served = take();
    }
    start(served);
  }

  private List<Completion> take() {
    List<Completion> served = waiting;
    waiting = new ArrayList<>(4);
    isInFlight = true;
    return served;
  }

  /// A sync that is announced, and so keeps its file open, but has not been given to the medium yet.
  private record Announced(
      List<Completion> served, long dirtyBytes, long coveredBytes, @Nullable RuntimeException refusal) {}

  private void start(List<Completion> served) {
    dispatch(announce(served));
  }

  private Announced announce(List<Completion> served) {
    try {
      long dirtyBytes = target.dirtyBytes();
      // Fails when the file was closed while the sync waited for the one before it.
      return new Announced(served, dirtyBytes, target.onStart(), null);
    } catch (RuntimeException e) {
      return new Announced(served, 0, 0, e);
    }
  }

  private void dispatch(Announced sync) {
    RuntimeException refusal = sync.refusal;
    if (refusal != null) {
      end(sync.served, refusal, false);
      return;
    }
    try {
      medium.dispatch(target.file(), sync.dirtyBytes, () -> run(sync.served, sync.coveredBytes));
    } catch (RuntimeException e) {
      end(sync.served, e, true);
    }
  }

  private void run(List<Completion> served, long covered) {
    RuntimeException failure = null;
    try {
      target.sync();
      target.onSynced(covered);
    } catch (RuntimeException e) {
      failure = e;
    }
    end(served, failure, true);
  }

  /// The order matters: the next sync takes its reference to the file before this one releases its own; then the
  /// outcome is reported; only then does the next sync start. So a caller that hears of a failure cannot mistake the
  /// success of a later sync for proof that its bytes are durable.
  private void end(List<Completion> served, @Nullable RuntimeException failure, boolean isAnnounced) {
    served.forEach(Completion::endWork);
    List<Completion> waited = null;
    synchronized (this) {
      isInFlight = false;
      if (!waiting.isEmpty()) {
        waited = take();
      }
    }
    Announced next = waited == null ? null : announce(waited);
    if (isAnnounced) {
      target.onEnded();
    }
    tell(served, failure);
    if (next != null) {
      dispatch(next);
    }
  }

  private void tell(List<Completion> served, @Nullable RuntimeException failure) {
    scheduler.execute(() -> {
      for (Completion completion : served) {
        if (failure == null) {
          completion.complete();
        } else {
          completion.fail(failure);
        }
      }
    });
  }
}
