package org.rumbench.study.repair;

import static org.rumbench.study.repair.RepairStudy.DIVERGED;
import static org.rumbench.study.repair.RepairStudy.DURATION;
import static org.rumbench.study.repair.RepairStudy.MB;
import static org.rumbench.study.repair.RepairStudy.P99;
import static org.rumbench.study.repair.RepairStudy.READ;
import static org.rumbench.study.repair.RepairStudy.READ_REQUESTS;
import static org.rumbench.study.repair.RepairStudy.RECORDS;
import static org.rumbench.study.repair.RepairStudy.SENT;
import static org.rumbench.study.repair.RepairStudy.WRITTEN;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ObjDoubleConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.node.Node;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.targets.MeasuredTarget;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.AcceptedOrigin;
import org.rumbench.result.AcceptedRow;
import org.rumbench.result.Cell;
import org.rumbench.result.Event;
import org.rumbench.result.EventKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.TimelineRow;
import org.rumbench.runtime.Completion;
import org.rumbench.simulation.SimCluster;
import org.rumbench.simulation.scenario.FaultTarget;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.PhaseResult;

/// Runs the [Trial]s one after the other within the cell's only phase, and ends that phase after the last.
///
/// The trials are a script of steps, each polled until it is done, on the thread that injects faults.
final class TrialProbe implements Probe {
  private static final long POLL_NANOS = 2_000_000;
  /// An unrecorded first trial, so that the JIT compiler has seen the code of a repair.
  private static final Trial WARM_UP = new Trial(false, BigDecimal.ONE);

  private final StudyContext context;
  private final MeasuredTarget target;
  private final FaultTarget faults;
  private final Foreground foreground;
  private final String phase;
  /// The last node dials all others, so it is back without their reconnect delay.
  private final int victim;
  private final HintTraffic hintTraffic = new HintTraffic();
  private final ArrayDeque<BooleanSupplier> script = new ArrayDeque<>();
  private final Map<String, Double> observations = new TreeMap<>();
  private final List<Event> events = new ArrayList<>();
  private final AtomicInteger pending = new AtomicInteger();
  private volatile @Nullable RuntimeException failure;
  private List<NodeSample> before = List.of();
  private long sinceNanos;
  private long catchUpNanos;

  TrialProbe(StudyContext context) {
    this.context = context;
    this.target = context.target();
    this.faults = target.faults();
    this.foreground = new Foreground(context.driver());
    this.phase = context.cell().phases().getFirst().name();
    this.victim = context.settings().intOf("cluster.nodes") - 1;
  }

  @Override
  public synchronized void beforePhase(String name) {
    context.driver().setReadOnly(true);
    context.driver().observe(foreground);
    plan(WARM_UP);
    for (Trial trial : Trial.all(context.settings())) {
      plan(trial);
      then(() -> observe(trial));
    }
  }

  private void plan(Trial trial) {
    planOutage(trial);
    then(() -> sinceNanos = foreground.openWindow(this::nanos));
    if (trial.usesHints()) {
      script.add(() -> faults.hasCaughtUp(victim));
    } else {
      onNodes(0, 1, TrialProbe::repair);
    }
    then(() -> {
      catchUpNanos = nanos() - sinceNanos;
      addEvent(EventKind.CATCH_UP);
    });
    long windowMillis = RepairStudy.WINDOW.in(context.settings());
    script.add(() -> (nanos() - sinceNanos) / 1_000_000 >= windowMillis);
    then(() -> foreground.closeWindow(this::nanos));
    script.add(foreground::isWindowDrained);
    settle(victim, victim + 1);
    // A killed node takes its counters along, so the sampler must have seen them.
    then(() -> sinceNanos = nanos());
    script.add(() -> nanos() - sinceNanos > target.lookNanos() * 3 / 2);
  }

  private void planOutage(Trial trial) {
    onNodes(0, victim, node -> {
      node.setStoringHints(trial.usesHints());
      node.listen(hintTraffic);
      return Completion.done();
    });
    then(() -> {
      sinceNanos = nanos();
      faults.kill(victim);
      before = target.sample(); // Without the victim, whose counters restart at 0.
    });
    long records = WorkloadSettings.workload(context.settings()).records();
    then(() -> foreground.write(Math.round(trial.percent().doubleValue() / 100 * records)));
    script.add(foreground::hasWritten);
    settle(0, victim);
    then(() -> faults.start(victim));
    script.add(() -> faults.isBack(victim));
    then(() -> addEvent(EventKind.FAULT));
  }

  private static Completion repair(Node leader) {
    Completion done = new Completion();
    leader.antiEntropy().repair(report -> {
      if (report.isComplete()) {
        done.complete();
      } else {
        done.fail(new IllegalStateException("the repair is incomplete: " + String.join("; ", report.failures())));
      }
    });
    return done;
  }

  private void settle(int fromId, int toId) {
    onNodes(fromId, toId, node -> node.replica().flush().completion());
    onNodes(fromId, toId, node -> node.replica().settle().completion());
  }

