package org.rumbench.storage.system;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Lets a program's thread run the sync that it asks for and would wait for anyway. Waking a worker costs a tenth of
/// the fsync of a fast disk, even if the worker comes too late. It blocks, and so is not for engines. One per thread.
///
/// After [#keepNext], the thread must call [#run] or [#release] before it waits for anything, and before the storage
/// closes.
public final class OwnSync {
  private static final ThreadLocal<OwnSync> OF_THREAD = ThreadLocal.withInitial(OwnSync::new);

  private boolean isKeeping;
  private @Nullable Runnable sync;
  private @Nullable Executor workers;

  private OwnSync() {}

  public static OwnSync ofThisThread() {
    return OF_THREAD.get();
  }

  /// No worker gets the next sync that this thread asks for.
  public void keepNext() {
    isKeeping = true;
  }

  /// Returns whether the thread keeps this sync from its `owner`.
  boolean offer(Runnable asked, Executor owner) {
    if (!isKeeping || sync != null) {
      return false;
    }
    sync = asked;
    workers = owner;
    return true;
  }

  /// Stops keeping, and runs a kept sync. Returns whether there was one.
  public boolean run() {
    return handTo(Runnable::run);
  }

  /// Stops keeping, and gives a kept sync to its workers.
  public void release() {
    var _ = handTo(workers);
  }

  private boolean handTo(@Nullable Executor executor) {
    Runnable kept = sync;
    isKeeping = false;
    sync = null;
    workers = null;
    if (kept == null || executor == null) {
      return false;
    }
    executor.execute(kept);
    return true;
  }
}
