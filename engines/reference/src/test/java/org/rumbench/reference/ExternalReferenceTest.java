package org.rumbench.reference;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.rumbench.harness.command.ReferenceSections;

class ExternalReferenceTest {
  @Test
  void theReferenceHasTheOptionsOfThisModule() throws IOException {
    ReferenceSections.checkExternalEngines();
  }
}
