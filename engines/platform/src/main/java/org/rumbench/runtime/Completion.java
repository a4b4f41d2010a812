package org.rumbench.runtime;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A one-shot outcome: not yet, done, or failed. Any thread may complete it or ask.
///
/// The thread that completes it runs the listeners, outside the lock and in the order of registration. The parts that
/// promise "through the Scheduler" (storage syncs, engine writes) therefore complete it from a scheduled task, never
/// inside the call that registered it.
public final class Completion {
  /// Called once with the outcome.
  @FunctionalInterface
  public interface Listener {
    /// `failure` is null on success.
    void onCompleted(@Nullable RuntimeException failure);
  }

  private final List<Listener> listeners = new ArrayList<>(1);
  private boolean isDone;
  private @Nullable RuntimeException failure;
  private @Nullable Runnable workObserver;

  /// A completion that is already done.
  public static Completion done() {
    Completion completion = new Completion();
    completion.complete();
    return completion;
  }

  /// Has an outcome once this and `other` both have one: this one's failure, or else the outcome of `other`.
  public Completion and(Completion other) {
    if (isDone() && failure() == null) {
      return other;
    }
    Completion both = new Completion();
    onDone(first -> other.onDone(second -> both.settle(first != null ? first : second)));
    return both;
  }

  /// Marks it done; a second outcome is refused.
  public void complete() {
    settle(null);
  }

  /// Marks it failed; a second outcome is refused.
  public void fail(RuntimeException cause) {
    settle(cause);
  }

  /// Marks it failed with `cause`, or done if that is null; a second outcome is refused.
  public void settle(@Nullable RuntimeException cause) {
    List<Listener> toRun;
    synchronized (this) {
      if (isDone) {
        throw new IllegalStateException("a completion has one outcome");
      }
      isDone = true;
      failure = cause;
      toRun = List.copyOf(listeners);
      listeners.clear();
    }
    endWork();
    toRun.forEach(listener -> listener.onCompleted(cause));
  }

  /// For timing: runs `observer` once, at [#endWork] or else at the outcome. There is one observer at most.
  public synchronized void onWorkEnded(Runnable observer) {
    workObserver = observer;
  }

  /// Reports that the work has ended, although its outcome may still wait for an event loop.
  public void endWork() {
    Runnable observer;
    synchronized (this) {
      observer = workObserver;
      workObserver = null;
    }
    if (observer != null) {
      observer.run();
    }
  }

  /// Whether there is an outcome.
  public synchronized boolean isDone() {
    return isDone;
  }

  /// The failure; null on success or when there is no outcome yet.
  public synchronized @Nullable RuntimeException failure() {
    return failure;
  }

  /// Throws the failure, if that is the outcome: the same object each time.
  public void throwIfFailed() {
    RuntimeException outcome = failure();
    if (outcome != null) {
      throw outcome;
    }
  }

  /// Calls `listener` with the outcome: immediately if there is one, otherwise on the completing thread.
  public void onDone(Listener listener) {
    RuntimeException outcome;
    synchronized (this) {
      if (!isDone) {
        listeners.add(listener);
        return;
      }
      outcome = failure;
    }
    listener.onCompleted(outcome);
  }
}
