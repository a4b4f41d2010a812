package org.rumbench.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.node.GoldenNodes;

/// Three standalone nodes, two of them on external engines, after deletes and a purge.
@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
class GoldenReplicasTest {
  @Test
  void everyOwnerHasItsRecordsAndNoDeletedOne(@TempDir Path directory) throws IOException {
    assertThat(GoldenNodes.check("nodes-external-engines-v1", 3, true, directory))
        .containsExactly("rocksdb-leveled", "sqlite", "wisckey");
  }
}
