package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.node.GoldenNodes;

/// Directories of [Store] that an earlier build wrote: two puts, `settle()`, a third put, and a delete of the second.
class GoldenStoresTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void hasItsRecordsAndTakesWrites(boolean isCluster, @TempDir Path directory) throws IOException {
    GoldenNodes.unpack("stores-v1", directory);

    try (Store store = isCluster
        ? Store.startCluster("leveled", directory.resolve("cluster"), Map.of("cluster.timeoutMillis", "60000"))
        : Store.open("leveled", directory.resolve("bare"))) {
      assertThat(store.scan("", 5)).containsExactly(Map.entry("portugal", "Lisbon"), Map.entry("são tomé", "São Tomé"));
      store.put("spain", "Madrid");
      assertThat(store.get("spain")).contains("Madrid");
    }
  }
}
