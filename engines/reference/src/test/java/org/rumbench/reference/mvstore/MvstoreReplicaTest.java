package org.rumbench.reference.mvstore;

import org.junit.jupiter.api.Tag;
import org.rumbench.engine.EngineFactory;
import org.rumbench.reference.ReplicaContract;

@Tag("deep")
class MvstoreReplicaTest extends ReplicaContract {
  @Override
  protected EngineFactory bare() {
    return new MvstoreFactory();
  }
}
