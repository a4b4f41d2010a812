package org.rumbench.workload.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Entropy;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.Driver;
import org.rumbench.workload.DriverSettings;
import org.rumbench.workload.KeyValueTarget;
import org.rumbench.workload.LiveBytes;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.PhaseListener;
import org.rumbench.workload.PhaseResult;

final class ClientThreadsTest {
  private static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  @Test
  void aClosedLoopHasOneWindowWheneverItsThreadsGetACpu() {
    PreciseLoop loop = new PreciseLoop();
    KeyValueTarget empty = (operation, completion) -> completion.onCompleted(operation, OperationOutcome.NOT_FOUND);
    Driver single = new Driver(WorkloadFiles.load("c", Map.of("workload.records", "100")), Entropy.of(1), empty, loop,
        DriverSettings.defaults(), new LiveBytes(100));
    List<PhaseResult> results = new ArrayList<>();

    try (ClientThreads clients = new ClientThreads(single, loop, 16, _ -> empty)) {
      Completion ended = clients.start(DrivenPhase.Max.forNanos("max", 1, WINDOW_NANOS), new PhaseListener() {
        @Override
        public void onEnded(PhaseResult result) {
          results.add(result);
        }
      });
      loop.runUntil(ended::isDone);
      ended.throwIfFailed();
    }

    PhaseResult.Totals totals = results.getFirst().totals();
    assertThat(totals.windowEndNanos() - totals.startNanos()).isEqualTo(WINDOW_NANOS);
  }
}
