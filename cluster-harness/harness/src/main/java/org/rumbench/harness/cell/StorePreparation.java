package org.rumbench.harness.cell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Ageing;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.ExperimentPlan;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.plan.WarmUp;
import org.rumbench.harness.targets.CellTime;
import org.rumbench.harness.targets.MeasuredTarget;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Phase;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.Driver;
import org.rumbench.workload.PhaseResult;
import org.rumbench.workload.WorkloadSpec;

/// The work before the measured phases, which is equal for every design: load, ageing and warm-up. One owner.
final class StorePreparation {
  private static final int MAX_SETTLES = 10;

  private final PhaseRunner runner;
  private final Driver driver;
  private final Configuration settings;
  private final List<PhasePlan> phases;
  private final WorkloadSpec spec;
  private final Share share;
  private final CellAssembly assembly;
  private final Sampler sampler;

  StorePreparation(PhaseRunner runner, Driver driver) {
    this.runner = runner;
    this.driver = driver;
    this.settings = runner.order().settings();
    this.phases = runner.order().phases();
    this.spec = ExperimentPlan.workload(settings);
    this.share = Share.of(settings);
    this.assembly = runner.assembly();
    this.sampler = runner.sampler();
  }

  void run() throws IOException {
    load();
    if (!Ageing.replacesWrites(settings)) {
      driver.observe(assembly.openSpace(sampler));
    }
    warmUp();
  }

  /// Inserts the records, and then ages them.
  private void load() throws IOException {
    long operations = spec.insertCount() + Ageing.operations(settings);
    runner.present().begin(Phase.LOAD, (double) operations, PresentPhase.UNBOUNDED);
    List<DrivenPhase> slices = new ArrayList<>(List.of(new DrivenPhase.Load(Phase.LOAD, inFlight())));
    slices.addAll(closedLoops(Phase.LOAD, Ageing.slices(settings)));
    List<NodeSample> end = settled(slices, pacer(0), index -> {
      if (index == 1) {
        beginAgeing();
      }
    });
    if (slices.size() > 1) {
      driver.setAgeing(false);
    }
    if (share.isPart() && !runner.isStopped()) {
      UserException.require(assembly.lostInserts() == 0, "driver " + share + " could not load " + assembly.lostInserts()
          + " records, which the others will read; start again when the cluster is less busy");
      driver.onAllLoaded();
    }
    assembly.atLoaded(end);
  }

  /// A workload that hardly writes stays at one point of the sawtooth of space, so its mean includes the ageing.
  private void beginAgeing() {
    driver.setAgeing(true);
    if (Ageing.replacesWrites(settings)) {
      driver.observe(assembly.openSpace(sampler));
    }
  }

  private void warmUp() throws IOException {
    List<WarmUp.Slice> slices = WarmUp.slices(settings, phases, spec);
    if (slices.isEmpty() || runner.isStopped()) {
      return;
    }
    long operations = WarmUp.operations(settings, phases, spec);
    runner.present().begin(Phase.WARM_UP, (double) operations, PresentPhase.UNBOUNDED);
    boolean hasSeveralMixes = !slices.getFirst().mix().equals(slices.getLast().mix());
    List<NodeSample> end = settled(closedLoops(Phase.WARM_UP, slices), pacer(operations), index -> {
      if (hasSeveralMixes) {
        driver.setMix(slices.get(index).mix());
      }
    });
    if (!runner.isStopped()) {
      assembly.atWarmedUp(end, sampler.closeSpace());
    }
  }

  private List<DrivenPhase> closedLoops(String name, List<WarmUp.Slice> slices) {
    return slices.stream()
        .<DrivenPhase>map(slice -> DrivenPhase.Max.forOperations(name, inFlight(), slice.operations()))
        .toList();
  }

  private int inFlight() {
    return settings.intOf("load.inFlight");
  }

  /// Runs a phase in slices, each of which ends without a compaction backlog; returns the counters at its end.
  private List<NodeSample> settled(List<DrivenPhase> slices, WarmUpPacer pacer, IntConsumer beforeSlice)
      throws IOException {
    MeasuredTarget target = runner.stage().target();
    CellTime time = runner.stage().time();
    List<NodeSample> begin = sampler.enter(slices.getFirst().name());
    time.takeHiccups();
    target.withNodes(time.takeProcessUse());
    long beginMillis = time.stampMillis();
    List<PhaseResult> results = new ArrayList<>();
    for (int index = 0; index < slices.size(); index++) {
      DrivenPhase slice = slices.get(index);
      if (!runner.isStopped()) {
        beforeSlice.accept(index);
        target.meet("the start of phase " + slice.name(), runner::isStopped);
        sampler.sampleSpace();
        results.addAll(slice instanceof DrivenPhase.Max closed ? drivePaced(closed, pacer) : List.of(drive(slice)));
        sampler.sampleSpace();
      }
      runner.settleAfter(slice.name());
      if (!runner.isStopped()) {
        runner.probes().all().forEach(probe -> probe.afterSlice(slice.name()));
      }
    }
    if (slices.size() > 1 && slices.getFirst() instanceof DrivenPhase.Load) {
      settleUntilIdle();
    }
    List<NodeSample> end = sampler.leave();
    if (results.isEmpty()) {
      return end; // Stopped before it began.
    }
    PhaseProbes machine = new PhaseProbes(List.of(time.takeHiccups()), target.withNodes(time.takeProcessUse()));
    runner.store(assembly.addPhase(PhaseResult.sequence(results), "closed", -1, begin, end, machine, beginMillis));
    return end;
  }

  /// Value-log GC leaves pointers in the memtable, whose flush may start more work. None of it belongs to the workload.
  private void settleUntilIdle() {
    long writtenBytes = -1;
    for (int round = 0; round < MAX_SETTLES && writtenBytes != writtenBytes(); round++) {
      writtenBytes = writtenBytes();
      runner.settleAfter(Phase.LOAD);
    }
  }

  private long writtenBytes() {
    return runner.stage().target().sample().stream()
        .flatMap(node -> node.ledger().rows().stream())
        .mapToLong(LedgerSnapshot.Row::issuedBytes)
        .sum();
  }

  private PhaseResult drive(DrivenPhase phase) {
    return runner.drive(driver, phase, 0, () -> {});
  }

  private List<PhaseResult> drivePaced(DrivenPhase.Max slice, WarmUpPacer pacer) {
    List<PhaseResult> results = new ArrayList<>();
    for (long left = slice.operations(); left > 0 && !runner.isStopped(); ) {
      DrivenPhase stretch = pacer.next(DrivenPhase.Max.forOperations(slice.name(), slice.inFlight(), left));
      results.add(drive(stretch));
      PhaseResult.Totals totals = results.getLast().totals();
      pacer.onEnded(stretch, totals.started(), Math.max(1, totals.endNanos() - totals.startNanos()) / 1e9);
      left = stretch instanceof DrivenPhase.Run paced ? left - paced.operations() : 0;
    }
    return results;
  }

  /// Paces up to half of `operations`. A simulation has no JIT compiler to warm, and drivers that share a load must
  /// split it alike.
  private WarmUpPacer pacer(long operations) {
    boolean isPaced = !settings.target().hasVirtualTime() && !share.isPart()
        && phases.stream().anyMatch(phase -> !phase.isClosed(settings));
    return new WarmUpPacer(isPaced ? settings.doubleOf("jvm.warmUpSeconds") : 0, operations,
        () -> WarmUpPacer.compilerMillis() + runner.stage().target().nodeCompilerMillis());
  }
}
