package org.rumbench.workload.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Entropy;
import org.rumbench.workload.Arrivals;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.Driver;
import org.rumbench.workload.DriverSettings;
import org.rumbench.workload.KeyValueTarget;
import org.rumbench.workload.LiveBytes;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseListener;
import org.rumbench.workload.PhaseResult;

class PreciseLoopTest {
  private final PreciseLoop loop = new PreciseLoop();
  private final List<PhaseResult> results = new ArrayList<>();

  private PhaseResult run(KeyValueTarget target, DrivenPhase phase) {
    Driver driver =
        new Driver(
            WorkloadFiles.load("c", Map.of("workload.records", "1000")), Entropy.of(1), target, loop,
            DriverSettings.defaults(), new LiveBytes(1_000));
    loop.run(
        driver,
        phase,
        new PhaseListener() {
          @Override
          public void onEnded(PhaseResult result) {
            results.add(result);
          }
        });
    return results.getLast();
  }

  @Test
  void queueingATaskAllocatesNothing() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    int tasks = 100_000;
    int[] ran = {0};
    loop.execute(new Runnable() {
      @Override
      public void run() {
        if (++ran[0] < tasks) {
          loop.execute(this);
        }
      }
    });
    long beforeBytes = threads.getCurrentThreadAllocatedBytes();
    loop.runUntil(() -> ran[0] == tasks);
    assertThat(threads.getCurrentThreadAllocatedBytes() - beforeBytes).as("bytes for %d tasks", tasks).isLessThan(5L * tasks);
  }

  /// Answers come from another thread and wake the loop; order and counts hold, whatever the machine's speed.
  @Test
  void runsAPhaseWhoseAnswersComeFromAnotherThread() {
    try (ExecutorService store = Executors.newSingleThreadExecutor()) {
      KeyValueTarget target =
          (operation, completion) ->
              store.execute(() -> loop.execute(() -> completion.onCompleted(operation, OperationOutcome.NOT_FOUND)));
      PhaseResult result = run(target, DrivenPhase.Max.forOperations("max", 8, 20_000));

      assertThat(result.count(OperationType.READ, OperationOutcome.NOT_FOUND)).isEqualTo(20_000);
    }
  }

  @Test
  void startsNothingBeforeItsTime() {
    List<Long> early = new ArrayList<>();
    KeyValueTarget target =
        (operation, completion) -> {
          if (operation.startedNanos() < operation.intendedNanos()) {
            early.add(operation.intendedNanos() - operation.startedNanos());
          }
          completion.onCompleted(operation, OperationOutcome.NOT_FOUND);
        };
    PhaseResult result =
        run(target, new DrivenPhase.Run("run", 8, new Arrivals.Poisson(2_000), TimeUnit.SECONDS.toNanos(9), 400));

    assertThat(early).isEmpty();
    assertThat(result.totals().started()).isEqualTo(400);
    assertThat(result.count(OperationType.READ, OperationOutcome.NOT_FOUND)).isEqualTo(400);
    assertThat(result.failed().count()).as("nothing was loaded, so these answers are correct").isZero();
  }

  @Test
  void throwsWhatBrokeTheDriver() {
    assertThatThrownBy(
            () ->
                run(
                    (operation, completion) -> {
                      throw new IllegalStateException("broken");
                    },
                    DrivenPhase.Max.forOperations("max", 1, 1)))
        .hasMessage("broken");
  }
}
