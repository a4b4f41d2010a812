package org.rumbench.cluster.replica;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.OpenJob;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Step;

/// Ends a replica's lanes and closes its engine, which may still be opening.
final class CloseJob implements Job {
  private final Lanes lanes;
  private final @Nullable OpenJob opening;
  private final @Nullable JobHandle openingHandle;
  private final List<Completion> closingPasses;

  CloseJob(Lanes lanes, @Nullable OpenJob opening, @Nullable JobHandle openingHandle, List<Completion> closingPasses) {
    this.closingPasses = closingPasses;
    this.lanes = lanes;
    this.opening = opening;
    this.openingHandle = openingHandle;
  }

  @Override
  public String name() {
    return "close engine";
  }

  @Override
  public Step step(long budgetBytes) {
    if (openingHandle != null && !openingHandle.isDone()) {
      return Step.awaits(openingHandle.completion());
    }
    for (Completion pass : closingPasses) {
      if (!pass.isDone()) {
        return Step.awaits(pass);
      }
    }
    lanes.close();
    if (opening != null && openingHandle != null && openingHandle.completion().failure() == null) {
      opening.engine().close();
    }
    return Step.DONE;
  }
}
