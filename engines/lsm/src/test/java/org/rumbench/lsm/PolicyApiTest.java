package org.rumbench.lsm;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.rumbench.compatibility.PublicApi;

/// A compaction policy written against an earlier release still compiles and links.
class PolicyApiTest {
  @Test
  void policySpi() throws IOException {
    PublicApi.check("policy", "lsm/(LsmFactory|record/KeyBytes|compaction/"
        + "(Compaction(Decision|Policy|Rule)|PolicyException|Purge|(Run|Table|Tier)Summary|TreeShape))");
  }
}
