package org.rumbench.engine.frame;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.Step;

/// A job that waits for other work, such as an fsync or a compaction, and fails when that work fails. One use.
public abstract class WaitingJob implements Job {
  private final String name;
  private final @Nullable EngineFrame frame;
  private Completion awaited = Completion.done();
  private long budgetBytes;

  /// A job that does not watch the store's lifecycle.
  protected WaitingJob(String name) {
    this(name, null);
  }

  /// A job that also fails at its next step once `frame` is closed or has failed.
  protected WaitingJob(String name, @Nullable EngineFrame frame) {
    this.name = name;
    this.frame = frame;
  }

  /// A job with the outcome of the work that `start` returns. Null means "not yet": the next slice calls it again.
  public static Job of(String name, Supplier<@Nullable Completion> start) {
    return new WaitingJob(name) {
      private boolean isStarted;

      @Override
      protected Step advance() {
        if (isStarted) {
          return Step.DONE;
        }
        Completion work = start.get();
        isStarted = work != null;
        return work != null && work.isDone() && work.failure() == null ? Step.DONE : awaitOr(work, Step.MORE);
      }
    };
  }

  @Override
  public final String name() {
    return name;
  }

  @Override
  public final Step step(long budgetBytes) {
    this.budgetBytes = budgetBytes;
    try {
      if (frame != null) {
        frame.checkOpen();
        frame.checkHealthy();
      }
      if (!awaited.isDone()) {
        return Step.awaits(awaited);
      }
      awaited.throwIfFailed();
      return advance();
    } catch (RuntimeException | Error failure) {
      onFailure(failure instanceof RuntimeException cause ? cause : new IllegalStateException(name, failure));
      throw failure;
    }
  }

  /// One step; everything awaited before has succeeded.
  protected abstract Step advance();

  /// The budget of the current step, for a job that also does work of its own.
  protected final long budgetBytes() {
    return budgetBytes;
  }

  /// Cleans up after a step that failed. Not called when the job is cancelled.
  protected void onFailure(RuntimeException failure) {}

  /// The step that waits for `work`.
  protected final Step await(Completion work) {
    awaited = work;
    return Step.awaits(work);
  }

  /// Waits for `work`, or returns `otherwise` if it is null.
  protected final Step awaitOr(@Nullable Completion work, Step otherwise) {
    return work == null ? otherwise : await(work);
  }
}
