package org.rumbench.cluster.replica.system;

import java.util.ArrayDeque;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.replica.LaneTask;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.runtime.Scheduler;
import org.rumbench.runtime.system.Failures;

/// Lanes that are threads: reads of cold data wait for the device without holding up the node's loop.
///
/// Lane 0 takes all writes (an engine takes writes from one thread at a time), and the others share one queue of reads;
/// a single lane takes both. Hand-offs are batched by one task on the loop, which wakes a lane for all that was
/// submitted since it last ran, and delivers all completions. A lane posts each completion before its next task.
public final class ThreadLanes implements Lanes {
  private final Scheduler scheduler;
  private final LaneQueue writes = new LaneQueue(0, 0);
  private final LaneQueue reads;
  private final Lane[] lanes;
  /// Guards itself and `isTurnDue`.
  private final ArrayDeque<LaneTask> ran = new ArrayDeque<>();
  /// Belongs to the loop.
  private final ArrayDeque<LaneTask> draining = new ArrayDeque<>();
  private final Runnable turn = this::turn;
  private boolean isTurnDue;
  private volatile boolean isClosed;

  /// Starts `count` (one or more) lanes whose completion events run on the loop of `scheduler`.
  public ThreadLanes(String owner, int count, Scheduler scheduler) {
    if (count < 1) {
      throw new IllegalArgumentException("cluster.storageThreads is " + count + ", below 1");
    }
    this.scheduler = scheduler;
    reads = count == 1 ? writes : new LaneQueue(1, count - 1);
    lanes = new Lane[count];
    for (int i = 0; i < count; i++) {
      lanes[i] = new Lane(owner, i);
    }
    for (Lane lane : lanes) {
      lane.thread.start();
    }
  }

  @Override
  public void submit(long keyHash, LaneTask task) {
    (task.isWrite() ? writes : reads).add(task);
    requestTurn(null);
  }

  @Override
  public boolean hasReadLanes() {
    return lanes.length > 2;
  }

  private void requestTurn(@Nullable LaneTask completed) {
    boolean wasDue;
    synchronized (ran) {
      if (completed != null) {
        ran.add(completed);
      }
      wasDue = isTurnDue;
      isTurnDue = true;
    }
    if (!wasDue) {
      scheduler.execute(turn);
    }
  }

  private void turn() {
    synchronized (ran) {
      isTurnDue = false;
      while (!ran.isEmpty()) {
        draining.add(ran.remove());
      }
    }
    wakeNext(writes);
    wakeNext(reads);
    for (LaneTask task = draining.poll(); task != null; task = draining.poll()) {
      task.onRan();
    }
  }

  private void wakeNext(LaneQueue queue) {
    int index = queue.nextToWake();
    if (index != LaneQueue.NONE) {
      lanes[index].isWoken = true;
      LockSupport.unpark(lanes[index].thread);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    for (Lane lane : lanes) {
      LockSupport.unpark(lane.thread);
    }
    for (Lane lane : lanes) {
      lane.join();
    }
  }

  private final class Lane implements Runnable {
    private final int index;
    private final LaneQueue queue;
    private final Thread thread;
    private volatile boolean isWoken;

    Lane(String owner, int index) {
      this.index = index;
      queue = index == 0 ? writes : reads;
      thread = Thread.ofPlatform().daemon().name(owner + "-lane-" + index).unstarted(this);
    }

    @Override
    public void run() {
      boolean isLast;
      do {
        while (!isWoken && !isClosed) {
          LockSupport.park(this);
          // Nobody interrupts a lane; an engine in the middle of a write must not be stopped by it either.
          var _ = Thread.interrupted();
        }
        isWoken = false;
        isLast = isClosed;
        for (LaneTask task = queue.take(index); task != null; task = queue.take(index)) {
          wakeNext(queue); // I1 of LaneQueue
          execute(task);
          requestTurn(task);
        }
      } while (!isLast);
    }

    private void execute(LaneTask task) {
      try {
        task.onTaken(index);
        task.run();
      } catch (RuntimeException | Error thrown) {
        // If the lane ended, this task and all later ones would be waited for without end.
        Failures.report(thrown);
        task.onThrown(new IllegalStateException(thrown.toString(), thrown));
      }
    }

    void join() {
      boolean isInterrupted = false;
      while (thread.isAlive()) {
        try {
          thread.join();
        } catch (InterruptedException e) {
          isInterrupted = true;
        }
      }
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
