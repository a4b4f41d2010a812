package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedRunnerTest {
  @ParameterizedTest
  @CsvSource({"2, 512, 2", "128, 512, 8", "128, 65536, 128", "4, 32, 1"})
  void theCoresAndTheHeapBoundTheWorkers(int cores, long heapMib, int workers) {
    assertThat(SeedRunner.workerCount(cores, heapMib << 20)).isEqualTo(workers);
  }
}
