package org.rumbench.harness.cell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.text.PhaseNames;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.targets.CellTime;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.harness.targets.SimulatedLimits;
import org.rumbench.result.Mark;
import org.rumbench.result.Marks;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Phase;
import org.rumbench.runtime.Completion;
import org.rumbench.study.Probes;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.DrivenSecond;
import org.rumbench.workload.PhaseDriver;
import org.rumbench.workload.PhaseListener;
import org.rumbench.workload.PhaseResult;

/// The steps that all phases of an open cell share: drive one, wait for its backlog, and store it. One owner.
record PhaseRunner(
    CellRequest order, CellStage stage, Sampler sampler, CellAssembly assembly, PresentPhase present, Probes probes,
    CellActivity activity, BooleanSupplier stopSignal, Consumer<String> progress) {
  boolean isStopped() {
    return stopSignal.getAsBoolean();
  }

  /// Runs a phase to its end, or until its rate is steady after `leastSeconds`, unless that is 0. `onBegun` runs when
  /// it has begun, with the completion of the phase.
  PhaseResult drive(PhaseDriver running, DrivenPhase phase, int leastSeconds, Consumer<Completion> onBegun) {
    PhaseResult[] result = new PhaseResult[1];
    List<Long> okPerSecond = new ArrayList<>();
    PhaseListener listener = new PhaseListener() {
      @Override
      public void onSecond(DrivenSecond row) {
        present.onSecond(row);
        if (row.inFlight() == 0) {
          activity.onActivity(); // A driver that waits for the next arrival does not hang.
        }
        probes.all().forEach(probe -> probe.onSecond(row));
        okPerSecond.add(row.okCount());
        boolean isSteady = leastSeconds > 0 && okPerSecond.size() >= leastSeconds && SteadyRates.isSteady(okPerSecond);
        if (stage.target().loss().isPresent() || isSteady) {
          running.stop();
        }
      }

      @Override
      public void onEnded(PhaseResult ending) {
        result[0] = ending;
      }
    };
    Completion ended = running.start(phase, listener);
    onBegun.accept(ended);
    if (isStopped()) {
      running.stop();
    }
    stage.time().await(ended);
    stage.target().loss().ifPresent(reason -> {
      throw new UserException(reason);
    });
    return result[0];
  }

  /// Stores `work` as an unmeasured phase, and returns the counters at its end.
  List<NodeSample> prepare(String name, Supplier<List<PhaseResult>> work) throws IOException {
    CellTime time = stage.time();
    List<NodeSample> begin = sampler.enter(name);
    time.takeHiccups();
    stage.target().withNodes(time.takeProcessUse());
    long beginMillis = time.stampMillis();
    List<PhaseResult> results = work.get();
    List<NodeSample> end = sampler.leave();
    if (results.isEmpty()) {
      return end; // Stopped before it began.
    }
    PhaseProbes machine = new PhaseProbes(List.of(time.takeHiccups()), stage.target().withNodes(time.takeProcessUse()));
    store(assembly.addPhase(PhaseResult.sequence(results), "closed", -1, begin, end, machine, beginMillis));
    return end;
  }

  void settleAfter(String phase) {
    if (!isStopped()) {
      stage.target().meet("the end of phase " + phase, stopSignal);
      present.settle();
      long startNanos = stage.time().loop().nanos();
      if (order.phases().stream().anyMatch(measured -> measured.name().equals(phase))) {
        awaitBacklog();
      } else {
        stage.target().settle();
      }
      assembly.onWaited(phase, startNanos);
    }
  }

  /// Settles after a measured phase. That time counts in drained throughput, so it has no wait for the deletion rate
  /// limit, which only our trees have.
  void awaitBacklog() {
    stage.target().setDeletionsLimited(false);
    stage.target().settle();
    stage.target().setDeletionsLimited(true);
  }

  /// The warning on a simulated closed loop that ends now.
  Optional<Mark> limitOfLoop(SimulatedLimits limits, String phase) {
    return order.script().chosenLoops().contains(phase)
        ? limits.mark(phase)
        : limits.markOfDefaultLoop(phase, order.settings().longOf(phase + PhasePlan.IN_FLIGHT),
            phase.equals(Phase.LOAD) && order.script().pausesLoad());
  }

  /// Reports a finished phase, and writes the cell so far in case this process is killed.
  void store(Phase phase) throws IOException {
    boolean isLoad = phase.name().equals(Phase.LOAD);
    double seconds = phase.durationSeconds() + (isLoad ? Objects.requireNonNullElse(phase.settleSeconds(), 0.0) : 0);
    double perSecond = isLoad ? Metric.LOAD_THROUGHPUT.ofPhase(phase).orElse(0) : phase.sustainedOperationsPerSecond();
    String rate = order.isSideBySide() ? "" : String.format(Locale.ROOT, "  %,9.0f op/s", perSecond);
    String name = order.script().nameOf(phase.name()).orElse(PhaseNames.of(phase));
    progress.accept(
        CellMain.PHASE + String.format(Locale.ROOT, "%-13s %5.1f s%s%s", name, seconds, rate, remarks(phase)));
    if (phase.name().equals(Phase.JIT_WARM_UP)) {
      return; // The JSON writer would keep the compiler busy in the first measured phase.
    }
    assembly.resent(stage.target().resentWrites());
    assembly.result(sampler, true).write(Path.of(order.output()), order.id());
  }

  private String remarks(Phase phase) {
    long errors = phase.operations().stream().mapToLong(OperationCount::errors).sum();
    long missing = phase.notOkOperations() - errors;
    long absent = phase.operations().stream().mapToLong(OperationCount::absent).sum() - missing;
    boolean isBehind = phase.isMeasured() && phase.isOverloaded() && !order.isSideBySide();
    return (isBehind ? "  fell behind: " + Marks.rates(phase) : "")
        + (errors == 0 ? "" : "  " + errors + " failed")
        + (missing == 0 ? "" : "  " + missing + " unexpectedly not found")
        + (absent == 0 ? "" : "  " + absent + " not found (deleted, expired or not yet inserted)");
  }
}
