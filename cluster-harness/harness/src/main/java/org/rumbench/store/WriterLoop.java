package org.rumbench.store;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.rumbench.storage.system.OwnSync;

/// An engine's event loop that a waiting writer may run. Waking a thread for the fsync, the loop for its outcome and
/// then the writer takes about as long as the fsync of a fast disk. Any thread.
///
/// - I1: tasks run one at a time and in order, under the lock of this object.
/// - I2: a task never waits for a writer that is not inside [#help], since for any other the loop's thread is woken.
final class WriterLoop implements Executor {
  private static final long NOBODY = 0;

  private final Executor thread;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final Runnable runTasks = this::runTasks;
  /// Of the writer that will run the tasks that it adds. If a second one replaces it, that only costs a wake-up.
  private volatile long helperId = NOBODY;

  /// `thread` runs the tasks that no writer runs.
  WriterLoop(Executor thread) {
    this.thread = thread;
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (helperId != Thread.currentThread().threadId()) {
      thread.execute(runTasks);
    }
  }

  /// Runs the fsync that this thread has kept, and reports its outcome. The caller holds no lock that a write needs.
  void help(OwnSync own) {
    boolean hasSynced;
    helperId = Thread.currentThread().threadId();
    try {
      hasSynced = own.run();
    } finally {
      helperId = NOBODY;
    }
    if (hasSynced) {
      runTasks();
    }
  }

  private synchronized void runTasks() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
  }
}
