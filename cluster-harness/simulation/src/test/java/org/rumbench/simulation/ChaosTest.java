package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.EngineFactory;
import org.rumbench.runtime.Seeds;
import org.rumbench.simulation.scenario.Coverage.Event;
import org.rumbench.simulation.scenario.ScenarioKind;
import org.rumbench.simulation.scenario.ScenarioRun.Result;

@Tag("deep")
class ChaosTest {
  @Test
  void everyDesignKeepsWhatItAcknowledgedThroughOverlappingPowerCuts() {
    for (EngineFactory factory : Designs.real()) {
      Seeds.of(2).forEach(seed -> {
        Result result = Designs.run(ScenarioKind.CHAOS, factory, seed, 200, 2_000);
        assertThat(result.violations()).as(result.line()).isEmpty();
        assertThat(result.coverage().count(Event.ENGINE_FAILURES)).as(result.line()).isZero();
        assertThat(result.notDone()).as("faults show: %s", result.line()).isPositive();
      });
    }
  }
}
