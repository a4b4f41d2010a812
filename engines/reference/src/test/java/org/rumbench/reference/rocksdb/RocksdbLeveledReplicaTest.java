package org.rumbench.reference.rocksdb;

import org.junit.jupiter.api.Tag;
import org.rumbench.engine.EngineFactory;
import org.rumbench.reference.ReplicaContract;

@Tag("deep")
class RocksdbLeveledReplicaTest extends ReplicaContract {
  @Override
  protected EngineFactory bare() {
    return new RocksdbLeveledFactory();
  }
}
