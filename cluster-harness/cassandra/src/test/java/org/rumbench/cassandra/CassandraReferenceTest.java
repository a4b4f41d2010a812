package org.rumbench.cassandra;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.rumbench.harness.command.ReferenceSections;

class CassandraReferenceTest {
  @Test
  void theReferenceHasTheSettingsOfThisModule() throws IOException {
    ReferenceSections.checkCassandra();
  }
}
