package org.rumbench.reference.library;

import org.junit.jupiter.api.Tag;
import org.rumbench.engine.EngineFactory;
import org.rumbench.testkit.OutsideEngineContract;

@Tag("deep")
class LmdbContractTest extends OutsideEngineContract {
  @Override
  public EngineFactory factory() {
    return new LmdbFactory();
  }

  @Override
  public int maxKeyBytes() {
    return LmdbFactory.MAX_KEY_BYTES;
  }
}
