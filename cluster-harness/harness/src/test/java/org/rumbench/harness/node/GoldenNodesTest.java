package org.rumbench.harness.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Directories of standalone nodes that earlier releases wrote.
class GoldenNodesTest {
  /// Four designs, after a join, deletes and a purge.
  @Test
  void everyOwnerHasItsRecordsAndNoDeletedOne(@TempDir Path directory) throws IOException {
    assertThat(GoldenNodes.check("nodes-joined-purged-v1", 4, true, directory)).hasSize(4);
  }

  /// The logs were mapped, and so end in zeros.
  @Test
  void killedNodesHaveTheirBufferedWrites(@TempDir Path directory) throws IOException {
    assertThat(GoldenNodes.check("nodes-killed-mapped-logs-v1", 3, false, directory))
        .containsExactly("bitcask", "leveled", "wisckey");
  }
}
