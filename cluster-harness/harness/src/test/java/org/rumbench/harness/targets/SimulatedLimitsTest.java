package org.rumbench.harness.targets;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.store.StoreSettings;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.simulation.LinkModel;

class SimulatedLimitsTest {
  private static final long PHASE_NANOS = 5_000_000_000L;

  @TempDir private Path directory;

  /// The nodes' heartbeats fill a link of 10 B/s.
  @Test
  void aFullLinkIsALimitOfTheHarness() throws IOException {
    SimulatedTarget target = open();
    assertThat(markOfPhase(target)).isEmpty();

    target.cluster().network().setModel("node-0", "node-1", new LinkModel(0, 0, 0, 0, 10, 0));

    Mark mark = markOfPhase(target).orElseThrow();
    assertThat(mark.kind()).isEqualTo(MarkKind.HARNESS_LIMIT);
    assertThat(mark.phase()).isEqualTo("max");
    assertThat(mark.reason()).contains("the simulated link from node-0 to node-1 caps the throughput");
  }

  private SimulatedTarget open() throws IOException {
    Path file = Files.writeString(directory.resolve("own.yaml"), "designs: [bitcask]\nsettings: {target: simulated}");
    ExperimentPlan plan = ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), Map.of(), Engines.all());
    Configuration settings = plan.cells().getFirst().configuration();
    EngineFactory design = Engines.named("bitcask", settings);
    return SimulatedTarget.open(
        settings, List.of(), design, StoreSettings.options(design, settings), Durability.BUFFERED, false, null);
  }

  private static Optional<Mark> markOfPhase(SimulatedTarget target) {
    SimulatedLimits limits = SimulatedLimits.watch(target).orElseThrow();
    long endNanos = target.cluster().runtime().nanos() + PHASE_NANOS;
    target.time().runUntil(() -> target.cluster().runtime().nanos() >= endNanos);
    return limits.mark("max");
  }
}
