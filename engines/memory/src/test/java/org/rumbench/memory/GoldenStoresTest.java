package org.rumbench.memory;

import org.rumbench.engine.EngineFactory;
import org.rumbench.testkit.GoldenContract;

/// The golden stores, for the default tier. The rest of the contract runs only in the deep tier.
final class GoldenStoresTest implements GoldenContract {
  @Override
  public EngineFactory factory() {
    return new MemoryFactory();
  }
}
