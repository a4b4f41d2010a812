package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.plan.Configuration;

class DeadBuffersTest {
  @ParameterizedTest
  @CsvSource({"120, 3, 30", "16, 3, 10", "0, 3, 10", "1, 1, 0"})
  void ofThirtyCellsEachLargeOneIsCollectedAndSmallOnesTogether(String budgetMib, String nodes, int expected) {
    Configuration settings = new Configuration(
        new TreeMap<>(Map.of("target", "simulated", "memory.budgetMiB", budgetMib, "cluster.nodes", nodes)));
    AtomicInteger collections = new AtomicInteger();
    DeadBuffers buffers = new DeadBuffers(collections::incrementAndGet);

    for (int cell = 0; cell < 30; cell++) {
      buffers.onCellEnded(settings);
    }

    assertThat(collections).hasValue(expected);
  }
}
