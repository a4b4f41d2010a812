package org.rumbench.harness.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Four standalone nodes with four designs, after a join, deletes and a purge.
class GoldenNodesTest {
  @Test
  void everyOwnerHasItsRecordsAndNoDeletedOne(@TempDir Path directory) throws IOException {
    assertThat(GoldenNodes.check("nodes-joined-purged-v1", 4, directory)).hasSize(4);
  }
}
