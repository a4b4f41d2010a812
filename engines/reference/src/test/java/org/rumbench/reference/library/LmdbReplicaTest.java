package org.rumbench.reference.library;

import org.junit.jupiter.api.Tag;
import org.rumbench.engine.EngineFactory;
import org.rumbench.reference.ReplicaContract;

@Tag("deep")
class LmdbReplicaTest extends ReplicaContract {
  @Override
  protected EngineFactory bare() {
    return new LmdbFactory();
  }

  @Override
  public int maxKeyBytes() {
    return LmdbFactory.MAX_KEY_BYTES;
  }
}