  private void then(Runnable action) {
    script.add(() -> {
      action.run();
      return true;
    });
  }

  /// Adds the steps that start work on a range of nodes and wait for it.
  private void onNodes(int fromId, int toId, Function<Node, Completion> work) {
    then(() -> {
      pending.set(toId - fromId);
      IntStream.range(fromId, toId).forEach(id -> target.onNode(id, node -> work.apply(node).onDone(cause -> {
        if (cause == null) {
          pending.decrementAndGet();
        } else {
          failure = cause;
        }
      })));
    });
    script.add(() -> pending.get() == 0);
  }

  @Override
  public void onPhaseStart(String name) {
    faults.schedule(POLL_NANOS, "repair trials", this::poll);
  }

  private synchronized void poll() {
    try {
      while (!script.isEmpty() && script.element().getAsBoolean()) {
        script.remove();
      }
    } catch (RuntimeException e) {
      failure = e;
    }
    if (script.isEmpty() || failure != null) {
      context.driver().stop();
    } else {
      faults.schedule(POLL_NANOS, "repair trials", this::poll);
    }
  }

  private void observe(Trial trial) {
    List<NodeSample> now = target.sample();
    ToLongFunction<ToLongFunction<NodeSample>> growth =
        counter -> now.stream().mapToLong(counter).sum() - before.stream().mapToLong(counter).sum();
    ObjDoubleConsumer<MetricSpec> out = (metric, value) -> {
      if (Double.isFinite(value)) {
        observations.merge(trial.of(metric).key(), value, Double::sum);
      }
    };
    NodeSample receiver = now.getLast();
    if (trial.usesHints()) {
      out.accept(READ, growth.applyAsLong(node -> node.ledger().row(IoPurpose.HINTED_HANDOFF).requestedBytes()) / MB);
      out.accept(READ_REQUESTS,
          (double) growth.applyAsLong(node -> node.ledger().row(IoPurpose.HINTED_HANDOFF).readCalls()));
      out.accept(WRITTEN, growth.applyAsLong(node -> node.ledger().row(IoPurpose.HINTED_HANDOFF).issuedBytes()) / MB);
      out.accept(SENT, hintTraffic.takeBytes() / MB);
      out.accept(RECORDS, (double) AcceptedRow.of(AcceptedOrigin.HINT, receiver.accepted()).records());
      if (growth.applyAsLong(NodeSample::droppedHints) > 0) {
        throw new UserException("hints were dropped, so the node did not catch up; raise cluster.hintMiB");
      }
    } else {
      RepairStudy.observeRepairs(growth, out);
    }
    out.accept(READ, receiver.ledger().row(IoPurpose.READ_BEFORE_WRITE).requestedBytes() / MB);
    out.accept(READ_REQUESTS, (double) receiver.ledger().row(IoPurpose.READ_BEFORE_WRITE).readCalls());
    // Not compactions: the trial that happens to trigger one would pay for the writes of all before it.
    out.accept(WRITTEN, receiver.ledger().rows().stream()
        .filter(row -> row.purpose().kind() == IoPurpose.Kind.COMMIT || row.purpose() == IoPurpose.FLUSH)
        .mapToLong(LedgerSnapshot.Row::issuedBytes).sum() / MB);
    // To the kilobyte, since even an idle node writes a log header.
    observations.computeIfPresent(trial.of(WRITTEN).key(), (_, megabytes) -> Math.rint(megabytes * 1e3) / 1e3);
    out.accept(DURATION, catchUpNanos / 1e6);
    out.accept(P99, foreground.p99Millis());
  }

  private void addEvent(EventKind kind) {
    events.add(new Event(kind, phase, SimCluster.owner(victim), (sinceNanos - context.startNanos()) / 1e9,
        (nanos() - context.startNanos()) / 1e9, 0, 0));
  }

  private long nanos() {
    return context.time().loop().nanos();
  }

  @Override
  public synchronized void afterPhase(PhaseResult result) {
    boolean isFinished = script.isEmpty();
    script.clear();
    RuntimeException cause = failure;
    if (cause != null) {
      throw cause;
    }
    if (!isFinished && !context.isStopped().getAsBoolean()) {
      throw new UserException("phase " + phase + " ended before the last repair; raise " + phase + ".seconds");
    }
  }

  @Override
  public boolean canSettleAfterInterrupt() {
    return false;
  }

  @Override
  public synchronized void afterSettle(List<NodeSample> nodes) {
    observations.put(DIVERGED.key(), (double) target.replicas().compare().differing().size());
  }

  @Override
  public synchronized Map<String, Double> observations() {
    return new TreeMap<>(observations);
  }

  @Override
  public synchronized Cell amend(Cell cell, List<TimelineRow> timeline) {
    return cell.withFaults(null, Stream.concat(events.stream(), cell.events().stream())
        .sorted(Comparator.comparingDouble(Event::beginSeconds).thenComparingDouble(Event::endSeconds)).toList());
  }
}
