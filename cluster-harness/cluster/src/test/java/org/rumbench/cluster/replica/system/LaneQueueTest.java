package org.rumbench.cluster.replica.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.replica.LaneTask;

/// Visits every interleaving of a loop and three lanes. Each call of the queue is atomic, and so is one step. A state
/// is rebuilt by replaying the steps that lead to it.
class LaneQueueTest {
  private static final int LANES = 3;
  private static final int TASKS = 5;
  private static final int ADD = LANES;
  private static final int TURN = LANES + 1;

  private enum Lane { ASLEEP, TAKING, WAKING_NEXT, RUNNING }

  private record Task(int number) implements LaneTask {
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
  }

  private static final class State {
    private final LaneQueue queue = new LaneQueue(0, LANES - 1);
    private final Lane[] lanes = new Lane[LANES];
    /// With `waking`, this mirrors what the queue keeps, so that equal keys are equal states.
    private final List<Integer> sleepers = new ArrayList<>(IntStream.range(0, LANES).boxed().toList());
    private final boolean wakesNext;
    private int waking = LaneQueue.NONE;
    private int added;
    private int taken;
    private boolean isTurnDue;

    State(boolean wakesNext, List<Integer> steps) {
      this.wakesNext = wakesNext;
      Arrays.fill(lanes, Lane.ASLEEP);
      steps.forEach(this::step);
    }

    boolean allows(int step) {
      return step == ADD ? added < TASKS : step == TURN ? isTurnDue : lanes[step] != Lane.ASLEEP;
    }

    private void step(int step) {
      if (step == ADD) {
        queue.add(new Task(added++));
        isTurnDue = true;
      } else if (step == TURN) {
        isTurnDue = false;
        wakeNext();
      } else if (lanes[step] == Lane.TAKING) {
        take(step);
      } else if (lanes[step] == Lane.WAKING_NEXT) {
        lanes[step] = Lane.RUNNING;
        wakeNext();
      } else {
        lanes[step] = Lane.TAKING;
      }
    }

    private void take(int lane) {
      LaneTask task = queue.take(lane);
      waking = waking == lane ? LaneQueue.NONE : waking;
      if (task == null) {
        assertThat(taken).isEqualTo(added);
        lanes[lane] = Lane.ASLEEP;
        sleepers.addFirst(lane);
      } else {
        assertThat(task).isEqualTo(new Task(taken++));
        lanes[lane] = wakesNext ? Lane.WAKING_NEXT : Lane.RUNNING;
      }
    }

    private void wakeNext() {
      int lane = queue.nextToWake();
      if (lane != LaneQueue.NONE) {
        assertThat(waking).as("a second lane is waking").isEqualTo(LaneQueue.NONE);
        assertThat(lane).isEqualTo(sleepers.removeFirst());
        waking = lane;
        lanes[lane] = Lane.TAKING;
      }
    }

    /// Whether a task waits beside a sleeping lane, and would go on waiting if the running tasks never ended.
    boolean strandsATask() {
      boolean isQuiet =
          !isTurnDue && Arrays.stream(lanes).allMatch(lane -> lane == Lane.ASLEEP || lane == Lane.RUNNING);
      return isQuiet && taken < added && !sleepers.isEmpty();
    }

    List<Object> key() {
      return List.of(List.of(lanes), sleepers, waking, added, taken, isTurnDue);
    }
  }

  @Test
  void noTaskWaitsBesideAnIdleLane() {
    assertThat(states(true)).hasSizeGreaterThan(1_000).noneMatch(State::strandsATask);
  }

  @Test
  void theSearchFindsALaneThatDoesNotWakeTheNext() {
    assertThat(states(false)).anyMatch(State::strandsATask);
  }

  private static List<State> states(boolean wakesNext) {
    List<State> states = new ArrayList<>();
    Set<List<Object>> seen = new HashSet<>();
    Queue<List<Integer>> paths = new ArrayDeque<>(List.of(List.of()));
    while (!paths.isEmpty()) {
      List<Integer> path = paths.remove();
      State state = new State(wakesNext, path);
      if (seen.add(state.key())) {
        states.add(state);
        IntStream.rangeClosed(0, TURN).filter(state::allows)
            .forEach(step -> paths.add(Stream.concat(path.stream(), Stream.of(step)).toList()));
      }
    }
    return states;
  }
}
