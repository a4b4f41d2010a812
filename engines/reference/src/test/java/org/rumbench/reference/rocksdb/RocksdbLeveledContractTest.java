package org.rumbench.reference.rocksdb;

import org.junit.jupiter.api.Tag;
import org.rumbench.engine.EngineFactory;
import org.rumbench.testkit.OutsideEngineContract;

@Tag("deep")
class RocksdbLeveledContractTest extends OutsideEngineContract {
  @Override
  public EngineFactory factory() {
    return new RocksdbLeveledFactory();
  }
}
