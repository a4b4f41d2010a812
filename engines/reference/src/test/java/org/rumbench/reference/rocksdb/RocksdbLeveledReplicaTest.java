package org.rumbench.reference.rocksdb;

import org.rumbench.engine.EngineFactory;
import org.rumbench.reference.ReplicaContract;

class RocksdbLeveledReplicaTest extends ReplicaContract {
  @Override
  protected EngineFactory bare() {
    return new RocksdbLeveledFactory();
  }
}
