package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.run.ExperimentRun;

/// An external design cannot be simulated, so a quickstart that has one measures all its tails.
@Tag("deep")
class ExternalQuickstartTest {
  @Test
  void thePlanHasALatencyPhaseAndNoSimulation() {
    ByteArrayOutputStream told = new ByteArrayOutputStream();
    new ExperimentRun(new Home(Path.of("../..")), "test", new PrintStream(told, true, UTF_8))
        .printPlan("quickstart", Map.of("engines", "leveled,rocksdb-leveled"));

    assertThat(told.toString(UTF_8)).containsPattern("\nphases: max .*; run ").doesNotContain("simulation: ");
  }
}
