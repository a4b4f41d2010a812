package org.rumbench.runtime.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.Scheduler;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.Step;

class PlaybackTest {
  private static final long MILLI = 1_000_000;

  private final SimRuntime runtime = new SimRuntime(Seeds.one(1));
  private final Scheduler node = runtime.environment("node").scheduler();
  private final List<String> log = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void joiningWaitsForTheRunningSliceAndAJobEndsAfterItsCost(boolean isCharged) {
    runtime.enableTimedSlices();
    JobHandle job = twoSlices(isCharged ? () -> runtime.charge(10 * MILLI) : () -> block(10));
    job.completion().onDone(failure -> note("done"));
    node.schedule(MILLI, () -> {
      assertThat(node.runOrJoin(job)).isFalse();
      note("joined");
    });
    runtime.runUntilIdle();

    assertThat(log).containsExactlyInAnyOrder("slice 0", "joined 10", "slice 10", "done 20");
  }

  @Test
  void aTaskCanDriveAJobWhoseSliceIsBeingPlayed() {
    JobHandle job = twoSlices(() -> block(10));
    node.schedule(MILLI, () -> {
      while (!node.runOrJoin(job)) {}
      note("joined");
    });
    runtime.runUntilIdle();

    assertThat(log).containsExactly("slice 0", "slice 10", "joined 20");
  }

  @Test
  void aCancelledJobEndsAfterItsSlice() {
    JobHandle job = twoSlices(() -> block(10));
    job.completion().onDone(failure -> note("cancelled"));
    node.schedule(MILLI, job::cancel);
    runtime.runUntilIdle();

    assertThat(log).containsExactly("slice 0", "cancelled 10");
  }

  @Test
  void aPauseHoldsTheRemainingSteps() {
    startBlockingTask();
    runtime.pause("node", 49 * MILLI);
    runtime.runUntilIdle();

    assertThat(log).containsExactly("effect 60", "sent 60");
  }

  @Test
  void aKillDropsTheWaitsAndTheOutboxButKeepsTheEffects() {
    startBlockingTask();
    runtime.kill("node");
    runtime.runUntilIdle();

    assertThat(log).containsExactly("effect 10");
  }

  @Test
  void lanesShareTheCoresOfTheirMachine() {
    runtime.setCores("host", 2);
    for (int lane = 0; lane < 3; lane++) {
      runtime.environment("host/" + lane).scheduler().execute(() -> {
        runtime.charge(10 * MILLI);
        runtime.defer(() -> note("computed"));
      });
    }
    runtime.runUntilIdle();

    assertThat(log).containsExactly("computed 10", "computed 10", "computed 20");
  }

  private void startBlockingTask() {
    node.execute(() -> {
      runtime.schedule(0, "message", () -> note("sent"));
      block(10);
      block(10);
      runtime.defer(() -> note("effect"));
    });
    runtime.runFor(MILLI);
  }

  private void block(long millis) {
    runtime.await(resume -> runtime.at(runtime.nanos() + millis * MILLI, resume));
  }

  private void note(String what) {
    runtime.timestamp(nanos -> log.add(what + " " + nanos / MILLI));
  }

  private JobHandle twoSlices(Runnable work) {
    return node.submit(new Job() {
      private int slices;

      @Override
      public String name() {
        return "job";
      }

      @Override
      public Step step(long budgetBytes) {
        note("slice");
        work.run();
        return ++slices == 2 ? Step.DONE : Step.MORE;
      }
    }, Priority.BACKGROUND);
  }
}
