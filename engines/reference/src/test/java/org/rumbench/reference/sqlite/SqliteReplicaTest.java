package org.rumbench.reference.sqlite;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.rumbench.engine.EngineFactory;
import org.rumbench.reference.ReplicaContract;

@Tag("deep")
@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
class SqliteReplicaTest extends ReplicaContract {
  @Override
  protected EngineFactory bare() {
    return new SqliteFactory();
  }
}
