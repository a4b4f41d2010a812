package org.rumbench.workload.system;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.system.ProcessClock;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.DrivenSecond;
import org.rumbench.workload.Driver;
import org.rumbench.workload.KeyValueTarget;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseDriver;
import org.rumbench.workload.PhaseListener;
import org.rumbench.workload.PhaseResult;

/// Independent clients, as `db_bench --threads` has: each thread draws, issues, checks and times every n-th operation
/// of a workload. Their results are merged on the loop of the driver that they continue.
public final class ClientThreads implements PhaseDriver, AutoCloseable {
  private record Client(Driver driver, PreciseLoop loop, Thread thread) {}

  private final Executor owner;
  private final List<Client> clients = new ArrayList<>();
  private volatile boolean isClosed;

  /// `owner` is the loop of `single`; `ports` gives a client its way to the target, which answers on the given loop.
  public ClientThreads(Driver single, Executor owner, int count, Function<PreciseLoop, KeyValueTarget> ports) {
    this.owner = owner;
    for (int i = 0; i < count; i++) {
      PreciseLoop loop = new PreciseLoop();
      Driver driver = single.continuedBy(i, count, ports.apply(loop), loop);
      Thread thread = Thread.ofPlatform().daemon().name("client-" + i).start(() -> loop.runUntil(() -> isClosed));
      clients.add(new Client(driver, loop, thread));
    }
  }

  @Override
  public Completion start(DrivenPhase phase, PhaseListener listener) {
    SharedPhase shared = new SharedPhase(listener);
    // A thread may wait long for a CPU. In a closed loop, a window of its own would add to the others' throughput.
    long commonNanos = ProcessClock.nanos();
    LongSupplier startNanos = phase instanceof DrivenPhase.Run ? ProcessClock::nanos : () -> commonNanos;
    for (Client client : clients) {
      client.driver.start(phase, shared.newListener(), startNanos).onDone(failure -> {
        if (failure != null) {
          stop();
          owner.execute(() -> shared.fail(failure));
        }
      });
    }
    return shared.ended;
  }

  @Override
  public void stop() {
    clients.forEach(client -> client.driver.stop());
  }

  @Override
  public void setMix(OperationMix mix) {
    clients.forEach(client -> client.loop.execute(() -> client.driver.setMix(mix)));
  }

  /// What the clients have reported of one phase. Belongs to the owner's loop.
  private final class SharedPhase {
    private final PhaseListener listener;
    private final Completion ended = new Completion();
    private final List<Queue<DrivenSecond>> rows = new ArrayList<>();
    private final List<PhaseResult> results = new ArrayList<>();

    SharedPhase(PhaseListener listener) {
      this.listener = listener;
    }

    PhaseListener newListener() {
      Queue<DrivenSecond> own = new ArrayDeque<>();
      rows.add(own);
      return new PhaseListener() {
        @Override
        public void onSecond(DrivenSecond row) {
          owner.execute(() -> add(own, row));
        }

        @Override
        public void onEnded(PhaseResult result) {
          owner.execute(() -> add(result));
        }
      };
    }

    private void add(Queue<DrivenSecond> own, DrivenSecond row) {
      own.add(row);
      if (rows.stream().noneMatch(Queue::isEmpty)) {
        listener.onSecond(rows.stream().map(Queue::remove).reduce(ClientThreads::plus).orElseThrow());
      }
    }

    private void add(PhaseResult result) {
      results.add(result);
      if (results.size() == clients.size()) {
        listener.onEnded(PhaseResult.merge(results));
        ended.complete();
      }
    }

    void fail(RuntimeException failure) {
      if (!ended.isDone()) {
        ended.fail(failure);
      }
    }
  }

  /// For the display of progress, which has the first client's latencies. The result has those of all.
  private static DrivenSecond plus(DrivenSecond first, DrivenSecond other) {
    Map<OperationType, Long> ok = new EnumMap<>(OperationType.class);
    Map<OperationOutcome, Long> outcomes = new EnumMap<>(OperationOutcome.class);
    for (DrivenSecond row : List.of(first, other)) {
      row.ok().forEach((type, count) -> ok.merge(type, count, Long::sum));
      row.outcomes().forEach((outcome, count) -> outcomes.merge(outcome, count, Long::sum));
    }
    return new DrivenSecond(first.second(), first.startNanos(), first.lengthNanos(), ok, outcomes, first.response(),
        first.all(), first.writtenBytes() + other.writtenBytes(), first.inFlight() + other.inFlight(),
        first.overdue() + other.overdue());
  }

  /// Returns when the threads have ended.
  @Override
  public void close() {
    isClosed = true;
    try {
      for (Client client : clients) {
        client.loop.execute(() -> {});
        client.thread.join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
