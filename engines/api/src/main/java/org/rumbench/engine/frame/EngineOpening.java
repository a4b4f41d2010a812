package org.rumbench.engine.frame;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.StorageEngine;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.Step;

/// An opening that runs a recovery job and then creates the engine, once, in the job's last slice.
public final class EngineOpening implements OpenJob {
  private final Job recovery;
  private final Supplier<StorageEngine> create;
  private volatile @Nullable StorageEngine engine;

  /// Calls `create` when `recovery` is done.
  public EngineOpening(Job recovery, Supplier<StorageEngine> create) {
    this.recovery = recovery;
    this.create = create;
  }

  @Override
  public String name() {
    return recovery.name();
  }

  @Override
  public Step step(long budgetBytes) {
    Step step = recovery.step(budgetBytes);
    if (step instanceof Step.Done && engine == null) {
      engine = create.get();
    }
    return step;
  }

  @Override
  public StorageEngine engine() {
    StorageEngine opened = engine;
    if (opened == null) {
      throw new IllegalStateException("the store is not open yet");
    }
    return opened;
  }
}
