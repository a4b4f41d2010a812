package org.rumbench.harness.targets;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.engine.Capability;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.builtin.HeapEngine;
import org.rumbench.engine.frame.EngineOpening;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.Step;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.system.ChannelStorage;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.Driver;
import org.rumbench.workload.DriverSettings;
import org.rumbench.workload.LiveBytes;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseListener;
import org.rumbench.workload.PhaseResult;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.system.ClientThreads;
import org.rumbench.workload.system.PreciseLoop;

final class EngineTargetTest {
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");
  private static final int DEPTH = 4;
  private static final int ROUNDS = 50;

  @TempDir
  private Path directory;

  @Test
  void asManyReadsAsThreadsAreInsideTheEngineAtOnce() {
    AtomicInteger rounds = new AtomicInteger();
    CyclicBarrier barrier = new CyclicBarrier(DEPTH, rounds::incrementAndGet);

    read(DEPTH, DEPTH * ROUNDS, _ -> await(barrier));

    assertThat(rounds).hasValue(ROUNDS);
  }

  @Test
  void clientThreadsAreInsideTheEngineAtOnceAndShareTheOperations() {
    AtomicInteger rounds = new AtomicInteger();
    CyclicBarrier barrier = new CyclicBarrier(DEPTH, rounds::incrementAndGet);
    Set<String> callers = ConcurrentHashMap.newKeySet();

    PhaseResult result = read(0, DEPTH, DEPTH * ROUNDS, _ -> {
      callers.add(Thread.currentThread().getName());
      await(barrier);
    });

    assertThat(rounds).hasValue(ROUNDS);
    assertThat(callers).containsExactlyInAnyOrder("client-0", "client-1", "client-2", "client-3");
    assertThat(result.count(OperationType.READ, OperationOutcome.OK)).isEqualTo(DEPTH * ROUNDS);
    assertThat(result.totals().wrongValues()).isZero();
  }

  private static void await(CyclicBarrier barrier) {
    try {
      barrier.await(30, TimeUnit.SECONDS);
    } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void aValueThatGrowsBetweenTwoReadsIsReadAgain() {
    AtomicInteger reads = new AtomicInteger();

    PhaseResult result = read(1, 1, found -> {
      if (reads.incrementAndGet() <= 2) {
        found.setValue(1, 0, 2 * found.buffer().capacity(), false);
      }
    });

    assertThat(reads).hasValue(3);
    assertThat(result.count(OperationType.READ, OperationOutcome.OK)).isOne();
    assertThat(result.totals().wrongValues()).isZero();
  }

  @Test
  void aValueThatIsDeletedBetweenTwoReadsIsNotFound() {
    AtomicInteger reads = new AtomicInteger();

    PhaseResult result = read(1, 1, found -> {
      if (reads.incrementAndGet() == 1) {
        found.setValue(1, 0, 2 * found.buffer().capacity(), false);
      } else {
        found.setTombstone(2);
      }
    });

    assertThat(result.count(OperationType.READ, OperationOutcome.NOT_FOUND)).isOne();
  }

  /// Loads an engine and reads from it on `threads` threads. `afterGet` sees each result on the reader's thread.
  private PhaseResult read(int threads, int operations, Consumer<ReadResult> afterGet) {
    return read(threads, 0, operations, afterGet);
  }

  /// With `clients`, those issue the operations instead of the driver.
  private PhaseResult read(int threads, int clients, int operations, Consumer<ReadResult> afterGet) {
    EngineFactory factory = new InterceptingFactory(afterGet);
    WorkloadSpec spec = WorkloadSettings.workload(ExperimentPlan.of(ExperimentFile.find("quickstart", EXPERIMENTS),
        Map.of("workload.spec", "c", "workload.records", "100"), Engines.all()).base());
    PreciseLoop loop = new PreciseLoop();
    Entropy entropy = Entropy.of(1);
    List<PhaseResult> results = new ArrayList<>();
    try (SystemRuntime runtime = SystemRuntime.start(1)) {
      Environment environment = runtime.environment("engine", loop, entropy);
      try (EngineTarget target = new EngineTarget(factory, EngineOptions.of(List.of(), Map.of()), loop, environment,
          () -> ChannelStorage.open(directory, environment), Durability.BUFFERED, false, threads)) {
        Driver driver =
            new Driver(spec, entropy, target.port(), loop, DriverSettings.defaults(), new LiveBytes(spec.records()));
        loop.run(driver, new DrivenPhase.Load("load", 1), PhaseListener.NONE);
        try (ClientThreads several = new ClientThreads(driver, loop, clients, target::portOn)) {
          DrivenPhase max = DrivenPhase.Max.forOperations("max", Math.max(1, threads), operations);
          Completion ended = (clients == 0 ? driver : several).start(max, new PhaseListener() {
            @Override
            public void onEnded(PhaseResult result) {
              results.add(result);
            }
          });
          loop.runUntil(ended::isDone);
          ended.throwIfFailed();
        }
      }
    }
    return results.getFirst();
  }

  private record InterceptingFactory(Consumer<ReadResult> afterGet) implements EngineFactory, Job {
    @Override
    public String name() {
      return "intercepting";
    }

    @Override
    public String summary() {
      return name();
    }

    @Override
    public Set<Capability> capabilities() {
      return HeapEngine.heapCapabilities();
    }

    @Override
    public List<OptionSpec> options() {
      return List.of();
    }

    @Override
    public Step step(long budgetBytes) {
      return Step.DONE;
    }

    @Override
    public OpenJob open(EngineContext context) {
      return new EngineOpening(this, () -> new HeapEngine(context) {
        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // Readers must meet outside the lock.
        public void get(DirectBuffer key, int offset, int length, IoPurpose purpose, long nowMillis, ReadResult result) {
          super.get(key, offset, length, purpose, nowMillis, result);
          afterGet.accept(result);
        }
      });
    }
  }
}
