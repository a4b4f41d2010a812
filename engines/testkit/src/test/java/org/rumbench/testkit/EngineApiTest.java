package org.rumbench.testkit;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.rumbench.compatibility.PublicApi;

/// An engine and its tests, written against an earlier release, still compile and link.
class EngineApiTest {
  @Test
  void engineSpi() throws IOException {
    PublicApi.check("engine", "(engine|dump)/.*");
  }

  @Test
  void platform() throws IOException {
    PublicApi.check("platform", "(runtime|storage|coding)/"
        + "(?!DeterminismRules|QueueScheduler|StorageModelCheck|system/UnderTarget).*");
  }

  /// Includes the contracts of the test jar, but not the fixtures that plant bugs in this project's engines.
  @Test
  void testkit() throws IOException {
    PublicApi.check("testkit", "testkit/(?!mutant/|kill/[A-Z]|Interleavings).*");
  }
}
