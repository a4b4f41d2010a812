package org.rumbench.reference.mvstore;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.rumbench.engine.EngineFactory;
import org.rumbench.reference.ReplicaContract;

@Tag("deep")
@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
class MvstoreReplicaTest extends ReplicaContract {
  @Override
  protected EngineFactory bare() {
    return new MvstoreFactory();
  }
}
