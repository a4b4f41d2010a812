package org.rumbench.cluster.replica.system;

import java.util.ArrayDeque;
import java.util.concurrent.locks.LockSupport;
import org.agrona.collections.IntArrayList;
import org.rumbench.cluster.replica.LaneTask;
import org.rumbench.cluster.replica.Lanes;
import org.rumbench.runtime.Scheduler;
import org.rumbench.runtime.system.Failures;

/// Lanes that are threads: reads of cold data wait for the device without holding up the node's loop.
///
/// Lane 0 takes all writes (an engine takes writes from one thread at a time), the others the reads; a single lane
/// takes both. An unordered read goes to the least busy lane, and any other by the hash of its key. Completion events
/// are handed to the loop in batches: one task on the loop drains all that have run by then.
public final class ThreadLanes implements Lanes {
  private final Scheduler scheduler;
  private final Lane[] lanes;
  /// Guarded by itself, as is each lane's queue: the JDK's concurrent queues allocate a node per element.
  private final ArrayDeque<LaneTask> ran = new ArrayDeque<>();
  /// Belongs to the loop.
  private final ArrayDeque<LaneTask> draining = new ArrayDeque<>();
  /// The lane of each task in `ran`, under its lock.
  private final IntArrayList ranOn = new IntArrayList();
  /// By lane, the tasks whose completion events have not been drained. Belongs to the loop.
  private final int[] pending;
  private final Runnable drain = this::drain;
  private boolean isClosed;

  /// Starts `count` (one or more) lanes whose completion events run on the loop of `scheduler`.
  public ThreadLanes(String owner, int count, Scheduler scheduler) {
    if (count < 1) {
      throw new IllegalArgumentException("cluster.storageThreads is " + count + ", below 1");
    }
    this.scheduler = scheduler;
    lanes = new Lane[count];
    pending = new int[count];
    for (int i = 0; i < count; i++) {
      lanes[i] = new Lane(owner, i);
    }
  }

  @Override
  public void submit(long keyHash, LaneTask task) {
    int lane = laneOf(keyHash, task);
    pending[lane]++;
    lanes[lane].add(task);
  }

  @Override
  public boolean hasReadLanes() {
    return lanes.length > 2;
  }

  @Override
  public int laneOf(long keyHash, LaneTask task) {
    if (task.isWrite() || lanes.length == 1) {
      return 0;
    }
    return task.isUnordered() ? leastBusyReadLane() : 1 + (int) Long.remainderUnsigned(keyHash, lanes.length - 1);
  }

  /// The first idle one, so that a light load keeps to a few threads.
  private int leastBusyReadLane() {
    int least = 1;
    for (int lane = 2; lane < lanes.length && pending[least] > 0; lane++) {
      least = pending[lane] < pending[least] ? lane : least;
    }
    return least;
  }

  private void onRan(LaneTask task, int lane) {
    boolean isFirst;
    synchronized (ran) {
      isFirst = ran.isEmpty();
      ran.add(task);
      ranOn.addInt(lane);
    }
    if (isFirst) {
      scheduler.execute(drain);
    }
  }

  private void drain() {
    synchronized (ran) {
      while (!ran.isEmpty()) {
        draining.add(ran.remove());
      }
      for (int i = 0; i < ranOn.size(); i++) {
        pending[ranOn.getInt(i)]--;
      }
      ranOn.clear();
    }
    for (LaneTask task = draining.poll(); task != null; task = draining.poll()) {
      task.onRan();
    }
  }

  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    for (Lane lane : lanes) {
      lane.add(Lane.END);
    }
    for (Lane lane : lanes) {
      lane.join();
    }
  }

  private final class Lane implements Runnable {
    private static final LaneTask END =
        new LaneTask() {
          @Override
          public boolean isWrite() {
            return false;
          }

          @Override
          public void run() {}

          @Override
          public void onThrown(RuntimeException cause) {}

          @Override
          public void onRan() {}
        };

    private final ArrayDeque<LaneTask> tasks = new ArrayDeque<>();
    private final int index;
    private final Thread thread;

    Lane(String owner, int index) {
      this.index = index;
      thread = Thread.ofPlatform().daemon().name(owner + "-lane-" + index).start(this);
    }

    void add(LaneTask task) {
      synchronized (tasks) {
        tasks.add(task);
      }
      LockSupport.unpark(thread);
    }

    @Override
    public void run() {
      for (LaneTask task = take(); !END.equals(task); task = take()) {
        try {
          task.run();
        } catch (RuntimeException | Error thrown) {
          // If the lane ended, this task and all later ones would be waited for without end.
          Failures.report(thrown);
          task.onThrown(new IllegalStateException(thrown.toString(), thrown));
        }
        onRan(task, index);
      }
    }

    private LaneTask take() {
      while (true) {
        synchronized (tasks) {
          if (!tasks.isEmpty()) {
            return tasks.remove();
          }
        }
        LockSupport.park(this);
        // Nobody interrupts a lane; an engine in the middle of a write must not be stopped by it either.
        var _ = Thread.interrupted();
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
