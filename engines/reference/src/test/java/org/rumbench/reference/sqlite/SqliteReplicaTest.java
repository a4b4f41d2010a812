package org.rumbench.reference.sqlite;

import org.junit.jupiter.api.Tag;
import org.rumbench.engine.EngineFactory;
import org.rumbench.reference.ReplicaContract;

@Tag("deep")
class SqliteReplicaTest extends ReplicaContract {
  @Override
  protected EngineFactory bare() {
    return new SqliteFactory();
  }
}
