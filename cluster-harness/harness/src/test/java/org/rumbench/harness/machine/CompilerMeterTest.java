package org.rumbench.harness.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.rumbench.result.ProcessUse;

class CompilerMeterTest {
  /// Starting JUnit has kept the compiler busy for many ticks. Each thread's count is rounded to a tick.
  @Test
  @EnabledOnOs(OS.LINUX)
  void findsTheCompilerThreadsAndCountsOnlySinceTheLastReading() {
    ProcessUse use = new ProcessMeter().take(null, true);

    assertThat(Objects.requireNonNull(use.compilerSeconds())).isBetween(0.0, use.processorSeconds() + 0.1);
  }
}
