package org.rumbench.cluster.replica.system;

import java.util.ArrayDeque;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.replica.LaneTask;

/// The tasks that a group of lanes share, and the decision which lane to wake. Any thread.
///
/// At most one lane is on its way from sleep. It wakes the next if tasks still wait when it takes its own. So tasks
/// that only compute keep to a few threads, while each task that blocks brings in another.
///
/// - I1: whoever has added a task, or has taken one and is about to run it, calls [#nextToWake]. Hence a task waits
///   only while a lane is waking or none is idle.
final class LaneQueue {
  static final int NONE = -1;

  /// The JDK's concurrent queues allocate a node per element.
  private final ArrayDeque<LaneTask> tasks = new ArrayDeque<>();
  /// A stack, so that a light load keeps to the same threads.
  private final IntArrayList idle = new IntArrayList();
  private int waking = NONE;

  /// A queue whose lanes, `firstLane` to `lastLane`, are all idle.
  LaneQueue(int firstLane, int lastLane) {
    for (int lane = lastLane; lane >= firstLane; lane--) {
      idle.pushInt(lane);
    }
  }

  synchronized void add(LaneTask task) {
    tasks.add(task);
  }

  /// The lane that the caller must wake, or [#NONE].
  synchronized int nextToWake() {
    if (tasks.isEmpty() || waking != NONE || idle.isEmpty()) {
      return NONE;
    }
    waking = idle.popInt();
    return waking;
  }

  /// The oldest task, for a lane that was woken or has ended one. With null the lane is idle until it is woken.
  synchronized @Nullable LaneTask take(int lane) {
    if (waking == lane) {
      waking = NONE;
    }
    LaneTask task = tasks.poll();
    if (task == null) {
      idle.pushInt(lane);
    }
    return task;
  }
}
